import { once } from "node:events";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { type CronHandlerOptions, withEventBridge } from "../../../../packages/sdk/cron/platforms/index.ts";
import { DAY_MS, HOUR_MS, MINUTE_MS } from "../../../../packages/sdk/runs/limits-and-validation.ts";
import { memoryStore } from "../../../../packages/sdk/stores/memory/index.ts";
import { sleep } from "../../../support/virtual-time/sleep.ts";
import { timedWork } from "../slow-job-stub.ts";
import { contextFor, invoke, RULE_ARN_PREFIX } from "./invoke-lambda.ts";

const START = Date.UTC(2027, 0, 1);
const TIMEOUT_MS = 15 * MINUTE_MS;

beforeEach(() => {
  vi.useFakeTimers({ now: START });
  for (const level of ["info", "warn"] as const) vi.spyOn(console, level).mockImplementation(() => {});
});
afterEach(() => void vi.useRealTimers().restoreAllMocks());

const wrap = (work: Parameters<typeof withEventBridge>[1], options: CronHandlerOptions = {}) =>
  withEventBridge("report", work, { ...options, store: memoryStore() });
const eventAt = (ms: number) => ({
  time: new Date(START + ms).toISOString(),
  resources: [`${RULE_ARN_PREFIX}report`],
});

async function finish<T>(pending: Promise<T>): Promise<T> {
  let hasEnded = false;
  const ended = pending.finally(() => {
    hasEnded = true;
  });
  while (!hasEnded) await vi.advanceTimersByTimeAsync(MINUTE_MS);
  return ended;
}

it.each<[number, CronHandlerOptions]>([
  [30, {}],
  [90, {}],
  [30, { waitMs: TIMEOUT_MS }],
  [30, { maxRequests: 50 }],
])(
  "withEventBridge runs a long job once despite 20 duplicates, with a %i-minute timeout and %j",
  async (minutes, options) => {
    const timeoutMs = minutes * MINUTE_MS;
    const { work, counts } = timedWork(timeoutMs - 10_000);
    const handler = wrap(work, options);
    const deliver = () => invoke(handler, eventAt(0), contextFor(timeoutMs));
    const duplicates = Array.from({ length: 20 }, () => sleep(timeoutMs - 10 * MINUTE_MS).then(deliver));
    const ends = await finish(Promise.all([deliver(), ...duplicates]));
    expect([new Set(ends), counts]).toEqual([new Set(["ok"]), { runs: 1, peakConcurrency: 1 }]);
  },
);

it.each<[number, CronHandlerOptions]>([
  [30, {}],
  [20, { lockAtMostForMs: 20 * MINUTE_MS }],
  [30, { ttlMs: 5 * MINUTE_MS, maxRequests: 1000 }],
  // The renewals that these options allow can't cover 30 minutes.
  [20, { ttlMs: 120_001, maxRequests: 100 }],
  [15, { ttlMs: 90_000, maxRequests: 100 }],
])(
  "withEventBridge aborts the run after %i minutes of a 30-minute timeout with %j",
  async (minutes, options) => {
    const handler = wrap((_, { run }) => once(run.signal, "abort"), options);
    const ended = invoke(handler, eventAt(0), contextFor(30 * MINUTE_MS)).then(() => Date.now());
    expect(((await finish(ended)) - START) / MINUTE_MS).toBeCloseTo(minutes, 0);
  },
);

it.each<[number, CronHandlerOptions]>([
  [3000, { lockAtLeastForMs: 10 * MINUTE_MS, ttlMs: MINUTE_MS }],
  [TIMEOUT_MS + 0.5, {}],
  [2 * DAY_MS, {}],
])("withEventBridge succeeds with %d ms of invocation time left and %j", async (leftMs, options) => {
  const handler = wrap(async () => {}, options);
  expect(await finish(invoke(handler, eventAt(0), contextFor(leftMs)))).toBe("ok");
});

/** Fires a 2.5-minute job every minute for 20 minutes. Returns how each invocation ended, and after how many seconds. */
async function fireEveryMinute(options: CronHandlerOptions, retryDelaysMs: readonly number[] = []) {
  vi.setSystemTime(START);
  const { work, counts } = timedWork(150_000);
  const handler = wrap(work, options);
  const fire = async (_: unknown, minute: number) => {
    await sleep(minute * MINUTE_MS + 20_000);
    const began = Date.now();
    const deliver = () => invoke(handler, eventAt(minute * MINUTE_MS), contextFor(TIMEOUT_MS));
    let end = await deliver();
    for (const delayMs of retryDelaysMs) if (end !== "ok") end = await sleep(delayMs).then(deliver);
    return `${end} after ${Math.round((Date.now() - began) / 1000)}`;
  };
  return { ends: await finish(Promise.all(Array.from({ length: 20 }, fire))), counts };
}

it("withEventBridge stops waiting when the next run is due, for both rate() and cron() schedules", async () => {
  const withRate = await fireEveryMinute({ schedule: "rate(1 minute)" });
  expect(withRate).toEqual(await fireEveryMinute({ schedule: "cron(* * * * ? *)" }));
  expect(withRate.ends.slice(0, 3)).toEqual(["ok after 150", "error after 40", "ok after 180"]);
});

it("withEventBridge handles Lambda's retries the same way for rate() and cron() schedules", async () => {
  const retryDelaysMs = [MINUTE_MS, 2 * MINUTE_MS];
  const withRate = await fireEveryMinute({ schedule: "rate(1 minute)" }, retryDelaysMs);
  expect(withRate).toEqual(await fireEveryMinute({ schedule: "cron(* * * * ? *)" }, retryDelaysMs));
});

it("withEventBridge succeeds immediately without running if overlap is 'skip' and a run is in progress", async () => {
  const { ends, counts } = await fireEveryMinute({ overlap: "skip" });
  expect(ends).toEqual(ends.map((_, minute) => (minute % 3 === 0 ? "ok after 150" : "ok after 0")));
  expect(counts).toEqual({ runs: 7, peakConcurrency: 1 });
  expect(console.info).toHaveBeenCalledWith(expect.stringContaining("skipped report 2027-01-01T00:01"));
});

it.each<[number, string, CronHandlerOptions, object]>([
  [5, "a punctual event", { schedule: " Rate(5 minutes) " }, eventAt(0)],
  [3, "a late retry", { schedule: "rate(5 minutes)" }, eventAt(-12 * MINUTE_MS)],
  [2, "a late event", { schedule: "rate(1 hour)" }, eventAt(-58 * MINUTE_MS)],
  [2, "a late event", { schedule: "rate(2 days)" }, eventAt(2 * MINUTE_MS - 2 * DAY_MS)],
  [10, "a punctual event", { schedule: "rate(1 hour)" }, eventAt(0)],
  [10, "a punctual event", { schedule: "rate(often)" }, eventAt(0)],
  [10, "an extra run", { schedule: "rate(1 minute)" }, { extraRun: "rerun" }],
  [4, "a punctual event", { schedule: "rate(1 minute)", waitMs: 4 * MINUTE_MS }, eventAt(0)],
  [0, "a punctual event", { waitMs: 0 }, eventAt(0)],
  // The run that holds the lock may still fail, so a duplicate of it must be retried.
  [10, "a duplicate", { overlap: "skip" }, eventAt(-HOUR_MS)],
  [0, "a duplicate", { overlap: "skip", whenRunning: "skip" }, eventAt(-HOUR_MS)],
])(
  "withEventBridge waits %i minutes for a held lock and then fails, for %s with %j",
  async (minutes, _, options, event) => {
    const handler = wrap(timedWork(12 * MINUTE_MS).work, options);
    const deliver = (given: object) => invoke(handler, given, contextFor(20 * MINUTE_MS));
    const first = deliver(eventAt(-HOUR_MS));
    const second = sleep(1000)
      .then(() => deliver(event))
      .then((end) => [end, Math.round((Date.now() - START) / MINUTE_MS)]);
    expect(await finish(Promise.all([first, second]))).toEqual(["ok", ["error", minutes]]);
  },
);

it.each<[string, Parameters<typeof wrap>[0]]>([
  [
    "stops early for its signal",
    (_, { run }) => once(run.signal, "abort").then(() => void run.signal.aborted),
  ],
  ["returns an error", async () => new Error("down")],
  ["returns { data: null, error }", async () => ({ data: null, error: { message: "down" } })],
  ["returns a 404 with fields of its own", async () => ({ statusCode: 404, message: "no report" })],
])("withEventBridge fails the invocation and runs the retry if the handler %s", async (_, firstWork) => {
  const work = vi.fn<typeof firstWork>(async () => {}).mockImplementationOnce(firstWork);
  const handler = wrap(work);
  const deliver = () => finish(invoke(handler, eventAt(0)));
  expect([await deliver(), await deliver(), work.mock.calls.length]).toEqual(["error", "ok", 2]);
});
