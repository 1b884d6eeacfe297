import { setTimeout as sleep } from "node:timers/promises";
import { expect, it } from "vitest";
import type { FaultRequest } from "../../../packages/dev/gateway/index.ts";
import type { Locks } from "../../../packages/sdk/core/index.ts";
import { onEveryEngine } from "../../support/fixture.ts";
import {
  createHeldLock,
  digestRequests,
  enqueue,
  eventually,
  listeningClient,
  scriptRequests,
  subscriptions,
  untilWaiting,
  wakeUpAddress,
} from "./waiter-and-queue-helpers.ts";

onEveryEngine("a client's notification stream", (fixture) => {
  const listeners = async (channel: string) =>
    Number(((await fixture.gateway.command("PUBSUB", "NUMSUB", channel)) as string[])[1]);

  /** Acquires a lock after waiting for another client to release it. */
  const takeOver = async (locks: Locks, heldMs = 0) => {
    const holder = await fixture.client().locks.acquire(fixture.name());
    const [waiting] = await enqueue(fixture, holder.name, [() => locks.acquire(holder.name)]);
    await sleep(heldMs);
    await holder.release();
    return waiting;
  };

  it("is shared by 20 concurrent waits, and isn't opened until a call has to wait", async () => {
    const { locks, network } = fixture.client();
    const names = Array.from({ length: 20 }, () => fixture.name());
    const holders = await Promise.all(names.map((name) => fixture.client().locks.acquire(name)));
    await (await locks.acquire(fixture.name())).release();
    expect(await locks.tryAcquire(names[0] ?? "")).toBeNull();
    expect(subscriptions(network)).toHaveLength(0);
    const waiting = names.map((name) => locks.acquire(name));
    for (const name of names) await untilWaiting(fixture, name, 1);
    expect(subscriptions(network)).toHaveLength(1);
    expect(await listeners(wakeUpAddress(network).channel)).toBe(1);
    await Promise.all(holders.map((holder) => holder.release()));
    await Promise.all((await Promise.all(waiting)).map((lease) => lease.release()));
    expect(subscriptions(network)).toHaveLength(1);
  });

  it("opens after the waiter joins the queue, and the waiter polls once it's open", async () => {
    const { name, holder } = await createHeldLock(fixture);
    const { locks, network } = await fixture.warmClient();
    fixture.gateway.faults.inject({
      action: "delay-reply",
      delayMs: 150,
      when: ({ path }) => path.startsWith("/subscribe/"),
    });
    const waiting = locks.acquire(name);
    await eventually(() => network.requests.length, 3);
    const [place, stream, poll] = network.requests;
    expect(place?.commands[0]).toContain("wait");
    expect(stream?.url).toContain("/subscribe/");
    expect(poll?.commands).toEqual(place?.commands);
    const pollDelayMs = (poll?.startedAt ?? 0) - (stream?.startedAt ?? 0);
    expect(pollDelayMs).toBeGreaterThanOrEqual(149);
    // A heartbeat poll would look the same, and can come after 3,750 ms.
    expect(pollDelayMs).toBeLessThan(3000);
    await holder.release();
    await (await waiting).release();
    // The confirmation and the release.
    expect(network.requests).toHaveLength(5);
  });

  it("is reopened after it breaks, and the waiter polls in the meantime", async () => {
    const { name, holder } = await createHeldLock(fixture);
    const waiter = await listeningClient(fixture);
    const [waiting] = await enqueue(fixture, name, [() => waiter.locks.acquire(name)]);
    const { channel } = wakeUpAddress(waiter.network);
    const before = scriptRequests(waiter.network).length;
    const when = ({ path }: FaultRequest) => path === `/subscribe/${channel}`;
    fixture.gateway.faults.inject({ action: "cut-stream", when });
    await eventually(() => subscriptions(waiter.network).length, 1);
    await eventually(() => listeners(channel), 1);
    // After polling and resubscribing, the waiter sends nothing for seconds, and the handover doesn't need a poll.
    let looked = 0;
    while (looked < scriptRequests(waiter.network).length) {
      looked = scriptRequests(waiter.network).length;
      await sleep(500);
    }
    expect(looked).toBeGreaterThan(before);
    expect(looked).toBeLessThan(before + 25);
    await holder.release();
    expect((await waiting).fence).toBeGreaterThan(holder.fence);
    expect(scriptRequests(waiter.network)).toHaveLength(looked + 1);
  });

  it("is closed on the server when idle, and reopened for the next wait", async () => {
    const { locks, network } = fixture.client();
    await (await takeOver(locks)).release();
    await eventually(() => listeners(wakeUpAddress(network).channel), 0);
    await takeOver(locks);
    expect(subscriptions(network)).toHaveLength(2);
  });

  it("stays open for the next wait while the client holds a lock", async () => {
    const { locks, network } = fixture.client();
    const lease = await takeOver(locks);
    await sleep(100);
    await takeOver(locks);
    expect(subscriptions(network)).toHaveLength(1);
    await lease.release();
  });

  it("stays open during a wait longer than the idle timeout, with no extra polls", async () => {
    const { locks, network } = fixture.client();
    await takeOver(locks, 2400);
    expect(digestRequests(network).length).toBeLessThanOrEqual(3);
    expect(subscriptions(network)).toHaveLength(1);
  });

  it("isn't opened to acquire a second free permit or read lease, which takes one request", async () => {
    const { locks, network } = await fixture.warmClient();
    for (const lock of [
      locks.semaphore(fixture.name(), { permits: 2 }),
      locks.readWrite(fixture.name()).read,
    ]) {
      await lock.acquire();
      const before = digestRequests(network).length;
      await lock.acquire();
      expect(digestRequests(network)).toHaveLength(before + 1);
    }
    expect(subscriptions(network)).toHaveLength(0);
  });
});
