import { expect, it } from "vitest";
import { startSimulation } from "../../packages/dev/testing/simulation/index.ts";
import { cancelScript } from "../../packages/sdk/core/commands/scripts.generated.ts";
import { createLocks, type Lease, restStore } from "../../packages/sdk/core/index.ts";

const HOUR_MS = 3_600_000;
const CALLERS = 5;
const EVERY_MS = 20_000;
/** Without cancellation, an acquire's keys would far outlast the outage. */
const TTL_MS = 3 * HOUR_MS;

it("a client reports its lost lease and throttles cleanup in a one-hour outage, then frees its locks within 5 s", async () => {
  const { time, addClient } = await startSimulation({ seed: 1, faults: [], faultsMs: 0 });
  /** `deaf` executes requests but drops their responses. */
  let store: "there" | "deaf" | "away" = "there";
  let cleanUps: number[] = [];
  const locksOf = (name: string) => {
    const { url, fetch, clock } = addClient(name);
    const throughOutage: typeof fetch = async (input, init) => {
      if (String(init?.body).includes(cancelScript.keyLockingDigest)) cleanUps.push(time.nowMs);
      if (store === "away") throw new TypeError("fetch failed");
      const answer = await fetch(input, init);
      if (store === "deaf") throw new TypeError("terminated");
      return answer;
    };
    return createLocks({ store: restStore({ url, fetch: throughOutage, clock, token: "token" }), clock });
  };
  const locks = locksOf("a");

  const held = locks.acquire("held", { renew: true });
  await time.advance(1000);
  const lease: Lease = await held;

  store = "deaf";
  const names: string[] = [];
  const outcomes = new Map<string, number>();
  const ask = () => {
    for (let caller = 0; caller < CALLERS; caller++) {
      const name = `name-${names.length}`;
      names.push(name);
      const told = (outcome: string) => outcomes.set(outcome, (outcomes.get(outcome) ?? 0) + 1);
      void locks.tryAcquire(name, { ttlMs: TTL_MS }).then(
        () => told("granted"),
        ({ code }) => told(code),
      );
    }
  };
  ask();
  await time.advance(1000);
  store = "away";
  cleanUps = [];
  for (let ms = 0; ms < HOUR_MS; ms += EVERY_MS) {
    ask();
    await time.advance(EVERY_MS);
  }
  expect(lease.signal.reason).toMatchObject({ reason: "expired" });
  expect(Object.fromEntries(outcomes)).toEqual({ unavailable: names.length });
  const seconds = new Map<number, number>();
  for (const at of cleanUps)
    seconds.set(Math.floor(at / 1000), (seconds.get(Math.floor(at / 1000)) ?? 0) + 1);
  // About one per second, but jitter can put two in the same second.
  expect(Math.max(...seconds.values())).toBeLessThanOrEqual(2);
  expect(cleanUps.length).toBeLessThan(HOUR_MS / 1000);
  expect(cleanUps.length).toBeGreaterThan(HOUR_MS / 5000);

  store = "there";
  cleanUps = [];
  await time.advance(5000);
  // Each request cancels many attempts.
  expect(cleanUps.length).toBeLessThan(names.length / 20);
  const others = locksOf("b");
  const taken = Promise.all(names.slice(0, CALLERS).map((name) => others.tryAcquire(name)));
  await time.advance(1000);
  expect((await taken).every((lease) => lease !== null)).toBe(true);
  await time.advance(10_000);
  expect(cleanUps.length).toBeLessThan(names.length / 20);
}, 180_000);
