import { z } from "@hono/zod-openapi";
import {
  duration,
  fence,
  hash,
  holderQuery,
  kind,
  LIMITS,
  lockCursor,
  lockName,
  metadata,
  moment,
  prefix,
  token,
  user,
  within,
} from "./values.ts";

/** Any of these makes the service examine all locks. Results can be a few seconds stale. */
const sorting = {
  sort: z
    .enum(["name", "waiting", "held", "ends"])
    .optional()
    .describe(
      "name: by name. waiting: longest queue first. held: longest held first. ends: earliest expiry first. Default: name if a filter is set, otherwise no order. Without an order the list is exact, but each request scans the database for itself.",
    ),
  kind: kind.optional(),
  contains: z
    .string()
    .min(1)
    .max(512)
    .optional()
    .describe("Only names that contain this text, in upper or lower case."),
  holder: holderQuery,
  queue: z.enum(["waiting"]).optional().describe("Only locks with waiters."),
};

/** Timestamps use the service's clock. */

const holding = {
  hash,
  mode: z.string(),
  metadata: metadata.optional(),
  actor: z
    .string()
    .optional()
    .describe(
      "Who acquired the lock through this service, if known: the key's label, the subject of the JWT, or `operator`.",
    ),
  since: moment,
  renewedAt: moment.optional().describe("When the lease was last extended; `since` if it never was."),
  expiresAt: moment,
};

const holder = z
  .object({
    ...holding,
    user: user.optional(),
    issuer: z.string().optional().describe("The claim `iss` of the user's JWT."),
    fence,
    weight: z.int().min(1),
  })
  .openapi("Holder");

const waiter = z
  .object({
    hash,
    position: z.int().min(1),
    weight: z.int().min(1),
    mode: z.string(),
    metadata: metadata.optional(),
    actor: z
      .string()
      .optional()
      .describe("Who waits through this service, if known: the key's label, or the subject of the JWT."),
    user: user.optional(),
    since: moment,
    gone: z
      .boolean()
      .optional()
      .describe(
        "True if its client has no connection to the database any more, or it has waited for longer than it wanted to.",
      ),
  })
  .openapi("Waiter");

const node = {
  node: z.string().openapi({ description: "The node's label.", example: "node-1" }),
  state: z
    .enum(["voting", "barred", "silent", "refused"])
    .describe(
      "voting: the node votes. barred: it is new or recovering, and does not vote yet. silent: it does not answer. refused: it answers with an error.",
    ),
  latencyMs: duration.describe("The response time."),
  barredForMs: duration.describe("The time until the node votes; 0 unless it is barred."),
};

export const nodes = z
  .object({
    nodes: z.array(z.object(node).openapi("Node")).describe("Empty with a single database."),
  })
  .openapi("Nodes");

const nodeVote = z
  .object({
    ...node,
    holder: hash.optional().describe("The holder that the node voted for."),
    fence: z.int().min(0).describe("The greatest fencing token that the node has stored; 0 for none."),
  })
  .openapi("NodeVote");

export const inspection = z
  .object({
    name: lockName,
    kind: kind.optional().describe("Missing for an unknown name."),
    hasSeveralIssuers: z
      .literal(true)
      .optional()
      .describe(
        "Set if the tenant has several issuers of JWTs, so that two people can have the same `user`.",
      ),
    held: z.boolean(),
    capacity: z.int().min(0),
    used: z.int().min(0).describe("The sum of the holders' weights."),
    holders: z.array(holder).describe("The first 100 holders."),
    waiters: z.array(waiter).describe("The first 100 waiters. `waiting` is the number of all."),
    waiting: z.int().min(0),
    lastFence: z.int().min(0),
    nodes: z
      .array(nodeVote)
      .optional()
      .describe("With several nodes: the state of each, and what it has stored for this lock."),
    asOf: moment.describe("The time of this state."),
  })
  .openapi("Inspection");

export const lockRow = z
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
        "The length of the queue. Waiters whose process was killed stay in it until it is their turn.",
      ),
    gone: z
      .int()
      .min(0)
      .optional()
      .describe(
        "How many of the first 100 waiters are gone. Only in sorted lists, for the 50 longest queues and 500 more with waits over a minute. Missing if unknown.",
      ),
    lastFence: z.int().min(0),
    holder: z.object(holding).optional().describe("The first holder."),
    waitingSince: moment
      .optional()
      .describe(
        "When the first waiter that is not gone began to wait. Only in sorted lists; missing if there is none.",
      ),
  })
  .openapi("LockRow");

export const listQuery = z.strictObject({
  prefix: prefix.optional(),
  cursor: lockCursor.optional(),
  limit: z.coerce.number().pipe(within(LIMITS.page)).default(50),
  details: z
    .enum(["true", "false"])
    .optional()
    .transform((text) => text === "true")
    .describe("With true, the page has the inspection of each lock."),
  ...sorting,
});

/** How up to date a lock listing is. */
export const freshness = {
  complete: z
    .boolean()
    .describe(
      "False if locks may be missing: the scan for those that SDKs take directly has not covered the database lately, or there are more than 50,000.",
    ),
  readAt: moment.describe("When the locks were read."),
  scannedAt: moment
    .optional()
    .describe(
      "Locks that SDKs have taken directly since this time may be missing. Missing before the first complete scan.",
    ),
};

export const lockPage = z
  .object({
    locks: z.array(lockRow),
    asOf: moment,
    total: z.int().min(0).optional().describe("Only in sorted lists: the number of locks on all pages."),
    // Only in sorted lists.
    ...z.object(freshness).partial().shape,
    inspections: z
      .array(inspection)
      .optional()
      .describe("Only with details. Unsorted rows then have no `holder`."),
    cursor: z.string().optional().describe("Returns the next page. Missing after the last page."),
  })
  .openapi("LockPage");

export const breakBody = z
  .strictObject({
    reason: z.string().trim().min(1).max(200).optional(),
    attemptId: token
      .optional()
      .describe("Identifies this call. A repeated request does not break the next holder's lease."),
    holder: hash
      .optional()
      .describe(
        "Breaks only the lease of the holder with this hash, such as one permit of a semaphore. Default: all leases.",
      ),
    fence: fence
      .optional()
      .describe(
        "Breaks only the lease with this fencing token. If it has ended meanwhile, the next holder keeps the lock.",
      ),
  })
  .openapi("Break");

export const breakAnswer = z
  .object({
    broken: z.boolean().describe("Whether a lease was ended."),
    changed: z
      .boolean()
      .optional()
      .describe("With fence, if nothing was broken: true if others hold the lock now, false if it is free."),
  })
  .openapi("Broken");
