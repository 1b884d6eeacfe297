import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { instant, systemClock } from "../clock.ts";
import { HoldfastError, LockLostError } from "../errors.ts";
import { createLeaseFixture } from "./test-leases.ts";

const TTL_MS = 10_000;

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

describe("lease.signal when the lease expires while the event loop is blocked", () => {
  const afterComputation = () => {
    const lease = createLeaseFixture().hold(TTL_MS);
    const { signal } = lease;
    const onAbort = vi.fn();
    signal.addEventListener("abort", onAbort);
    signal.throwIfAborted();
    expect([signal.aborted, signal.reason]).toEqual([false, undefined]);
    // No timer fires.
    vi.setSystemTime(Date.now() + TTL_MS);
    return { lease, signal, onAbort };
  };

  it("reports the loss through aborted, reason, and throwIfAborted() before any timer fires", () => {
    expect(afterComputation().signal.aborted).toBe(true);
    expect(afterComputation().signal.reason).toBeInstanceOf(LockLostError);
    expect(afterComputation().lease.signal.aborted).toBe(true);
    const { signal, onAbort } = afterComputation();
    expect(() => signal.throwIfAborted()).toThrow(LockLostError);
    expect(signal.aborted).toBe(true);
    expect(onAbort).toHaveBeenCalledOnce();
  });

  it("works with AbortSignal.any() and fetch()", async () => {
    const { signal } = afterComputation();
    expect(signal).toBeInstanceOf(AbortSignal);
    // `AbortSignal.any` reads a signal's internal state, so it learns of the loss from the next access or timer.
    const derived = AbortSignal.any([signal]);
    await expect(fetch("data:,", { signal })).rejects.toBeInstanceOf(LockLostError);
    expect(derived.aborted).toBe(true);
    expect(AbortSignal.any([afterComputation().lease.signal]).aborted).toBe(true);
  });
});

describe("a store reply with the lease's remaining time", () => {
  it("doesn't revive a lease that expired while the process was suspended, even if no timer has fired", () => {
    const { hold, events } = createLeaseFixture();
    const lease = hold(TTL_MS);
    const sentAt = instant(systemClock);
    vi.setSystemTime(Date.now() + TTL_MS - 50);
    lease.leaseState.recordRemaining(sentAt, 2 * TTL_MS);
    expect(events).toMatchObject([{ type: "lost", reason: "expired" }]);
    expect([lease.signal.aborted, lease.remainingMs()]).toEqual([true, 0]);
  });

  it("never shortens the lease", () => {
    const lease = createLeaseFixture().hold(TTL_MS);
    lease.leaseState.recordRemaining(instant(systemClock), 1000);
    expect(lease.remainingMs()).toBe(9898);
  });
});

describe("extend", () => {
  it("requests the original TTL by default", async () => {
    const { hold, extend } = createLeaseFixture();
    const lease = hold(TTL_MS);
    await vi.advanceTimersByTimeAsync(5000);
    expect(await lease.extend()).toBe(9898);
    expect(extend.mock.calls[0]?.[0]).toMatchObject([{ name: lease.name, ttlMs: TTL_MS }]);
  });

  it("limits each attempt to a third of the time budget, so retries fit within the lease", async () => {
    const { hold, extend } = createLeaseFixture();
    await hold(TTL_MS).extend();
    const { budgetMs = 0, attemptMs = 0 } = extend.mock.calls[0]?.[1] ?? {};
    expect(budgetMs).toBe(9898 - 500);
    expect(attemptMs).toBeLessThanOrEqual(budgetMs / 3);
  });

  it("measures the new TTL from when the successful retry was sent", async () => {
    const { hold, extend } = createLeaseFixture();
    const lease = hold(TTL_MS);
    extend.mockImplementation(async (_, { onSend }) => {
      for (const ms of [1000, 300]) {
        onSend?.();
        await vi.advanceTimersByTimeAsync(ms);
      }
      return [TTL_MS];
    });
    expect(await lease.extend()).toBe(9898 - 300);
  });

  it("rejects with LockLostError instead of the network error if the lease expires during the call", async () => {
    const { hold, extend } = createLeaseFixture();
    extend.mockImplementation(async () => {
      vi.setSystemTime(Date.now() + TTL_MS);
      throw new HoldfastError("unavailable", "no answer");
    });
    await expect(hold(TTL_MS).extend()).rejects.toBeInstanceOf(LockLostError);
  });

  it("rejects and doesn't revive the lease if it's released during the call", async () => {
    const { hold } = createLeaseFixture();
    const lease = hold(TTL_MS);
    const [extending, releasing] = await Promise.allSettled([lease.extend(), lease.release()]);
    expect(extending).toMatchObject({ status: "rejected", reason: { code: "invalid-argument" } });
    expect(releasing).toEqual({ status: "fulfilled", value: "released" });
    expect(lease.remainingMs()).toBe(0);
  });
});

describe("release", () => {
  it("returns 'lost' if the lease disappeared from the store early, and 'expired' if its TTL ran out", async () => {
    const { hold, release } = createLeaseFixture();
    release.mockResolvedValueOnce(false);
    expect(await hold(TTL_MS).release()).toBe("lost");
    release.mockImplementationOnce(async () => {
      vi.setSystemTime(Date.now() + TTL_MS);
      return false;
    });
    expect(await hold(TTL_MS).release()).toBe("expired");
  });

  it.each([
    ["unavailable", 2],
    ["unauthorized", 1],
  ] as const)(
    "can be called again after failing with %s (requests sent by the first call: %i)",
    async (code, requests) => {
      const { hold, release, work } = createLeaseFixture();
      release.mockRejectedValueOnce(new HoldfastError(code, "no"));
      const lease = hold(TTL_MS);
      await expect(lease.release()).rejects.toMatchObject({ code });
      // An unanswered release continues in the background.
      await Promise.all(work);
      expect(release).toHaveBeenCalledTimes(requests);
      expect(await lease.release()).toBe("released");
    },
  );

  it("keeps retrying in the background past the original TTL if the lease was extended", async () => {
    const { hold, release, work } = createLeaseFixture();
    const lease = hold(TTL_MS);
    await lease.extend(10 * TTL_MS);
    release.mockRejectedValue(new HoldfastError("unavailable", "no answer"));
    await expect(lease.release()).rejects.toThrow();
    await vi.advanceTimersByTimeAsync(5 * TTL_MS);
    release.mockReset().mockResolvedValue(true);
    await Promise.all([...work, vi.advanceTimersByTimeAsync(5000)]);
    expect(release).toHaveBeenCalledOnce();
  });

  it("emits one released event even if an abort listener also calls release()", async () => {
    const { hold, events } = createLeaseFixture();
    const lease = hold(TTL_MS);
    lease.signal.addEventListener("abort", () => void lease.release());
    vi.setSystemTime(Date.now() + TTL_MS);
    await lease.release();
    expect(events).toMatchObject([{ type: "lost" }, { type: "released" }]);
  });

  it("onEnd callbacks run once, whether the lease is released or lost", async () => {
    const { hold } = createLeaseFixture();
    const [released, lost] = [hold(TTL_MS), hold(TTL_MS)];
    const ended = vi.fn();
    for (const lease of [released, lost]) lease.leaseState.onEnd(() => ended(lease.name));
    await released.release();
    lost.leaseState.lose("expired");
    lost.leaseState.lose("taken");
    expect(ended.mock.calls).toEqual([[released.name], [lost.name]]);
  });
});
