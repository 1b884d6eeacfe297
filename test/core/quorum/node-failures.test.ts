import { expect, it, vi } from "vitest";
import { listPages } from "../../support/read-all-lock-pages.ts";
import { describeQuorum } from "./support/quorum-fixture.ts";

const always = { times: Number.POSITIVE_INFINITY };
const FOREVER = 600_000;

describeQuorum("a quorum with failing nodes", 5, (f) => {
  const votesOn = async (name: string) => {
    const records = await Promise.all(
      f.nodes.map(({ gateway }) => gateway.command("GET", `holdfast:{${name}}`)),
    );
    // The eighth field is the holder's attempt ID.
    return records.filter((record) => record !== null && String(record).split(" ")[7] !== "-").length;
  };

  it("grants a free lock even if the fastest node missed the release and the other nodes are slow", async () => {
    const [holder, far] = [f.client(), f.client()];
    const name = f.name();
    const lease = await holder.locks.acquire(name);
    await vi.waitFor(async () => expect(await votesOn(name)).toBe(5), 5000);
    holder.networks[0]?.fail({ action: "drop-request", ...always });
    await lease.release();
    await vi.waitFor(async () => expect(await votesOn(name)).toBe(1), 5000);
    for (const [i, network] of far.networks.entries())
      if (i > 0) network.fail({ action: "delay-reply", delayMs: 40 * i, ...always });
    const next = await far.locks.acquire(name, { waitMs: 10_000 });
    expect(next.fence).toBeGreaterThan(lease.fence);
    await next.release();
  });

  it("grants the lock to a waiter even if a node still holds a vote from the waiter's earlier round", async () => {
    const { locks, networks } = f.client({ nodeTimeoutMs: 250, retries: 0 });
    const name = f.name();
    const other = await f.client().locks.acquire(name, { ttlMs: 60_000 });
    for (const { gateway } of f.nodes.slice(0, 1)) await gateway.command("DEL", `holdfast:{${name}}`);
    // Two nodes are down. The first of the other three votes in an early round and misses the withdrawal.
    for (const network of networks.slice(3)) network.fail({ action: "drop-request", ...always });
    networks[0]?.fail({
      action: "drop-request",
      times: 10,
      when: ([command]) => command?.includes("try") === true,
    });
    const waiting = locks.acquire(name, { waitMs: 15_000, ttlMs: 60_000 });
    const faults = () => networks[0]?.requests.filter((request) => request.faults.length > 0).length ?? 0;
    await vi.waitFor(() => expect(faults()).toBeGreaterThan(0), 5000);
    await other.release();
    const lease = await waiting;
    expect(lease.fence).toBeGreaterThan(other.fence);
    for (const network of networks) network.clear();
    await lease.release();
  });

  it("keeps renewing a lease when another lease in the same renewal request can't reach a majority", async () => {
    const { locks, networks } = f.client({ nodeTimeoutMs: 200, retries: 0 });
    const [well, doubtful] = [f.name(), f.name()];
    for (const network of networks.slice(3)) network.fail({ action: "drop-request", ...always });
    const x = await locks.acquire(well, { ttlMs: 1500, renew: true });
    for (const network of networks) network.clear();
    for (const network of networks.slice(1, 3)) network.fail({ action: "drop-request", ...always });
    const y = await locks.acquire(doubtful, { ttlMs: 1500, renew: true });
    for (const network of networks) network.clear();
    for (const network of networks.slice(3)) network.fail({ action: "drop-request", ...always });
    await vi.waitFor(() => expect(y.signal.aborted).toBe(true), { timeout: 10_000, interval: 20 });
    expect(x.signal.aborted).toBe(false);
    expect(await x.extend()).toBeGreaterThan(1000);
    await x.release();
  });

  it("withdraws the votes from every round of an acquire when the lease is released", async () => {
    const { locks, networks } = f.client({ nodeTimeoutMs: 250, retries: 0 });
    const name = f.name();
    const other = await f.client().locks.acquire(name);
    for (const { gateway } of f.nodes.slice(4)) await gateway.command("DEL", `holdfast:{${name}}`);
    // The fifth node votes in the first round, but its response and the withdrawal are both lost.
    networks[4]?.fail({ action: "hang", afterExecuting: true });
    networks[4]?.fail({ action: "drop-request", times: 30, when: (_, index) => index > 0 });
    const waiting = locks.acquire(name, { waitMs: 10_000 });
    await vi.waitFor(async () => expect(networks[4]?.requests.length).toBeGreaterThan(1), 5000);
    await other.release();
    const lease = await waiting;
    networks[4]?.clear();
    await lease.release();
    await vi.waitFor(async () => expect(await votesOn(name)).toBe(0), 5000);
  });

  it("lists locks while a minority of nodes is down, and rejects while all nodes are down", async () => {
    const { locks, networks } = f.client({ nodeTimeoutMs: 500, retries: 0 });
    const name = f.name();
    for (const network of networks.slice(1, 3)) network.fail({ action: "drop-request", ...always });
    const lease = await locks.acquire(name);
    for (const network of networks) network.clear();
    networks[0]?.fail({ action: "drop-request", ...always });
    const all = async () => (await listPages(locks, { limit: 1000 })).flat();
    expect((await all()).map((lock) => lock.name)).toContain(name);
    for (const network of networks) network.fail({ action: "drop-request", ...always });
    await expect(all()).rejects.toMatchObject({ code: "unavailable" });
    for (const network of networks) network.clear();
    await lease.release();
  });

  it("keeps acquireAll waiting through a brief majority outage, and times out if a lock stays held", async () => {
    const { locks, networks } = f.client({ nodeTimeoutMs: 250, retries: 0 });
    const names = [f.name(), f.name()];
    const other = await f.client().locks.acquire(names[1] as string);
    const waiting = locks.acquireAll(names, { waitMs: 15_000 });
    await vi.waitFor(() => expect(networks[0]?.requests.length).toBeGreaterThan(1), 5000);
    for (const network of networks.slice(0, 3)) network.fail({ action: "drop-request", times: 5 });
    await vi.waitFor(() => {
      const lost = networks[0]?.requests.filter(({ faults }) => faults.length > 0) ?? [];
      expect(lost.length).toBeGreaterThan(2);
    }, 10_000);
    await other.release();
    const all = await waiting;
    await expect(f.client().locks.acquireAll(names, { waitMs: 300 })).rejects.toMatchObject({
      code: "timeout",
    });
    await all.release();
  });

  it("withdraws all votes when an acquire is aborted", async () => {
    const { locks, networks, store, events } = f.client({ nodeTimeoutMs: FOREVER });
    for (const network of networks.slice(1)) network.fail({ action: "hang", afterExecuting: true });
    const name = f.name();
    const controller = new AbortController();
    const acquiring = locks.acquire(name, { signal: controller.signal });
    await vi.waitFor(async () => expect(await votesOn(name)).toBe(5), 5000);
    controller.abort(new Error("enough"));
    await expect(acquiring).rejects.toThrow("enough");
    const silent = events.filter((event) => event.type === "voted" && event.vote === "silent");
    expect(silent).toEqual([]);
    await vi.waitFor(async () => expect(await votesOn(name)).toBe(0), 5000);
    await expect(store.health("holdfast", { signal: controller.signal })).rejects.toThrow("enough");
  });

  it("reports a lease as lost and withdraws its remaining votes if a majority of nodes loses it", async () => {
    const { locks } = f.client();
    const name = f.name();
    const lease = await locks.acquire(name, { ttlMs: 10_000 });
    await vi.waitFor(async () => expect(await votesOn(name)).toBe(5), 5000);
    for (const { gateway } of f.nodes.slice(2)) await gateway.command("DEL", `holdfast:{${name}}`);
    await expect(lease.extend()).rejects.toMatchObject({ code: "lost", reason: "taken" });
    await vi.waitFor(async () => expect(await votesOn(name)).toBe(0), 5000);
  });
});
