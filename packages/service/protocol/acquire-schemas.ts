import { z } from "@hono/zod-openapi";
import {
  attemptHash,
  DEFAULT_TTL_MS,
  durationMsSchema,
  fence,
  LIMITS,
  leaseMode,
  lockName,
  metadata,
  timestampSchema,
  token,
  ttlMs,
  waitedMs,
  within,
} from "./common-schemas.ts";

/** Schema for a client's notification channel: `wake:` plus 22 random base64url characters chosen by the client. */
export const wakeUpChannelSchema = z
  .string()
  .regex(/^wake:[\w-]{22}$/, 'must be "wake:" followed by 22 base64url characters')
  .openapi({ example: "wake:2v0Tq8sYc1LzRaP5dXmK3w" });

const asyncWaitOptions = z
  .strictObject({
    channel: wakeUpChannelSchema,
    nonce: token.describe("Identifies this waiter's wake-up notifications."),
    forMs: z.int().min(0).max(2_147_483_647).describe("The maximum time to wait, or 0 for no limit."),
    waitedMs: waitedMs
      .default(0)
      .describe("How long the client has waited so far, for the lock history. Send 0 in the first request."),
  })
  .describe(
    "Waits without keeping a request open. The request returns immediately, with 202 if it was queued because the " +
      "lock is busy. To learn when you get the lock, subscribe to POST /v1/wake-ups or resend the same request. " +
      "Quorum (multi-node) locks have no queue, so they return 409 `held` with the retry delay in `retryInMs`.",
  );

const acquireAttemptFields = {
  ttlMs: ttlMs
    .default(DEFAULT_TTL_MS)
    .describe(
      "How long the lease lasts unless it is extended. The default is capped at the caller's `maxTtlMs`.",
    ),
  waitMs: within(LIMITS.waitMs)
    .default(10_000)
    .describe("How long to wait for the lock. Use 0 to try once without waiting."),
  metadata: metadata.optional(),
  attemptId: token
    .optional()
    .describe(
      "A hard-to-guess ID for this attempt. Retrying with the same ID returns the original lease. You can also send it in the Idempotency-Key header.",
    ),
  owner: token.optional().describe("The lease's secret, if you want to choose it yourself."),
  claimMs: within(LIMITS.claimMs)
    .default(2000)
    .describe("How long a waiter has to confirm the lock once it's granted. To confirm, extend the lease."),
  lockDelayMs: within(LIMITS.lockDelayMs)
    .default(0)
    .describe("How long the lock stays unavailable if this lease expires without being released."),
};

/** Request schema for acquiring a lock. */
export const acquireBody = z
  .strictObject({
    kind: z.enum(["mutex", "read", "write", "semaphore"]).default("mutex"),
    permits: within(LIMITS.permits)
      .optional()
      .describe(
        "The semaphore's total permits. Your request is only granted if usage stays within this limit.",
      ),
    weight: within(LIMITS.permits).optional().describe("How many permits to acquire. Default: 1."),
    ...acquireAttemptFields,
    fair: z
      .boolean()
      .default(true)
      .describe(
        "Whether to wait in FIFO order. If false, the request skips the queue when capacity is available.",
      ),
    maxWaiters: within(LIMITS.maxWaiters)
      .optional()
      .describe("Fail with 409 `queue-full` instead of waiting if this many callers are already queued."),
    steal: z
      .boolean()
      .default(false)
      .describe(
        "Force-releases and acquires the lock in one step. Requires the `locks:take-over` or `locks:admin` scope.",
      ),
    inQueue: asyncWaitOptions.optional(),
  })
  .refine((body) => (body.kind === "semaphore") === (body.permits !== undefined), {
    path: ["permits"],
    message: "is required for a semaphore and not allowed for other kinds of lock",
  })
  .refine(
    (body) => body.weight === undefined || (body.permits !== undefined && body.weight <= body.permits),
    {
      path: ["weight"],
      message: "is only allowed for a semaphore and must not exceed permits",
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
    ...acquireAttemptFields,
  })
  .openapi("AcquireAll", { example: { names: ["account:1", "account:2"], ttlMs: 60_000 } });

/** Schema for a lease. `owner` is the holder's secret. */
export const lease = z
  .object({
    name: lockName,
    names: z.array(lockName).optional().describe("For a multi-lock lease, the names of all its locks."),
    fences: z.array(fence).optional().describe("For a multi-lock lease, each lock's fencing token."),
    owner: token,
    attemptId: token,
    fence,
    mode: leaseMode,
    expiresAt: timestampSchema.describe("When the lease expires, according to the service's clock."),
    remainingMs: durationMsSchema.describe(
      "How long you can rely on the lease. On your own clock, count from the time you sent the request plus `waitedMs`.",
    ),
    waitedMs: durationMsSchema.describe("How long the service spent on the request."),
    ttlMs,
    storeTime: timestampSchema.optional().describe("The database server's time when it replied."),
  })
  .openapi("Lease");

export const leaseResponse = z.object({ lease }).openapi("LeaseAnswer");

const busyLockFields = {
  freeInMs: durationMsSchema.describe("Time until the current lease expires, unless it's extended."),
  heldForMs: durationMsSchema.describe("Time since the lock was last granted."),
};

export const queuedResponse = z
  .object({
    queued: z.object({
      position: z.int().min(1).describe("The position in the queue, starting at 1."),
      hash: attemptHash.describe("The hash that identifies this waiter when you inspect the lock."),
      ...busyLockFields,
      storeTime: timestampSchema,
    }),
  })
  .openapi("Queued");
