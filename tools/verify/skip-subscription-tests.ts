import { beforeEach } from "vitest";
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
