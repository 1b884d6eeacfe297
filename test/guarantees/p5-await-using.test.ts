import { expect, it, vi } from "vitest";
import { manualClock } from "../../packages/dev/testing/index.ts";
import { LockLostError } from "../../packages/sdk/core/index.ts";
import { onEveryEngine } from "../support/fixture.ts";

onEveryEngine("P5 a lease that was lost in an `await using` block", (f) => {
  const errorOf = (block: () => Promise<unknown>) => block().catch((error) => error);

  it("is an error if the block did not notice", async () => {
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

  it("is an error if only the server knows it", async () => {
    const name = f.name();
    const { locks } = f.client();
    const error = await errorOf(async () => {
      await using _ = await locks.acquire(name);
      await f.client().locks.acquire(name, { steal: true });
    });
    expect(error).toMatchObject({ code: "lost", lock: name, reason: "taken" });
  });

  it("is an error in nested blocks, but only once", async () => {
    const name = f.name();
    const { locks } = f.client();
    const error = await errorOf(async () => {
      await using outer = await locks.acquire(name, { ttlMs: 500 });
      await using _ = await locks.acquire(name, { within: outer });
      await new Promise((resolve) => setTimeout(resolve, 600));
    });
    expect(error).toMatchObject({ code: "lost", reason: "expired" });
  });

  it("does not replace the error of work that has noticed", async () => {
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

  it("is no error after release(), which has returned it, nor from request()", async () => {
    const { locks } = f.client();
    const name = f.name();
    const steal = () => f.client().locks.forceRelease(name);
    const block = async () => {
      await using lease = await locks.acquire(name);
      await steal();
      return await lease.release();
    };
    expect(await block()).toBe("lost");
    expect(await locks.request(name, steal)).toBe(true);
  });

  it("is no error if the store does not say how the lease ended", async () => {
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
