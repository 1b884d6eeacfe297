import { expect, it, vi } from "vitest";
import { gate } from "../support/event-order.ts";
import { adjustableClock, onEveryEngine } from "../support/fixture.ts";
import { cronClient, isBeginRequest, isFinishRequest, startRun, throwing } from "./client-helpers.ts";

const occurrence = "2026-11-21T02:00:00Z";

// tools/simulation/cron injects random faults into complete scenarios.

onEveryEngine("cron.run under faults", (f) => {
  it.each([
    ["a lost reply", { action: "drop-reply" }],
    ["a lost request", { action: "drop-request" }],
    ["a duplicated request", { action: "duplicate" }],
    ["an error status after the command ran", { action: "status", afterExecuting: true }],
  ] as const)(
    "P3 runs the job once and records one success despite %s on both begin and finish",
    async (_, fault) => {
      const job = f.name();
      const { cron, network } = cronClient(f);
      for (const when of [isBeginRequest, isFinishRequest]) network.fail({ ...fault, when });
      const fn = vi.fn(() => "done");
      const ran = { outcome: "ran", attempt: 1, recorded: true };
      expect(await cron.run({ job, occurrence }, fn)).toMatchObject(ran);
      expect(await cron.history(job)).toMatchObject([{ state: "succeeded", attempt: 1 }]);
      expect(await cron.run({ job, occurrence }, fn)).toMatchObject({ why: "succeeded", result: "done" });
      expect(fn).toHaveBeenCalledOnce();
    },
  );

  it.each([
    ["reply", 1, { action: "status", afterExecuting: true }],
    ["reply", 2, { action: "status", afterExecuting: true }],
    ["request", 1, { action: "drop-request" }],
    ["request", 2, { action: "drop-request" }],
  ] as const)(
    "P4 doesn't run the job or use an attempt if every begin %s is lost (attempts: %i)",
    async (_, attempts, fault) => {
      const job = f.name();
      const work: Promise<unknown>[] = [];
      const { cron, network } = cronClient(f, { waitUntil: (one) => void work.push(one) });
      network.fail({ ...fault, times: Number.POSITIVE_INFINITY, when: isBeginRequest });
      const fn = vi.fn(() => "done");
      const run = () => cron.run({ job, occurrence, attempts, ttlMs: 3000 }, fn);
      await expect(run()).rejects.toMatchObject({ code: "unavailable" });
      expect(fn).not.toHaveBeenCalled();
      await Promise.all(work);
      // Deliver the begin request after it was withdrawn.
      const late = network.requests.find(({ commands }) => isBeginRequest(commands, 0));
      network.clear();
      await f.deliver(late as NonNullable<typeof late>);
      expect(await cron.look(job, occurrence)).toMatchObject({ state: "idle", attempt: 0 });
      expect(await cron.history(job)).toEqual([]);
      expect(await run()).toMatchObject({ outcome: "ran", attempt: 1 });
    },
  );

  it("rejects with the job's error and still enforces lockAtLeastForMs if a retry can't start", async () => {
    const options = { job: f.name(), lockAtLeastForMs: 60_000 };
    const work: Promise<unknown>[] = [];
    const { cron, network } = cronClient(f, { waitUntil: (one) => void work.push(one) });
    const run = cron.run({ ...options, occurrence, ttlMs: 3000, backoff: { firstMs: 1 } }, () => {
      network.fail({
        action: "status",
        afterExecuting: true,
        times: Number.POSITIVE_INFINITY,
        when: isBeginRequest,
      });
      throw new Error("disk full");
    });
    await expect(run).rejects.toThrow("disk full");
    network.clear();
    await Promise.all(work);
    expect(await cron.run({ ...options, occurrence: "b" }, () => 1)).toMatchObject({ why: "too-soon" });
  });

  it("ignores delayed duplicates of begin and finish requests", async () => {
    const job = f.name();
    const [first, second] = [cronClient(f), cronClient(f)];
    await expect(first.cron.run({ job, occurrence }, throwing("first"))).rejects.toThrow("first");
    await second.cron.run({ job, occurrence }, () => "second");
    const state = async () => [
      await second.cron.look(job, occurrence),
      (await second.cron.history(job)).filter(({ state }) => state !== "skipped"),
    ];
    const before = await state();
    for (const request of [...first.network.requests, ...second.network.requests])
      if (isBeginRequest(request.commands, 0) || isFinishRequest(request.commands, 0))
        await f.deliver(request);
    expect(await state()).toEqual(before);
  });

  it("doesn't run the job or use an attempt if the lease expires before the acquire reply arrives", async () => {
    const job = f.name();
    const work: Promise<unknown>[] = [];
    const { cron, network } = cronClient(f, { waitUntil: (one) => void work.push(one) });
    await cron.run({ job: f.name(), occurrence }, () => "loads the scripts");
    network.fail({
      action: "delay-reply",
      delayMs: 1500,
      times: Number.POSITIVE_INFINITY,
      when: isBeginRequest,
    });
    const fn = vi.fn();
    await expect(cron.run({ job, occurrence, ttlMs: 1000 }, fn)).rejects.toMatchObject({
      code: "unavailable",
    });
    expect(fn).not.toHaveBeenCalled();
    await Promise.all(work);
    expect(await cron.look(job, occurrence)).toMatchObject({ state: "idle", attempt: 0 });
  });

  it("doesn't run the job or use an attempt if the lease expires during a separate begin request", async () => {
    const job = f.name();
    const clock = adjustableClock();
    const work: Promise<unknown>[] = [];
    const { locks } = f.client({ clock });
    const { cron, network } = cronClient(f, { clock, locks, waitUntil: (one) => void work.push(one) });
    network.fail({ action: "delay-reply", delayMs: 100, when: isBeginRequest });
    const fn = vi.fn();
    const run = cron.run({ job, occurrence }, fn);
    run.catch(() => {});
    await vi.waitFor(
      () => expect(network.requests.some(({ commands }) => isBeginRequest(commands, 0))).toBe(true),
      5000,
    );
    clock.freeze(60_000);
    await expect(run).rejects.toMatchObject({ code: "lost" });
    expect(fn).not.toHaveBeenCalled();
    await Promise.all(work);
    expect(await cron.look(job, occurrence)).toMatchObject({ state: "idle", attempt: 0 });
  });

  it("doesn't start an attempt for a late begin request, even if the lock's record was deleted", async () => {
    const work: Promise<unknown>[] = [];
    const { cron, network } = cronClient(f, { waitUntil: (one) => void work.push(one) });
    const [failed, gaveUp] = [f.name(), f.name()];
    await expect(cron.run({ job: failed, occurrence }, throwing("first"))).rejects.toThrow("first");
    network.fail({ action: "drop-request", times: Number.POSITIVE_INFINITY, when: isBeginRequest });
    await expect(cron.run({ job: gaveUp, occurrence, ttlMs: 1000 }, () => 1)).rejects.toMatchObject({
      code: "unavailable",
    });
    await Promise.all(work);
    const late = network.requests.filter(({ commands }) => isBeginRequest(commands, 0));
    await f.gateway.command("DEL", `holdfast:{cron:${failed}}`, `holdfast:{cron:${gaveUp}}`);
    for (const request of late) await f.deliver(request);
    expect(await cron.look(failed, occurrence)).toMatchObject({ state: "failed", attempt: 1 });
    expect(await cron.look(gaveUp, occurrence)).toMatchObject({ state: "idle", attempt: 0 });
  });

  it("leaves another delivery's running attempt intact when giving up after lost replies", async () => {
    const options = { job: f.name(), occurrence };
    const other = await startRun(cronClient(f).cron, options);
    const work: Promise<unknown>[] = [];
    const { cron, network } = cronClient(f, { waitUntil: (one) => void work.push(one) });
    network.fail({ action: "drop-reply", times: Number.POSITIVE_INFINITY, when: isBeginRequest });
    await expect(cron.run({ ...options, ttlMs: 1000 }, () => 1)).rejects.toMatchObject({
      code: "unavailable",
    });
    await Promise.all(work);
    expect(await cron.look(options.job, occurrence)).toMatchObject({ state: "running", attempt: 1 });
    other.end();
    expect(await other.outcome).toMatchObject({ outcome: "ran", recorded: true });
  });

  it("records a success after a short store outage", async () => {
    const { cron, network } = cronClient(f);
    const outcome = await cron.run({ job: f.name(), occurrence }, () => {
      // More than the store's own retries.
      network.fail({ action: "status", times: 5, when: isFinishRequest });
    });
    expect(outcome).toMatchObject({ outcome: "ran", recorded: true });
  });

  it("returns the result with recorded: false if the success can't be stored", async () => {
    const clock = adjustableClock();
    const { cron, crash, events } = cronClient(f, { clock });
    const outcome = await cron.run({ job: f.name(), occurrence }, () => {
      crash();
      clock.freeze(60_000);
      return "done";
    });
    expect(outcome).toMatchObject({ outcome: "ran", result: "done", recorded: false });
    expect(events).toContainEqual(expect.objectContaining({ type: "run-ended", recorded: false }));
  });

  it("rejects with lost and records nothing if the run finishes after a newer attempt has started", async () => {
    const job = f.name();
    const { cron } = cronClient(f);
    const first = await startRun(cronClient(f).cron, { job, occurrence }, "late");
    await f.client().locks.forceRelease(`cron:${job}`);
    const second = await startRun(cron, { job, occurrence }, "second");
    first.end();
    await expect(first.outcome).rejects.toMatchObject({ code: "lost" });
    expect(await cron.look(job, occurrence)).toMatchObject({ state: "running", attempt: 2 });
    second.end();
    expect(await second.outcome).toMatchObject({ outcome: "ran", result: "second", attempt: 2 });
    expect(await cron.look(job, occurrence)).toMatchObject({ state: "succeeded", result: '"second"' });
  });

  it("aborts the job's signal, or stops waiting, when the caller's signal aborts", async () => {
    const job = f.name();
    const [began, stop, waitOver] = [gate(), new AbortController(), new AbortController()];
    const { cron } = cronClient(f);
    const run = cron.run({ job, occurrence, signal: stop.signal }, ({ signal }) => {
      began.open();
      return new Promise<never>((_, reject) => signal.addEventListener("abort", () => reject(signal.reason)));
    });
    await began.opened;
    const waiting = cron.run({ job, occurrence, whenRunning: "wait", signal: waitOver.signal }, () => 1);
    waitOver.abort(new Error("no more time"));
    await expect(waiting).rejects.toThrow("no more time");
    stop.abort(new Error("shutting down"));
    await expect(run).rejects.toThrow("shutting down");
    expect(await cron.look(job, occurrence)).toMatchObject({
      state: "failed",
      error: "Error: shutting down",
    });
  });
});
