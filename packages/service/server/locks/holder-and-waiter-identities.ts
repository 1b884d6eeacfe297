import { systemClock } from "@holdfast/sdk";
import { raceTimeout } from "@holdfast/sdk/internal";
import { inBackground } from "../background-tasks.ts";
import { awaitReply, readStoredObject } from "../instance/database-replies.ts";
import type { ServiceContext } from "../instance/handler-types.ts";
import { ROUND_TRIP_MS } from "../instance/store-request-limits.ts";
import { type TenantContext, tenantContext } from "../instance/tenant-context.ts";
import { attemptHash } from "../tokens-and-hashes.ts";
import type { LockRequest } from "./acquire-request.ts";
import { isOwnAttempt } from "./attempt-ids-and-owners.ts";

// Tracks the caller behind each holder or waiter. A lock stores only the attempt, and its metadata can't be trusted
// because the caller sets it. So the caller is recorded in a separate Redis key.
//
// Every attempt by a user gets a record. An attempt by an API key gets one only if it waits or steals. Every request in
// the attempt writes or extends the record, in case the database lost it.

export interface Caller {
  /** The key's label, or `<issuer's name>|<sub>`. */
  readonly actor: string;
  /** The JWT's `sub` claim. */
  readonly user?: string | undefined;
  /** Whether the attempt used `steal`. */
  readonly tookOver?: true | undefined;
}

/** How long a caller record outlives its lease. Exceeds the longest gap between a waiter's requests. */
const RETENTION_MARGIN_MS = 600_000;

/** Failures don't fail the request; the attempt's next request retries. */
export function recordCaller(
  c: ServiceContext,
  attempt: string,
  { body, steals }: LockRequest,
): Promise<void> {
  if (c.var.principal.via === "operator") return Promise.resolve();
  return updateCallerRecord(c, attempt, (key) =>
    writeCallerRecord(c, key, body.waitMs + body.ttlMs + RETENTION_MARGIN_MS, steals),
  );
}

/**
 * Extends the caller record for a user's lease, or recreates the record if it's missing. Only the user who made the
 * attempt can recreate it. Otherwise, another principal that adopted the lease would be recorded as the lease's user.
 */
export function extendCallerRecord(c: ServiceContext, attempt: string, remainingMs: number): Promise<void> {
  const { principal } = c.var;
  if (principal.via !== "jwt") return Promise.resolve();
  const ttlMs = Math.ceil(remainingMs) + RETENTION_MARGIN_MS;
  return updateCallerRecord(c, attempt, async (key) => {
    const recordExists = await awaitReply(tenantContext(c).db.redis.pexpire(key, ttlMs));
    if (!recordExists && (await isOwnAttempt(principal, attempt))) await writeCallerRecord(c, key, ttlMs);
  });
}

/** Waits up to one round trip for the change, then lets it finish in the background. Never rejects. */
async function updateCallerRecord(
  c: ServiceContext,
  attempt: string,
  updateRecord: (key: string) => Promise<void>,
): Promise<void> {
  const pendingUpdate = attemptHash(attempt).then((hash) => updateRecord(callerKey(tenantContext(c), hash)));
  inBackground(c)(pendingUpdate);
  await raceTimeout(systemClock, ROUND_TRIP_MS, pendingUpdate, undefined).catch(() => {});
}

async function writeCallerRecord(
  c: ServiceContext,
  key: string,
  px: number,
  tookOver?: boolean,
): Promise<void> {
  const { id, label, user } = c.var.principal;
  const caller: Caller = { actor: label ?? id, user, tookOver: tookOver || undefined };
  await awaitReply(tenantContext(c).db.redis.set(key, JSON.stringify(caller), { px }));
}

export async function readCallers(
  context: TenantContext,
  hashes: readonly string[],
): Promise<Map<string, Caller>> {
  if (hashes.length === 0) return new Map();
  const encodedCallers = await awaitReply(
    context.db.redis.mget(...hashes.map((hash) => callerKey(context, hash))),
  );
  return new Map(
    hashes.flatMap((hash, i) => {
      const caller = readStoredObject<Caller>(encodedCallers[i]);
      return typeof caller?.actor === "string" ? [[hash, caller as Caller] as const] : [];
    }),
  );
}

function callerKey({ keys }: TenantContext, hash: string): string {
  return `${keys.callers}:${hash}`;
}
