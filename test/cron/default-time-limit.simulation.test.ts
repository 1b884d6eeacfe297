import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { type CronRunOptions, createCron, createOnce } from "../../packages/sdk/cron/index.ts";
import { withQStash } from "../../packages/sdk/cron/platforms/index.ts";
import { DAY_MS, HOUR_MS, MINUTE_MS } from "../../packages/sdk/runs/limits-and-validation.ts";
import { memoryStore } from "../../packages/sdk/stores/memory/index.ts";
import { onEveryEngine } from "../support/fixture.ts";
import { sleep } from "../support/virtual-time/sleep.ts";
import { cronClient, startRun } from "./client-helpers.ts";

/** Renews rarely, so that hours pass quickly. */
const ttlMs = 30 * MINUTE_MS;

onEveryEngine("a job without lockAtMostForMs", (f) => {
  describe.each([
    ["Redis", () => cronClient(f).cron],
    ["the memory store", () => createCron({ store: memoryStore() })],
  ])("on %s", (_, connect) => {
    async function startJob(options: Partial<CronRunOptions> = {}) {
      const [cron, job] = [connect(), f.name()];
      const run = await startRun(cron, { job, occurrence: "first", ttlMs, ...options });
      return {
        deliver: (occurrence: string, more: Partial<CronRunOptions> = {}) =>
          cron.run({ job, occurrence, ...more }, vi.fn()),
        status: async () => (await cron.status({ prefix: job })).jobs.find((status) => status.job === job),
        finish: () => Promise.resolve(run.end()).then(() => run.outcome),
      };
    }

    it("keeps its lock after an hour, but is overdue and fails the deliveries that it blocks", async () => {
      const { deliver, status, finish } = await startJob();
      await sleep(59 * MINUTE_MS);
      expect(await status()).toMatchObject({ state: "running", overdue: false });
      expect(await deliver("second")).toMatchObject({ why: "overlap" });
      await sleep(2 * MINUTE_MS);
      expect(await status()).toMatchObject({
        state: "running",
        overdue: true,
        overdueSince: expect.any(Date),
      });
      const error = { code: "timeout", message: expect.stringContaining("run first") };
      await expect(deliver("first")).rejects.toMatchObject(error);
      await expect(deliver("second", { lockAtMostForMs: HOUR_MS })).rejects.toMatchObject(error);
      expect(await finish()).toMatchObject({ outcome: "ran", recorded: true });
      expect(await status()).toMatchObject({ state: "succeeded", overdue: false });
    });

    it("isn't overdue within a limit that it set", async () => {
      const { deliver, status, finish } = await startJob({ lockAtMostForMs: DAY_MS });
      await sleep(2 * HOUR_MS);
      expect(await status()).toMatchObject({ state: "running", overdue: false });
      expect(await deliver("second")).toMatchObject({ why: "overlap" });
      await finish();
    });

    it("bases retry delays on an hour per run", async () => {
      const { deliver, finish } = await startJob({ lockAtLeastForMs: 20 * MINUTE_MS });
      const minutesUntilRetry = async (...args: Parameters<typeof deliver>) =>
        Math.round(Object(await deliver(...args)).retryAfterMs / MINUTE_MS);
      await sleep(10 * MINUTE_MS);
      expect(await minutesUntilRetry("first")).toBe(50);
      expect(await minutesUntilRetry("first", { lockAtMostForMs: MINUTE_MS })).toBe(60);
      expect([await minutesUntilRetry("second"), await minutesUntilRetry("third")]).toEqual([60, 120]);
      await finish();
      expect(await minutesUntilRetry("fourth")).toBe(10 + 120);
    });
  });
});

describe("the default time limit", () => {
  beforeEach(() => void vi.useFakeTimers());
  afterEach(() => void vi.useRealTimers());

  /** Runs a function that never ends, and returns how many whole hours it holds its lock. */
  async function hoursHeld(start: (work: (run: { signal: AbortSignal }) => unknown) => Promise<unknown>) {
    const startedAt = Date.now();
    let heldMs = 0;
    const work = ({ signal }: { signal: AbortSignal }) =>
      new Promise((resolve) => signal.addEventListener("abort", resolve)).then(() => {
        heldMs = Date.now() - startedAt;
      });
    const call = start(work).catch((error: unknown) => error);
    // Signature checks use real I/O, which fake timers don't wait for.
    await vi.waitFor(() => expect(vi.getTimerCount()).toBeGreaterThan(0));
    await vi.advanceTimersByTimeAsync(DAY_MS + HOUR_MS);
    expect(await call).toMatchObject({ code: "lost", reason: "max-hold" });
    return Math.round(heldMs / HOUR_MS);
  }

  it("is 24 hours for once()", async () => {
    expect(await hoursHeld((work) => createOnce({ store: memoryStore() })("key", work, { ttlMs }))).toBe(24);
  });

  it("is 24 hours for withQStash on a host that reports no deadline", async () => {
    const options = { store: () => memoryStore(), env: { CRON_SECRET: "0123456789abcdef" }, ttlMs };
    const headers = { authorization: `Bearer ${options.env.CRON_SECRET}`, "upstash-message-id": "msg_1" };
    const request = new Request("http://app/", { method: "POST", headers });
    expect(
      await hoursHeld((work) =>
        withQStash("mail", ({ run }) => work(run), { ...options, overlap: "queue" })(request),
      ),
    ).toBe(24);
  });

  it.each([
    [{}, 1],
    [{ ttlMs: HOUR_MS }, 4],
  ])("is as long as maxRequests can renew the lease, with %j", async (options, hours) => {
    const once = createOnce({ store: memoryStore() });
    expect(await hoursHeld((work) => once("key", work, { maxRequests: 50, ...options }))).toBe(hours);
  });

  it("doesn't lengthen a queued delivery's wait", async () => {
    const cron = createCron({ store: memoryStore() });
    const run = await startRun(cron, { job: "sync", occurrence: "first", ttlMs });
    await vi.advanceTimersByTimeAsync(MINUTE_MS);
    const onError = vi.fn();
    cron.run({ job: "sync", occurrence: "second", overlap: "queue" }, vi.fn()).catch(onError);
    await vi.advanceTimersByTimeAsync(HOUR_MS + MINUTE_MS);
    expect(onError).toHaveBeenCalledWith(expect.objectContaining({ code: "timeout" }));
    run.end();
    await run.outcome;
  });
});
