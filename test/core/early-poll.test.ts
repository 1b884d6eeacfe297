import { setTimeout as sleep } from "node:timers/promises";
import { describe, expect, it } from "vitest";
import { createRandom } from "../../packages/dev/testing/seeded-random.ts";
import { type AcquireOptions, type Locks, restStore, type Store } from "../../packages/sdk/core/index.ts";
import { onEveryEngine } from "../support/fixture.ts";
import {
  createHeldLock,
  listeningClient,
  restOptions,
  scriptRequests,
  untilWaiting,
  wakeUpAddress,
} from "./waiting/waiter-and-queue-helpers.ts";

// These tests run only under virtual time, where durations are round-trip counts.

const RTT_MS = 50;
const CALLERS = 20;
/** The virtual gateway adds a millisecond. */
const LATENCY = { requestMs: RTT_MS / 2 - 1, replyMs: RTT_MS / 2 };
/** Providers bill for each script and each command it runs. */
const BILLED = /^cmdstat_(?:evalsha|m?get|set|time|publish|z\w+|restore|pexpire|exists|del):calls=(\d+)/gm;

type Call = (locks: Locks, name: string, caller: number) => Promise<unknown>;

const update: Call = (locks, key) => locks.update(key, (value) => String(Number(value) + 1));

function working(roundTrips: (caller: number) => number, ttlMs = (_caller: number) => 30_000): Call {
  return (locks, name, caller) =>
    locks.request(name, { ttlMs: ttlMs(caller), waitMs: 60_000 }, () => sleep(roundTrips(caller) * RTT_MS));
}

function randomWork(seed: number, maxRoundTrips: number): Call {
  const random = createRandom(seed, "work");
  const roundTrips = Array.from({ length: CALLERS }, () => random.between(0, maxRoundTrips));
  return working((caller) => roundTrips[caller] ?? 0);
}

/** Removes the turn length from notifications, so that the store's waiters never poll early. */
function withoutTurns({ subscribe, ...store }: Store): Store {
  if (!subscribe) throw new Error("the store has no notifications");
  return {
    ...store,
    subscribe: (channel, onMessage, ...rest) =>
      subscribe(channel, (message) => onMessage(message.replace(/ turn \d+$/, "")), ...rest),
  };
}

onEveryEngine("early polls", (fixture) => {
  /** Runs the calls concurrently, each with its own client. Returns the cost per call. */
  async function measure(call: Call, wrapStore = (store: Store) => store) {
    fixture.gateway.faults.clear();
    const clients = await Promise.all(
      Array.from({ length: CALLERS }, () =>
        fixture.warmClient({ store: wrapStore(restStore(restOptions(fixture))) }),
      ),
    );
    for (const { locks } of clients) await call(locks, fixture.name(), 0);
    fixture.gateway.faults.latency(LATENCY);
    await fixture.gateway.command("CONFIG", "RESETSTAT");
    const name = fixture.name();
    const started = performance.now();
    await Promise.all(clients.map(({ locks }, caller) => call(locks, name, caller)));
    const roundTrips = (performance.now() - started) / RTT_MS / CALLERS;
    const stats = String(await fixture.gateway.command("INFO", "commandstats"));
    const billed = [...stats.matchAll(BILLED)].reduce((sum, [, calls]) => sum + Number(calls), 0) / CALLERS;
    return { roundTrips, billed };
  }

  /** The cost with early polls, as a multiple of the cost without them. */
  async function compare(call: Call) {
    const [without, cost] = [await measure(call, withoutTurns), await measure(call)];
    return { time: cost.roundTrips / without.roundTrips, billed: cost.billed / without.billed };
  }

  describe(`${CALLERS} callers with separate clients`, () => {
    it.each([
      ["update()", 1.3, update],
      ["one round trip of work", 2.3, working(() => 1)],
    ])("%s takes at most %f round trips per caller", async (_, maxRoundTrips, call) => {
      expect((await measure(call)).roundTrips).toBeLessThanOrEqual(maxRoundTrips);
    });

    it("finish a tenth sooner on average if work takes 0 to 1 round trips", async () => {
      const seeds = Array.from({ length: 10 }, (_, i) => i + 1);
      let totalTime = 0;
      for (const seed of seeds) {
        const { time, billed } = await compare(randomWork(seed, 1));
        expect(billed).toBeLessThanOrEqual(1.1);
        totalTime += time;
      }
      expect(totalTime / seeds.length).toBeLessThanOrEqual(0.9);
    }, 60_000);

    it.each([
      ["work takes 0 to 4 round trips", randomWork(1, 4)],
      ["short and long turns alternate", working((caller) => (caller % 2) * 10)],
      ["most turns outlast the previous one", working((caller) => (caller % 4) * 0.6)],
    ])("are no slower and are billed at most a tenth more if %s", async (_, call) => {
      const { time, billed } = await compare(call);
      expect(time).toBeLessThanOrEqual(1.01);
      expect(billed).toBeLessThanOrEqual(1.1);
    });

    it.each<[string, Call]>([
      ["turns are long", working(() => 5)],
      [
        "leases need no confirmation",
        working(
          () => 1,
          () => 2000,
        ),
      ],
      [
        "an extension makes long turns look short",
        (locks, name) => locks.request(name, (lease) => sleep(4 * RTT_MS).then(() => lease.extend())),
      ],
      [
        "the lock isn't a mutex",
        (locks, name) => locks.semaphore(name, { permits: 1 }).request(() => sleep(RTT_MS)),
      ],
    ])("cost the same as without early polls if %s", async (_, call) => {
      expect(await compare(call)).toEqual({ time: expect.closeTo(1, 2), billed: expect.closeTo(1, 2) });
    });
  });

  describe("a waiter that's told to expect a release", () => {
    /** Queues a waiter behind a holder. `announceTurn` sends it what a release and the next confirmation would. */
    async function startWaiter(options: AcquireOptions = {}) {
      const { name, holder } = await createHeldLock(fixture);
      const { locks, network } = await listeningClient(fixture);
      fixture.gateway.faults.latency(LATENCY);
      const acquired = locks.acquire(name, options);
      await untilWaiting(fixture, name, 1);
      const { channel, nonce } = wakeUpAddress(network);
      network.clear();
      async function announceTurn(): Promise<void> {
        await fixture.gateway.command("PUBLISH", channel, `first ${nonce} 2000 turn ${RTT_MS}`);
        await fixture.gateway.command("PUBLISH", channel, `first ${nonce} 30000`);
        await sleep(2 * RTT_MS);
      }
      return { holder, acquired, network, announceTurn };
    }

    it.each([
      [1, {}],
      [0, { maxRequests: 20 }],
    ])("sends %i early poll(s) in ten turns with %j, and keeps waiting", async (polls, options) => {
      const { holder, acquired, network, announceTurn } = await startWaiter(options);
      for (let turn = 0; turn < 10; turn++) await announceTurn();
      expect(scriptRequests(network)).toHaveLength(polls);
      expect(await holder.release()).toBe("released");
      expect((await acquired).remainingMs()).toBeGreaterThan(29_000);
    });

    it("confirms its reservation in time if the early poll gets no response", async () => {
      const { holder, acquired, network, announceTurn } = await startWaiter();
      network.fail({ action: "hang" });
      await announceTurn();
      expect(scriptRequests(network)).toHaveLength(1);
      await holder.release();
      const releasedAt = performance.now();
      await acquired;
      expect(performance.now() - releasedAt).toBeLessThan(1500);
    });
  });
});
