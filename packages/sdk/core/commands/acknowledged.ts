import type { Reply } from "../store/store.ts";

// Which replies promise something that the script wrote, and that a failover to a replica without the write would
// break. A script names its rule in the line "--@acknowledged <rule>". Scripts without a rule promise nothing
// lasting: lost releases and cancellations expire, and the others only read.

type Rule = (reply: Reply, args: readonly string[]) => boolean;

export const granted: Rule = (reply) => first(reply) === "granted";

/** The lock's reply is the first of a pair: see `work.ts`. */
export const grantedWithWork: Rule = (reply) => Array.isArray(reply) && first(reply[0]) === "granted";

/** Also for a repetition, whose first execution may not have reached the replicas. */
export const written: Rule = (reply) => first(reply) === 1;

/** The vote of a quorum's node. */
export const voted: Rule = (reply) => Array.isArray(reply) && reply[1] === "granted";

export const raised: Rule = (reply) => reply === 1;

export const converted: Rule = (reply) => first(reply) === "converted";

/** Of several leases, one is enough. */
export const extended: Rule = (reply) => Array.isArray(reply) && reply.some((leftMs) => leftMs > 0);

/** A read refuses later writes with smaller tokens. A greater token than one's own belongs to another holder. */
export const guarded: Rule = (reply, [fence]) => first(reply) === "found" || String(reply) === fence;

export const resized: Rule = (reply, [, capacity]) => String(reply) === capacity;

/** Without an attempt, the latch was only read. */
export const counted: Rule = (reply, [, , attempt]) => typeof reply === "number" && attempt !== "";

function first(reply: Reply): unknown {
  return Array.isArray(reply) ? reply[0] : undefined;
}
