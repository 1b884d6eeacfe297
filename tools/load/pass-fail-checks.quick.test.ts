import { describe, expect, it } from "vitest";
import { fitTrend, MB, type MemoryTrend, memoryTrends, WARM_UP_MINUTES } from "./memory-trends.ts";
import type { Sample } from "./metrics-snapshot.ts";
import { findViolations, type Hold } from "./mutual-exclusion-check.ts";
import { type Findings, findProblems } from "./pass-fail-checks.ts";

const clean: Findings = {
  trends: [],
  serviceHeap: { early: 9 * MB, atRest: 10 * MB },
  rest: {
    unfinished: [],
    active: {},
    idleAfterMs: 5000,
    streams: 0,
    ttls: { keys: 12, longestMs: 60_000, tooLong: [] },
    keysLeft: 0,
    emptyAfterMs: 61_000,
  },
  violations: [],
  clients: [{ unexpected: [], errors: { timeout: 3, unavailable: 1 }, taken: [] }],
  cycles: 100,
};

it("findProblems() returns nothing for a clean load test run", () => {
  expect(findProblems(clean)).toEqual([]);
});

it.each<[string, Partial<Findings>, RegExp]>([
  ["a run with no completed lock cycles", { cycles: 0 }, /no cycle/],
  ["two simultaneous holders", { violations: ["two at once"] }, /1 violations of mutual exclusion\ntwo/],
  [
    "an unexplained failure",
    { clients: [{ unexpected: ["mutex: TypeError"], errors: { unexpected: 1 }, taken: [] }] },
    /no fault explains it\nmutex: TypeError/,
  ],
  [
    "a lease lost to another client",
    { clients: [{ unexpected: [], errors: {}, taken: ["name"] }] },
    /reported as taken: name/,
  ],
  [
    "heap memory that the service retains when idle",
    { serviceHeap: { early: 9 * MB, atRest: 13 * MB } },
    /4.0 MB larger at rest/,
  ],
  [
    "an operation that never finished",
    { rest: { ...clean.rest, unfinished: ["mutex"] } },
    /did not finish: mutex/,
  ],
  [
    "a timer left running",
    { rest: { ...clean.rest, active: { sdk: { timers: 1, resources: {} } } } },
    /sdk is still active: 1 timers/,
  ],
  ["an event stream left open", { rest: { ...clean.rest, streams: 1 } }, /1 event streams/],
  [
    "a key without a TTL",
    { rest: { ...clean.rest, ttls: { keys: 1, longestMs: 0, tooLong: ["k"] } } },
    /without a TTL.*k$/,
  ],
  ["a key left in the database", { rest: { ...clean.rest, keysLeft: 1 } }, /1 keys are left/],
])("findProblems() reports %s", (_, found, text) => {
  expect(findProblems({ ...clean, ...found }).join("\n")).toMatch(text);
});

/** Builds a sample in which the SDK's memory grows at the given hourly rates. */
function sample(minutes: number, heapPerHour: number, rssPerHour = 0): Sample {
  return {
    minutes,
    processes: {
      sdk: {
        rss: 100 * MB + (rssPerHour * minutes) / 60,
        heapUsed: 10 * MB + (heapPerHour * minutes) / 120,
        external: 5 * MB + (heapPerHour * minutes) / 120,
      },
      http: { rss: 100 * MB + 50 * MB * minutes },
    },
    engine: { keys: 0, usedMemory: MB, streams: 0 },
    cycles: {},
    errors: {},
    holds: 0,
    violations: 0,
  };
}

function trendsOf(minutes: number, heapPerHour: number, rssPerHour = 0, rssAtRest = 0): MemoryTrend[] {
  const samples = Array.from({ length: minutes + 1 }, (_, minute) => sample(minute, heapPerHour, rssPerHour));
  return memoryTrends(samples, sample(minutes, 0, (rssAtRest * 60) / minutes));
}

const verdicts = (trends: readonly MemoryTrend[]) =>
  trends.map(({ process, metric, verdict, counts }) => [process, metric, verdict, counts]);

it("findProblems() reports memory growth only in Holdfast's own processes", () => {
  expect(findProblems({ ...clean, trends: trendsOf(20, 0) })).toEqual([]);
  expect(findProblems({ ...clean, trends: trendsOf(20, 4 * MB) })).toEqual([
    "sdk: heap grows by 4.0 ± 0.0 MB an hour",
  ]);
  expect(verdicts(trendsOf(20, 0))).toEqual([
    ["sdk", "heap", "flat", true],
    ["sdk", "RSS", "flat", true],
    ["http", "RSS", "growing", false],
    ["engine", "used memory", "flat", true],
  ]);
});

it("memoryTrends doesn't treat RSS as growing if the memory is freed when idle", () => {
  const rss = (rssAtRest: number) => verdicts(trendsOf(20, 0, 60 * MB, rssAtRest))[1];
  expect(rss(20 * MB)).toEqual(["sdk", "RSS", "growing", true]);
  expect(rss(5 * MB)).toEqual(["sdk", "RSS", "given back", true]);
});

it("memoryTrends returns nothing if the run is too short for memory use to stabilize", () => {
  expect(trendsOf(2 * WARM_UP_MINUTES - 1, 100 * MB)).toEqual([]);
  expect(trendsOf(2 * WARM_UP_MINUTES, 100 * MB)).not.toEqual([]);
});

/** One measurement per minute, with trendless noise. */
function measured(minutes: number, perHour: number, noise: number) {
  return Array.from({ length: minutes }, (_, minute) => ({
    hours: minute / 60,
    value: 100 + (perHour * minute) / 60 + noise * ([1, -1, -1, 1][minute % 4] ?? 0),
  }));
}

describe("fitTrend()", () => {
  it("returns the least-squares slope and its confidence margin", () => {
    const exact = fitTrend(measured(10, 6, 0), 1);
    expect(exact.slope).toBeCloseTo(6, 9);
    expect(exact.margin).toBeCloseTo(0, 6);
    // Residuals of ±1 at x = 0..9 give a standard error of sqrt(10 / 8 / 82.5) per minute.
    const varied = fitTrend(measured(10, 0, 1), 1);
    expect(varied.margin).toBeCloseTo(60 * 2.306 * Math.sqrt(10 / 8 / 82.5), 0);
  });

  it("classifies a series as flat, growing, or unclear", () => {
    expect(fitTrend(measured(16, 0, 1), 10).verdict).toBe("flat");
    expect(fitTrend(measured(16, -40, 1), 10).verdict).toBe("flat");
    expect(fitTrend(measured(16, 40, 1), 10).verdict).toBe("growing");
    expect(fitTrend(measured(16, 10, 20), 10).verdict).toBe("unclear");
    expect(fitTrend(measured(2, 40, 0), 10).verdict).toBe("unclear");
  });
});

it("findViolations detects overlapping holders that exceed capacity, and a decreasing fencing token", () => {
  const hold = (from: number, to: number, fence: number, weight = 1): Hold => {
    return { name: "name", capacity: 4, weight, fence, askedAt: from - 1, from, to };
  };
  expect(findViolations([hold(0, 10, 1, 4), hold(10, 20, 2, 2), hold(11, 20, 3, 2)])).toEqual([]);
  // Processes report their holds in any order.
  const overlapping = [hold(9, 20, 2, 2), hold(0, 10, 1, 3)];
  expect(findViolations(overlapping)).toEqual([expect.stringMatching(/relied on "name" from 9 .* while/)]);
  expect(findViolations([hold(0, 10, 7), hold(20, 30, 6)])).toEqual([
    expect.stringMatching(/fencing token 6 .* after/),
  ]);
});
