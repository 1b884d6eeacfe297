import { z } from "@hono/zod-openapi";
import {
  duration,
  fence,
  hash,
  LIMITS,
  lockName,
  metadata,
  mode,
  moment,
  token,
  ttlMs,
  waitedMs,
  within,
} from "./values.ts";

/** Schema for a client's notification channel: `wake:` plus 22 random base64url characters chosen by the client. */
export const wakeChannel = z
  .string()
  .regex(/^wake:[\w-]{22}$/, "must be wake: and 22 characters of base64url")
  .openapi({ example: "wake:2v0Tq8sYc1LzRaP5dXmK3w" });

const inQueue = z
  .strictObject({
    channel: wakeChannel,
    nonce: token.describe("Identifies the wake-ups of this waiter."),
    forMs: z
      .int()
      .min(0)
      .max(2_147_483_647)
      .describe("The longest time that the waiter will wait; 0 for no limit."),
    waitedMs: waitedMs
      .default(0)
      .describe("For the history: how long it has waited so far. 0 in the first request."),
  })
  .describe(
    "For clients that wait without an open request. The request joins the queue and returns at once, with 202 if the lock is " +
      "busy. The grant arrives as a wake-up (POST /v1/wake-ups), or in the response to the same request, repeated. Locks on " +
      "several nodes have no queue: the response is 409 held, and retryInMs says when to retry.",
  );

const terms = {
  ttlMs: ttlMs.default(30_000).describe("How long the lease lasts unless it is extended."),
  waitMs: within(LIMITS.waitMs)
    .default(10_000)
    .describe("How long the request waits for the lock. 0 tries once."),
  metadata: metadata.optional(),
  attemptId: token
    .optional()
    .describe(
      "Identifies the attempt: a repeated request returns the lease of the first one. Also accepted as the header Idempotency-Key. Make it hard to guess.",
    ),
  owner: token.optional().describe("The lease's secret, if the client chooses it."),
  claimMs: within(LIMITS.claimMs)
    .default(2000)
    .describe("How long a grant from the queue lasts until its waiter confirms it by extending."),
  lockDelayMs: within(LIMITS.lockDelayMs)
    .default(0)
    .describe("How long the name stays closed after this lease expires without a release."),
};

/** Request schema for acquiring a lock. */
export const acquireBody = z
  .strictObject({
    kind: z.enum(["mutex", "read", "write", "semaphore"]).default("mutex"),
    permits: within(LIMITS.permits)
      .optional()
      .describe("The semaphore's number of permits. A caller never exceeds the number that it passes."),
    weight: within(LIMITS.permits).optional().describe("How many permits to take. Default 1."),
    ...terms,
    fair: z
      .boolean()
      .default(true)
      .describe("First come, first served. False takes free capacity ahead of the queue."),
    maxWaiters: within(LIMITS.maxWaiters)
      .optional()
      .describe("Fails with 409 queue-full instead of waiting behind this many others."),
    steal: z
      .boolean()
      .default(false)
      .describe(
        "Breaks the current leases and takes the lock, in one step. Needs the scope locks:take-over or locks:admin.",
      ),
    inQueue: inQueue.optional(),
  })
  .refine((body) => (body.kind === "semaphore") === (body.permits !== undefined), {
    path: ["permits"],
    message: "must be set for a semaphore, and only then",
  })
  .refine(
    (body) => body.weight === undefined || (body.permits !== undefined && body.weight <= body.permits),
    {
      path: ["weight"],
      message: "needs a semaphore, and must be at most permits",
    },
  )
  .openapi("Acquire", { example: { ttlMs: 60_000, waitMs: 5000, metadata: { job: "nightly" } } });

/** Request schema for acquiring multiple locks together. */
export const acquireAllBody = z
  .strictObject({
    names: z
      .array(lockName)
      .min(1)
      .max(LIMITS.names.max)
      .refine((names) => new Set(names).size === names.length, "must not contain duplicates"),
    ...terms,
  })
  .openapi("AcquireAll", { example: { names: ["account:1", "account:2"], ttlMs: 60_000 } });

/** Schema for a lease. `owner` is the holder's secret. */
export const lease = z
  .object({
    name: lockName,
    names: z.array(lockName).optional().describe("With several names: all of them."),
    fences: z.array(fence).optional().describe("With several names: the fencing token of each."),
    owner: token,
    attemptId: token,
    fence,
    mode,
    expiresAt: moment.describe("The time by the service's clock."),
    remainingMs: duration.describe(
      "How long the holder can rely on the lease, by its own clock. Counts from waitedMs after it sent the request.",
    ),
    waitedMs: duration.describe("How long the service took for the request."),
    ttlMs,
    storeTime: moment.optional().describe("The database's clock at the time of its reply."),
  })
  .openapi("Lease");

export const leaseAnswer = z.object({ lease }).openapi("LeaseAnswer");

/** Current lease details returned to waiters and rejected callers. */
const busy = {
  freeInMs: duration.describe("When the current lease ends unless it is extended."),
  heldForMs: duration.describe("Time since the lock was last granted."),
};

export const queued = z
  .object({
    queued: z.object({
      position: z.int().min(1).describe("The position in the queue, from 1."),
      hash: hash.describe("The waiter's hash in inspections."),
      ...busy,
      storeTime: moment,
    }),
  })
  .openapi("Queued");
