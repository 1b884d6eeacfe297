import { expect, it } from "vitest";
import type { Lease } from "../../../packages/sdk/core/index.ts";
import { STALL_MS } from "../../support/timing-tolerance.ts";
import {
  enqueue,
  eventually,
  grantedAt,
  onEveryWaitMode,
  readState,
} from "../waiting/waiter-and-queue-helpers.ts";

const TTL_MS = 600;
const DELAY_MS = 700;

onEveryWaitMode("lockDelayMs", (fixture, client) => {
  const options = { ttlMs: TTL_MS, lockDelayMs: DELAY_MS };
  const untilExpired = (lease: Lease) => eventually(() => lease.signal.aborted, true);

  it("blocks both waiters and new callers for the delay after a lease expires", async () => {
    const name = fixture.name();
    const dead = await client().locks.acquire(name, options);
    const [waiting] = await enqueue(fixture, name, [() => client().locks.acquire(name)]);
    await untilExpired(dead);
    expect(await client().locks.tryAcquire(name)).toBeNull();
    const gap = grantedAt(await waiting) - grantedAt(dead) - TTL_MS;
    expect(gap).toBeGreaterThanOrEqual(DELAY_MS - 1);
    expect(gap).toBeLessThan(DELAY_MS + 600 + STALL_MS);
  });

  it("doesn't apply after release() or forceRelease()", async () => {
    const name = fixture.name();
    const { locks } = client();
    await (await locks.acquire(name, options)).release();
    expect(await locks.tryAcquire(name, options)).not.toBeNull();
    expect(await locks.forceRelease(name)).toBe(true);
    expect(await locks.tryAcquire(name)).not.toBeNull();
  });

  it("blocks new readers and upgrades after a read lease expires, but lets live readers extend", async () => {
    const name = fixture.name();
    const lock = client().locks.readWrite(name);
    const live = await lock.read.acquire();
    const dead = await client().locks.readWrite(name).read.acquire(options);
    await untilExpired(dead);
    await eventually(async () => (await readState(fixture, name)).holders.length, 1);
    expect(await client().locks.readWrite(name).read.tryAcquire()).toBeNull();
    await expect(lock.upgrade(live)).rejects.toMatchObject({ code: "refused" });
    expect(await live.extend()).toBeGreaterThan(20_000);
    const next = await client().locks.readWrite(name).read.acquire();
    expect(grantedAt(next) - grantedAt(dead)).toBeGreaterThanOrEqual(TTL_MS + DELAY_MS - 1);
  });

  it("makes acquireAll treat the lock as busy until the delay ends", async () => {
    const names = [fixture.name(), fixture.name()];
    const dead = await client().locks.acquire(names[1] as string, options);
    await untilExpired(dead);
    await expect(client().locks.acquireAll(names, { waitMs: 0 })).rejects.toMatchObject({ code: "timeout" });
    const all = await client().locks.acquireAll(names, { waitMs: 5000 });
    expect(grantedAt(all) - grantedAt(dead)).toBeGreaterThanOrEqual(TTL_MS + DELAY_MS - 1);
  });
});
