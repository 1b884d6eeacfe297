import { describe, expect, it, vi } from "vitest";
import { adjustableClock, onEveryEngine } from "../support/fixture.ts";
import { STALL_MS } from "../support/timing-tolerance.ts";
import { cronClient, startRun, throwing } from "./client-helpers.ts";

const NIGHT = "2026-11-21T02:00:00Z";
const ID = "2026-11-21T02:00:00.000Z";

onEveryEngine("cron.run", (f) => {
  it("runs an occurrence once and returns the stored result to duplicates, in any time format", async () => {
    const job = f.name();
    const { cron, events } = cronClient(f);
    const work = vi.fn((run) => {
      expect(run).toMatchObject({ job, occurrence: ID, scheduledAt: new Date(NIGHT), attempt: 1 });
      expect(run.remainingMs()).toBeGreaterThan(20_000);
      expect([run.signal.aborted, run.lease.fence]).toEqual([false, run.fence]);
      return { rows: 3 };
    });
    const success = { result: { rows: 3 }, attempt: 1, remembered: true };
    const outcome = await cron.run({ job, occurrence: NIGHT }, work);
    expect(outcome).toMatchObject({ outcome: "ran", recorded: true, ...success });
    expect(events.map(({ type }) => type)).toEqual(["acquired", "run-began", "run-ended", "released"]);

    const other = cronClient(f);
    for (const occurrence of [NIGHT, new Date(NIGHT), "2026-11-21T03:00:00+01:00", ID])
      expect(await other.cron.run({ job, occurrence }, work)).toMatchObject({ why: "succeeded", ...success });
    expect(work).toHaveBeenCalledOnce();
    const task = { job, occurrence: ID };
    expect(other.events).toContainEqual({ type: "run-skipped", task, why: "succeeded" });
    const before = await cron.run({ job, occurrence: "2026-11-20T02:00:00Z" }, () => 1);
    expect(before).toMatchObject({ outcome: "ran" });
  });

  describe("while an occurrence is running", () => {
    const waits = (job: string) =>
      vi.waitFor(async () => expect((await f.client().locks.inspect(`cron:${job}`)).waiting).toBe(1), 5000);
    const never = () => expect.unreachable();

    it("skips a duplicate by default, or waits for the result if whenRunning is 'wait'", async () => {
      const job = f.name();
      const first = await startRun(cronClient(f).cron, { job, occurrence: NIGHT }, 7);
      const { cron } = cronClient(f);
      for (const more of [{}, { whenRunning: "wait", waitMs: 50 }] as const)
        expect(await cron.run({ job, occurrence: NIGHT, ...more }, never)).toMatchObject({ why: "running" });
      const waiting = cron.run({ job, occurrence: NIGHT, whenRunning: "wait" }, never);
      await waits(job);
      const impatient = cron.run(
        { job, occurrence: NIGHT, whenRunning: "wait", waitMs: 450 + 2 * STALL_MS },
        never,
      );
      setTimeout(first.end, 100 + STALL_MS);
      for (const outcome of [waiting, impatient])
        expect(await outcome).toMatchObject({ outcome: "waited", result: 7, attempt: 1 });
    });

    it("skips, queues, or concurrently runs a different occurrence, depending on the overlap option", async () => {
      const job = f.name();
      const first = await startRun(cronClient(f).cron, { job, occurrence: NIGHT });
      const { cron } = cronClient(f);
      for (const more of [{}, { overlap: "queue", waitMs: 50 }] as const)
        expect(await cron.run({ job, occurrence: "a", ...more }, never)).toMatchObject({ why: "overlap" });
      const allowed = await cron.run({ job, occurrence: "b", overlap: "allow" }, () => 1);
      expect(allowed).toMatchObject({ outcome: "ran" });
      const queued = startRun(cron, { job, occurrence: "c", overlap: "queue" });
      await waits(job);
      first.end();
      (await queued).end();
      expect(await (await queued).outcome).toMatchObject({ outcome: "ran" });
    });

    it("doesn't run the same occurrence again for a caller with a different overlap option", async () => {
      const job = f.name();
      const first = await startRun(cronClient(f).cron, { job, occurrence: NIGHT, overlap: "allow" }, 1);
      const { cron, events } = cronClient(f);
      expect(await cron.run({ job, occurrence: NIGHT }, never)).toMatchObject({ why: "running" });
      events.length = 0;
      const waiting = cron.run({ job, occurrence: NIGHT, whenRunning: "wait" }, never);
      await vi.waitFor(() => expect(events.map(({ type }) => type)).toContain("released"), 5000);
      first.end();
      expect(await waiting).toMatchObject({ outcome: "waited", result: 1 });
    });
  });

  describe("when the job fails", () => {
    const broken = throwing("disk full");

    it("throws or returns the error, and retries on later deliveries until attempts is reached", async () => {
      const job = f.name();
      const { cron } = cronClient(f);
      const work = vi.fn(broken);
      const deliver = (throwOnFailure: boolean) =>
        cron.run({ job, occurrence: NIGHT, attempts: 3, throwOnFailure }, work);
      await expect(deliver(true)).rejects.toThrow("disk full");
      const record = { state: "failed", attempt: 1, error: "Error: disk full" };
      expect(await cron.look(job, NIGHT)).toMatchObject(record);
      const error = new Error("disk full");
      expect(await deliver(false)).toMatchObject({ outcome: "failed", error, attempt: 2, attemptsLeft: 1 });
      const gaveUp = { outcome: "gave-up", attempts: 3 };
      expect(await deliver(false)).toMatchObject({ ...gaveUp, error });
      expect(await deliver(true)).toMatchObject({ ...gaveUp, error: "Error: disk full" });
      expect(work).toHaveBeenCalledTimes(3);
    });

    it("counts every failed response against attempts", async () => {
      const job = f.name();
      const { cron } = cronClient(f);
      const options = { job, occurrence: NIGHT, attempts: 5, throwOnFailure: false };
      const answer = (status: number) => cron.run(options, () => new Response(null, { status }));
      for (const [status, attemptsLeft] of [
        [429, 4],
        [503, 3],
        [500, 2],
        [404, 1],
      ] as const) {
        expect(await answer(status)).toMatchObject({ outcome: "failed", attemptsLeft });
        expect(await cron.look(job, NIGHT)).toMatchObject({ state: "failed", attempt: 5 - attemptsLeft });
      }
      expect(await answer(200)).toMatchObject({ outcome: "ran", attempt: 5 });
    });

    it("stops retrying within one call when attempts is reached, even if every response was a 429", async () => {
      const options = { job: f.name(), occurrence: NIGHT, attempts: 2, backoff: { firstMs: 1 } };
      const busy = vi.fn(() => new Response(null, { status: 429 }));
      const outcome = await cronClient(f).cron.run({ ...options, throwOnFailure: false }, busy);
      expect([outcome.outcome, busy.mock.calls.length]).toEqual(["gave-up", 2]);
    });

    it("makes three attempts per call with backoff, or continues up to attempts if that option is set", async () => {
      const job = f.name();
      const { cron } = cronClient(f);
      const options = { job, occurrence: "a", throwOnFailure: false, backoff: { firstMs: 1 } };
      const deliver = (work: () => unknown, more = {}) => cron.run({ ...options, ...more }, work);
      for (const attempt of [3, 6])
        expect(await deliver(broken)).toMatchObject({ outcome: "failed", attempt, attemptsLeft: Infinity });
      expect(await deliver(broken, { attempts: 10 })).toMatchObject({ outcome: "gave-up", attempts: 10 });
      expect(await deliver(() => "up")).toMatchObject({ outcome: "ran", attempt: 11 });
    });

    it("stops waiting to retry and releases the lock if the caller's signal aborts", async () => {
      const job = f.name();
      const { cron } = cronClient(f);
      const controller = new AbortController();
      const failing = async () => {
        setTimeout(() => controller.abort(new Error("enough")), 50);
        throw new Error("down");
      };
      const options = { job, occurrence: NIGHT, backoff: { firstMs: 600_000, maxMs: 600_000 } };
      const started = performance.now();
      await expect(cron.run({ ...options, signal: controller.signal }, failing)).rejects.toThrow("down");
      expect(performance.now() - started).toBeLessThan(60_000);
      expect(await cron.run(options, () => 1)).toMatchObject({ outcome: "ran", attempt: 2 });
    });
  });

  describe("a running job", () => {
    it("is abandoned if it blocks the thread past its lease and then checks its signal", async () => {
      const job = f.name();
      const clock = adjustableClock();
      const checks: boolean[] = [];
      const run = cronClient(f, { clock }).cron.run({ job, occurrence: NIGHT }, ({ signal }) => {
        checks.push(signal.aborted);
        clock.freeze(60_000);
        return checks.push(signal.aborted);
      });
      await expect(run).rejects.toMatchObject({ name: "LockLostError", code: "lost", reason: "expired" });
      expect(checks).toEqual([false, true]);
      expect(await cronClient(f).cron.history(job)).toMatchObject([{ state: "abandoned" }]);
    });

    it("succeeds with LockLostError recorded if it blocks the thread past its lease without taking its signal", async () => {
      const job = f.name();
      const clock = adjustableClock();
      const { cron } = cronClient(f, { clock });
      const outcome = await cron.run({ job, occurrence: NIGHT }, () => {
        clock.freeze(60_000);
        return "done";
      });
      expect(outcome).toMatchObject({ outcome: "ran", result: "done" });
      const marked = {
        state: "succeeded",
        error: expect.stringMatching(/^LockLostError: the lease .* was lost/),
      };
      expect(await cron.history(job)).toMatchObject([marked]);
      expect(await cron.look(job, NIGHT)).toMatchObject(marked);
    });

    it("has its lease renewed until lockAtMostForMs and is then aborted and abandoned if it never returns", async () => {
      const job = f.name();
      const { cron } = cronClient(f);
      const told = vi.fn();
      const options = { job, occurrence: NIGHT, ttlMs: 500 + STALL_MS, lockAtMostForMs: 2000, graceMs: 50 };
      const stuck = cron.run(options, ({ signal }) => {
        signal.addEventListener("abort", () => told(signal.reason));
        return new Promise<never>(() => {});
      });
      const lost = { code: "lost", reason: "max-hold" };
      await expect(stuck).rejects.toMatchObject(lost);
      expect(told).toHaveBeenCalledWith(expect.objectContaining(lost));
      expect(await cron.look(job, NIGHT)).toMatchObject({ state: "abandoned", attempt: 1 });
      expect(await cron.run(options, () => "next")).toMatchObject({ outcome: "ran", attempt: 2 });
    });
  });

  describe("lockAtLeastForMs", () => {
    it("skips other occurrences as too-soon, but allows a retry of the same occurrence", async () => {
      const { cron } = cronClient(f);
      const options = { job: f.name(), lockAtLeastForMs: 60_000 };
      await expect(cron.run({ ...options, occurrence: "a" }, throwing("first"))).rejects.toThrow("first");
      for (const more of [{}, { overlap: "queue", waitMs: 50 }] as const)
        expect(await cron.run({ ...options, occurrence: "b", ...more }, () => 1)).toMatchObject({
          why: "too-soon",
          retryAfterMs: expect.closeTo(60_000, -4),
        });
      expect(await cron.history(options.job)).toMatchObject([{ why: "too-soon" }, { why: "too-soon" }, {}]);
      expect(await cron.run({ ...options, occurrence: "a" }, () => 1)).toMatchObject({ outcome: "ran" });
    });

    it("enforces a gap between the start times of queued occurrences", async () => {
      const options = { job: f.name(), overlap: "queue", lockAtLeastForMs: 300 + STALL_MS } as const;
      const { cron } = cronClient(f);
      const pause = () => new Promise((resolve) => setTimeout(resolve, 500 + STALL_MS));
      const long = await startRun(cron, { ...options, occurrence: "long" });
      const began: number[] = [];
      const queued: Promise<unknown>[] = [];
      for (const occurrence of ["a", "b"]) {
        await pause();
        queued.push(cron.run({ ...options, occurrence }, () => void began.push(performance.now())));
      }
      await pause();
      long.end();
      await Promise.all(queued);
      expect((began[1] ?? 0) - (began[0] ?? 0)).toBeGreaterThan(100);
    });
  });
});
