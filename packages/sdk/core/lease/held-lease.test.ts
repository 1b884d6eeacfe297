import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { instant, systemClock } from "../clock.ts";
import { HoldfastError, LockLostError } from "../errors.ts";
import { leaseFixture } from "./test-leases.ts";

const TTL_MS = 10_000;

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

describe("the signal after a computation that blocked all timers", () => {
  const afterComputation = () => {
    const lease = leaseFixture().hold(TTL_MS);
    const { signal } = lease;
    const onAbort = vi.fn();
    signal.addEventListener("abort", onAbort);
    signal.throwIfAborted();
    expect([signal.aborted, signal.reason]).toEqual([false, undefined]);
    // No timer fires.
    vi.setSystemTime(Date.now() + TTL_MS);
    return { lease, signal, onAbort };
  };

  it("is aborted when it is read, however it is read", () => {
    expect(afterComputation().signal.aborted).toBe(true);
    expect(afterComputation().signal.reason).toBeInstanceOf(LockLostError);
    expect(afterComputation().lease.signal.aborted).toBe(true);
    const { signal, onAbort } = afterComputation();
    expect(() => signal.throwIfAborted()).toThrow(LockLostError);
    expect(signal.aborted).toBe(true);
    expect(onAbort).toHaveBeenCalledOnce();
  });

  it("works as an AbortSignal elsewhere", async () => {
    const { signal } = afterComputation();
    expect(signal).toBeInstanceOf(AbortSignal);
    expect(AbortSignal.any([signal]).aborted).toBe(true);
    await expect(fetch("data:,", { signal })).rejects.toBeInstanceOf(LockLostError);
  });
});

describe("an answer of the store", () => {
  it("does not revive a lease that expired during a suspension, before any timer fired", () => {
    const { hold, events } = leaseFixture();
    const lease = hold(TTL_MS);
    const sentAt = instant(systemClock);
    vi.setSystemTime(Date.now() + TTL_MS - 50);
    lease.leaseState.recordRemaining(sentAt, 2 * TTL_MS);
    expect(events).toMatchObject([{ type: "lost", reason: "expired" }]);
    expect([lease.signal.aborted, lease.remainingMs()]).toEqual([true, 0]);
  });

  it("never shortens the lease", () => {
    const lease = leaseFixture().hold(TTL_MS);
    lease.leaseState.recordRemaining(instant(systemClock), 1000);
    expect(lease.remainingMs()).toBe(9898);
  });
});

describe("extend", () => {
  it("requests the original TTL by default", async () => {
    const { hold, extend } = leaseFixture();
    const lease = hold(TTL_MS);
    await vi.advanceTimersByTimeAsync(5000);
    expect(await lease.extend()).toBe(9898);
    expect(extend.mock.calls[0]?.[0]).toMatchObject([{ name: lease.name, ttlMs: TTL_MS }]);
  });

  it("has time for several tries within the lease", async () => {
    const { hold, extend } = leaseFixture();
    await hold(TTL_MS).extend();
    const { budgetMs = 0, attemptMs = 0 } = extend.mock.calls[0]?.[1] ?? {};
    expect(budgetMs).toBe(9898 - 500);
    expect(attemptMs).toBeLessThanOrEqual(budgetMs / 3);
  });

  it("counts from the try that was answered", async () => {
    const { hold, extend } = leaseFixture();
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

  it("rejects with the loss instead of the network error if the lease expired meanwhile", async () => {
    const { hold, extend } = leaseFixture();
    extend.mockImplementation(async () => {
      vi.setSystemTime(Date.now() + TTL_MS);
      throw new HoldfastError("unavailable", "no answer");
    });
    await expect(hold(TTL_MS).extend()).rejects.toBeInstanceOf(LockLostError);
  });

  it("does not revive a lease that is released meanwhile", async () => {
    const { hold } = leaseFixture();
    const lease = hold(TTL_MS);
    const [extending, releasing] = await Promise.allSettled([lease.extend(), lease.release()]);
    expect(extending).toMatchObject({ status: "rejected", reason: { code: "invalid-argument" } });
    expect(releasing).toEqual({ status: "fulfilled", value: "released" });
    expect(lease.remainingMs()).toBe(0);
  });
});

describe("release", () => {
  it("returns lost if the store no longer has the lease before its expiry, otherwise expired", async () => {
    const { hold, release } = leaseFixture();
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
  ] as const)("can be repeated after %s, of %i requests", async (code, requests) => {
    const { hold, release, work } = leaseFixture();
    release.mockRejectedValueOnce(new HoldfastError(code, "no"));
    const lease = hold(TTL_MS);
    await expect(lease.release()).rejects.toMatchObject({ code });
    // An unanswered release continues in the background.
    await Promise.all(work);
    expect(release).toHaveBeenCalledTimes(requests);
    expect(await lease.release()).toBe("released");
  });

  it("is tried for as long as the lease lasts, even if that was extended", async () => {
    const { hold, release, work } = leaseFixture();
    const lease = hold(TTL_MS);
    await lease.extend(10 * TTL_MS);
    release.mockRejectedValue(new HoldfastError("unavailable", "no answer"));
    await expect(lease.release()).rejects.toThrow();
    await vi.advanceTimersByTimeAsync(5 * TTL_MS);
    release.mockReset().mockResolvedValue(true);
    await Promise.all([...work, vi.advanceTimersByTimeAsync(5000)]);
    expect(release).toHaveBeenCalledOnce();
  });

  it("is reported once, even if a listener of the loss releases the lease, too", async () => {
    const { hold, events } = leaseFixture();
    const lease = hold(TTL_MS);
    lease.signal.addEventListener("abort", () => void lease.release());
    vi.setSystemTime(Date.now() + TTL_MS);
    await lease.release();
    expect(events).toMatchObject([{ type: "lost" }, { type: "released" }]);
  });

  it("calls onEnd callbacks once, and so does a loss", async () => {
    const { hold } = leaseFixture();
    const [released, lost] = [hold(TTL_MS), hold(TTL_MS)];
    const ended = vi.fn();
    for (const lease of [released, lost]) lease.leaseState.onEnd(() => ended(lease.name));
    await released.release();
    lost.leaseState.lose("expired");
    lost.leaseState.lose("taken");
    expect(ended.mock.calls).toEqual([[released.name], [lost.name]]);
  });
});
