import type { Lease, LeaseJSON } from "../../../../../packages/sdk/core/index.ts";
import { TOKEN } from "../../../../support/fixture.ts";
import { HELD, MINUTE_MS } from "../../inputs.ts";
import { advance, type Scenarios, type Session, serialize } from "../scenario.ts";

/** More than a record holds, so the oldest holders move to the overflow keys. */
const HOLDER_COUNT = 10;

async function acquireMany(acquire: () => Promise<Lease>): Promise<LeaseJSON[]> {
  const leases: LeaseJSON[] = [];
  while (leases.length < HOLDER_COUNT) leases.push(serialize(await acquire()));
  return leases;
}

function oldestLocks({ oldestBuild, url }: Session) {
  return oldestBuild.createLocks({ store: oldestBuild.restStore({ url, token: TOKEN }) });
}

export const SHARED_LOCK_SCENARIOS = {
  semaphore: {
    async record({ locks }) {
      const pool = locks.semaphore("pool", { permits: HOLDER_COUNT + 1 });
      return { leases: await acquireMany(() => pool.acquire(HELD)) };
    },
  },

  readWrite: {
    async record({ locks }) {
      const readers = await acquireMany(() => locks.readWrite("read").read.acquire(HELD));
      return { readers, writer: serialize(await locks.readWrite("written").write.acquire(HELD)) };
    },
  },

  // b1fa972 can't see the holders in a later build's record, and changes the record around them. Only builds that
  // pad their records could run alongside it.

  stolenByOldestBuild: {
    since: "7429ad0",
    until: "ad821b55",
    async record(session) {
      const victim = await session.locks.readWrite("doc").read.acquire(HELD);
      const { write } = oldestLocks(session).readWrite("doc");
      const thief = await write.acquire({ ...HELD, steal: true });
      await thief.release();
      return { victim: serialize(victim) };
    },
  },

  delayedByOldestBuild: {
    since: "7429ad0",
    until: "ad821b55",
    async record(session) {
      const oldestPool = oldestLocks(session).semaphore("pool", { permits: 2 });
      await oldestPool.acquire({ ttlMs: 1000, renew: false, lockDelayMs: MINUTE_MS });
      // This lease ends before the delay does, so the delay raises the padded field.
      const lease = await session.locks.semaphore("pool", { permits: 2 }).acquire({ ...HELD, ttlMs: 30_000 });
      await advance(2000);
      // This call finds the expired lease, and starts its lock-delay.
      await oldestPool.tryAcquire();
      return { lease: serialize(lease) };
    },
  },
} satisfies Scenarios;
