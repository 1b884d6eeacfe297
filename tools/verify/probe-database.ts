import { createScript, MAX_TIME_SCALE } from "../../packages/dev/testing/contract/client-fixtures.ts";
import type { Store } from "../../packages/sdk/core/index.ts";

/**
 * The longest round trip that the contract's own leases allow for. A request gets a third of its lease, the shortest
 * lease is 500 ms, and a request on a new HTTPS connection takes three round trips.
 */
const UNSCALED_ROUND_TRIP_MS = 50;
const ROUND_TRIP_SAMPLES = 3;

/** Rejects unless the database runs a script that may write, which every lock needs. It leaves no keys behind. */
export async function probe(store: Store): Promise<void> {
  const script = await createScript("return redis.call('DEL', KEYS[1])");
  await store.run(script, [`verify-${crypto.randomUUID()}`], [], { budgetMs: 5000, attemptMs: 2500 });
}

/** Returns how many times longer the contract's short leases must be for this database. Rejects if a probe fails. */
export async function measureTimeScale(store: Store): Promise<number> {
  // Use the fastest sample, because the others may include connecting, loading the script, or a stall.
  let roundTripMs = Number.POSITIVE_INFINITY;
  for (let i = 0; i < ROUND_TRIP_SAMPLES; i++) {
    const sentAt = performance.now();
    await probe(store);
    roundTripMs = Math.min(roundTripMs, performance.now() - sentAt);
  }
  return Math.min(Math.floor(roundTripMs / UNSCALED_ROUND_TRIP_MS) + 1, MAX_TIME_SCALE);
}
