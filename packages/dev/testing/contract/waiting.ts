import type { Lease } from "@holdfast/sdk";
import { describe, expect, it, vi } from "vitest";
import { type ContractClients, createScript, killable, withoutWakeUps } from "./clients.ts";

const CLAIM_MS = 500;

export function waitingContract(clients: ContractClients): void {
  describe("with notifications, if the store supports them", () => tests(clients, clients.locks));
  describe("with polling only", () =>
    tests(clients, async (options) =>
      clients.locks({ ...options, store: withoutWakeUps(options?.store ?? (await clients.store())) }),
    ));
}

function tests(
  { enqueue, name, store, untilWaiting }: ContractClients,
  locks: ContractClients["locks"],
): void {
  const grantedAt = (lease: Lease) => lease.fence / 1000;

  it("P6 waiters get the lock in FIFO order, and tryAcquire returns null while they wait", async () => {
    const lock = name();
    const holder = await (await locks()).acquire(lock);
    const served: number[] = [];
    const waits = [0, 1, 2, 3].map((i) => async () => {
      const lease = await (await locks()).acquire(lock, { waitMs: 20_000 });
      served.push(i);
      await lease.release();
    });
    const waiting = await enqueue(lock, ...waits);
    expect(await (await locks()).tryAcquire(lock)).toBeNull();
    await holder.release();
    await Promise.all(waiting);
    expect(served).toEqual([0, 1, 2, 3]);
  });

  it("P7 the next waiter gets the lock after a dead waiter's claim window (claimMs) expires", async () => {
    const lock = name();
    const holder = await (await locks()).acquire(lock);
    const { store: cut, die } = killable(await store());
    const dying = await locks({ store: cut });
    const living = await locks();
    const [, next] = await enqueue(
      lock,
      () => dying.acquire(lock, { claimMs: CLAIM_MS, waitMs: 60_000 }),
      () => living.acquire(lock, { claimMs: CLAIM_MS }),
    );
    await die();
    await holder.release();
    const lease = (await next) as Lease;
    const late = await living.inspect(lock);
    expect(late.lastFence).toBe(lease.fence);
    expect(grantedAt(lease) - grantedAt(holder)).toBeGreaterThanOrEqual(CLAIM_MS - 1);
  });

  it("P7 a waiter leaves the queue on timeout and on abort", async () => {
    const lock = name();
    const holder = await (await locks()).acquire(lock);
    const caller = new AbortController();
    const mine = await locks();
    const [aborted] = await enqueue(lock, () => mine.acquire(lock, { signal: caller.signal }));
    caller.abort("enough");
    await expect(aborted).rejects.toBe("enough");
    await untilWaiting(lock, 0);
    await expect(mine.acquire(lock, { waitMs: 600 })).rejects.toMatchObject({ code: "timeout", lock });
    await untilWaiting(lock, 0);
    expect(await holder.release()).toBe("released");
    expect(await mine.tryAcquire(lock)).not.toBeNull();
  });

  it("P5 when a lease expires, its holder's signal aborts and the next waiter gets the lock", async () => {
    const lock = name();
    const dead = await (await locks()).acquire(lock, { ttlMs: 900 });
    const mine = await locks();
    const [next] = await enqueue(lock, () => mine.acquire(lock));
    const late = grantedAt((await next) as Lease) - grantedAt(dead) - 900;
    expect(late).toBeGreaterThanOrEqual(-1);
    expect(late).toBeLessThan(1500);
    expect(dead.remainingMs()).toBe(0);
    expect(dead.signal.reason).toMatchObject({ code: "lost", reason: "expired" });
    expect(await dead.release()).toBe("expired");
  });

  it("P1 a waiter's lease stays valid after its claim window (claimMs) has passed", async () => {
    const lock = name();
    const holder = await (await locks()).acquire(lock);
    const [mine, theirs] = [await locks(), await locks()];
    const [waiting] = await enqueue(lock, () => mine.acquire(lock, { claimMs: CLAIM_MS, ttlMs: 5000 }));
    await holder.release();
    const lease = (await waiting) as Lease;
    await new Promise((resolve) => setTimeout(resolve, 2 * CLAIM_MS));
    expect(lease.remainingMs()).toBeGreaterThan(1000);
    expect(await theirs.tryAcquire(lock)).toBeNull();
    expect(await lease.release()).toBe("released");
  });
}

export function wakeUpContract({ store, name }: ContractClients): void {
  const publish = () => createScript("return redis.call('PUBLISH', ARGV[1], ARGV[2])");

  it("delivers only the subscribed channel's messages, once each and in order", async ({ skip }) => {
    const [speaker, listener] = [await store(), await store()];
    if (!listener.subscribe) return skip("this store has no subscriptions; its waiters poll");
    const [channel, other, key] = [name(), name(), name()];
    const heard: string[] = [];
    const stop = new AbortController();
    await listener.subscribe(channel, (message) => heard.push(message), stop.signal);
    const messages = [
      "granted a,b 1 2 3",
      "",
      "ключ 🔑",
      ...Array.from({ length: 50 }, (_, i) => `message ${i}`),
    ];
    for (const message of messages) {
      // Publish through one server, because messages from different cluster nodes may arrive out of order.
      await speaker.run(await publish(), [key], [channel, message]);
      await speaker.run(await publish(), [key], [other, "not for this one"]);
    }
    await vi.waitFor(() => expect(heard).toHaveLength(messages.length), 5000);
    expect(heard).toEqual(messages);
    stop.abort();
  });

  it("aborting the signal unsubscribes on the server, and subscribe rejects an already aborted signal", async ({
    skip,
  }) => {
    const [speaker, listener] = [await store(), await store()];
    if (!listener.subscribe) return skip("this store has no subscriptions; its waiters poll");
    const channel = name();
    // Each cluster node counts only its own subscribers, so publish on all of them.
    const places = Array.from({ length: speaker.slotOf ? 50 : 1 }, () => name());
    const reached = async () => {
      const script = await publish();
      const counts = await Promise.all(
        places.map((key) => speaker.run(script, [key], [channel, "anybody?"])),
      );
      return Math.max(...(counts as number[]));
    };
    const stop = new AbortController();
    const { closed } = await listener.subscribe(channel, () => {}, stop.signal);
    expect(await reached()).toBe(1);
    stop.abort();
    await closed;
    await vi.waitFor(async () => expect(await reached()).toBe(0), 5000);
    expect(await listener.run(await createScript("return 1"), [name()], [])).toBe(1);
    const again = new AbortController();
    await listener.subscribe(channel, () => {}, again.signal);
    expect(await reached()).toBe(1);
    again.abort();
    await expect(listener.subscribe(name(), () => {}, again.signal)).rejects.toBeDefined();
  });
}
