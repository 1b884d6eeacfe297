import type { Reply } from "../store/store.ts";

// Each rule decides whether a reply depends on a write that must survive failover to a replica. A script selects its
// rule with a "--@acknowledged <rule>" line. Scripts without a rule don't need durability: if a release or cancellation
// is lost, the state expires anyway, and the other scripts only read.

type Rule = (reply: Reply, args: readonly string[]) => boolean;

export const granted: Rule = (reply) => first(reply) === "granted";

/** The lock's reply is the first element of a pair. See `work.ts`. */
export const grantedWithWork: Rule = (reply) => Array.isArray(reply) && first(reply[0]) === "granted";

/** Includes retries, because the original write may not have reached the replicas. */
export const written: Rule = (reply) => first(reply) === 1;

/** A quorum node's vote. */
export const voted: Rule = (reply) => Array.isArray(reply) && reply[1] === "granted";

export const raised: Rule = (reply) => reply === 1;

export const converted: Rule = (reply) => first(reply) === "converted";

/** True if any lease was extended. */
export const extended: Rule = (reply) => Array.isArray(reply) && reply.some((leftMs) => leftMs > 0);

/**
 * Successful reads count, because they block later writes with lower tokens. A reply with a higher token than the
 * caller's is a rejection.
 */
export const guarded: Rule = (reply, [fence]) => first(reply) === "found" || String(reply) === fence;

export const resized: Rule = (reply, [, capacity]) => String(reply) === capacity;

/** Without an attempt, the latch was only read. */
export const counted: Rule = (reply, [, , attempt]) => typeof reply === "number" && attempt !== "";

function first(reply: Reply): unknown {
  return Array.isArray(reply) ? reply[0] : undefined;
}
