import type { LockEventBody } from "../../protocol/index.ts";
import { EVENT_TYPES } from "../../protocol/shared-types.ts";
import type { Command } from "../instance/database-replies.ts";
import { awaitReply, readStoredObject } from "../instance/database-replies.ts";
import type { TenantContext } from "../instance/tenant-context.ts";
import { legacyHoldFields } from "./legacy.ts";

export interface LeaseHold {
  /** When the lease expires unless extended, by the service's clock. */
  readonly expiresAt: number;
  /** See legacy.ts. */
  readonly ttlMs?: number;
  readonly actor: string;
  readonly actorLabel?: string | undefined;
  readonly holderName?: string | undefined;
  readonly fence?: number | undefined;
  readonly kind?: LockEventBody["kind"];
  readonly mode?: LockEventBody["mode"];
  /** The time another holder acquired the lock exclusively, if any. This lease must have ended by then. */
  readonly overAt?: number | undefined;
}

/** Leases by attempt hash. */
export type HoldsByHolder = ReadonlyMap<string, LeaseHold>;

/**
 * The end of a lease. It can appear in the history before the lease's grant, if another request or instance records the
 * grant late.
 */
export interface Ended {
  readonly holder: string;
  readonly at: number;
  readonly fence?: number | undefined;
  /** Whether the grant had already been seen. */
  readonly wasOpen?: boolean;
}

const MAX_HOLDERS = 100;
const END_EVENT_TYPES = /* @__PURE__ */ EVENT_TYPES.filter(
  (type) => !["queued", "acquired", "converted"].includes(type),
);

/** @param endByHolder - The latest lease end for each holder. Updated from these events. */
export function applyEventsToHolds(
  previousHolds: HoldsByHolder,
  events: readonly LockEventBody[],
  endByHolder: Map<string, Ended>,
): Map<string, LeaseHold> {
  const currentHolds = new Map(previousHolds);
  /** Exclusive grants. */
  const exclusiveGrants: { fence: number; at: number }[] = [];
  for (const event of events) {
    const { type, holder, fence, expiresAt, at, actor, actorLabel, holderName, kind, mode } = event;
    if (holder === undefined) {
      if (type === "broken") currentHolds.clear();
    } else if (END_EVENT_TYPES.includes(type))
      endByHolder.set(holder, { holder, at, fence, wasOpen: currentHolds.delete(holder) });
    else if (type === "acquired") {
      if (mode === "exclusive" && fence !== undefined) exclusiveGrants.push({ fence, at });
      if (
        expiresAt === undefined ||
        hasEnded(event, endByHolder.get(holder)) ||
        currentHolds.size >= MAX_HOLDERS
      )
        continue;
      const legacyFields = legacyHoldFields(at, expiresAt);
      currentHolds.set(holder, {
        expiresAt,
        ...legacyFields,
        fence,
        actor,
        actorLabel,
        holderName,
        kind,
        mode,
      });
    }
  }
  for (const [holder, hold] of currentHolds) {
    const laterGrantTimes = exclusiveGrants
      .filter(({ fence }) => fence > (hold.fence ?? fence))
      .map(({ at }) => at);
    if (laterGrantTimes.length > 0)
      currentHolds.set(holder, { ...hold, overAt: Math.min(...laterGrantTimes, hold.overAt ?? Infinity) });
  }
  return currentHolds;
}

/**
 * Whether the lease from this grant has already ended. One attempt can acquire several leases in turn, so `leaseEnd`
 * only counts if it belongs to this lease or a later one.
 */
function hasEnded({ at, fence }: LockEventBody, leaseEnd: Ended | undefined): boolean {
  if (leaseEnd === undefined) return false;
  return fence !== undefined && leaseEnd.fence !== undefined ? fence <= leaseEnd.fence : at <= leaseEnd.at;
}

/** How late a grant can be recorded after its lease ends. */
const MAX_GRANT_DELAY_MS = 60_000;
const MAX_UNMATCHED_ENDS = 500;

/**
 * Returns the leases that ended recently but whose `acquired` event hasn't been seen yet. That event may still be
 * recorded.
 */
export function findUnmatchedEnds(endByHolder: ReadonlyMap<string, Ended>): Ended[] {
  const now = Date.now();
  return [...endByHolder.values()]
    .filter(({ at, wasOpen }) => !wasOpen && now - at < MAX_GRANT_DELAY_MS)
    .slice(-MAX_UNMATCHED_ENDS);
}

/**
 * Open leases are stored as JSON in a hash keyed by lock name. A sorted set orders the names by earliest expiration.
 */

export async function readHolds(
  { db: { redis }, keys }: TenantContext,
  names: readonly string[],
): Promise<Map<string, HoldsByHolder>> {
  if (names.length === 0) return new Map();
  const encodedHolds = (await awaitReply(redis.hmget(keys.holds, ...names))) as unknown as (string | null)[];
  return new Map(names.map((name, i) => [name, decodeHolds(encodedHolds[i])]));
}

export function holdUpdateCommands(
  { keys }: TenantContext,
  holdsBefore: ReadonlyMap<string, HoldsByHolder>,
  holdsAfter: ReadonlyMap<string, HoldsByHolder>,
  keepMs: number,
): Command[] {
  const changedLocks = [...holdsAfter].filter(
    ([name, holds]) => encodeHolds(holds) !== encodeHolds(holdsBefore.get(name) ?? new Map()),
  );
  const freedNames = changedLocks.filter(([, holds]) => holds.size === 0).map(([name]) => name);
  const heldLocks = changedLocks.filter(([, holds]) => holds.size > 0);
  const earliestExpiry = (holds: HoldsByHolder) =>
    Math.min(...[...holds.values()].map(({ expiresAt }) => expiresAt));
  const commands: Command[] = [
    ["HDEL", keys.holds, ...freedNames],
    ["ZREM", keys.due, ...freedNames],
    ["HSET", keys.holds, ...heldLocks.flatMap(([name, holds]) => [name, encodeHolds(holds)])],
    ["ZADD", keys.due, ...heldLocks.flatMap(([name, holds]) => [earliestExpiry(holds), name])],
  ];
  const writeCommands = commands.filter((command) => command.length > 2);
  const ttlCommands = [keys.holds, keys.due].map((key) => ["PEXPIRE", key, keepMs]);
  return writeCommands.length === 0 ? [] : [...writeCommands, ...ttlCommands];
}

function encodeHolds(holds: HoldsByHolder): string {
  return JSON.stringify({ holds: Object.fromEntries(holds) });
}

function decodeHolds(text: string | null | undefined): HoldsByHolder {
  const { holds = {} } = readStoredObject<{ holds?: Record<string, LeaseHold> }>(text) ?? {};
  return new Map(Object.entries(holds));
}

/** Returns who acquired a lease: the key's label, the JWT's subject, or `operator`. */
export type FindActor = (name: string, hash: string) => string | undefined;

/** Very short leases may not have been recorded. */
export async function readActors(context: TenantContext, names: readonly string[]): Promise<FindActor> {
  if (names.length === 0 || !context.service.options.hasHistory) return () => undefined;
  // If the read fails, holders are still shown by hash.
  const holds = await readHolds(context, [...new Set(names)]).catch(() => new Map<string, HoldsByHolder>());
  return (name, hash) => {
    const hold = holds.get(name)?.get(hash);
    return hold?.actorLabel ?? hold?.actor;
  };
}
