import { expect, test } from "vitest";
import { orderEvents } from "./event-order.ts";
import type { LockEventBody } from "./shared-types.ts";

/** Parses events such as `A acquired 100 7 shared`: holder, type, time, fencing token, and mode. IDs follow the input. */
function parse(...lines: string[]): LockEventBody[] {
  return lines.map((line, i) => {
    const [holder, type, at, fence, mode = type === "acquired" ? "exclusive" : undefined] = line.split(" ");
    const fields = { holder, type, at: Number(at), fence: fence ? Number(fence) : undefined, mode };
    return { id: `1-${i}`, name: "report", actor: "app", ...fields } as LockEventBody;
  });
}

test.for<[string, string[], string]>([
  [
    "a release is dated after the next grant",
    ["A acquired 10 1", "B acquired 20 2", "A released 25 1"],
    "A acquired 10, A released 20, B acquired 20",
  ],
  [
    "two handovers happen in one millisecond",
    ["C acquired 10 3", "A acquired 10 1", "B acquired 10 2", "B released 10 2", "A released 10 1"],
    "A acquired 10, A released 10, B acquired 10, B released 10, C acquired 10",
  ],
  [
    "a holder finds out late that it lost its lease",
    ["A acquired 10 1", "B acquired 20 2", "B released 30 2", "A lost 90"],
    "A acquired 10, A lost 20, B acquired 20, B released 30",
  ],
  [
    "a force-released holder also reports the loss",
    ["A acquired 10 1", "B acquired 20 2", "A broken 25 1", "A lost 90"],
    "A acquired 10, A broken 20, B acquired 20, A lost 90",
  ],
  [
    "the first grant is no longer in the history",
    ["B acquired 20 2", "A released 25 1"],
    "A released 20, B acquired 20",
  ],
  [
    "a grant is recorded twice",
    ["A acquired 10 1", "A acquired 10 1", "B acquired 20 2", "A released 25 1"],
    "A acquired 10, A acquired 10, A released 20, B acquired 20",
  ],
  [
    "a grant is dated before its waiter joined the queue",
    ["A acquired 10 1", "B queued 22", "B acquired 20 2", "A released 25 1"],
    "A acquired 10, B queued 20, A released 20, B acquired 20",
  ],
  [
    "readers overlap each other but not the next writer",
    [
      "A acquired 10 1 shared",
      "B acquired 11 2 shared",
      "C acquired 20 3",
      "A released 24 1",
      "B released 25 2",
    ],
    "A acquired 10, B acquired 11, A released 20, B released 20, C acquired 20",
  ],
  [
    "a downgraded writer overlaps a reader but not the next writer",
    [
      "A acquired 10 1",
      "B acquired 20 2 shared",
      "A converted 22 1 shared",
      "B released 30 2",
      "C acquired 40 3",
      "A released 42 1",
    ],
    "A acquired 10, A converted 20, B acquired 20, B released 30, A released 40, C acquired 40",
  ],
  [
    "a reader upgrades once the other has left",
    ["A acquired 10 1 shared", "B acquired 11 2 shared", "A converted 20 3 exclusive", "B released 22 2"],
    "A acquired 10, B acquired 11, B released 20, A converted 20",
  ],
  [
    "a permit is released and granted in one millisecond",
    ["A acquired 10 1 shared", "B acquired 20 2 shared", "A released 20 1"],
    "A acquired 10, A released 20, B acquired 20",
  ],
])("orderEvents shows no conflicting holders if %s", ([, lines, expected]) => {
  const events = orderEvents(parse(...lines));
  expect(events.map(({ holder, type, at }) => `${holder} ${type} ${at}`).join(", ")).toBe(expected);
  // The dashboard sorts the API's result again.
  expect(orderEvents(events)).toEqual(events);
});

test("orderEvents shortens the hold time of an end that it moves, and leaves other locks alone", () => {
  const [grant, end] = parse("B acquired 20 2", "A released 25 1") as [LockEventBody, LockEventBody];
  expect(orderEvents([grant, { ...end, heldMs: 15 }])).toEqual([{ ...end, at: 20, heldMs: 10 }, grant]);
  expect(orderEvents([grant, { ...end, name: "other" }])).toEqual([grant, { ...end, name: "other" }]);
});
