import { expect, it } from "vitest";
import { onEveryEngine } from "../../support/fixture.ts";
import { untilWaiting } from "../waiting/waiter-and-queue-helpers.ts";

onEveryEngine("election: campaign", (f) => {
  it("the leadership ends after maxHoldMs, and the next candidate is elected", async () => {
    const name = f.name();
    const { locks } = f.client();
    const leadership = await locks.election(name).campaign({ ttlMs: 600, maxHoldMs: 1000 });
    const next = await f.client().locks.election(name).campaign({ ttlMs: 60_000 });
    expect(leadership.signal.reason).toMatchObject({ reason: "max-hold" });
    expect(next.fence).toBeGreaterThan(leadership.fence);
    await next.resign();
  });

  it("aborting the signal withdraws a waiting candidate, but doesn't affect an elected leader", async () => {
    const name = f.name();
    const lead = new AbortController();
    const leader = await f.client().locks.election(name).campaign({ signal: lead.signal });
    const reason = new Error("shutting down");
    const cancel = new AbortController();
    const campaign = f.client().locks.election(name).campaign({ signal: cancel.signal });
    await untilWaiting(f, name, 1);
    cancel.abort(reason);
    await expect(campaign).rejects.toBe(reason);
    await untilWaiting(f, name, 0);
    lead.abort();
    expect(leader.signal.aborted).toBe(false);
    expect((await f.client().locks.election(name).leader())?.fence).toBe(leader.fence);
    await leader.resign();
  });

  it("candidates wait in FIFO order with no time limit, regardless of the client's defaults", async () => {
    const name = f.name();
    const impatient = f.client({
      defaults: { waitMs: 1, fair: false, maxWaiters: 1, maxRequests: 2, renew: { maxHoldMs: 30_000 } },
    });
    const first = await f.client().locks.election(name).campaign();
    const second = f.client().locks.election(name).campaign({ ttlMs: 60_000 });
    await untilWaiting(f, name, 1);
    const third = impatient.locks.election(name).campaign({ ttlMs: 60_000 });
    await untilWaiting(f, name, 2);
    expect(await first.resign()).toBe("released");
    expect(await first.resign()).toBe("released");
    expect(first.signal.aborted).toBe(false);
    // Leases last a minute, so only a handover can be this fast.
    const leadership = await second;
    await untilWaiting(f, name, 1);
    await leadership.resign();
    expect((await third).fence).toBeGreaterThan(leadership.fence);
    await (await third).resign();
  });

  it("resigns at the end of an await using block", async () => {
    const { locks } = f.client();
    const election = locks.election(f.name());
    {
      await using _leadership = await election.campaign();
      expect(await election.leader()).toBeDefined();
    }
    expect(await election.leader()).toBeUndefined();
  });
});

onEveryEngine("election: leader", (f) => {
  it("returns the leader's metadata, fencing token, and timestamps, but not its owner token", async () => {
    const name = f.name();
    const { locks } = f.client();
    const election = locks.election(name);
    expect(await election.leader()).toBeUndefined();

    const before = Date.now();
    const leadership = await election.campaign({ metadata: { host: "a b" }, ttlMs: 20_000 });
    const leader = await f.client().locks.election(name).leader();
    if (!leader) throw new Error("nobody leads");
    expect(leader).toEqual({
      hash: expect.stringMatching(/^[0-9a-f]{40}$/),
      metadata: { host: "a b" },
      fence: leadership.fence,
      since: expect.any(Number),
      expiresAt: expect.any(Number),
    });
    expect(Math.abs(leader.since - before)).toBeLessThan(2000);
    expect(leader.expiresAt - leader.since).toBeGreaterThan(17_000);
    expect(leader.expiresAt - leader.since).toBeLessThanOrEqual(21_000);

    await leadership.resign();
    expect(await election.leader()).toBeUndefined();
  });

  it("sends one request, whose reply does not list the candidates", async () => {
    const name = f.name();
    const leadership = await f.client().locks.election(name).campaign();
    const stop = new AbortController();
    const metadata = "candidate".repeat(50);
    const waiting = Array.from({ length: 5 }, () =>
      f.client().locks.election(name).campaign({ signal: stop.signal, metadata }),
    );
    const { locks, network } = await f.warmClient();
    await untilWaiting(f, name, 5);
    network.clear();
    let answer = "";
    const recording = f.client({
      fetch: async (...request) => {
        const response = await fetch(...request);
        answer = await response.clone().text();
        return response;
      },
    });
    expect((await recording.locks.election(name).leader())?.fence).toBe(leadership.fence);
    expect(answer.split("candidate").length - 1).toBeLessThanOrEqual(50);
    await locks.election(name).leader();
    expect(network.requests).toHaveLength(1);
    stop.abort();
    await Promise.allSettled(waiting);
    await leadership.resign();
  });
});
