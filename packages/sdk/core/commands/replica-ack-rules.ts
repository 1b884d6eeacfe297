import type { Reply } from "../store/store.ts";

// Each rule decides whether a reply depends on a write that must survive failover to a replica. A script selects its
// rule with a "--@acknowledged <rule>" line. Scripts without a rule don't need durability: if a release or cancellation
// is lost, the state expires anyway, and the other scripts only read.

type ReplicaAckRule = (reply: Reply, args: readonly string[]) => boolean;

export const granted: ReplicaAckRule = (reply) => firstItem(reply) === "granted";

/** Like `granted`, for a reply that pairs the lock's reply with the work's result. See `piggyback-scripts.ts`. */
export const grantedWithWork: ReplicaAckRule = (reply) =>
  Array.isArray(reply) && firstItem(reply[0]) === "granted";

/**
 * True if the script wrote. Also true if a retry reports that an earlier request wrote, because that write may not have
 * reached the replicas.
 */
export const written: ReplicaAckRule = (reply) => firstItem(reply) === 1;

/** A quorum node's vote. */
export const voted: ReplicaAckRule = (reply) => Array.isArray(reply) && reply[1] === "granted";

export const raised: ReplicaAckRule = (reply) => reply === 1;

export const converted: ReplicaAckRule = (reply) => firstItem(reply) === "converted";

export const extended: ReplicaAckRule = (reply) => Array.isArray(reply) && reply.some((leftMs) => leftMs > 0);

/**
 * True for a successful write or read. A successful write replies with the caller's own token, and a rejected one
 * replies with a higher token. Reads count because a read blocks later writes that have lower tokens.
 */
export const guarded: ReplicaAckRule = (reply, [fence]) =>
  firstItem(reply) === "found" || String(reply) === fence;

export const resized: ReplicaAckRule = (reply, [, capacity]) => String(reply) === capacity;

/** True if the call counted down a latch. An empty `attempt` means that it only read the latch. */
export const counted: ReplicaAckRule = (reply, [, , attempt]) => typeof reply === "number" && attempt !== "";

function firstItem(reply: Reply): unknown {
  return Array.isArray(reply) ? reply[0] : undefined;
}
