import { expect, test } from "vitest";
import type { InspectionBody, LockEventBody } from "../../../protocol/index.ts";
import { assignSpansToLanes, buildSpans, describeEventCounts, groupEventRows } from "./timeline-spans.ts";

let last = 0;
const event = (
  at: number,
  type: LockEventBody["type"],
  holder: string | undefined,
  more: Partial<LockEventBody> = {},
): LockEventBody => ({
  id: `${at}-${last++}`,
  at,
  type,
  name: "a",
  actor: "key",
  ...(holder === undefined ? {} : { holder }),
  ...more,
});
const free: InspectionBody = {
  name: "a",
  held: false,
  capacity: 1,
  used: 0,
  holders: [],
  waiters: [],
  waiting: 0,
  lastFence: 0,
  asOf: 100,
};

test("an unknown event type from a newer version does not end a lock's timeline span", () => {
  const renewed = event(30, "renewed" as LockEventBody["type"], "x");
  const spans = buildSpans([event(20, "acquired", "x"), renewed, event(40, "released", "x")], free);
  expect(spans).toMatchObject([{ heldFrom: 20, endedAt: 40, ending: "released" }]);
});

test("timeline spans of a mutex never overlap, even if its events were recorded out of order", () => {
  const mutex = (fence: number) => ({ fence, mode: "exclusive", kind: "mutex" }) as const;
  const events = [
    event(10, "acquired", "crashed", mutex(10)),
    event(40, "acquired", "y", mutex(40)),
    // Recorded after the next grant.
    event(60, "acquired", "z", mutex(60)),
    event(62, "released", "y", mutex(40)),
  ];
  const holder = { hash: "z", fence: 60, weight: 1, mode: "exclusive", since: 60, expiresAt: 200 };
  const spans = buildSpans(events, { ...free, kind: "mutex", held: true, holders: [holder] });
  expect(spans).toMatchObject([
    { hash: "crashed", heldFrom: 10, endedAt: 40, ending: "expired" },
    { hash: "y", heldFrom: 40, endedAt: 60, ending: "released" },
    { hash: "z", heldFrom: 60 },
  ]);
  expect(spans[2]?.endedAt).toBeUndefined();
});

test("readers' timeline spans overlap until one upgrades to a writer, and semaphore spans can overlap", () => {
  const reader = (fence: number) => ({ fence, mode: "shared", kind: "readwrite" }) as const;
  const readers = [event(10, "acquired", "x", reader(10)), event(12, "acquired", "y", reader(12))];
  const write = event(50, "converted", "x", { fence: 50, mode: "exclusive", kind: "readwrite" });
  expect(buildSpans([...readers, write], null)).toMatchObject([
    { hash: "x", heldFrom: 10 },
    { hash: "y", heldFrom: 12, endedAt: 50 },
  ]);
  const permit = (fence: number) => ({ fence, kind: "semaphore" }) as const;
  const spans = buildSpans(
    [event(10, "acquired", "x", permit(10)), event(12, "acquired", "y", permit(12))],
    null,
  );
  expect(spans.map(({ endedAt }) => endedAt)).toEqual([undefined, undefined]);
});

test("buildSpans combines queued, acquired, and released events into one span", () => {
  const spans = buildSpans(
    [event(10, "queued", "x"), event(20, "acquired", "x"), event(30, "released", "x")],
    free,
  );
  expect(spans).toMatchObject([{ hash: "x", waitedFrom: 10, heldFrom: 20, endedAt: 30, ending: "released" }]);
});

test("buildSpans infers missing start and end times from the recorded events", () => {
  const spans = buildSpans(
    [event(50, "acquired", "y", { waitedMs: 15 }), event(90, "released", "x", { heldMs: 60 })],
    free,
  );
  expect(spans).toMatchObject([
    { hash: "x", heldFrom: 30, endedAt: 90 },
    { hash: "y", waitedFrom: 35, heldFrom: 50, endedAt: 100, ending: "expired" },
  ]);
});

test("force-releasing a lock ends its holder's timeline span but not a waiter's", () => {
  const spans = buildSpans(
    [event(1, "acquired", "x"), event(2, "queued", "y"), event(5, "broken", undefined, { reason: "stuck" })],
    null,
  );
  expect(spans).toMatchObject([{ hash: "x", endedAt: 5, ending: "broken", reason: "stuck" }, { hash: "y" }]);
  expect(spans[1]?.endedAt).toBeUndefined();
});

test("buildSpans includes current holders and waiters that have no recorded events", () => {
  const holder = { hash: "h", fence: 7, weight: 1, mode: "exclusive", since: 60, expiresAt: 200 };
  const waiter = { hash: "w", position: 1, weight: 1, mode: "exclusive", since: 70 };
  const spans = buildSpans([], { ...free, held: true, holders: [holder], waiters: [waiter], waiting: 1 });
  expect(spans).toMatchObject([
    { hash: "h", heldFrom: 60, fence: 7 },
    { hash: "w", waitedFrom: 70 },
  ]);
});

test("assignSpansToLanes puts overlapping spans in separate lanes and reuses a lane for later spans", () => {
  const spans = buildSpans(
    [
      event(10, "acquired", "x"),
      event(15, "queued", "y"),
      event(20, "released", "x"),
      event(20, "acquired", "y"),
      event(30, "released", "y"),
      event(40, "acquired", "z"),
    ],
    null,
  );
  expect(assignSpansToLanes(spans, 100).map((lane) => lane.map(({ hash }) => hash))).toEqual([
    ["x", "z"],
    ["y"],
  ]);
});

test("groupEventRows groups consecutive queue events, and gives acquired and lost events their own rows", () => {
  const types: LockEventBody["type"][] = ["acquired", "queued", "queued", "timed-out", "lost", "queued"];
  const events = types.map((type, at) => event(at, type, undefined));
  expect(groupEventRows(events).map(describeEventCounts)).toEqual([
    "1 queued",
    "1 lost",
    "1 timed-out, 2 queued",
    "1 acquired",
  ]);
});
