import { atMost, systemClock } from "../../../sdk/core/clock.ts";
import { inBackground } from "../context.ts";
import { attemptHash } from "../digest.ts";
import type { ServiceContext } from "../instance/context.ts";
import { awaitReply, readStored } from "../instance/database.ts";
import { ROUND_TRIP_MS } from "../instance/limits.ts";
import { mapPerService } from "../instance/service.ts";
import { type TenantContext, tenantContext } from "../instance/tenant.ts";
import { isOwnAttempt } from "./claim.ts";
import type { LockRequest } from "./lock-request.ts";

// Whose attempt a holder or waiter is. A lock knows only the attempt, and metadata is whatever its caller sends. So the
// service notes the caller in a key of its own: for each attempt of a user, and for each attempt of an API key that
// waits or steals.

export interface Caller {
  /** The key's label, or `<issuer's name>|<sub>`. */
  readonly actor: string;
  /** The claim `sub` of a JWT. */
  readonly user?: string | undefined;
  /** Whether the attempt was made with `steal`. */
  readonly tookOver?: true | undefined;
}

/** A note outlasts its lease by this long, so that only one renewal in many has to extend it. */
const SPARE_MS = 600_000;
/** Longer than the longest pause between two requests of a waiter. */
const MIN_SPARE_MS = 180_000;

/** When the notes that this instance has written expire, by key. */
const expiries = /* @__PURE__ */ mapPerService<number>(10_000);

/** Notes the caller of an attempt. A failure does not fail the request, and the attempt's next request tries again. */
export async function noteCaller(
  c: ServiceContext,
  attempt: string,
  { body, steals }: LockRequest,
): Promise<void> {
  if (c.var.principal.via === "operator") return;
  const noting = unlessNoted(c, attempt, body.waitMs + body.ttlMs, (key, px) => write(c, key, px, steals));
  inBackground(c)(noting);
  await atMost(systemClock, ROUND_TRIP_MS, noting, undefined).catch(() => {});
}

/** Keeps the note of a user's lease that was extended. Another principal that has adopted it does not become its user. */
export function keepCaller(c: ServiceContext, attempt: string, lastsMs: number): void {
  const { principal } = c.var;
  if (principal.via !== "jwt") return;
  const keep = async (key: string, px: number) => {
    const exists = await awaitReply(tenantContext(c).db.redis.pexpire(key, px));
    if (!exists && (await isOwnAttempt(principal, attempt))) await write(c, key, px);
  };
  inBackground(c)(unlessNoted(c, attempt, lastsMs, keep));
}

async function unlessNoted(
  c: ServiceContext,
  attempt: string,
  lastsMs: number,
  note: (key: string, px: number) => Promise<void>,
): Promise<void> {
  const known = expiries(c.var.service);
  const key = toKey(tenantContext(c), await attemptHash(attempt));
  const neededUntil = Date.now() + lastsMs;
  if ((known.get(key) ?? 0) > neededUntil + MIN_SPARE_MS) return;
  await note(key, lastsMs + SPARE_MS);
  known.set(key, neededUntil + SPARE_MS);
}

async function write(c: ServiceContext, key: string, px: number, tookOver?: boolean): Promise<void> {
  const { id, label, user } = c.var.principal;
  const caller: Caller = { actor: label ?? id, user, tookOver: tookOver || undefined };
  await awaitReply(tenantContext(c).db.redis.set(key, JSON.stringify(caller), { px }));
}

/** Returns the callers that are known, by the hash of their attempt. */
export async function readCallers(
  context: TenantContext,
  hashes: readonly string[],
): Promise<Map<string, Caller>> {
  if (hashes.length === 0) return new Map();
  const texts = await awaitReply(context.db.redis.mget(...hashes.map((hash) => toKey(context, hash))));
  return new Map(
    hashes.flatMap((hash, i) => {
      const caller = readStored<Caller>(texts[i]);
      return typeof caller?.actor === "string" ? [[hash, caller as Caller] as const] : [];
    }),
  );
}

function toKey({ keys }: TenantContext, hash: string): string {
  return `${keys.callers}:${hash}`;
}
