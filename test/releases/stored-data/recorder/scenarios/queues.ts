import type { Store } from "../../../../../packages/sdk/core/index.ts";
import { HELD, HOUR_MS } from "../../inputs.ts";
import { advance, type Scenarios, type Session, serialize } from "../scenario.ts";

/** Starts a waiter in its own client, and leaves it waiting. */
async function enqueue({ build }: Session, store: Store, name: string): Promise<void> {
  void build.createLocks({ store }).acquire("queue", { ...HELD, waitMs: HOUR_MS, metadata: name });
  await advance(50);
}

export const QUEUE_SCENARIOS = {
  queue: {
    async record(session) {
      const holder = await session.locks.acquire("queue", HELD);
      // These waiters poll. Subscribers would be skipped, because their connections aren't in the fixture.
      const { subscribe: _, ...pollingStore } = session.store;
      const waiters = ["first", "second", "third"];
      for (const name of waiters) await enqueue(session, pollingStore, name);
      return { holder: serialize(holder), waiters };
    },
  },

  // 7429ad0 and 9f9c896a add a fraction to the ticket of a waiter that was skipped and then polled.
  returnedWaiter: {
    since: "7429ad0",
    async record(session) {
      const { store, locks } = session;
      const holder = await locks.acquire("queue", HELD);
      const deafStore = { ...store, subscribe: subscribeElsewhere(store) };
      await enqueue(session, store, "holder");
      await enqueue(session, deafStore, "returned");
      await enqueue(session, store, "last");
      await holder.release();
      await advance(45_000);
    },
  },
} satisfies Scenarios;

/** The client believes that it's subscribed, but the server finds nobody on its channel. */
function subscribeElsewhere({ subscribe }: Store): NonNullable<Store["subscribe"]> {
  if (!subscribe) throw new Error("The store can't subscribe.");
  return (channel, ...rest) => subscribe(`${channel}-elsewhere`, ...rest);
}
