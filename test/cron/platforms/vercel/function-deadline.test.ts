import { once } from "node:events";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { type CronHandlerOptions, vercelCron } from "../../../../packages/sdk/cron/platforms/index.ts";
import { memoryStore } from "../../../../packages/sdk/stores/memory/index.ts";

const env = { CRON_SECRET: "0123456789abcdef" };
const headers = { authorization: `Bearer ${env.CRON_SECRET}`, "x-vercel-cron-schedule": "0 3 * * *" };

beforeEach(() => {
  vi.useFakeTimers({ now: new Date("2027-01-01T03:00:00Z") });
  vi.spyOn(console, "error").mockImplementation(() => {});
});
afterEach(() => void vi.useRealTimers().unstubAllGlobals().restoreAllMocks());

it.each<[string | undefined, CronHandlerOptions, number, string]>([
  ["2027-01-01T03:13:20Z", {}, 795, "maxDuration"],
  ["2027-01-01T04:00:00Z", {}, 3595, "maxDuration"],
  ["2027-01-01T04:00:00Z", { waitMs: 1000 }, 3600, "LockLostError"],
  ["2027-01-01T03:02:00.001Z", {}, 118, "maxDuration"],
  ["2027-01-01T03:00:10Z", {}, 9.8, "maxDuration"],
  ["2027-01-01T03:00:10Z", { lockAtMostForMs: 20_000 }, 20, "LockLostError"],
  ["2027-01-01T02:00:00Z", {}, 295, "lockAtMostForMs"],
  ["soon", {}, 295, "lockAtMostForMs"],
  [undefined, {}, 295, "lockAtMostForMs"],
])(
  "vercelCron with Vercel deadline %s and options %j aborts the signal after %d s",
  async (deadline, options, seconds, text) => {
    const began = Date.now();
    const started = Promise.withResolvers<AbortSignal>();
    const work = ({ signal }: { signal: AbortSignal }) => {
      started.resolve(signal);
      return once(signal, "abort");
    };
    const route = vercelCron("report", work, { ...options, env, store: memoryStore() });
    vi.stubGlobal(Symbol.for("@vercel/request-context"), { get: () => ({ deadline }) });
    const answer = route(new Request("https://app.example/cron", { headers }));
    const signal = await started.promise;
    const abortedAt = once(signal, "abort").then(() => Date.now());
    await vi.advanceTimersByTimeAsync(3_600_000);
    await answer;
    expect(((await abortedAt) - began) / 1000).toBeCloseTo(seconds, 0);
    expect(String(signal.reason)).toContain(text);
  },
);

it.each<[CronHandlerOptions, number]>([
  [{}, 9300],
  [{ waitMs: 9990 }, 9900],
])(
  "vercelCron with a 10 s deadline and options %j runs a %i ms job once and returns 200 to a duplicate",
  async (options, workMs) => {
    const work = vi.fn(async ({ signal }: { signal: AbortSignal }) => {
      await new Promise((resolve) => setTimeout(resolve, workMs));
      signal.throwIfAborted();
    });
    const route = vercelCron("report", work, { ...options, env, store: memoryStore() });
    vi.stubGlobal(Symbol.for("@vercel/request-context"), {
      get: () => ({ deadline: "2027-01-01T03:00:10Z" }),
    });
    const answers = [1, 2].map(() => route(new Request("https://app.example/cron", { headers })));
    await vi.waitFor(() => expect(work).toHaveBeenCalled(), { interval: 1, timeout: 30_000 });
    await vi.advanceTimersByTimeAsync(10_000);
    expect(await Promise.all(answers)).toMatchObject([{ status: 200 }, { status: 200 }]);
    expect(work).toHaveBeenCalledOnce();
  },
);
