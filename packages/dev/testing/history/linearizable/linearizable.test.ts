import { describe, expect, it } from "vitest";
import type { HistoryEvent } from "../event-types.ts";
import { a1, b1, c1, eventsFor, fault } from "../test-support/event-builders.ts";
import { type LockModel, mutexModel, semaphoreModel } from "./candidate-state.ts";
import { type LinearizableOptions, linearizable } from "./linearizable.ts";

const verdict = (events: readonly HistoryEvent[], model?: LockModel, options?: LinearizableOptions) =>
  linearizable(
    [...events].sort((a, b) => a.at - b.at),
    model,
    options,
  ).verdict;
const no = "not linearizable";
const yes = "linearizable";
const tries = { waits: false };

describe("the linearizability check for a mutex", () => {
  const first = [a1.invokes(0), a1.granted(10, 100), a1.releasing(50), a1.released(60)];

  it("accepts holders that hold the lock one at a time", () => {
    expect(verdict([...first, b1.invokes(20), b1.granted(50, 150)])).toBe(yes);
  });

  it("rejects two simultaneous holders and identifies both", () => {
    expect(
      linearizable([...first.slice(0, 2), b1.invokes(20), b1.granted(49, 150), ...first.slice(2)]),
    ).toMatchObject({
      verdict: no,
      name: "x",
      at: 49,
      ops: ["b1", "a1"],
      text: 'op b1 (client b) cannot have been granted "x" at any moment from 20 until 49: op a1 (client a) held it',
    });
  });

  it.each<[string, HistoryEvent[]]>([
    ["the previous lease expires", [a1.granted(10, 50)]],
    ["the previous lease is lost", [a1.granted(10, 100), a1.lost(50)]],
    ["the previous holder sends a release that gets no reply", [a1.granted(10, 100), a1.releasing(50)]],
    [
      "the previous holder sends a release with an unknown outcome",
      [a1.granted(10, 100), a1.releasing(50), a1.released(55, "unknown")],
    ],
    ["the server loses the previous lease", [a1.granted(10, 100), fault(50, "exclusion")]],
  ])("accepts a new holder only after %s", (_, events) => {
    expect(verdict([a1.invokes(0), ...events, b1.invokes(20), b1.granted(50, 150)])).toBe(yes);
    expect(verdict([a1.invokes(0), ...events, b1.invokes(20), b1.granted(49, 150)])).toBe(no);
  });

  it("accepts a denied call after the previous lease expires, but not after a confirmed release", () => {
    const refused = [b1.invokes(70, tries), b1.failed(80)];
    expect(verdict([a1.invokes(0), a1.granted(10, 50), ...refused])).toBe(yes);
    expect(verdict([...first, ...refused])).toBe(no);
  });

  describe("a denied non-waiting call", () => {
    const refused = [b1.invokes(20, tries), b1.failed(30)];

    it("is accepted if the lock is held", () => {
      expect(verdict([...first, ...refused])).toBe(yes);
    });

    it("is reported if the lock is free", () => {
      const events = [...refused, a1.invokes(40), a1.granted(50, 90)];
      expect(linearizable(events)).toMatchObject({
        verdict: no,
        at: 30,
        ops: ["b1"],
        text: 'op b1 (client b) was denied "x", though it was available at any moment from 20 until 30 and no client was waiting',
      });
    });

    it.each<[string, HistoryEvent[]]>([
      ["a client that later gets the lock is waiting", [a1.invokes(25), a1.granted(50, 90)]],
      ["a client that later gives up is waiting", [a1.invokes(5), a1.failed(25)]],
      ["a failed call may have left a queue entry", [a1.invokes(0), a1.failed(10)]],
      ["a call with an unknown outcome may hold the lock", [a1.invokes(0, tries), a1.unknown(10)]],
      ["an unfinished call may hold the lock", [a1.invokes(0, tries)]],
      [
        "a reply granting the lock to another client is in flight",
        [a1.invokes(25, tries), a1.granted(50, 90)],
      ],
      ["the server lost its data", [fault(10, "exclusion")]],
    ])("is accepted if %s", (_, events) => {
      expect(verdict([...events, ...refused])).toBe(yes);
    });

    it("is accepted only within lingerMs of a failed call that may have left a queue entry", () => {
      const events = [a1.invokes(0), a1.failed(10), ...refused];
      expect(verdict(events, {}, { lingerMs: 11 })).toBe(yes);
      expect(verdict(events, {}, { lingerMs: 9 })).toBe(no);
    });

    it("is accepted twice, with another holder in between, only if two calls have unknown outcomes", () => {
      const ghost = [eventsFor("g1").invokes(0, tries), eventsFor("g1").unknown(5)];
      const between = [a1.invokes(40), a1.granted(41, 90), a1.releasing(50), a1.released(51)];
      const again = [c1.invokes(60, tries), c1.failed(70)];
      expect(verdict([...ghost, ...refused, ...between])).toBe(yes);
      expect(verdict([...ghost, ...between, ...again])).toBe(yes);
      expect(verdict([...ghost, ...refused, ...between, ...again])).toBe(no);
      expect(verdict([...ghost, eventsFor("h1").invokes(0, tries), ...refused, ...between, ...again])).toBe(
        yes,
      );
    });
  });
});

it("an explicit lock model overrides the capacity recorded in the history", () => {
  const events = [a1.invokes(0), a1.granted(10, 100), b1.invokes(20), b1.granted(30, 130)];
  expect(verdict(events, semaphoreModel(2))).toBe(yes);
  expect(verdict(events, mutexModel)).toBe(no);
});

it("the check accepts concurrent readers but rejects a writer that overlaps them", () => {
  const [read, write] = [1, Number.POSITIVE_INFINITY].map((weight) => ({
    capacity: Number.POSITIVE_INFINITY,
    weight,
  }));
  const readers = [a1, b1].flatMap((one) => [one.invokes(0, read), one.granted(10, 100)]);
  expect(verdict([...readers, c1.invokes(20, read), c1.granted(30, 130)])).toBe(yes);
  expect(verdict([...readers, c1.invokes(20, write), c1.granted(30, 130)])).toBe(no);
  expect(verdict([...readers, c1.invokes(20, write), c1.granted(100, 130)])).toBe(yes);
});

describe("the linearizability check for multiple locks", () => {
  it("checks each lock separately and returns the earliest violation", () => {
    const trouble = (name: string, at: number) =>
      [eventsFor(`a${name}`), eventsFor(`b${name}`)].flatMap((one, i) => [
        one.invokes(at, { names: [name] }),
        one.granted(at + 1 + i, 500),
      ]);
    const events = [...trouble("y", 20), ...trouble("x", 10)].sort((a, b) => a.at - b.at);
    expect(linearizable(events)).toMatchObject({ verdict: no, name: "x", at: 12 });
  });

  it("accepts a denied multi-lock call if one of its locks is held", () => {
    const held = [a1.invokes(0, { names: ["y"] }), a1.granted(1, 500)];
    const refused = [b1.invokes(10, { names: ["x", "y"], waits: false }), b1.failed(20)];
    expect(verdict([...held, ...refused])).toBe(yes);
  });
});

it("the verdict is 'undecided' if the search exceeds maxSteps", () => {
  const events = [a1.invokes(0), a1.granted(10, 100), b1.invokes(0), b1.granted(120, 200)];
  expect(verdict(events, {}, { maxSteps: 2 })).toBe("undecided");
  expect(verdict(events, {}, { maxSteps: 20 })).toBe(yes);
});
