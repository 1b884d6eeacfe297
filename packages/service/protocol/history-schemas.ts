import { z } from "@hono/zod-openapi";
import {
  attemptHash,
  duration,
  fence,
  holderQuery,
  leaseMode,
  lockKind,
  lockName,
  prefix,
  sinceQueryParam,
  timestamp,
} from "./common-schemas.ts";
import { freshnessFields, lockRow } from "./inspect-schemas.ts";
import { jobState } from "./job-schemas.ts";
import { EVENT_TYPES, type LockEventBody } from "./shared-types.ts";

/** Schema for a lock history event. The history only covers requests through this service. */
export const lockEvent = z
  .object({
    id: z.string().openapi({ description: "IDs increase over time.", example: "1795256582079-0" }),
    at: timestamp,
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
    waitedMs: duration.optional(),
    heldMs: duration.optional(),
    expiresAt: timestamp.optional(),
    reason: z.string().optional(),
  })
  .openapi("LockEvent") satisfies z.ZodType<LockEventBody>;

export const historyQuery = z.strictObject({
  name: lockName.optional(),
  holder: holderQuery,
  prefix: prefix.optional(),
  since: sinceQueryParam.optional(),
  limit: z.coerce.number().pipe(z.int().min(1).max(1000)).default(200),
});

export const history = z.object({ events: z.array(lockEvent).describe("Oldest first.") }).openapi("History");

export const eventsQuery = z.strictObject({
  name: lockName.optional(),
  prefix: prefix.optional(),
});

export const overviewQuery = z.strictObject({
  minutes: z.coerce.number().pipe(z.int().min(1).max(1440)).default(60),
});

/** Per-minute namespace statistics, limited to the available history. */
export const overviewResponse = z
  .object({
    minutes: z.array(
      z.object({
        at: timestamp,
        grants: z.int().min(0),
        contended: z.int().min(0).describe("Acquisitions that had to wait, plus waits that timed out."),
        losses: z.int().min(0),
        waitP50Ms: duration.optional(),
        waitP99Ms: duration.optional(),
      }),
    ),
    complete: z.boolean().describe("False if the history doesn't cover the whole requested period."),
  })
  .openapi("Overview");

const topTen = <T extends z.ZodType>(rowSchema: T) => z.array(rowSchema).max(10);

const problemJob = z
  .object({
    job: z.string(),
    state: jobState,
    overdue: z.boolean(),
    occurrence: z.string().nullable().describe("The occurrence (scheduled time or ID) of the latest run."),
    startedAt: timestamp.nullable(),
    lastSucceededAt: timestamp.nullable(),
    error: z.string().nullable(),
  })
  .openapi("JobInTrouble");

export const stuckResponse = z
  .object({
    asOf: timestamp,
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
      mostWaited: topTen(lockRow).describe("The longest queues."),
      longestHeld: topTen(lockRow).describe(
        "The longest-held locks. A shared lock is ranked by its first lease to expire, which may not be its oldest.",
      ),
      ...freshnessFields,
    }),
    losses: topTen(lockEvent).describe(
      "Leases that expired or were lost while in use, and force-released locks. Newest first.",
    ),
    jobs: z.object({
      total: z.int().min(0),
      inTrouble: z.int().min(0),
      worst: topTen(problemJob).describe(
        "Jobs that are overdue, failed, or abandoned, longest-standing first.",
      ),
      complete: z.boolean().describe("False if there are too many jobs to read them all."),
      readAt: timestamp.describe(
        "When the full job list was last read. Failures since then are still included.",
      ),
    }),
  })
  .openapi("Stuck");
