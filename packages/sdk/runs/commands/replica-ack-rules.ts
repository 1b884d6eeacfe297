import type { Script } from "../../core/index.ts";

// Identifies replies whose writes must survive a failover. See `core/commands/replica-ack-rules.ts`.

type ReplicaAckRule = NonNullable<Script["acknowledged"]>;

export const began: ReplicaAckRule = (reply) => Array.isArray(reply) && reply[0] === "began";

/** A withdrawal doesn't need to survive a failover, because the withdrawn attempt never ran. */
export const recorded: ReplicaAckRule = (reply, [, , state]) =>
  Array.isArray(reply) && reply[0] === "recorded" && state !== "withdrawn";

/**
 * A retried request also gets the reply 1, so the retry waits for the replicas too. That's needed because the original
 * write may not have reached them.
 */
export const wasFirst: ReplicaAckRule = (reply) => reply === 1;

export const forgotten: ReplicaAckRule = (reply) => Array.isArray(reply) && reply[0] === "forgotten";

/**
 * A script that also acquires or releases the lock returns a pair: the lock's reply, then the task's. See
 * `core/commands/piggyback-scripts.ts`.
 */
export const beganWithLock: ReplicaAckRule = (reply, args) =>
  Array.isArray(reply) && began(reply[1] ?? null, args);

export const recordedWithRelease: ReplicaAckRule = (reply) => Array.isArray(reply) && reply[1] === "recorded";
