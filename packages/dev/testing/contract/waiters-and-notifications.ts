import type { Lease } from "@holdfast/sdk";
import { describe, expect, it, vi } from "vitest";
import { type ContractClients, createScript, makeKillable, withoutNotifications } from "./client-fixtures.ts";
import { checkReservation } from "./safety-checks.ts";

export function waitingContract(clients: ContractClients): void {
  it("P6 tryAcquire can't take a released lock that's reserved for a waiter", () =>
    checkReservation(clients));
  describe("with notifications, if the store has them", () => defineWaitingTests(clients, clients.locks));
  describe("by polling", () =>
    defineWaitingTests(clients, async (options) =>
      clients.locks({ ...options, store: withoutNotifications(options?.store ?? (await clients.store())) }),
    ));
}

function defineWaitingTests(
  { enqueue, name, store, untilWaiting, timeScale = 1 }: ContractClients,
  createLockClient: ContractClients["locks"],
): void {
  const claimMs = 500 * timeScale;
  const grantedAt = (lease: Lease) => lease.fence / 1000;

  it("P6 waiters get the lock in FIFO order, and tryAcquire returns null while they wait", async () => {
    const lock = name();
    const holderLease = await (await createLockClient()).acquire(lock);
    const grantOrder: number[] = [];
    const acquireCallbacks = [0, 1, 2, 3].map((i) => async () => {
      const lease = await (await createLockClient()).acquire(lock, { waitMs: 20_000 });
      grantOrder.push(i);
      await lease.release();
    });
    const pendingAcquires = await enqueue(lock, ...acquireCallbacks);
    expect(await (await createLockClient()).tryAcquire(lock)).toBeNull();
    await holderLease.release();
    await Promise.all(pendingAcquires);
    expect(grantOrder).toEqual([0, 1, 2, 3]);
  });

  it("P7 the next waiter gets the lock after a dead waiter's claim window (claimMs) expires", async () => {
    const lock = name();
    const holderLease = await (await createLockClient()).acquire(lock);
    const { store: killableStore, die } = makeKillable(await store());
    const dyingClient = await createLockClient({ store: killableStore });
    const liveClient = await createLockClient();
    const [, nextWaiter] = await enqueue(
      lock,
      () => dyingClient.acquire(lock, { claimMs, waitMs: 60_000 }),
      () => liveClient.acquire(lock, { claimMs }),
    );
    await die();
    await holderLease.release();
    const lease = (await nextWaiter) as Lease;
    const inspection = await liveClient.inspect(lock);
    expect(inspection.lastFence).toBe(lease.fence);
    expect(grantedAt(lease) - grantedAt(holderLease)).toBeGreaterThanOrEqual(claimMs - 1);
  });

  it("P7 a waiter leaves the queue on timeout and on abort", async () => {
    const lock = name();
    const holderLease = await (await createLockClient()).acquire(lock);
    const controller = new AbortController();
    const client = await createLockClient();
    const [abortedAcquire] = await enqueue(lock, () => client.acquire(lock, { signal: controller.signal }));
    controller.abort("enough");
    await expect(abortedAcquire).rejects.toBe("enough");
    await untilWaiting(lock, 0);
    await expect(client.acquire(lock, { waitMs: 600 * timeScale })).rejects.toMatchObject({
      code: "timeout",
      lock,
    });
    await untilWaiting(lock, 0);
    expect(await holderLease.release()).toBe("released");
    expect(await client.tryAcquire(lock)).not.toBeNull();
  });

  it("P5 when a lease expires, its holder's signal aborts and the next waiter gets the lock", async () => {
    const lock = name();
    const expiringLease = await (await createLockClient()).acquire(lock, { ttlMs: 900 * timeScale });
    const client = await createLockClient();
    const [nextWaiter] = await enqueue(lock, () => client.acquire(lock));
    const delayMs = grantedAt((await nextWaiter) as Lease) - grantedAt(expiringLease) - 900 * timeScale;
    expect(delayMs).toBeGreaterThanOrEqual(-1);
    expect(delayMs).toBeLessThan(1500 * timeScale);
    expect(expiringLease.remainingMs()).toBe(0);
    expect(expiringLease.signal.reason).toMatchObject({ code: "lost", reason: "expired" });
    expect(await expiringLease.release()).toBe("expired");
  });

  it("P1 a waiter's lease stays valid after its claim window (claimMs) has passed", async () => {
    const lock = name();
    const holderLease = await (await createLockClient()).acquire(lock);
    const [client, otherClient] = [await createLockClient(), await createLockClient()];
    const [pendingAcquire] = await enqueue(lock, () =>
      client.acquire(lock, { claimMs, ttlMs: 5000 * timeScale }),
    );
    await holderLease.release();
    const lease = (await pendingAcquire) as Lease;
    await new Promise((resolve) => setTimeout(resolve, 2 * claimMs));
    expect(lease.remainingMs()).toBeGreaterThan(1000 * timeScale);
    expect(await otherClient.tryAcquire(lock)).toBeNull();
    expect(await lease.release()).toBe("released");
  });
}

export function notificationsContract({ store, name }: ContractClients): void {
  const createPublishScript = () => createScript("return redis.call('PUBLISH', ARGV[1], ARGV[2])");

  it("delivers only the subscribed channel's messages, once each and in order", async ({ skip }) => {
    const [publisher, subscriber] = [await store(), await store()];
    if (!subscriber.subscribe) return skip("this store has no subscriptions; its waiters poll");
    const [channel, otherChannel, key] = [name(), name(), name()];
    const receivedMessages: string[] = [];
    const unsubscribeController = new AbortController();
    await subscriber.subscribe(
      channel,
      (message) => receivedMessages.push(message),
      unsubscribeController.signal,
    );
    const messages = [
      "granted a,b 1 2 3",
      "",
      "ключ 🔑",
      ...Array.from({ length: 50 }, (_, i) => `message ${i}`),
    ];
    for (const message of messages) {
      // Publish through one server, because messages from different cluster nodes may arrive out of order.
      await publisher.run(await createPublishScript(), [key], [channel, message]);
      await publisher.run(await createPublishScript(), [key], [otherChannel, "not for this one"]);
    }
    await vi.waitFor(() => expect(receivedMessages).toHaveLength(messages.length), 5000);
    expect(receivedMessages).toEqual(messages);
    unsubscribeController.abort();
  });

  it("aborting the signal unsubscribes on the server, and subscribe rejects an already aborted signal", async ({
    skip,
  }) => {
    const [publisher, subscriber] = [await store(), await store()];
    if (!subscriber.subscribe) return skip("this store has no subscriptions; its waiters poll");
    const channel = name();
    // Each cluster node counts only its own subscribers, so publish on all of them.
    const nodeKeys = Array.from({ length: publisher.slotOf ? 50 : 1 }, () => name());
    const countSubscribers = async () => {
      const script = await createPublishScript();
      const subscriberCounts = await Promise.all(
        nodeKeys.map((key) => publisher.run(script, [key], [channel, "anybody?"])),
      );
      return Math.max(...(subscriberCounts as number[]));
    };
    const unsubscribeController = new AbortController();
    const { closed } = await subscriber.subscribe(channel, () => {}, unsubscribeController.signal);
    expect(await countSubscribers()).toBe(1);
    unsubscribeController.abort();
    await closed;
    await vi.waitFor(async () => expect(await countSubscribers()).toBe(0), 5000);
    expect(await subscriber.run(await createScript("return 1"), [name()], [])).toBe(1);
    const secondController = new AbortController();
    await subscriber.subscribe(channel, () => {}, secondController.signal);
    expect(await countSubscribers()).toBe(1);
    secondController.abort();
    await expect(subscriber.subscribe(name(), () => {}, secondController.signal)).rejects.toBeDefined();
  });
}
