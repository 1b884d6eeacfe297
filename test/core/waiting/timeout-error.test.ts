import { expect, it, vi } from "vitest";
import { onEveryEngine } from "../../support/fixture.ts";

const messageOf = (wait: Promise<unknown>) => wait.then(String, (error) => error.message);

onEveryEngine("the error of a wait that times out", (f) => {
  it("reports heldForMs and freeInMs as of the timeout, not as of the last response", async () => {
    const name = f.name();
    const began = performance.now();
    await f.client().locks.acquire(name, { ttlMs: 20_000 });
    const error = await f
      .client()
      .locks.acquire(name, { waitMs: 1500 })
      .catch((error) => error);
    const ended = performance.now();
    expect(error).toMatchObject({ code: "timeout", position: 1 });
    expect([error.waitedMs, error.heldForMs, error.freeInMs].filter(Number.isInteger)).toHaveLength(3);
    expect(error.heldForMs).toBeGreaterThan(1400);
    expect(error.heldForMs).toBeLessThan(ended - began + 50);
    expect(error.freeInMs).toBeLessThan(20_000 - 1400);
    expect(error.freeInMs).toBeGreaterThan(20_000 - (ended - began) - 50);
  });

  it("says how many waiters were ahead", async () => {
    const name = f.name();
    const { locks } = f.client();
    const lease = await locks.acquire(name);
    const ahead = [1, 2].map(() => locks.request(name, () => {}));
    await vi.waitFor(async () => expect((await locks.inspect(name)).waiting).toBe(2), 5000);
    const message = await messageOf(f.client().locks.acquire(name, { waitMs: 300 }));
    expect(message).toContain("at queue position 3, with 2 waiters ahead");
    await lease.release();
    await Promise.all(ahead);
  });

  it("says that this client holds the lock only if it does, and doesn't suggest reentrancy", async () => {
    const name = f.name();
    const { locks } = f.client();
    const own = await locks.request(name, () => messageOf(locks.acquire(name, { waitMs: 300 })));
    expect(own).toMatch(/Another call of this client holds it.*docs\/reference\/errors/);
    // Don't suggest reentrancy, which could let an unrelated request share the lock.
    expect(own).not.toMatch(/re-entry|within/);
    await using _ = await locks.acquire(name);
    const others = await messageOf(f.client().locks.acquire(name, { waitMs: 300 }));
    expect(others).toMatch(/Wait longer \(waitMs\), or treat the lock as busy\./);
  });

  it("names slow holders before a missing release or a deadlock if another client holds the lock", async () => {
    const name = f.name();
    await using _ = await f.client().locks.acquire(name);
    const message = await messageOf(f.client().locks.acquire(name, { waitMs: 300 }));
    expect(message).toMatch(/take longer than waitMs.*release\(\).*deadlock/);
  });

  it("suggests a longer waitMs if another call on the same client holds the lock", async () => {
    const name = f.name();
    const { locks } = f.client();
    await using _ = await locks.acquire(name);
    const message = await messageOf(locks.update(name, () => "new", { waitMs: 300 }));
    expect(message).toContain("Another call of this client holds it. Wait longer (waitMs)");
  });

  it("says that this client holds the lock for semaphores, read/write locks, and acquireAll", async () => {
    const [name, other] = [f.name(), f.name()];
    const { locks } = f.client();
    const pool = locks.semaphore(f.name(), { permits: 1 });
    expect(await pool.request(() => messageOf(pool.acquire({ waitMs: 300 })))).toMatch(
      /this client holds it/,
    );
    const lock = locks.readWrite(f.name());
    expect(await lock.read.request(() => messageOf(lock.write.acquire({ waitMs: 300 })))).toMatch(
      /this client holds it/,
    );
    await locks.acquireAll([name, other]);
    expect(await messageOf(locks.acquire(other, { waitMs: 300 }))).toMatch(/this client holds it/);
    expect(await messageOf(locks.acquireAll([name, other], { waitMs: 300 }))).toMatch(/this client holds it/);
  });

  it("points out that waitMs is in milliseconds if waitMs is very small but not 0", async () => {
    const name = f.name();
    await using _ = await f.client().locks.acquire(name);
    const { locks } = await f.warmClient();
    const after = (waitMs: number) => messageOf(locks.acquire(name, { waitMs }));
    for (const waitMs of [5, 99]) expect(await after(waitMs)).toMatch(/waitMs are in milliseconds/);
    for (const waitMs of [0, 300]) expect(await after(waitMs)).not.toMatch(/milliseconds/);
  });

  it("points out that durations are in milliseconds if ttlMs is too short to get a response", async () => {
    const fetch = () => new Promise<never>(() => {});
    const { locks } = f.client({ fetch });
    const seconds = await locks.acquire(f.name(), { ttlMs: 30 }).catch((error) => error);
    expect(seconds).toMatchObject({ code: "unavailable", message: expect.stringMatching(/milliseconds/) });
    const long = await locks.acquire(f.name(), { ttlMs: 1500 }).catch((error) => error);
    expect(long.message).not.toMatch(/milliseconds/);
  });
});
