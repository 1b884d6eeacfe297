import type { Script } from "../../core/index.ts";

// Identifies replies whose writes must survive a failover. See `acknowledged.ts` in holdfast.

type Rule = NonNullable<Script["acknowledged"]>;

export const began: Rule = (reply) => Array.isArray(reply) && reply[0] === "began";

/** A withdrawn attempt never ran, so it's safe to lose in a failover. */
export const recorded: Rule = (reply, [, , state]) =>
  Array.isArray(reply) && reply[0] === "recorded" && state !== "withdrawn";

/**
 * A retried request gets 1 again, so it waits for the replicas too. The original write may not have reached them.
 */
export const wasFirst: Rule = (reply) => reply === 1;

export const forgotten: Rule = (reply) => Array.isArray(reply) && reply[0] === "forgotten";

/** Scripts that also operate on the lock reply with pairs. See `work.ts` in holdfast. */
export const beganWithLock: Rule = (reply, args) => Array.isArray(reply) && began(reply[1] ?? null, args);

export const recordedWithRelease: Rule = (reply) => Array.isArray(reply) && reply[1] === "recorded";
