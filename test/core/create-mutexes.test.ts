import { expect, it, vi } from "vitest";
import { HoldfastError, LockTimeoutError } from "../../packages/sdk/core/index.ts";
import * as small from "../../packages/sdk/core/mutex/index.ts";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";

onEveryEngine("createMutexes", (f) => {
  const mutexes = () =>
    small.createMutexes({ store: small.restStore({ url: f.gateway.url, token: TOKEN, timeoutMs: 2000 }) });

  it("shares locks and wait queues with createLocks clients", async () => {
    const name = f.name();
    const { locks } = f.client();
    const few = mutexes();
    const served: string[] = [];
    const first = await few.acquire(name);
    expect(await locks.tryAcquire(name)).toBeNull();
    const waiting = async (count: number) => (await locks.inspect(name)).waiting === count;
    const second = locks.request(name, ({ fence }) => served.push(`all ${fence > first.fence}`));
    await vi.waitUntil(() => waiting(1), 5000);
    const third = few.request(name, ({ fence }) => served.push(`few ${fence > first.fence}`));
    await vi.waitUntil(() => waiting(2), 5000);
    expect(await few.tryAcquire(name)).toBeNull();
    expect(await first.release()).toBe("released");
    await Promise.all([second, third]);
    expect(served).toEqual(["all true", "few true"]);
  });

  it("fails with the same error codes and error classes as createLocks", async () => {
    const name = f.name();
    const held = await f.client().locks.semaphore(name, { permits: 2 }).acquire();
    await expect(mutexes().acquire(name)).rejects.toMatchObject({
      code: "kind-mismatch",
      message: expect.stringMatching(/is in use as a semaphore of capacity 2; choose another name/),
    });
    expect(await held.release()).toBe("released");

    const other = f.name();
    await mutexes().acquire(other);
    await expect(mutexes().acquire(other, { waitMs: 0 })).rejects.toBeInstanceOf(LockTimeoutError);
    expect(() => small.createMutexes({ store: {} } as never)).toThrow(/createMutexes needs a store/);
    expect(small.HoldfastError).toBe(HoldfastError);
  });

  it("creates leases that createLocks can adopt", async () => {
    const lease = await mutexes().acquire(f.name());
    const adopted = f.client().locks.adopt(JSON.parse(JSON.stringify(lease.handOver())));
    expect(await adopted.extend()).toBeGreaterThan(0);
    expect(await adopted.release()).toBe("released");
    expect(await lease.release()).toBe("released");
  });
});
