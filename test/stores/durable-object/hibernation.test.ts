import { setTimeout as sleep } from "node:timers/promises";
import { describe, it } from "vitest";
import { manualClock } from "../../../packages/dev/testing/index.ts";
import { createLocks } from "../../../packages/sdk/core/index.ts";
import { objectControls, objectStore } from "./support/object-helpers.ts";
import { withRuntime } from "./support/workerd-process.ts";

/** workerd hibernates an object after 10 seconds unless a timer, request, or regular socket keeps it awake. */
const IDLE_MS = 10_500;
const LONG = { ttlMs: 600_000, waitMs: 600_000 };

const runtime = withRuntime();

/** No event reports hibernation and checking wakes the object, so wait the full idle time before each check. */
async function hibernates(namespace: string): Promise<boolean> {
  const { look } = objectControls(runtime, namespace);
  const { instances } = await look();
  for (let tries = 1; tries <= 3; tries++) {
    await sleep(IDLE_MS + 2000 * (tries - 1));
    if ((await look()).instances > instances) return true;
  }
  return false;
}

describe.concurrent("a Durable Object", () => {
  it("hibernates while a lease is held, and still has the lease after waking", async ({ expect }) => {
    const namespace = crypto.randomUUID();
    const locks = createLocks({ store: objectStore(runtime), namespace });
    const lease = await locks.acquire("name", LONG);
    expect(await hibernates(namespace)).toBe(true);
    expect(await locks.tryAcquire("name")).toBeNull();
    expect(await lease.release()).toBe("released");
  });

  it("hibernates while a waiter is subscribed, and still notifies the waiter on release", async ({
    expect,
  }) => {
    const namespace = crypto.randomUUID();
    const held = await createLocks({ store: objectStore(runtime), namespace }).acquire("name", LONG);
    // This client's clock is frozen, so it doesn't poll. Only a notification can wake it.
    const waiter = createLocks({ store: objectStore(runtime), namespace, clock: manualClock() });
    const waiting = waiter.acquire("name", LONG);
    await objectControls(runtime, namespace).untilSockets(1);
    expect(await hibernates(namespace)).toBe(true);
    expect(await held.release()).toBe("released");
    const lease = await waiting;
    expect(lease.fence).toBeGreaterThan(held.fence);
    expect(await lease.release()).toBe("released");
  });
});
