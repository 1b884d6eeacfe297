import { createLocks } from "holdfast";

const locks = createLocks();
const namespace = process.env.HOLDFAST_NAMESPACE || "holdfast";
const prefix = namespace === "holdfast" ? "" : `${namespace}:`; // Staging gets its own keys.

/**
 * Allows two attempts per minute, using `TIME` to avoid depending on callers' clocks.
 *
 * A lock doesn't stop a key from expiring, so each change sets the expiration again. If the key expires
 * mid-transaction, `HINCRBY` recreates it without a TTL, but `EXPIREAT` then receives a past time and deletes it.
 */
export async function mayTry(user: string): Promise<boolean> {
  if (!user) throw new Error("A user is required.");
  const key = `${prefix}tries:${user}`;
  const reads = [["TIME"], ["HMGET", key, "count", "endsAt"]] as const;
  const { written } = await locks.transaction(key, reads, ([[now], [count, endsAt]]) => {
    if (Number(count) >= 2) return;
    const end = endsAt ?? Number(now) + 60;
    return [
      ["HINCRBY", key, "count", 1],
      ["HSET", key, "endsAt", end],
      ["EXPIREAT", key, end],
    ];
  });
  return written;
}
