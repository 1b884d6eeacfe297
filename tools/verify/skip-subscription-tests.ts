import { beforeEach } from "vitest";
import { createScript } from "../../packages/dev/testing/contract/client-fixtures.ts";
import type { Store } from "../../packages/sdk/core/index.ts";
import { NoStreamsError } from "../../packages/sdk/core/store/subscribe.ts";

/**
 * Skips the store contract's subscription tests if the server has no event streams. Any other failure to subscribe
 * still fails them. The store keeps its `subscribe`, so the other tests fall back to polling as an application would.
 */
export function skipIfNoStreams(makeStore: () => Promise<Store>): void {
  beforeEach(async ({ task, skip }) => {
    if (task.suite?.name === "wake-ups" && (await hasNoStreams(await makeStore())))
      skip("this server doesn't offer subscriptions, so waiters poll");
  });
}

async function hasNoStreams(store: Store): Promise<boolean> {
  const controller = new AbortController();
  try {
    await store.subscribe?.(`verify-${crypto.randomUUID()}`, () => {}, controller.signal);
    return false;
  } catch (error) {
    return error instanceof NoStreamsError;
  } finally {
    controller.abort();
  }
}

/** Skips the test that relies on `PUBLISH` to count subscribers if it counts none. Locks stay exclusive without it. */
export function skipIfNoSubscriberCount(makeStore: () => Promise<Store>): void {
  beforeEach(async ({ task, skip }) => {
    if (task.name.includes("unsubscribes on the server") && (await hasNoSubscriberCount(await makeStore())))
      skip("this server's PUBLISH doesn't count subscribers, so waiters can lose their place after one dies");
  });
}

async function hasNoSubscriberCount(store: Store): Promise<boolean> {
  // A cluster node counts only its own subscribers, and the test allows for that.
  if (!store.subscribe || store.slotOf) return false;
  const channel = `verify-${crypto.randomUUID()}`;
  const controller = new AbortController();
  try {
    await store.subscribe(channel, () => {}, controller.signal);
    const script = await createScript("return redis.call('PUBLISH', ARGV[1], ARGV[2])");
    return (await store.run(script, [channel], [channel, "anybody?"])) === 0;
  } finally {
    controller.abort();
  }
}
