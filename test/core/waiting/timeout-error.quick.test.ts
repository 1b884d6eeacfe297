import { expect, it, vi } from "vitest";
import { onRealEngine } from "../../support/fixture.ts";

const messageOf = (wait: Promise<unknown>) => wait.then(String, (error) => error.message);

onRealEngine("the error of a wait that times out", (f) => {
  it("has the state at its own time, not at that of the last answer", async () => {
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
    await vi.waitFor(async () => expect((await locks.inspect(name)).waiting).toBe(2));
    const message = await messageOf(f.client().locks.acquire(name, { waitMs: 300 }));
    expect(message).toContain("at queue position 3, with 2 waiters ahead");
    await lease.release();
    await Promise.all(ahead);
  });

  it("mentions a lease of this client on the same name, but not one of another client", async () => {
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

  it("advises a longer wait to callers that merely share a client", async () => {
    const name = f.name();
    const { locks } = f.client();
    await using _ = await locks.acquire(name);
    const message = await messageOf(locks.update(name, () => "new", { waitMs: 300 }));
    expect(message).toContain("Another call of this client holds it. Wait longer (waitMs)");
  });

  it("mentions such a lease for every kind of lock, and for several names", async () => {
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

  it("mentions the unit after a very short wait for a busy name", async () => {
    const name = f.name();
    await using _ = await f.client().locks.acquire(name);
    const { locks } = await f.warmClient();
    const after = (waitMs: number) => messageOf(locks.acquire(name, { waitMs }));
    for (const waitMs of [5, 99]) expect(await after(waitMs)).toMatch(/waitMs are in milliseconds/);
    for (const waitMs of [0, 300]) expect(await after(waitMs)).not.toMatch(/milliseconds/);
  });

  it("mentions the unit if there was no time for an answer", async () => {
    const fetch = () => new Promise<never>(() => {});
    const { locks } = f.client({ fetch });
    const seconds = await locks.acquire(f.name(), { ttlMs: 30 }).catch((error) => error);
    expect(seconds).toMatchObject({ code: "unavailable", message: expect.stringMatching(/milliseconds/) });
    const long = await locks.acquire(f.name(), { ttlMs: 1500 }).catch((error) => error);
    expect(long.message).not.toMatch(/milliseconds/);
  });
});
