import { BoundedMap } from "../instance/bounded-map.ts";
import type { Service } from "../instance/service.ts";
import { perService } from "../instance/service.ts";
import { Problem } from "../problem.ts";
import { findKey, type KeyRecord } from "./key-records.ts";

/** Caches API keys, so that most requests need not read them. Requests share cached data, but never a pending read. */

const MAX_COUNT = 1000;
/** Unknown ids are cached for a short time only, since the key may just have been created. */
const MAX_MISS_MS = 5000;
/** How many lookups of unknown ids an isolate makes in a burst, and the time until another one is allowed. */
const BURST = 50;
const REFILL_MS = 100;

const getCache = /* @__PURE__ */ perService(() => ({
  known: new BoundedMap<string, { readonly record: KeyRecord; readonly until: number }>(MAX_COUNT),
  missing: new BoundedMap<string, number>(MAX_COUNT),
  /** When all counted lookups will have been paid for: see `charge`. */
  paidAt: 0,
  /** The number of keys revoked here. What was read before the last revocation may be outdated. */
  revoked: 0,
}));

/**
 * The record is at most `keyCacheMs` old.
 *
 * @throws Problem `rate-limited` while many unknown ids are tried, to protect the database. Cached keys still work.
 */
export async function lookUpKey(service: Service, id: string): Promise<KeyRecord | undefined> {
  const { keyCacheMs } = service.options;
  const cache = getCache(service);
  const now = Date.now();
  const seen = cache.known.get(id);
  if (seen && now < seen.until) return seen.record;
  if (now < (cache.missing.get(id) ?? 0)) return undefined;

  const refund = seen ? () => {} : charge(cache, now);
  const { revoked } = cache;
  const record = await findKey(service, id).catch((error) => {
    // The key exists, so the lookup was no guess.
    if (error instanceof Problem && error.code === "newer-format") refund();
    throw error;
  });
  if (record) {
    refund();
    if (revoked === cache.revoked) cache.known.set(id, { record, until: Date.now() + keyCacheMs });
  } else {
    cache.known.delete(id);
    cache.missing.set(id, Date.now() + Math.min(keyCacheMs, MAX_MISS_MS));
  }
  return record;
}

/** Removes a key here at once. Other isolates accept it until their caches expire. */
export function forgetKey(service: Service, id: string): void {
  const cache = getCache(service);
  cache.revoked++;
  cache.known.delete(id);
  cache.missing.set(id, Date.now() + Math.min(service.options.keyCacheMs, MAX_MISS_MS));
}

/** A leaky bucket: each lookup of an unknown id costs some time. */
function charge(cache: { paidAt: number }, now: number): () => void {
  const paidAt = Math.max(cache.paidAt, now);
  if (paidAt - now >= BURST * REFILL_MS)
    throw new Problem("rate-limited", "Too many requests with unknown keys.");
  cache.paidAt = paidAt + REFILL_MS;
  return () => {
    cache.paidAt -= REFILL_MS;
  };
}
