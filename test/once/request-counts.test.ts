import { expect, inject, it, vi } from "vitest";
import { restStore } from "../../packages/sdk/core/index.ts";
import { createOnce } from "../../packages/sdk/cron/index.ts";
import { onceChannel } from "../../packages/sdk/runs/commands/redis-key-names.ts";
import { cronClient } from "../cron/client-helpers.ts";
import { gate } from "../support/event-order.ts";
import { type Fixture, onEveryEngine, onRealEngine, TOKEN } from "../support/fixture.ts";

const ROUND_TRIP_MS = 100;

async function warmClient(f: Fixture) {
  const client = cronClient(f);
  await client.once(f.name(), () => "loads the scripts");
  client.network.clear();
  return client;
}

onRealEngine("the database cost of once()", (f) => {
  /** Includes the call's background requests. */
  async function costOf(call: () => Promise<unknown>) {
    await f.gateway.meter.reset();
    await call();
    await new Promise((resolve) => setTimeout(resolve, 300));
    const { requests, billedCommands } = await f.gateway.meter.read();
    return { requests, billedCommands };
  }

  it.each([{}, { keepForMs: 60_000, fingerprint: "a" }])(
    "is 2 requests and 12 billed commands for the first call, and 1 and 3 for a duplicate (%j)",
    async (options) => {
      const key = f.name();
      const { once } = await warmClient(f);
      const call = () => once(key, () => ({ at: new Date(0) }), options);
      expect(await costOf(call)).toEqual({ requests: 2, billedCommands: 12 });
      expect(await costOf(call)).toEqual({ requests: 1, billedCommands: 3 });
    },
  );

  it("is 5 requests for the first call and 1 for a duplicate with a separate locks client", async () => {
    const key = f.name();
    const { once } = cronClient(f, { locks: f.client().locks });
    await once(f.name(), () => "loads the scripts");
    const call = () => once(key, () => "done");
    expect([await costOf(call), await costOf(call)]).toMatchObject([{ requests: 5 }, { requests: 1 }]);
  });
});

onEveryEngine("callers waiting for a running once() call", (f) => {
  it("fetch the result in parallel with one request each (30 callers)", async () => {
    const key = f.name();
    const [began, end] = [gate(), gate()];
    const runner = await warmClient(f);
    const waiters = await Promise.all(Array.from({ length: 30 }, () => warmClient(f)));
    const first = runner.once(key, async () => {
      began.open();
      await end.opened;
      return "ranking";
    });
    await began.opened;
    const waits = waiters.map(({ once }) => once(key, () => "again", { waitMs: 60_000 }));
    // Each waiter has polled, subscribed, and polled again.
    await vi.waitFor(
      () => expect(waiters.every(({ network }) => network.requests.length >= 3)).toBe(true),
      10_000,
    );
    const channel = onceChannel(`once:${key}`);
    for (const { network } of waiters) {
      expect(network.requests.filter(({ url }) => decodeURIComponent(url).endsWith(channel))).toHaveLength(1);
      network.clear();
      network.fail({ action: "delay-reply", delayMs: ROUND_TRIP_MS });
    }
    const endedAt = performance.now();
    end.open();
    const outcomes = await Promise.all(waits);
    expect(outcomes).toEqual(Array(30).fill({ outcome: "remembered", result: "ranking" }));
    expect(waiters.map(({ network }) => network.requests.length)).toEqual(Array(30).fill(1));
    // Without a notification, the next poll would be at least 750 ms away. Served sequentially, the waiters would take
    // 3 s.
    if (inject("time") === "virtual") expect(performance.now() - endedAt).toBeLessThan(2 * ROUND_TRIP_MS);
    await first;
  });

  it("get the result within 4 round trips even if the script cache is empty (100 callers, 10 clients)", async () => {
    const key = f.name();
    await f.gateway.command("SCRIPT", "FLUSH");
    const clients = Array.from({ length: 10 }, () => cronClient(f));
    for (const { network } of clients)
      network.fail({ action: "delay-reply", delayMs: ROUND_TRIP_MS, times: Number.POSITIVE_INFINITY });
    let readyAt = 0;
    const compute = vi.fn(async () => {
      await new Promise((resolve) => setTimeout(resolve, 500));
      readyAt = performance.now();
    });
    const calls = clients.flatMap(({ once }) => Array.from({ length: 10 }, () => once(key, compute)));
    await Promise.all(calls);
    expect(compute).toHaveBeenCalledOnce();
    // Loading the script that finishes the run takes one extra round trip.
    if (inject("time") === "virtual")
      expect(performance.now() - readyAt).toBeLessThanOrEqual(4 * ROUND_TRIP_MS);
  });

  it("share one subscription if they use the same client", async () => {
    const key = f.name();
    const { once, network } = await warmClient(f);
    const slow = () => new Promise((resolve) => setTimeout(resolve, 500, "ranking"));
    await Promise.all(Array.from({ length: 10 }, () => once(key, slow)));
    expect(network.requests.filter(({ url }) => url.includes("subscribe"))).toHaveLength(1);
  });

  it("poll often enough to get a result kept for 1 second if the store can't subscribe", async () => {
    const key = f.name();
    const store = { ...restStore({ url: f.gateway.url, token: TOKEN }) };
    Reflect.deleteProperty(store, "subscribe");
    const once = createOnce({ store });
    const slow = vi.fn(() => new Promise((resolve) => setTimeout(resolve, 3000, "ranking")));
    // A caller that polled later would find the result expired, and run the function again.
    await Promise.all(Array.from({ length: 10 }, () => once(key, slow, { keepForMs: 1000 })));
    expect(slow).toHaveBeenCalledOnce();
  });
});
