import { sha1 } from "@noble/hashes/legacy.js";
import { bytesToHex, utf8ToBytes } from "@noble/hashes/utils.js";
import type { AttemptTerms } from "../../../core/commands/acquire-attempt-fields.ts";
import type { HolderReply, InspectReply, WaiterReply } from "../../../core/commands/decode-replies.ts";
import type { ListedLock } from "../../../core/commands/read-lock-records.ts";
import type { Json } from "../../../core/types.ts";
import type { CommandContext } from "../database/database.ts";
import { sortByExpiry, totalHolderWeight } from "./holders.ts";
import { findLock, type Holder, readLockOrEmpty, type Waiter } from "./lock-state.ts";
import { advanceLockState, hasTimedOut, isWaiterAbsent, listActiveWaiters } from "./waiter-queue.ts";

export function inspect(context: CommandContext, name: string, limit: number): InspectReply {
  const lock = readLockOrEmpty(context, name);
  advanceLockState(context, lock);
  const activeWaiters = listActiveWaiters(lock);
  return {
    kind: lock.kind,
    capacity: lock.capacity,
    used: totalHolderWeight(lock),
    fence: lock.fence,
    serverNow: context.now,
    closedUntil: lock.closedUntil > context.now ? lock.closedUntil : 0,
    waiting: activeWaiters.length,
    holders: sortByExpiry(lock.holders).slice(0, limit).map(describeHolder),
    waiters: activeWaiters.slice(0, limit).map((waiter) => describeWaiter(context, waiter)),
  };
}

function describeHolder({ attempt, expiresAt, fence, weight, mode, terms, renewedAt }: Holder): HolderReply {
  const metadata = parseMetadata(terms);
  return { hash: hashAttempt(attempt), expiry: expiresAt, fence, weight, mode, metadata, renewedAt };
}

function describeWaiter(context: CommandContext, waiter: Waiter): WaiterReply {
  const { claim, since, target, terms } = waiter;
  return {
    hash: hashAttempt(claim.attempt),
    since,
    weight: target.weight,
    mode: target.mode,
    metadata: parseMetadata(terms),
    gone: hasTimedOut(waiter, context.now) || isWaiterAbsent(context, waiter),
  };
}

/** Returns a list entry, or `undefined` if the name isn't a lock. Hides expired leases without modifying anything. */
export function summarizeLock(context: CommandContext, name: string): ListedLock | undefined {
  const lock = findLock(context, name);
  if (!lock || lock.kind === "unused") return undefined;
  const holders = sortByExpiry(lock.holders).filter(({ expiresAt }) => expiresAt > context.now);
  const [firstHolder] = holders;
  return {
    name,
    kind: lock.kind,
    capacity: lock.capacity,
    used: totalHolderWeight({ ...lock, holders }),
    holders: holders.length,
    waiting: listActiveWaiters(lock).length,
    lastFence: lock.fence,
    serverNow: context.now,
    holder: firstHolder && {
      hash: hashAttempt(firstHolder.attempt),
      since: Math.floor(firstHolder.fence / 1000),
      expiresAt: firstHolder.expiresAt,
      mode: firstHolder.mode,
      renewedAt: firstHolder.renewedAt,
      metadata: parseMetadata(firstHolder.terms),
    },
  };
}

/**
 * Hashes an attempt ID, which is secret. Avoids `crypto.subtle` because its promise would resolve too late under fake
 * timers.
 */
export function hashAttempt(attemptId: string): string {
  return bytesToHex(sha1(utf8ToBytes(attemptId)));
}

function parseMetadata({ metadata }: AttemptTerms): Json | undefined {
  return metadata === "" ? undefined : (JSON.parse(metadata) as Json);
}
