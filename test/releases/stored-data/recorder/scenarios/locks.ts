import { HELD, LATCH, MINUTE_MS } from "../../inputs.ts";
import { advance, type Scenarios, serialize } from "../scenario.ts";

export const LOCK_SCENARIOS = {
  mutexes: {
    async record({ locks }) {
      const held = await locks.acquire("held", { ...HELD, metadata: { by: "ada lovelace" } });
      const pair = await locks.acquireAll(["left", "right"], HELD);
      const released = await locks.acquire("released", HELD);
      await released.release();
      await locks.acquire("delayed", { ttlMs: 1000, renew: false, lockDelayMs: MINUTE_MS });
      await advance(2000);
      return { held: serialize(held), pair: serialize(pair), releasedFence: released.fence };
    },
  },

  renewedMutex: {
    since: "8a7264d5",
    async record({ locks }) {
      const lease = await locks.acquire("held", HELD);
      await advance(MINUTE_MS);
      await lease.extend();
      return { renewedAt: Date.now() };
    },
  },

  leaseMarks: {
    since: "09f9eefe",
    async record({ build, store, locks }) {
      const shared = await locks.acquire("shared", { ...HELD, attemptId: "order-42" });
      await build.createLocks({ store }).acquire("shared", { ...HELD, attemptId: "order-42" });
      const alone = await locks.acquire("alone", { ...HELD, attemptId: "order-42" });
      return { owners: { shared: shared.owner, alone: alone.owner } };
    },
  },

  latch: {
    async record({ locks }) {
      return { remaining: await locks.latch("gate", LATCH).countDown(1, { attemptId: "delivery-1" }) };
    },
  },

  quorum: {
    serverCount: 3,
    async record({ build, stores }) {
      await build.foundQuorum(stores);
      const locks = build.createLocks({ store: build.quorumStore(stores) });
      return { lease: serialize(await locks.acquire("held", { ttlMs: 30_000, renew: false })) };
    },
  },
} satisfies Scenarios;
