import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { HistoryEvent } from "./event-types.ts";
import { Intervals } from "./fault-intervals.ts";
import { formatHistory } from "./format-history.ts";
import {
  a1,
  b1,
  c1,
  endEvent,
  eventsFor,
  fault,
  findViolations,
  quietEvent,
  serverState,
} from "./test-support/event-builders.ts";

const moment = fc.integer({ min: 0, max: 30 });
const span = fc.tuple(moment, moment).map(([a, b]) => ({ at: Math.min(a, b), until: Math.max(a, b) }));

it("Intervals queries return the same results as a linear search", async () => {
  await fc.assert(
    fc.property(fc.array(span, { maxLength: 8 }), span, (all, { at: from, until: to }) => {
      const intervals = new Intervals(all);
      const moments = Array.from({ length: to - from + 1 }, (_, i) => from + i);
      const within = (one: number) => all.some(({ at, until }) => at <= one && one <= until);
      expect(intervals.firstTimeBetween(from, to)).toBe(moments.find(within));
      expect(intervals.overlap(from, to)).toBe(moments.some(within));
      expect(intervals.startsBetween(from, to)).toBe(all.some(({ at }) => from <= at && at <= to));
    }),
    { numRuns: 1000 },
  );
});

describe("formatHistory", () => {
  const history = [
    a1.invokes(0),
    eventsFor("b12").invokes(1, { weight: 2, capacity: 3, waits: false, fair: false }),
    serverState(2, [a1.holds(102, 7)]),
    a1.granted(3.25, 99.5, 7),
    serverState(4, [a1.holds(102, 7)], ["c1"]),
    eventsFor("b12").failed(4),
    c1.queued(5),
    fault(10, "client", { client: "a", until: 60, what: "freeze" }),
    a1.extended(61, 99),
    a1.writes(62, 7),
    a1.lost(99),
    serverState(103, [a1.holds(102, 7)]),
    a1.releasing(104),
    a1.released(105, "expired"),
    quietEvent(110),
    endEvent(200),
  ];

  it("prints one line per event", () => {
    expect(formatHistory(history).split("\n")).toEqual([
      '  0.000  a       a1   asks for "x"',
      '  1.000  b       b12  asks for "x" 2 of 3, without waiting, ahead of waiters',
      '  2.000  server       "x" a1 #7 until 102',
      "  3.250  a       a1   granted until 99.5 #7",
      '  4.000  server       "x" a1 #7 until 102; queue: c1',
      "  4.000  b       b12  failed",
      "  5.000  queued  c1   is in the queue",
      " 10.000  a            !! freeze until 60 (breaks client)",
      " 61.000  a       a1   extended until 99",
      ' 62.000  a       a1   writes to "x" with #7: accepted',
      " 99.000  a       a1   lost",
      '103.000  server       "x" a1 #7 expired',
      "104.000  a       a1   releasing",
      "105.000  a       a1   release returned: expired",
      "110.000  quiet        no more faults",
      "200.000  end          end, 0 keys left",
    ]);
  });

  it("filters by operation and keeps the server snapshots that involve it", () => {
    expect(formatHistory(history, { ops: ["c1"] }).split("\n")).toEqual([
      '  4.000  server      "x" a1 #7 until 102; queue: c1',
      "  5.000  queued  c1  is in the queue",
      " 10.000  a           !! freeze until 60 (breaks client)",
      "110.000  quiet       no more faults",
      "200.000  end         end, 0 keys left",
    ]);
    const states = formatHistory(history, { ops: ["a1"] })
      .split("\n")
      .filter((line) => line.includes("server"));
    expect(states).toEqual(['  2.000  server      "x" a1 #7 until 102']);
  });

  it("filters by time range", () => {
    expect(formatHistory(history, { from: 99, to: 103 })).toBe(
      ' 99.000  a       a1  lost\n103.000  server      "x" a1 #7 expired',
    );
    expect(formatHistory([])).toBe("");
  });

  it("formats a history of 200,000 events", () => {
    const long = Array.from({ length: 200_000 }, (_, at) => quietEvent(at));
    expect(formatHistory(long).length).toBeGreaterThan(long.length);
  });
});

describe("the `well-formed` history check", () => {
  it.each<[string, HistoryEvent[]]>([
    ['"quiet" at 5 comes after 10', [a1.invokes(10), quietEvent(5)]],
    ['"quiet" at NaN comes after 10', [a1.invokes(10), quietEvent(Number.NaN)]],
    ['op a1 has the event "lost" but was not invoked first', [a1.lost(10)]],
    ['op a1 has the event "lost" but was not invoked first', [a1.lost(10), a1.invokes(10)]],
    ["op a1 was invoked twice", [a1.invokes(10), a1.invokes(10)]],
    ["op a1 has 2 fencing tokens for 1 locks", [a1.invokes(10), a1.granted(10, 20, 1, 2)]],
  ])("reports an invalid history: %s", (text, events) => {
    expect(findViolations("well-formed", events)).toEqual([`invalid history: ${text}`]);
  });

  it("accepts multiple events with the same timestamp", () => {
    expect(
      findViolations("well-formed", [a1.invokes(10), a1.granted(10, 20, 1), b1.invokes(10), quietEvent(10)]),
    ).toEqual([]);
  });
});
