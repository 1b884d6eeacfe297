import { UNQUEUED_TERMS } from "../../../../../packages/sdk/core/commands/acquire-attempt-fields.ts";
import type { Store } from "../../../../../packages/sdk/core/index.ts";
import { CHOSEN_CLAIM, HELD, LATCH, MINUTE_MS } from "../../inputs.ts";
import { advance, type Scenarios, serialize } from "../scenario.ts";

function slowVotes(node: Store, requestMs: number, replyMs: number): Store {
  return {
    async run(script, ...args) {
      if (script.name !== "vote") return node.run(script, ...args);
      await advance(requestMs);
      const reply = await node.run(script, ...args);
      await advance(replyMs);
      return reply;
    },
  };
}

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

  raisedVotes: {
    since: "d2748f08",
    serverCount: 3,
    async record({ build, stores }) {
      await build.foundQuorum(stores);
      const claim = { attempt: CHOSEN_CLAIM.attemptId, owner: CHOSEN_CLAIM.owner };
      async function acquireOver(nodes: Store[]) {
        const { commands } = build.storeConnection(
          build.quorumStore(nodes, { nodeTimeoutMs: 5000 }),
          "holdfast",
        );
        const reply = await commands.acquireAll(["held"], claim, { ...UNQUEUED_TERMS, ttlMs: 30_000 }, {});
        if (reply.status !== "granted") throw new Error(JSON.stringify(reply));
        return { name: "held", ...claim, owner: reply.owner ?? "", fence: reply.fences[0] ?? 0 };
      }
      const [first, second, third] = stores as [Store, Store, Store];
      const firstRequest = acquireOver([first, slowVotes(second, 0, 400), slowVotes(third, 300, 0)]);
      await advance(50);
      // After this, the third node casts its late vote with a higher token, which the first request writes back.
      await build
        .createLocks({ store: build.quorumStore(stores) })
        .acquire("other", { ttlMs: 30_000, renew: false });
      // The retry has returned the lower token by then.
      const lease = await acquireOver([first, second, slowVotes(third, 400, 0)]);
      const { fence: raisedFence } = await firstRequest;
      await advance(1000);
      return { lease, raisedFence };
    },
  },
} satisfies Scenarios;
