import { expect, it } from "vitest";
import { manualClock } from "../../packages/dev/testing/index.ts";
import { type Lease, LockLostError } from "../../packages/sdk/core/index.ts";
import { EventOrder } from "../support/event-order.ts";
import { onEveryEngine } from "../support/fixture.ts";
import { lockRecordKey } from "../support/redis-server-state.ts";

const ALWAYS = Number.POSITIVE_INFINITY;

/** Resolves with the abort reason of the lease's signal. */
function loss(lease: Lease): Promise<LockLostError> {
  return new Promise((resolve) => {
    lease.signal.addEventListener("abort", () => resolve(lease.signal.reason), { once: true });
  });
}

/** Settles after the current microtasks, before any timer or reply. */
async function atOnce<T>(promise: Promise<T>): Promise<T | "still pending"> {
  const turns = (async () => {
    for (let i = 0; i < 50; i++) await new Promise((resolve) => setImmediate(resolve));
    return "still pending" as const;
  })();
  return Promise.race([promise, turns]);
}

onEveryEngine("P5 reporting a lost lease", (fixture) => {
  it.each([
    ["renewal off", false],
    ["renewal on", true],
    ["renewal on, with maxHoldMs", { maxHoldMs: 60_000 }],
  ])(
    "P5 lease.signal aborts before the lease expires on the server if the server stops responding (%s)",
    async (_, renew) => {
      const name = fixture.name();
      const { locks, events, network } = await fixture.warmClient();
      const lease = await locks.acquire(name, { ttlMs: 1000, renew });
      network.fail({ action: "hang", times: ALWAYS });
      const order = new EventOrder();
      // The fencing token is the server's acquisition time, and the server shares the test's clock.
      const expiry = order.after(lease.fence / 1000 + 1000 - Date.now(), "true expiry");
      const lost = loss(lease).then((reason) => {
        order.record("told");
        return reason;
      });
      await Promise.all([lost, expiry]);
      expect(order.events).toEqual(["told", "true expiry"]);
      expect(await lost).toMatchObject({ code: "lost", lock: name, fence: lease.fence, reason: "expired" });
      expect(lease.remainingMs()).toBe(0);
      expect(events.filter(({ type }) => type === "lost")).toHaveLength(1);
    },
  );

  it.each(["freeze", "jumpWall"] as const)(
    "P5 lease.signal aborts within a second of resuming if the process was suspended past the TTL (%s)",
    async (suspend) => {
      const clock = manualClock();
      const { locks, network } = await fixture.warmClient({ clock });
      const lease = await locks.acquire(fixture.name(), { ttlMs: 60_000, renew: true });
      const told = loss(lease);
      // While a machine is suspended, only its wall clock advances.
      clock[suspend](3_600_000);
      await clock.advance(1000);
      expect(await atOnce(told)).toBeInstanceOf(LockLostError);
      expect(network.requests, "no renewal of a lost lease").toHaveLength(1);
    },
  );

  const takers: [string, (name: string) => Promise<unknown>][] = [
    ["is force-released", (name) => fixture.client().locks.forceRelease(name)],
    ["is deleted from the store", (name) => fixture.gateway.command("DEL", lockRecordKey(name))],
  ];
  it.each(takers)("P5 a holder whose lease %s is notified by its next renewal", async (_, take) => {
    const clock = manualClock();
    const name = fixture.name();
    const { locks, events } = await fixture.warmClient({ clock });
    const lease = await locks.acquire(name, { ttlMs: 10_000, renew: true });
    const told = loss(lease);
    await take(name);
    // Enough time for one renewal, with two thirds of the lease left.
    await clock.advance(3400);
    expect(await told).toMatchObject({ code: "lost", lock: name, fence: lease.fence, reason: "taken" });
    expect(lease.remainingMs()).toBe(0);
    await expect(lease.extend()).rejects.toMatchObject({ code: "lost", reason: "taken" });
    expect(await lease.release()).toBe("lost");
    expect(events.filter(({ type }) => type === "lost")).toMatchObject([{ name, reason: "taken" }]);
  });

  it('P5 release returns "expired" immediately for an expired lease, even if the server is unresponsive', async () => {
    const clock = manualClock();
    const { locks, events, network } = await fixture.warmClient({ clock });
    const lease = await locks.acquire(fixture.name(), { ttlMs: 10_000 });
    network.fail({ action: "hang", times: ALWAYS });
    clock.freeze(10_000);
    expect(await atOnce(lease.release())).toBe("expired");
    expect(await atOnce(lease.release())).toBe("expired");
    expect(events.filter(({ type }) => type === "released")).toMatchObject([{ outcome: "expired" }]);
  });

  it.each([30, 15, 5])(
    "P5 release resolves if it's called %i ms before the lease expires and the reply takes 20 ms",
    async (leftMs) => {
      const clock = manualClock();
      const { locks } = await fixture.warmClient({
        clock,
        fetch: async (...request) => {
          const answer = await fetch(...request);
          // The network takes 10 ms in each direction.
          await clock.advance(20);
          return answer;
        },
      });
      const lease = await locks.acquire(fixture.name(), { ttlMs: 10_000 });
      clock.freeze(lease.remainingMs() - leftMs);
      expect(["released", "expired"]).toContain(await lease.release());
    },
  );

  const own = new Error("own");
  it.each<[what: string, work: (loss: LockLostError) => unknown, outcome: object]>([
    ["rejects with the callback's result in the error", () => 42, { reason: { code: "lost", result: 42 } }],
    [
      "rejects with LockLostError when the callback throws a copy of that error, as workerd's fetch does",
      ({ name, message, code }) => Promise.reject(Object.assign(new Error(message), { name, code })),
      { reason: expect.any(LockLostError) },
    ],
    ["rejects with the callback's own unrelated error", () => Promise.reject(own), { reason: own }],
    [
      "rejects with the callback's own error, even if its message quotes the loss",
      (loss) => Promise.reject(new Error(String(loss), { cause: "payment" })),
      { reason: { cause: "payment" } },
    ],
  ])("P5 after the lease is lost, request() %s", async (_, work, outcome) => {
    const clock = manualClock();
    const { locks, events, network } = await fixture.warmClient({ clock });
    const request = locks.request(fixture.name(), { ttlMs: 10_000 }, async ({ signal }) => {
      network.fail({ action: "hang", times: ALWAYS });
      clock.freeze(10_000);
      return work(signal.reason);
    });
    expect(await Promise.allSettled([request])).toMatchObject([outcome]);
    expect(events.map(({ type }) => type)).toEqual(["acquired", "lost", "released"]);
  });
});
