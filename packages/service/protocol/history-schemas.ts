import { z } from "@hono/zod-openapi";
import {
  attemptHash,
  durationMsSchema,
  fence,
  holderFilterParam,
  integerQueryParam,
  leaseMode,
  lockKind,
  lockName,
  prefix,
  sinceQueryParam,
  timestampSchema,
} from "./common-schemas.ts";
import { listFreshnessFields, lockRowSchema } from "./inspect-schemas.ts";
import { jobStateSchema } from "./job-schemas.ts";
import { EVENT_TYPES, type LockEventBody } from "./shared-types.ts";

/** Schema for a lock history event. The history only covers requests through this service. */
export const lockEvent = z
  .object({
    id: z.string().openapi({ description: "IDs increase over time.", example: "1795256582079-0" }),
    at: timestampSchema,
    type: z.enum(EVENT_TYPES),
    name: lockName,
    actor: z.string().describe("Who sent the request: the API key's ID or the JWT's subject."),
    actorLabel: z.string().optional().describe("The key's label."),
    kind: lockKind.optional(),
    mode: leaseMode.optional(),
    holder: attemptHash.optional(),
    holderName: z
      .string()
      .optional()
      .describe(
        "The holder's or waiter's name from its request metadata, such as a hostname. If a force-released holder has no name, this is the actor that acquired the lock.",
      ),
    fence: fence.optional(),
    waitedMs: durationMsSchema.optional(),
    heldMs: durationMsSchema.optional(),
    expiresAt: timestampSchema.optional(),
    reason: z.string().optional(),
    alreadyReported: z
      .literal(true)
      .optional()
      .describe(
        "Set if an earlier event reported this lease's loss, such as when a force-released holder finds out.",
      ),
    leaseCount: z
      .int()
      .min(2)
      .optional()
      .describe("Set in a list of recent losses if this entry stands for several of the lock's leases."),
  })
  .openapi("LockEvent") satisfies z.ZodType<LockEventBody>;

export const historyQuery = z.strictObject({
  name: lockName.optional(),
  holder: holderFilterParam,
  prefix: prefix.optional(),
  since: sinceQueryParam.optional(),
  limit: integerQueryParam({ min: 1, max: 1000 }).default(200),
});

export const history = z.object({ events: z.array(lockEvent).describe("Oldest first.") }).openapi("History");

export const eventsQuery = z.strictObject({
  name: lockName.optional(),
  prefix: prefix.optional(),
});

export const overviewQuery = z.strictObject({
  minutes: integerQueryParam({ min: 1, max: 1440 }).default(60),
});

/** Per-minute namespace statistics, limited to the available history. */
export const overviewResponse = z
  .object({
    minutes: z.array(
      z.object({
        at: timestampSchema,
        grants: z.int().min(0),
        contended: z.int().min(0).describe("Acquisitions that had to wait, plus waits that timed out."),
        losses: z.int().min(0).describe("Leases that expired, were lost, or were force-released."),
        waitP50Ms: durationMsSchema.optional(),
        waitP99Ms: durationMsSchema.optional(),
      }),
    ),
    complete: z.boolean().describe("False if the history doesn't cover the whole requested period."),
  })
  .openapi("Overview");

const topTenArray = <T extends z.ZodType>(rowSchema: T) => z.array(rowSchema).max(10);

const problemJobSchema = z
  .object({
    job: z.string(),
    state: jobStateSchema,
    overdue: z.boolean(),
    occurrence: z.string().nullable().describe("The occurrence (scheduled time or ID) of the latest run."),
    startedAt: timestampSchema.nullable(),
    lastSucceededAt: timestampSchema.nullable(),
    error: z.string().nullable(),
  })
  .openapi("JobInTrouble");

export const stuckResponse = z
  .object({
    asOf: timestampSchema,
    locks: z.object({
      total: z.int().min(0),
      waiting: z
        .int()
        .min(0)
        .describe("Waiters across all locks, except stale (disconnected or timed-out) ones."),
      uncheckedQueues: z
        .int()
        .min(0)
        .optional()
        .describe(
          "The number of queues whose counts may still include stale (disconnected or timed-out) waiters.",
        ),
      mostWaited: topTenArray(lockRowSchema).describe("The longest queues."),
      longestHeld: topTenArray(lockRowSchema).describe(
        "The longest-held locks. A shared lock is ranked by its oldest holder. The service checks the 50 locks with the most holders, and up to 100 holders of each.",
      ),
      ...listFreshnessFields,
    }),
    losses: topTenArray(lockEvent).describe(
      "Leases that expired or were lost while in use, or were force-released. Newest first.",
    ),
    jobs: z.object({
      total: z.int().min(0),
      inTrouble: z.int().min(0),
      worst: topTenArray(problemJobSchema).describe(
        "Jobs that are overdue, failed, or abandoned, longest-standing first.",
      ),
      complete: z.boolean().describe("False if there are too many jobs to read them all."),
      readAt: timestampSchema.describe(
        "When the full job list was last read. Failures since then are still included.",
      ),
    }),
  })
  .openapi("Stuck");
