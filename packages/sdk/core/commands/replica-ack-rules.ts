import type { Reply } from "../store/store.ts";

// Each rule decides whether a reply depends on a write that must survive failover to a replica. A script selects its
// rule with a "--@acknowledged <rule>" line. Scripts without a rule don't need durability: if a release or cancellation
// is lost, the state expires anyway, and the other scripts only read.

type Rule = (reply: Reply, args: readonly string[]) => boolean;

export const granted: Rule = (reply) => first(reply) === "granted";

/** Like `granted`, for a reply that pairs the lock's reply with the work's result. See `piggyback.ts`. */
export const grantedWithWork: Rule = (reply) => Array.isArray(reply) && first(reply[0]) === "granted";

/**
 * True if the script wrote. Also true if a retry reports that an earlier request wrote, because that write may not have
 * reached the replicas.
 */
export const written: Rule = (reply) => first(reply) === 1;

/** A quorum node's vote. */
export const voted: Rule = (reply) => Array.isArray(reply) && reply[1] === "granted";

export const raised: Rule = (reply) => reply === 1;

export const converted: Rule = (reply) => first(reply) === "converted";

export const extended: Rule = (reply) => Array.isArray(reply) && reply.some((leftMs) => leftMs > 0);

/**
 * True for a successful write or read. A successful write replies with the caller's own token, and a rejected one
 * replies with a higher token. Reads count because a read blocks later writes that have lower tokens.
 */
export const guarded: Rule = (reply, [fence]) => first(reply) === "found" || String(reply) === fence;

export const resized: Rule = (reply, [, capacity]) => String(reply) === capacity;

/** True if the call counted down a latch. An empty `attempt` means that it only read the latch. */
export const counted: Rule = (reply, [, , attempt]) => typeof reply === "number" && attempt !== "";

function first(reply: Reply): unknown {
  return Array.isArray(reply) ? reply[0] : undefined;
}
