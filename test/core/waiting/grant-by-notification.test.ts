import { setTimeout as sleep } from "node:timers/promises";
import { expect, it, vi } from "vitest";
import { onEveryEngine } from "../../support/fixture.ts";
import {
  digestRequests,
  enqueue,
  listeningClient,
  readState,
  scriptRequests,
  subscriptions,
  WAIT_OPTIONS,
} from "./waiter-and-queue-helpers.ts";

onEveryEngine("a lease granted to a waiter by notification", (fixture) => {
  const waitingClient = async (name: string, options = {}) => {
    const client = await listeningClient(fixture);
    const holder = await fixture.client().locks.acquire(name);
    const [waiting] = await enqueue(fixture, name, [() => client.locks.acquire(name, options)]);
    return { ...client, holder, waiting };
  };

  it("costs three requests: join the queue, confirm, and release", async () => {
    const name = fixture.name();
    const { network, holder, waiting } = await waitingClient(name);
    await sleep(100);
    await holder.release();
    const lease = await waiting;
    expect(scriptRequests(network)).toHaveLength(2);
    expect(lease.remainingMs()).toBeGreaterThan(0);
    expect((await readState(fixture, name)).holders).toMatchObject([{ fence: lease.fence }]);
    await lease.release();
    expect(scriptRequests(network)).toHaveLength(3);
    expect(subscriptions(network)).toHaveLength(0);
  });

  it("is confirmed for its full TTL before acquire() resolves, and needs no renewal request", async () => {
    const name = fixture.name();
    const { network, holder, waiting, events } = await waitingClient(name, { claimMs: 600, ttlMs: 4000 });
    await holder.release();
    const lease = await waiting;
    expect(lease.remainingMs()).toBeGreaterThan(3000);
    const [{ since, expiresAt } = { since: 0, expiresAt: 0 }] = (await readState(fixture, name)).holders;
    expect(expiresAt - since).toBeGreaterThan(3900);
    expect(expiresAt - since).toBeLessThan(4600);
    await sleep(800);
    expect(lease.signal.aborted).toBe(false);
    expect(digestRequests(network)).toHaveLength(2);
    expect(events.filter(({ type }) => type === "extended")).toHaveLength(0);
    expect(await lease.release()).toBe("released");
  });

  it("needs no confirmation request if its TTL is shorter than claimMs", async () => {
    const name = fixture.name();
    const { network, holder, waiting } = await waitingClient(name, { claimMs: 2000, ttlMs: 400 });
    await holder.release();
    const lease = await waiting;
    await vi.waitFor(() => expect(lease.signal.aborted).toBe(true), WAIT_OPTIONS);
    expect(lease.signal.reason).toMatchObject({ reason: "expired" });
    expect(scriptRequests(network)).toHaveLength(1);
  });
});
