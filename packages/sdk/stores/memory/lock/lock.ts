import type { AttemptTerms, Claim, LockKind, Target } from "../../../core/commands/target.ts";
import type { LeaseMode } from "../../../core/values.ts";
import type { Step } from "../database/database.ts";
import { kindMismatch, names } from "../database/names.ts";

// The state of a lock. All kinds are one state machine: a name has a capacity, each holder takes its weight of it, and
// the others wait in a queue. A mutex has a capacity of 1, a semaphore its permits, and a writer weighs as much as all
// readers can. Times are the store's, in milliseconds since the epoch.
//
// Read on in this order: holders.ts, queue.ts, acquire.ts, leases.ts.

export interface Lock {
  /** `unused`: nobody has tried to acquire the name yet. */
  kind: LockKind | "unused";
  /** As its first caller counted, or as it was resized. */
  capacity: number;
  isResized: boolean;
  holders: Holder[];
  /** In order of arrival. */
  waiters: Waiter[];
  /** The fencing tokens of the latest grant, and of the first since the name was unknown. */
  fence: number;
  firstFence: number;
  /** Nobody is granted the lock before this time: an expired lease had a lock-delay. */
  closedUntil: number;
  /** What the latest requests did, oldest first, so that a repetition gets the same answer and changes nothing. */
  outcomes: Map<string, Outcome>;
  /** Cancelled attempts, and until when a late request of each is refused. */
  cancelled: Map<string, number>;
  /** When a lease last ended, or somebody cancelled, resized or force-released. */
  usedAt: number;
  /** After this time the name is forgotten: a minute after its last use, lease or lock-delay. */
  readonly keptUntil: number;
}

/** What an attempt asks for. All its requests ask for the same. */
export interface Request {
  readonly target: Target;
  readonly claim: Claim;
  readonly terms: AttemptTerms;
}

export interface Holder extends Claim {
  fence: number;
  expiresAt: number;
  weight: number;
  mode: LeaseMode;
  /** A grant from the queue that its waiter has not confirmed yet. */
  isReserved: boolean;
  renewedAt: number | undefined;
  readonly terms: AttemptTerms;
}

export interface Waiter extends Request {
  readonly since: number;
  /** The capacity that limits this waiter. */
  capacity: number;
  /** When its latest request arrived. */
  askedAt: number;
  /** It seems to be gone. It is not served or counted, but gets its place back if it asks again soon. */
  isSkipped: boolean;
  /** When the lock may become free, as this waiter was told, so that it polls then. */
  pollsAt: number | undefined;
}

/**
 * How a lease ended: `released` by its holder, or `broken` by expiry, a steal or a force-release. Or what an operator's
 * call did.
 */
export type Outcome = "released" | "broken" | "broke-a-lease" | "broke-nothing" | "resized";

/** How long an unused name and a cancelled attempt are remembered. */
export const KEEP_MS = 60_000;
const MAX_OUTCOMES = 16;

/** The lock of a name, or `undefined` if the name is unknown or a latch. */
export function findLock(step: Step, name: string): Lock | undefined {
  const found = names(step).get(name);
  return found?.kind === "latch" ? undefined : (found as Lock | undefined);
}

/**
 * The lock of a name. That of an unknown name is empty, and is not stored.
 *
 * @throws HoldfastError `kind-mismatch` if the name is a latch.
 */
export function readLock(step: Step, name: string): Lock {
  const found = names(step).get(name);
  if (found?.kind === "latch") throw kindMismatch(name, found);
  const lock = (found as Lock | undefined) ?? unusedLock(step.now);
  lock.fence ||= fenceAhead(step, name);
  return lock;
}

/**
 * The lock that a caller means. The first caller decides the kind of a name.
 *
 * @throws HoldfastError `kind-mismatch` if the name is in use as something else.
 */
export function openLock(step: Step, { name, kind, capacity }: Target): Lock {
  const lock = readLock(step, name);
  if (lock.kind === "unused") {
    Object.assign(lock, { kind, capacity });
    names(step).set(name, lock);
    step.database.keepFence(step, name, lock);
  }
  if (lock.kind !== kind) throw kindMismatch(name, lock);
  return lock;
}

export function remember(lock: Lock, attempt: string, outcome: Outcome): void {
  lock.outcomes = new Map([...lock.outcomes, [attempt, outcome] as const].slice(-MAX_OUTCOMES));
}

/** Whether the attempt must not be granted again: its lease is over, or it was cancelled. */
export function hasEnded(lock: Lock, attempt: string, now: number): boolean {
  return lock.outcomes.has(attempt) || (lock.cancelled.get(attempt) ?? 0) > now;
}

/**
 * The last fencing token of a forgotten name, if the clock is behind it; otherwise 0. The clock goes back after every test
 * that has advanced fake timers, and tokens must increase all the same.
 */
function fenceAhead(step: Step, name: string): number {
  const fence = step.database.lastFence(step, name);
  return fence >= step.now * 1000 ? fence : 0;
}

function unusedLock(now: number): Lock {
  return withLifetime({
    kind: "unused",
    capacity: 1,
    isResized: false,
    holders: [],
    waiters: [],
    fence: 0,
    firstFence: 0,
    closedUntil: 0,
    outcomes: new Map(),
    cancelled: new Map(),
    usedAt: now,
  });
}

/** Adds `keptUntil`, which follows from the rest of a lock. */
export function withLifetime(state: Omit<Lock, "keptUntil">): Lock {
  return {
    ...state,
    get keptUntil() {
      let latest = Math.max(this.usedAt, this.closedUntil);
      for (const { expiresAt, terms } of this.holders)
        latest = Math.max(latest, expiresAt + terms.lockDelayMs);
      return latest + KEEP_MS;
    },
  };
}
