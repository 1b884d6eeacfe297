import type { Script } from "../../core/index.ts";

// Which replies promise something that must survive a failover: see `acknowledged.ts` in holdfast.

type Rule = NonNullable<Script["acknowledged"]>;

export const began: Rule = (reply) => Array.isArray(reply) && reply[0] === "began";

/** A withdrawn attempt never ran, so a failover may forget it. */
export const recorded: Rule = (reply, [, , state]) =>
  Array.isArray(reply) && reply[0] === "recorded" && state !== "withdrawn";

/** Also for a repetition, whose first execution may not have reached the replicas. */
export const wasFirst: Rule = (reply) => reply === 1;

export const forgotten: Rule = (reply) => Array.isArray(reply) && reply[0] === "forgotten";

/** The replies of scripts that also work on the lock are pairs: see `work.ts` in holdfast. */
export const beganWithLock: Rule = (reply, args) => Array.isArray(reply) && began(reply[1] ?? null, args);

export const recordedWithRelease: Rule = (reply) => Array.isArray(reply) && reply[1] === "recorded";
