import { isChannel } from "@holdfast/sdk/commands";
import { READ_ONLY_FENCE } from "@holdfast/sdk/internal";
import { z } from "@hono/zod-openapi";
import {
  DEFAULT_TTL_MS,
  durationMsSchema,
  EXAMPLE_CLAIM,
  EXAMPLE_FENCE,
  fence,
  LIMITS,
  leaseMode,
  lockName,
  releaseOutcome,
  timestampSchema,
  token,
  ttlMs,
  waitedMs,
  within,
} from "./common-schemas.ts";

/** After a notification grants a lease, the holder's next request tells the service how long it waited. */
const waitTimeFields = {
  waitedMs: waitedMs
    .optional()
    .describe(
      "Your wait time, for the lock history. Send it in the first request after an `inQueue` wake-up grants the lease.",
    ),
};

/** Identifies a lease so the service doesn't have to look it up. */
const leaseIdFields = {
  owner: token,
  attemptId: token
    .optional()
    .describe(
      "The lease's `attemptId`. Required if the lease was acquired with an attempt ID or an Idempotency-Key.",
    ),
};

export const extendBody = z
  .strictObject({
    ...leaseIdFields,
    fence: fence
      .optional()
      .describe(
        "The lease's fencing token. Sending it saves a database round trip, and keeps an ended lease from extending a later grant to the same attempt.",
      ),
    mode: leaseMode
      .default("exclusive")
      .describe("The lease's mode, which is echoed in the response. Only used with `fence`."),
    ttlMs: ttlMs
      .default(DEFAULT_TTL_MS)
      .describe(
        "The new TTL, counted from now. Extending never shortens a lease. The default is capped at the caller's `maxTtlMs`.",
      ),
    ...waitTimeFields,
  })
  .openapi("Extend", { example: { owner: EXAMPLE_CLAIM.owner, ttlMs: 60_000 } });

export const releaseBody = z
  .strictObject({
    ...leaseIdFields,
    fence: fence
      .optional()
      .describe("The lease's fencing token. If you send it, a retry returns the same outcome."),
    expiresAt: timestampSchema
      .optional()
      .describe(
        "The lease's expiry time. If you send it, an expired lease is reported as `expired` instead of `lost`.",
      ),
    ...waitTimeFields,
  })
  .openapi("Release", { example: { owner: EXAMPLE_CLAIM.owner, fence: EXAMPLE_FENCE } });

export const releaseResponse = z.object({ outcome: releaseOutcome }).openapi("Released");

export const convertModeBody = z
  .strictObject({
    ...leaseIdFields,
    fence: fence.describe(
      `The lease's fencing token. To check the mode without changing it, send ${READ_ONLY_FENCE}. The response is then 409 "lost" unless the lease already has the requested mode.`,
    ),
    mode: leaseMode.describe("The new mode."),
  })
  .openapi("Convert", { example: { owner: EXAMPLE_CLAIM.owner, fence: EXAMPLE_FENCE, mode: "exclusive" } });

export const convertModeResponse = z.object({ fence, remainingMs: durationMsSchema }).openapi("Converted");

export const resizeBody = z
  .strictObject({ permits: within(LIMITS.permits), attemptId: token.optional() })
  .openapi("Resize", { example: { permits: 5 } });

const leaseArraySchema = <T extends z.ZodType>(leaseSchema: T) =>
  z.array(leaseSchema).min(LIMITS.names.min).max(LIMITS.names.max);

const minFence = fence
  .optional()
  .describe(
    "Raises the lease's fencing token to this value so that locks acquired separately share one token. Must be the token of one of the leases, or at most a minute ahead of the service's clock.",
  );

export const extendAllQuery = z.object({
  maxFence: z.coerce
    .number()
    .int()
    .min(1)
    .optional()
    .describe(
      "Treats a lease with a higher fencing token as not held, because it may be a later grant to the same attempt.",
    ),
});

export const extendAllHeaders = z.object({
  "holdfast-fences": z
    .string()
    .regex(/^\d{1,16}(, ?\d{1,16})*$/, "must be a comma-separated list of fencing tokens")
    .optional()
    .openapi({
      description:
        "Each lease's fencing token, or 0, in order and separated by commas. Keeps an ended lease from extending a later grant to the same attempt.",
      example: "1795256582079548",
    }),
});

export const extendAllBody = z
  .strictObject({
    leases: leaseArraySchema(
      z.strictObject({ name: lockName, owner: token, attemptId: token, ttlMs, minFence, ...waitTimeFields }),
    ),
  })
  .openapi("ExtendAll", {
    example: {
      leases: ["account:1", "account:2"].map((name) => ({ name, ...EXAMPLE_CLAIM, ttlMs: 60_000 })),
    },
  });

export const extendAllResponse = z
  .object({
    remainingMs: z
      .array(durationMsSchema)
      .describe("The time left on each lease, or 0 if it's no longer held."),
  })
  .openapi("ExtendedAll");

export const releaseAllBody = z
  .strictObject({
    ...leaseIdFields,
    leases: leaseArraySchema(z.strictObject({ name: lockName, fence })),
    ...waitTimeFields,
  })
  .openapi("ReleaseAll", {
    example: {
      owner: EXAMPLE_CLAIM.owner,
      leases: ["account:1", "account:2"].map((name) => ({ name, fence: EXAMPLE_FENCE })),
    },
  });

export const countDownBody = z
  .strictObject({
    count: within(LIMITS.latchCount).describe("The latch's initial count. Must be the same for all callers."),
    n: z
      .int()
      .min(0)
      .max(LIMITS.latchCount.max)
      .default(1)
      .describe("Amount to subtract, or 0 to just read."),
    keepMs: z
      .int()
      .min(0)
      .max(LIMITS.latchKeepMs.max)
      .describe(
        "How long the latch is remembered after this request, or after it opened. It then resets to `count`. Must be " +
          "at least 1,000 to count down. A read with 0 doesn't extend the latch.",
      ),
    attemptId: token.optional(),
  })
  .refine(({ n, keepMs }) => n === 0 || keepMs >= LIMITS.latchKeepMs.min, {
    path: ["keepMs"],
    message: `must be at least ${LIMITS.latchKeepMs.min} to count down`,
  })
  .openapi("CountDown", { example: { count: 3, keepMs: 86_400_000 } });

export const countDownResponse = z
  .object({ remaining: z.int().min(0).describe("The remaining count. At 0, the latch is open.") })
  .openapi("CountedDown");

export const subscribeWakeUpsBody = z
  .strictObject({
    channel: z
      .string()
      .max(3000)
      .refine(isChannel, 'must be "wake:" followed by 22 base64url characters, or a latch channel')
      .openapi({ example: "wake:2v0Tq8sYc1LzRaP5dXmK3w" }),
  })
  .openapi("WakeUps");
