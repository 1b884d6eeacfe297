import { LockLostError } from "@holdfast/sdk";
import { type Claim, READ_WRITE_CAPACITY, storeConnection } from "@holdfast/sdk/commands";
import { READ_ONLY_FENCE } from "@holdfast/sdk/internal";
import {
  type CountDownAnswer,
  type LeaseBody,
  type ReleaseAnswer,
  type ReleaseRequest,
  routes,
} from "../../protocol/index.ts";
import { checkName, checkTtl } from "../accounts/permissions.ts";
import { type EventInput, recordEvents } from "../history/record-request-events.ts";
import type { Handler, ServiceContext } from "../instance/handler-types.ts";
import { timeLimits } from "../instance/store-request-limits.ts";
import { batchedLockStore, tenantContext } from "../instance/tenant-context.ts";
import { Problem, validationProblem } from "../problem-response.ts";
import { attemptHash } from "../tokens-and-hashes.ts";
import { parseOrThrow } from "../validate-input.ts";
import { toLeaseBody } from "./acquire-responses.ts";
import { claimForHeldLease, operationAttemptId } from "./attempt-ids-and-owners.ts";
import { extendCallerRecord } from "./holder-and-waiter-identities.ts";
import { recordRenewals } from "./record-renewals.ts";
import { connectToLockStore, readHolders } from "./store-connection.ts";

export const extend: Handler<"extend"> = async (c, { params: { name }, body }) => {
  const { ttlMs, waitedMs } = body;
  checkTtl(c, ttlMs);
  const { commands } = connectToLockStore(c);
  const claim = await claimForHeldLease(c, body);
  const [remainingMs = 0] = await commands.extend(
    [{ ...claim, name, ttlMs, fence: body.fence }],
    timeLimits(ttlMs),
  );
  const leaseDetails =
    remainingMs > 0 ? await resolveLeaseDetails(c, name, claim, body.fence, body.mode) : undefined;
  if (!leaseDetails) {
    recordEvents(c, { type: "lost", name, attempt: claim.attempt, fence: body.fence });
    throw new LockLostError(name, body.fence ?? 0, "taken");
  }
  await recordRenewals(c, [{ name, attempt: claim.attempt, remainingMs }]);
  void extendCallerRecord(c, claim.attempt, remainingMs);
  const lease = toLeaseBody({
    rows: [{ name, fence: leaseDetails.fence }],
    claim,
    mode: leaseDetails.mode,
    ttlMs,
    remainingMs,
  });
  if (waitedMs !== undefined)
    recordEvents(c, {
      ...acquiredOnWakeUpEvent(name, claim, leaseDetails.fence, waitedMs),
      mode: leaseDetails.mode,
      expiresAt: lease.expiresAt,
    });
  return c.json({ lease }, 200);
};

/** Looks up lease details that the caller omitted. Guessing could return the wrong fencing token. */
async function resolveLeaseDetails(
  c: ServiceContext,
  name: string,
  claim: Claim,
  fence: number | undefined,
  mode: LeaseBody["mode"],
): Promise<{ fence: number; mode: LeaseBody["mode"] } | undefined> {
  if (fence !== undefined) return { fence, mode };
  const hash = await attemptHash(claim.attempt);
  return (await readHolders(c, name)).find((holder) => holder.hash === hash);
}

export const release: Handler<"release"> = (c, { params: { name }, body }) =>
  releaseLeases(c, [{ name, fence: body.fence }], body);

export const releaseAll: Handler<"releaseAll"> = (c, { body }) => {
  for (const { name } of body.leases) checkName(c, name);
  return releaseLeases(c, body.leases, body);
};

async function releaseLeases(
  c: ServiceContext,
  leases: readonly { readonly name: string; readonly fence?: number | undefined }[],
  body: Omit<ReleaseRequest, "fence">,
): Promise<Response> {
  const { expiresAt = Number.POSITIVE_INFINITY, waitedMs } = body;
  const hasExpired = () => expiresAt <= Date.now();
  // Check for expiration here, before releasing. To the store, an expired lease looks the same as one that an earlier
  // try of this call already released.
  const wasExpired = hasExpired();
  const claim = await claimForHeldLease(c, body);
  const leasesToRelease = leases.map(({ name, fence = 0 }) => ({ name, fence }));
  const sentAt = Date.now();
  const wasReleased = await connectToLockStore(c).commands.release(leasesToRelease, claim, timeLimits());
  const outcome =
    wasExpired || (!wasReleased && hasExpired()) ? "expired" : wasReleased ? "released" : "lost";
  recordEvents(
    c,
    leases.flatMap(({ name, fence }) => [
      ...(waitedMs !== undefined && fence !== undefined
        ? [acquiredOnWakeUpEvent(name, claim, fence, waitedMs)]
        : []),
      {
        type: outcome,
        name,
        fence,
        attempt: claim.attempt,
        // The fencing token keeps a wrong `expiresAt` from dating the end before the grant.
        at: wasReleased || fence === undefined ? sentAt : Math.min(sentAt, expiresAt),
      } as const,
    ]),
  );
  return c.json({ outcome } satisfies ReleaseAnswer, 200);
}

/** The service only learns of a grant made through a wake-up when the holder later uses the lease. */
function acquiredOnWakeUpEvent(
  name: string,
  { attempt }: Claim,
  fence: number,
  waitedMs: number,
): EventInput {
  return { type: "acquired", name, attempt, fence, waitedMs };
}

export const convert: Handler<"convert"> = async (c, { params: { name }, body }) => {
  const { fence, mode } = body;
  const claim = await claimForHeldLease(c, body);
  const weight = mode === "exclusive" ? READ_WRITE_CAPACITY : 1;
  const at = Date.now();
  const reply = await connectToLockStore(c).commands.convert(name, claim, fence, mode, weight, timeLimits());
  const eventFields = { name, attempt: claim.attempt, kind: "readwrite", mode } as const;
  const isModeCheck = fence === READ_ONLY_FENCE;
  if (reply.status === "converted") {
    if (!isModeCheck) recordEvents(c, { ...eventFields, type: "converted", fence: reply.fence, at });
    return c.json({ fence: reply.fence, remainingMs: reply.remainingMs }, 200);
  }
  if (reply.status === "refused")
    throw new Problem("other-readers", `${JSON.stringify(name)} has other readers or an active lock delay.`);
  if (!isModeCheck) recordEvents(c, { ...eventFields, type: "lost", fence });
  throw new LockLostError(name, fence, "taken");
};

export const extendAll: Handler<"extendAll"> = async (c, { query: { maxFence }, body: { leases } }) => {
  for (const [i, { name, ttlMs }] of leases.entries()) {
    checkName(c, name);
    checkTtl(c, ttlMs, `leases.${i}.ttlMs`);
  }
  const fences = readFences(c, leases.length);
  await checkMinFence(c, leases);
  const leasesToExtend = await Promise.all(
    leases.map(async ({ name, ttlMs, minFence, ...claimFields }, i) => ({
      ...(await claimForHeldLease(c, claimFields)),
      name,
      ttlMs,
      fence: fences?.[i],
      minFence,
      maxFence,
    })),
  );
  const shortestTtlMs = Math.min(...leases.map(({ ttlMs }) => ttlMs));
  const remainingMs = await connectToLockStore(c).commands.extend(leasesToExtend, timeLimits(shortestTtlMs));
  await recordRenewals(
    c,
    leasesToExtend.map(({ name, attempt }, i) => ({ name, attempt, remainingMs: remainingMs[i] ?? 0 })),
  );
  const maxRemainingMsByAttempt = new Map<string, number>();
  for (const [i, { attempt }] of leasesToExtend.entries())
    maxRemainingMsByAttempt.set(
      attempt,
      Math.max(maxRemainingMsByAttempt.get(attempt) ?? 0, remainingMs[i] ?? 0),
    );
  for (const [attempt, leaseRemainingMs] of maxRemainingMsByAttempt)
    if (leaseRemainingMs > 0) void extendCallerRecord(c, attempt, leaseRemainingMs);
  const now = Date.now();
  recordEvents(
    c,
    leases.flatMap(({ name, waitedMs }, i) => {
      const attempt = leasesToExtend[i]?.attempt;
      const leaseRemainingMs = remainingMs[i] ?? 0;
      if (leaseRemainingMs === 0) return { type: "lost", name, attempt } as const;
      if (waitedMs === undefined) return [];
      return {
        type: "acquired",
        name,
        attempt,
        fence: fences?.[i] || undefined,
        waitedMs,
        expiresAt: Math.floor(now + leaseRemainingMs),
      } as const;
    }),
  );
  return c.json({ remainingMs }, 200);
};

function readFences(c: ServiceContext, leaseCount: number): number[] | undefined {
  const headers = parseOrThrow(routes.extendAll.request.headers, c.req.header(), "headers");
  const fences = headers["holdfast-fences"]?.split(",").map(Number);
  if (fences && fences.length !== leaseCount)
    throw validationProblem([{ field: "holdfast-fences", detail: "must have one token per lease." }]);
  return fences;
}

/** Allows for clock skew between the service and the database. */
const MAX_FENCE_AHEAD_MS = 60_000;

/**
 * Rejects a `minFence` that's too far in the future. A fencing token is also used as the start time of a hold. If later
 * holders got future-dated tokens, their long holds would look short. The error isn't a 422, because a 422 makes
 * clients retry without `minFence`.
 */
async function checkMinFence(
  c: ServiceContext,
  leases: readonly { readonly name: string; readonly minFence?: number | undefined }[],
): Promise<void> {
  const highestMinFence = Math.max(...leases.map(({ minFence = 0 }) => minFence));
  if (highestMinFence <= (Date.now() + MAX_FENCE_AHEAD_MS) * 1000) return;
  // Allow a token that a holder already has. Fencing tokens can be future-dated if the database's clock is ahead or was
  // set back.
  const { commands } = storeConnection(
    batchedLockStore(tenantContext(c)),
    c.var.service.namespaceOf(c.var.principal),
    {},
  );
  const locks = await Promise.all(leases.map(({ name }) => commands.inspect(name, 1, timeLimits())));
  if (locks.some(({ holders }) => holders.some(({ fence }) => fence >= highestMinFence))) return;
  throw new Problem(
    "forbidden",
    "minFence is more than a minute ahead of this service's clock. Use the fencing token of a lease in the request.",
  );
}

export const countDown: Handler<"countDown"> = async (
  c,
  { params: { name }, body: { count, n, keepMs, attemptId } },
) => {
  // Without an attempt ID, the store only reads the latch.
  const attempt = n === 0 ? "" : await operationAttemptId(c, attemptId);
  const remaining = await connectToLockStore(c).commands.latch(
    name,
    { count, keepMs, attempt, n },
    timeLimits(),
  );
  return c.json({ remaining } satisfies CountDownAnswer, 200);
};
