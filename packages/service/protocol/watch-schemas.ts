import { z } from "@hono/zod-openapi";
import { wakeUpChannelSchema } from "./acquire-schemas.ts";
import { attemptHash, fence, jwtSubject, lockName, metadata, timestampSchema } from "./common-schemas.ts";

const watchedNames = z
  .array(lockName)
  .min(1)
  .max(1000)
  .describe("The lock names. Locks that the key can't access are omitted from the response.");

export const watchOnceBody = z
  .strictObject({ names: watchedNames })
  .openapi("WatchOnce", { example: { names: ["document:1", "document:2"] } });

export const watchBody = z
  .strictObject({
    names: watchedNames,
    channel: wakeUpChannelSchema
      .optional()
      .describe("Also stream this channel's wake-ups. Requires the `locks:acquire` scope."),
  })
  .openapi("Watch", { example: { names: ["document:1", "document:2"] } });

const holderOrWaiterFields = {
  hash: attemptHash,
  user: jwtSubject.optional(),
  isYou: z.boolean().describe("Whether this is the user identified by your JWT."),
  mode: z.string(),
  metadata: metadata.optional(),
  since: timestampSchema.describe(
    "When the caller acquired the lock or joined the queue, in database server time.",
  ),
};

const tookOver = z.boolean().optional().describe("True if the holder acquired the lock with `steal`.");

export const lockState = z
  .object({
    name: lockName,
    holders: z
      .array(z.object({ ...holderOrWaiterFields, fence, tookOver }))
      .describe("The first 20 holders."),
    waiters: z.array(z.object(holderOrWaiterFields)).describe("The first 20 waiters, in queue order."),
    waiting: z.int().min(0).describe("The total number of waiters."),
  })
  .openapi("LockState");

export const lockStates = z.object({ states: z.array(lockState) }).openapi("LockStates");
