import { expect, it, vi } from "vitest";
import { manualClock } from "../../packages/dev/testing/index.ts";
import { LockLostError, systemClock } from "../../packages/sdk/core/index.ts";
import {
  createLockManager,
  type Lock as FencedLock,
  type LockManagerOptions,
} from "../../packages/sdk/web-locks/index.ts";
import { WAIT_OPTIONS } from "../core/waiting/waiter-and-queue-helpers.ts";
import { onEveryEngine } from "../support/fixture.ts";
import { hold, isFree, queryModes, requestLock } from "./request-helpers.ts";

// Cases that can't occur in a single browser: holders on other machines that crash, disconnect, or have their lock
// stolen.

/** Long enough for a 30 s lease to need renewal, but not so close to expiring that the renewal would be abandoned. */
const TURN_MS = 10_000;

onEveryEngine("lock managers on multiple machines", (f) => {
  let namespace = "";
  function machine(options?: LockManagerOptions, clock = systemClock) {
    const client = f.client({ namespace, clock });
    return { ...client, manager: createLockManager(client.locks, options) };
  }
  const abortError = { name: "AbortError", constructor: DOMException };
  const fresh = () => {
    namespace = f.name();
    return f.name();
  };

  it("request() rejects with AbortError at the next renewal if another machine steals the lock", async () => {
    const name = fresh();
    const clock = manualClock();
    const { manager } = machine({}, clock);
    const signals: AbortSignal[] = [];
    const done = manager.request(name, async ({ signal }) => {
      signals.push(signal);
      await new Promise((resolve) => signal.addEventListener("abort", resolve));
      return "too late";
    });
    await vi.waitFor(() => expect(signals).toHaveLength(1), WAIT_OPTIONS);
    const stealer = await hold(machine().manager, name, { steal: true });
    await clock.advance(TURN_MS);
    const error = await done.catch((error) => error);
    expect(error).toMatchObject(abortError);
    expect(error.cause).toBeInstanceOf(LockLostError);
    expect(signals[0]?.reason).toBe(error);
    stealer.release("kept");
    expect(await stealer.done).toBe("kept");
  });

  it("request() rejects with AbortError if the lock is stolen and the callback ends before the next renewal", async () => {
    const name = fresh();
    const held = await hold(machine({ ttlMs: 60_000 }).manager, name);
    const stealer = await hold(machine().manager, name, { steal: true });
    held.release("too late");
    await expect(held.done).rejects.toMatchObject(abortError);
    expect(await isFree(machine().manager, name)).toBe(false);
    stealer.release();
    await stealer.done;
  });

  it("a delayed response to a steal request doesn't affect later holders", async () => {
    const name = fresh();
    const { manager, network } = machine();
    const [held, operator] = [await hold(machine().manager, name), machine().locks];
    const waiting = requestLock(manager, name);
    await manager.query();
    network.fail({ action: "delay-reply", delayMs: 300 });
    const stealer = requestLock(manager, name, { steal: true });
    await vi.waitFor(
      async () =>
        expect((await operator.inspect(name)).lastFence).toBeGreaterThan((held.lock as FencedLock).fence),
      WAIT_OPTIONS,
    );
    await operator.forceRelease(name);
    const next = await waiting.granted;
    for (const { release } of [held, await stealer.granted]) release();
    for (const { done } of [held, stealer]) await expect(done).rejects.toMatchObject(abortError);
    next.release("in turn");
    expect(await next.done).toBe("in turn");
  });

  it("a waiter gets the lock after a crashed holder's lease expires", async () => {
    const name = fresh();
    const dead = machine({ ttlMs: 300 });
    const held = await hold(dead.manager, name);
    const waiting = requestLock(machine().manager, name);
    dead.network.fail({ action: "drop-request", times: Number.POSITIVE_INFINITY });
    (await waiting.granted).release("mine now");
    expect(await waiting.done).toBe("mine now");
    await expect(held.done).rejects.toMatchObject(abortError);
  });

  it("request() rejects with AbortError and the lock becomes available after maxHoldMs", async () => {
    const name = fresh();
    const clock = manualClock();
    const { manager, events } = machine({ maxHoldMs: 40_000 }, clock);
    const held = await hold(manager, name);
    // The second renewal extends the lease up to maxHoldMs.
    for (const renewals of [1, 2]) {
      await clock.advance(TURN_MS);
      const extended = () => events.filter(({ type }) => type === "extended");
      await vi.waitFor(() => expect(extended()).toHaveLength(renewals), WAIT_OPTIONS);
    }
    await clock.advance(2 * TURN_MS);
    await expect(held.done).rejects.toMatchObject({ ...abortError, cause: { reason: "max-hold" } });
    expect(await machine().manager.request(name, () => "next")).toBe("next");
  });

  it("query() returns the held and pending locks of all managers with their client IDs", async () => {
    const name = fresh();
    const [one, two] = [machine({ clientId: "tab 1" }).manager, machine().manager];
    const held = await hold(one, name, { mode: "shared" });
    const also = await hold(two, name, { mode: "shared" });
    const waiting = requestLock(one, name);
    await one.query();
    const snapshot = await machine().manager.query();
    const uuid = /^[0-9a-f]{8}-[0-9a-f]{4}-4[0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12}$/;
    expect(snapshot.pending).toEqual([{ name, mode: "exclusive", clientId: "tab 1" }]);
    expect(snapshot.held).toHaveLength(2);
    expect(snapshot.held).toContainEqual({ name, mode: "shared", clientId: "tab 1" });
    expect(snapshot.held).toContainEqual({ name, mode: "shared", clientId: expect.stringMatching(uuid) });
    for (const { release } of [held, also]) release();
    (await waiting.granted).release();
    await waiting.done;
  });

  it("query() finds the held Web Locks among 2,500 unrelated keys", async () => {
    const name = fresh();
    const { manager, locks } = machine();
    const filler = "for i = 1, 2500 do redis.call('SET', KEYS[1] .. i, i, 'PX', 10000) end";
    await f.gateway.command("EVAL", filler, "1", `${namespace}-filler:`);
    const mutex = await locks.acquire(f.name());
    const held = await Promise.all([1, 2, 3].map((i) => hold(manager, `${name}-${i}`)));
    const names = (await machine().manager.query()).held.map(({ name }) => name).sort();
    expect(names).toEqual([1, 2, 3].map((i) => `${name}-${i}`));
    for (const { release } of held) release();
    await Promise.all([mutex.release(), ...held.map(({ done }) => done)]);
  });

  it("request() and locks.readWrite use the same underlying lock", async () => {
    fresh();
    const { manager, locks } = machine();
    for (const [name, below] of [
      ["", "-"],
      ["both", "both"],
    ] as const) {
      const lease = await locks.readWrite(below).read.acquire();
      expect(await isFree(manager, name)).toBe(false);
      expect(await isFree(manager, name, "shared")).toBe(true);
      expect((await manager.query()).held).toEqual([{ name, mode: "shared", clientId: "" }]);
      await lease.release();
      const held = await hold(manager, name);
      expect(await locks.readWrite(below).read.tryAcquire()).toBeNull();
      held.release();
      await held.done;
    }
  });

  it("request() sends two store requests for a free lock, and a queued waiter sends two more to confirm and release", async () => {
    const name = fresh();
    const { manager, network } = machine();
    await manager.request(f.name(), () => {});
    network.clear();
    await manager.request(name, () => {});
    expect(network.requests).toHaveLength(2);

    const held = await hold(machine().manager, name);
    const waiting = [requestLock(manager, name), requestLock(manager, name)];
    await vi.waitFor(
      async () => expect((await queryModes(machine().manager, name)).pending).toHaveLength(2),
      WAIT_OPTIONS,
    );
    network.clear();
    held.release();
    for (const { granted, done } of waiting) {
      (await granted).release();
      await done;
    }
    // Both waiters were already queued, so each only confirms and releases.
    expect(network.requests).toHaveLength(2 * 2);
  });
});
