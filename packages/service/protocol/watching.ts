import { z } from "@hono/zod-openapi";
import { wakeChannel } from "./acquiring.ts";
import { fence, hash, lockName, metadata, moment, user } from "./values.ts";

const names = z
  .array(lockName)
  .min(1)
  .max(1000)
  .describe("Names that the key does not allow are left out of the answer.");

export const watchOnceBody = z
  .strictObject({ names })
  .openapi("WatchOnce", { example: { names: ["document:1", "document:2"] } });

export const watchBody = z
  .strictObject({
    names,
    channel: wakeChannel
      .optional()
      .describe("The stream also carries the wake-ups of this channel. Needs the scope locks:acquire."),
  })
  .openapi("Watch", { example: { names: ["document:1", "document:2"] } });

const person = {
  hash,
  user: user.optional(),
  isYou: z.boolean().describe("Whether it is the user of this request's JWT."),
  mode: z.string(),
  metadata: metadata.optional(),
  since: moment.describe("When it got the lock or joined the queue, by the database's clock."),
};

const tookOver = z.boolean().optional().describe("True if it took the lock with steal.");

export const lockState = z
  .object({
    name: lockName,
    holders: z.array(z.object({ ...person, fence, tookOver })).describe("The first 20 holders."),
    waiters: z.array(z.object(person)).describe("The first 20 waiters, in their order."),
    waiting: z.int().min(0).describe("The number of all waiters."),
  })
  .openapi("LockState");

export const lockStates = z.object({ states: z.array(lockState) }).openapi("LockStates");
