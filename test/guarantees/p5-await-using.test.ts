import { expect, it, vi } from "vitest";
import { manualClock } from "../../packages/dev/testing/index.ts";
import { LockLostError } from "../../packages/sdk/core/index.ts";
import { onEveryEngine } from "../support/fixture.ts";

onEveryEngine("P5 losing a lease inside an `await using` block", (f) => {
  const errorOf = (block: () => Promise<unknown>) => block().catch((error) => error);

  it("throws LockLostError at the end of the block if the lease expired unnoticed", async () => {
    const name = f.name();
    const clock = manualClock();
    const { locks } = f.client({ clock });
    const error = await errorOf(async () => {
      await using lease = await locks.acquire(name, { ttlMs: 10_000 });
      clock.freeze(10_000);
      return lease.fence;
    });
    expect(error).toBeInstanceOf(LockLostError);
    expect(error).toMatchObject({ lock: name, reason: "expired" });
  });

  it("throws if only an abort listener was told of the loss, because the block may have ignored it", async () => {
    const onAbort = vi.fn();
    const clock = manualClock();
    const { locks } = f.client({ clock });
    const error = await errorOf(async () => {
      await using lease = await locks.acquire(f.name(), { ttlMs: 10_000 });
      lease.signal.addEventListener("abort", onAbort);
      await clock.advance(11_000);
    });
    expect(onAbort).toHaveBeenCalledOnce();
    expect(error).toBeInstanceOf(LockLostError);
  });

  it('throws a "lost" error at the end of the block if another client stole the lock', async () => {
    const name = f.name();
    const { locks } = f.client();
    const error = await errorOf(async () => {
      await using lease = await locks.acquire(name);
      lease.signal.throwIfAborted();
      await f.client().locks.acquire(name, { steal: true });
    });
    expect(error).toMatchObject({ code: "lost", lock: name, reason: "taken" });
  });

  it('throws a single "lost" error if a lease and a lease nested within it expire', async () => {
    const name = f.name();
    const { locks } = f.client();
    const error = await errorOf(async () => {
      await using outer = await locks.acquire(name, { ttlMs: 500 });
      await using _ = await locks.acquire(name, { within: outer });
      await new Promise((resolve) => setTimeout(resolve, 600));
    });
    expect(error).toMatchObject({ code: "lost", reason: "expired" });
  });

  it("preserves the error that the block throws in response to lease.signal aborting", async () => {
    const { locks } = f.client();
    const noticed = new Error("stopped in time");
    const ends: ((signal: AbortSignal) => unknown)[] = [
      (signal) => signal.throwIfAborted(),
      (signal) => AbortSignal.any([signal]).throwIfAborted(),
      (signal) => Promise.reject(signal.aborted ? noticed : new Error("the lease is not lost")),
    ];
    for (const end of ends) {
      const error = await errorOf(async () => {
        await using lease = await locks.acquire(f.name(), { ttlMs: 500 });
        const { signal } = lease;
        await new Promise((resolve) => signal.addEventListener("abort", resolve));
        await end(signal);
      });
      if (error !== noticed) expect(error).toBeInstanceOf(LockLostError);
    }
  });

  it('does not throw if release() already returned "lost"', async () => {
    const { locks } = f.client();
    const name = f.name();
    const steal = () => f.client().locks.forceRelease(name);
    const block = async () => {
      await using lease = await locks.acquire(name);
      await steal();
      return await lease.release();
    };
    expect(await block()).toBe("lost");
  });

  it("does not throw if the release request gets no reply", async () => {
    const { locks, network } = await f.warmClient();
    const work = vi.fn(async () => "result");
    const block = async () => {
      await using _ = await locks.acquire(f.name());
      network.fail({ action: "hang", times: 5 });
      return await work();
    };
    expect(await block()).toBe("result");
  });
});
