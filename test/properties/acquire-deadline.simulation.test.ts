import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { manualClock } from "../../packages/dev/testing/index.ts";
import { sleep } from "../../packages/sdk/core/clock.ts";
import { type AcquireOptions, createLocks, type Locks } from "../../packages/sdk/core/index.ts";
import { memoryStore } from "../../packages/sdk/stores/memory/index.ts";
import { type Network, OUTAGES, outcomeOf, slowStore } from "./slow-store.ts";

// Checks each sentence of "Retries and timeouts" in docs/guarantees.md.

const TTL_MS = 30_000;
const RUNS = { numRuns: 50 };
const between = (min: number, max: number) => fc.integer({ min, max });
const seed = between(1, 1_000_000);
/** Even numbers, so each direction takes whole milliseconds. Timers round up, so `belowMs` itself is too slow. */
const roundTrips = (belowMs: number) => between(0, belowMs / 2 - 1).map((ms) => 2 * ms);
const waits = fc.oneof(between(1, 6000), between(1, 20_000));
const CALLS = {
  acquire: (locks: Locks, waitMs: number) => locks.acquire("a", { waitMs }),
  acquireAll: (locks: Locks, waitMs: number) => locks.acquireAll(["a", "b"], { waitMs }),
};
const calls = fc.constantFrom("acquire", "acquireAll");

function setUp(seed: number, network: Network) {
  const clock = manualClock(undefined, seed);
  const database = memoryStore({ clock });
  return { clock, database, locks: createLocks({ store: slowStore(clock, database, network), clock }) };
}

describe("acquire and acquireAll on a free lock", () => {
  /** The type of outage may vary between requests. */
  const kinds = fc.array(fc.constantFrom(...OUTAGES), { minLength: 1, maxLength: 3 });

  function duringOutage(
    seed: number,
    roundTripMs: number,
    kinds: readonly (typeof OUTAGES)[number][],
    untilMs: number,
  ) {
    let requests = 0;
    const outage = () => (made.clock.now() < untilMs ? kinds[requests++ % kinds.length] : undefined);
    const made: ReturnType<typeof setUp> = setUp(seed, { roundTripMs, outage });
    return made;
  }

  it("succeed if an outage ends before waitMs elapses", async () => {
    const scenes = fc.record({ seed, call: calls, waitMs: waits, roundTripMs: roundTrips(500), kinds });
    const spare = fc.oneof(between(0, 600), between(0, 20_000));
    await fc.assert(
      fc.property(scenes, spare, async ({ seed, call, waitMs, roundTripMs, kinds }, spareMs) => {
        const { clock, locks } = duringOutage(seed, roundTripMs, kinds, waitMs - spareMs);
        expect((await outcomeOf(clock, CALLS[call](locks, waitMs), TTL_MS)).outcome).toBe("ok");
      }),
      RUNS,
    );
  });

  it("succeed if an outage and waitMs both end shortly before the 5 seconds allowed for a response", async () => {
    for (let waitMs = 4000; waitMs <= 5000; waitMs += 100) {
      const { clock, locks } = duringOutage(1, 444, ["503"], waitMs);
      expect((await outcomeOf(clock, CALLS.acquire(locks, waitMs), TTL_MS)).outcome, `waitMs ${waitMs}`).toBe(
        "ok",
      );
    }
  });

  it("fail in a permanent outage after at least waitMs and at most max(waitMs, 5 s) + 0.5 s", async () => {
    const scenes = fc.record({ seed, call: calls, waitMs: waits, roundTripMs: roundTrips(500), kinds });
    await fc.assert(
      fc.property(scenes, async ({ seed, call, waitMs, roundTripMs, kinds }) => {
        const { clock, locks } = duringOutage(seed, roundTripMs, kinds, Number.POSITIVE_INFINITY);
        const { outcome, atMs } = await outcomeOf(clock, CALLS[call](locks, waitMs), 21_000);
        expect(kinds.includes("failover") ? ["unavailable", "refused"] : ["unavailable"]).toContain(outcome);
        expect(atMs).toBeGreaterThanOrEqual(waitMs);
        expect(atMs).toBeLessThanOrEqual(Math.max(waitMs, 5000) + 501);
      }),
      RUNS,
    );
  });

  it("succeed with any waitMs on a slow network if they succeed with waitMs: 0", async () => {
    await fc.assert(
      fc.property(seed, calls, waits, roundTrips(4000), async (seed, call, waitMs, roundTripMs) => {
        const outcomeWith = async (waitMs: number) => {
          const { clock, locks } = setUp(seed, { roundTripMs });
          return (await outcomeOf(clock, CALLS[call](locks, waitMs), TTL_MS)).outcome;
        };
        if ((await outcomeWith(0)) === "ok") expect(await outcomeWith(waitMs)).toBe("ok");
        else expect(roundTripMs).toBeGreaterThan(3000);
      }),
      RUNS,
    );
  });

  it("succeed even if the event loop is blocked for up to 20 seconds during the call", async () => {
    const scenes = fc.record({
      seed,
      call: calls,
      waitMs: fc.oneof(fc.constant(0), waits),
      roundTripMs: roundTrips(500),
    });
    await fc.assert(
      fc.property(scenes, between(0, 20_000), async ({ seed, call, waitMs, roundTripMs }, blockedMs) => {
        const { clock, locks } = setUp(seed, { roundTripMs });
        const calling = CALLS[call](locks, waitMs);
        clock.freeze(blockedMs);
        expect((await outcomeOf(clock, calling, TTL_MS)).outcome).toBe("ok");
      }),
      RUNS,
    );
  });
});

it("extend succeeds if an outage ends at least a second before the lease expires", async () => {
  const scenes = fc.record({
    seed,
    ttlMs: between(2500, TTL_MS),
    roundTripMs: roundTrips(500),
    kind: fc.constantFrom(...OUTAGES),
  });
  await fc.assert(
    fc.property(scenes, async ({ seed, ttlMs, roundTripMs, kind }) => {
      let untilMs = 0;
      const { clock, locks } = setUp(seed, {
        roundTripMs,
        outage: () => (clock.now() < untilMs ? kind : undefined),
      });
      const acquiring = locks.acquire("a", { ttlMs });
      await clock.advance(500);
      const lease = await acquiring;
      untilMs = clock.now() + lease.remainingMs() - 1001;
      expect((await outcomeOf(clock, lease.extend(), ttlMs)).outcome).toBe("ok");
    }),
    RUNS,
  );
});

it.each<[string, (locks: Locks, options: AcquireOptions) => Promise<unknown>]>([
  ["acquireAll", (locks, options) => locks.acquireAll(["a", "b"], options)],
  [
    "acquire with an attemptId",
    (locks, options) => locks.acquire("a", { ...options, attemptId: "attempt-1" }),
  ],
])("%s gets a lock that's released during the wait, even with maxRequests: 2", async (_, call) => {
  const { clock, database, locks } = setUp(1, { roundTripMs: 40 });
  const lease = await createLocks({ store: database, clock }).acquire("a");
  clock.setTimeout(() => void lease.release(), 1000);
  const waiting = call(locks, { maxRequests: 2, waitMs: 5000 });
  expect((await outcomeOf(clock, waiting, 6000)).outcome).toBe("ok");
});

it("acquire with maxRequests gets the lock in time if it's free four round trips before waitMs elapses", async () => {
  const scenes = fc.record({
    seed,
    maxRequests: fc.oneof(between(2, 4), between(2, 40)),
    waitMs: fc.oneof(between(1000, 6000), between(1000, 60_000)),
    roundTripMs: roundTrips(100),
    /** Biased toward the last claim window, where a reservation outlives the wait. */
    spareMs: fc.oneof(between(0, 2000), between(0, 60_000)),
    holder: fc.constantFrom("dies", "releases", "renews and releases"),
    hasStream: fc.boolean(),
  });
  await fc.assert(
    fc.property(scenes, async ({ seed, maxRequests, waitMs, roundTripMs, spareMs, holder, hasStream }) => {
      const { clock, database, locks } = setUp(seed, { roundTripMs });
      const freeAtMs = Math.max(waitMs - 4 * Math.max(roundTripMs, 25) - spareMs, 500);
      const other = createLocks({ store: database, clock });
      if (holder === "renews and releases")
        void other.request("a", { ttlMs: 3000 }, () => sleep(clock, freeAtMs));
      else {
        const lease = await other.acquire("a", { ttlMs: holder === "dies" ? freeAtMs : 2 * waitMs });
        if (holder === "releases") clock.setTimeout(() => void lease.release(), freeAtMs);
      }
      const waiter = hasStream ? createLocks({ store: database, clock }) : locks;
      const waiting = waiter.acquire("a", { maxRequests, waitMs });
      expect((await outcomeOf(clock, waiting, waitMs + 3 * roundTripMs + 100)).outcome).toBe("ok");
    }),
    { ...RUNS, numRuns: 200 },
  );
});

it("acquire gets a lock that's free four round trips before waitMs elapses, even if no notification arrives", async () => {
  const scenes = fc.record({
    seed,
    waitMs: fc.oneof(between(1000, 6000), between(1000, 20_000)),
    roundTripMs: roundTrips(100),
    spareMs: between(0, 6000),
  });
  await fc.assert(
    fc.property(scenes, async ({ seed, waitMs, roundTripMs, spareMs }) => {
      const { clock, database } = setUp(seed, { roundTripMs });
      const subscribe = async () => ({ closed: new Promise<void>(() => {}) });
      const store = { ...slowStore(clock, database, { roundTripMs }), subscribe };
      const lease = await createLocks({ store: database, clock }).acquire("a");
      const freeAtMs = Math.max(waitMs - 4 * Math.max(roundTripMs, 25) - spareMs, 500);
      clock.setTimeout(() => void lease.release(), freeAtMs);
      const waiting = createLocks({ store, clock }).acquire("a", { waitMs });
      expect((await outcomeOf(clock, waiting, waitMs + 3 * roundTripMs + 100)).outcome).toBe("ok");
    }),
    { ...RUNS, numRuns: 200 },
  );
});
