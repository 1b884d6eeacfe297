import { READ_ONLY_FENCE } from "@holdfast/sdk/internal";
import { z } from "@hono/zod-openapi";
import {
  attemptHash,
  durationMsSchema,
  fence,
  holderFilterParam,
  integerQueryParam,
  jwtSubject,
  LIMITS,
  lockCursor,
  lockKind,
  lockName,
  metadata,
  prefix,
  timestampSchema,
  token,
} from "./common-schemas.ts";

/**
 * Sort and filter parameters. Setting any of them makes the service examine all locks, and the results can be a few
 * seconds stale.
 */
const sortAndFilterFields = {
  sort: z
    .enum(["name", "waiting", "held", "ends"])
    .optional()
    .describe(
      "The sort order: `name` (by name), `waiting` (longest queue first), `held` (longest held first), or `ends` (earliest expiry first). Defaults to `name` if a filter is set, and to unsorted otherwise. An unsorted list is exact, but each request runs its own database scan.",
    ),
  kind: lockKind.optional(),
  contains: z
    .string()
    .min(1)
    .max(512)
    .optional()
    .describe("Only locks whose name contains this string (case-insensitive)."),
  holder: holderFilterParam,
  queue: z.enum(["waiting"]).optional().describe("Only locks with waiters."),
};

/** Timestamps use the service's clock. */

const holderFields = {
  hash: attemptHash,
  mode: z.string(),
  metadata: metadata.optional(),
  actor: z
    .string()
    .optional()
    .describe(
      "Who acquired the lock through this service, if known: the key's label, the JWT's subject, or `operator`.",
    ),
  since: timestampSchema,
  renewedAt: timestampSchema
    .optional()
    .describe("When the lease was last extended. Equals `since` if it never was."),
  expiresAt: timestampSchema,
};

const holderSchema = z
  .object({
    ...holderFields,
    user: jwtSubject.optional(),
    issuer: z.string().optional().describe("The `iss` claim in the user's JWT."),
    fence,
    weight: z.int().min(1),
  })
  .openapi("Holder");

const waiterSchema = z
  .object({
    hash: attemptHash,
    position: z.int().min(1),
    weight: z.int().min(1),
    mode: z.string(),
    metadata: metadata.optional(),
    actor: z
      .string()
      .optional()
      .describe("Who is waiting through this service, if known: the key's label or the JWT's subject."),
    user: jwtSubject.optional(),
    since: timestampSchema,
    gone: z
      .boolean()
      .optional()
      .describe(
        "True if the waiter is stale: its client disconnected from the database or its wait timed out.",
      ),
  })
  .openapi("Waiter");

const nodeFields = {
  node: z.string().openapi({ description: "The node's label.", example: "node-1" }),
  state: z
    .enum(["voting", "barred", "silent", "refused"])
    .describe(
      "`voting`: the node takes part in the quorum. `barred`: it's new or recovering and can't vote yet. `silent`: it isn't responding. `refused`: it's returning errors.",
    ),
  latencyMs: durationMsSchema.describe("The response time."),
  barredForMs: durationMsSchema.describe("Time until the node can vote, or 0 if it isn't `barred`."),
};

export const nodesResponse = z
  .object({
    nodes: z
      .array(z.object(nodeFields).openapi("Node"))
      .describe("Empty if the service uses a single database."),
  })
  .openapi("Nodes");

const nodeVoteSchema = z
  .object({
    ...nodeFields,
    holder: attemptHash.optional().describe("The holder that the node voted for."),
    fence: z.int().min(0).describe("The highest fencing token stored on the node, or 0 if there is none."),
  })
  .openapi("NodeVote");

export const lockInspectionSchema = z
  .object({
    name: lockName,
    kind: lockKind.optional().describe("Omitted if the lock is unknown."),
    hasSeveralIssuers: z
      .literal(true)
      .optional()
      .describe(
        "Set if the tenant has multiple JWT issuers, which means two people can have the same `user`.",
      ),
    held: z.boolean(),
    capacity: z.int().min(0),
    used: z.int().min(0).describe("The sum of the holders' weights."),
    holders: z.array(holderSchema).describe("The first 100 holders."),
    unlistedHolders: z
      .int()
      .min(1)
      .optional()
      .describe("How many holders don't fit in `holders`. Omitted if it lists them all."),
    waiters: z.array(waiterSchema).describe("The first 100 waiters. `waiting` has the total count."),
    waiting: z.int().min(0),
    lastFence: z.int().min(0),
    nodes: z
      .array(nodeVoteSchema)
      .optional()
      .describe("For a quorum, each node's state and what it has stored for this lock."),
    asOf: timestampSchema.describe("When this state was read."),
  })
  .openapi("Inspection");

export const lockRowSchema = z
  .object({
    name: lockName,
    kind: z.string(),
    capacity: z.int().min(0),
    used: z.int().min(0),
    holders: z.int().min(0),
    waiting: z
      .int()
      .min(0)
      .describe(
        "The queue length. A waiter whose process was killed stays in the queue until it reaches the front.",
      ),
    gone: z
      .int()
      .min(0)
      .optional()
      .describe(
        "How many of the first 100 waiters are stale (disconnected or timed out). Only set in sorted lists, for the 50 longest queues and up to 500 more with waits over a minute. Omitted if unknown.",
      ),
    lastFence: z.int().min(0),
    holder: z
      .object(holderFields)
      .optional()
      .describe(
        "The first holder, or one that matches the `holder` filter. With `sort=held`, the oldest of up to 100 holders, for the 50 locks with the most holders. `sort=name` and `sort=waiting` do the same within each page.",
      ),
    waitingSince: timestampSchema
      .optional()
      .describe(
        "When the first non-stale waiter joined the queue. Only set in sorted lists, and omitted if there is none.",
      ),
  })
  .openapi("LockRow");

export const listLocksQuery = z.strictObject({
  prefix: prefix.optional(),
  cursor: lockCursor.optional(),
  limit: integerQueryParam(LIMITS.page).default(50),
  details: z
    .enum(["true", "false"])
    .optional()
    .transform((text) => text === "true")
    .describe("If true, the response includes each lock's full state in `inspections`."),
  ...sortAndFilterFields,
});

export const listFreshnessFields = {
  complete: z
    .boolean()
    .describe(
      "False if locks may be missing, either because there are more than 50,000 or because no recent database scan has finished. The scan finds locks that SDKs acquire without going through this service. Also false if the `holder` filter skipped holders: it searches up to 1,000 shared locks, and 1,000 holders of each.",
    ),
  readAt: timestampSchema.describe("When the locks were read."),
  scannedAt: timestampSchema
    .optional()
    .describe(
      "Locks acquired directly by SDKs after this time may not be listed. Omitted until the first scan finishes.",
    ),
};

export const lockPageResponse = z
  .object({
    locks: z.array(lockRowSchema),
    asOf: timestampSchema,
    total: z
      .int()
      .min(0)
      .optional()
      .describe("The total number of locks across all pages. Only set in sorted lists."),
    // Only in sorted lists.
    ...z.object(listFreshnessFields).partial().shape,
    inspections: z
      .array(lockInspectionSchema)
      .optional()
      .describe(
        "Each lock's full state. Only set with `details=true`, which also omits `holder` from an unsorted list's rows.",
      ),
    cursor: z.string().optional().describe("The cursor for the next page. Omitted on the last page."),
  })
  .openapi("LockPage");

export const forceReleaseQuery = z.object({
  maxFence: z.coerce
    .number()
    .int()
    .min(0)
    .optional()
    .describe(
      "Force-release only leases with at most this fencing token, so that a delayed request spares later holders. Ignored if you send `holder` or `fence`.",
    ),
});

export const forceReleaseBody = z
  .strictObject({
    reason: z.string().trim().min(1).max(200).optional(),
    attemptId: token
      .optional()
      .describe("Identifies this call so that a retry doesn't force-release the next holder's lease."),
    holder: attemptHash
      .optional()
      .describe(
        "Force-release only the holder with this hash, for example to free one semaphore permit. Default: all leases.",
      ),
    fence: fence
      .optional()
      .describe(
        `Force-release only the lease with this fencing token. If it already ended, the next holder keeps the lock. To release nothing and learn what selects the current leases, send ${READ_ONLY_FENCE}.`,
      ),
  })
  .openapi("Break");

export const forceReleaseResponse = z
  .object({
    broken: z.boolean().describe("Whether a lease was force-released."),
    changed: z
      .boolean()
      .optional()
      .describe(
        "Set if you sent a lease's `fence` and nothing was released: true if others hold the lock, false if it's free.",
      ),
    maxFence: z
      .int()
      .min(0)
      .optional()
      .describe(
        `Set if \`fence\` was ${READ_ONLY_FENCE}. Send it as \`maxFence\` to end the leases that exist now.`,
      ),
    holder: attemptHash
      .optional()
      .describe("Replaces `maxFence` if a quorum's lock is held. Send it as `holder`."),
  })
  .openapi("Broken");
