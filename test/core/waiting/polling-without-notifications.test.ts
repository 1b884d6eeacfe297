import { setTimeout as sleep } from "node:timers/promises";
import { expect, it } from "vitest";
import { faultyFetch } from "../../../packages/dev/testing/index.ts";
import { createLocks, restStore, type Store } from "../../../packages/sdk/core/index.ts";
import { type Fixture, onEveryEngine } from "../../support/fixture.ts";
import { createHeldLock, digestRequests, restOptions, untilWaiting } from "./waiter-and-queue-helpers.ts";

type Subscribe = NonNullable<Store["subscribe"]>;

const broken: Record<string, Subscribe> = {
  rejects: () => Promise.reject(new Error("no streaming here")),
  throws: () => {
    throw new Error("no streaming here");
  },
  "never answers": () => new Promise(() => {}),
  "ends as soon as it opened": async () => ({ closed: Promise.resolve() }),
};

function clientOf(fixture: Fixture, subscribe: Subscribe) {
  const network = faultyFetch();
  let subscribed = 0;
  const { run } = restStore({ ...restOptions(fixture), fetch: network.fetch });
  const store: Store = {
    run,
    subscribe: (...args) => {
      subscribed++;
      return subscribe(...args);
    },
  };
  return { locks: createLocks({ store }), network, subscribed: () => subscribed };
}

onEveryEngine("waiting when notifications don't work", (fixture) => {
  it.each(Object.entries(broken))(
    "a waiter polls at a limited rate and acquires the lock if subscribe() %s",
    async (_, subscribe) => {
      const { name, holder } = await createHeldLock(fixture);
      const { locks, network, subscribed } = clientOf(fixture, subscribe);
      await expect(locks.acquire(name, { waitMs: 500 })).rejects.toMatchObject({ code: "timeout" });
      expect(subscribed()).toBeLessThanOrEqual(10);
      expect(network.requests.length).toBeLessThanOrEqual(30);
      const waiting = locks.acquire(name, { waitMs: 2500 });
      await untilWaiting(fixture, name, 1);
      await holder.release();
      expect((await waiting).fence).toBeGreaterThan(holder.fence);
    },
  );

  it("a waiter stays within maxRequests even if the notification stream breaks", async () => {
    const { name } = await createHeldLock(fixture);
    const { locks, network } = clientOf(fixture, async () => ({ closed: sleep(300) }));
    await expect(locks.acquire(name, { waitMs: 1000, maxRequests: 2 })).rejects.toThrow("was not free");
    await untilWaiting(fixture, name, 0);
    expect(digestRequests(network).length).toBe(2);
  });

  it("later waits don't try to subscribe again after subscribe() rejects", async () => {
    const { name } = await createHeldLock(fixture);
    const { locks, subscribed } = clientOf(fixture, () => Promise.reject(new Error("no streaming here")));
    for (let i = 0; i < 3; i++) await locks.acquire(name, { waitMs: 60 }).catch(() => {});
    expect(subscribed()).toBe(1);
  });
});
