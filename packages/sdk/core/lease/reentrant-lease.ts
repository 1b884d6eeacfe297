import { MIN_TTL_MS } from "../argument-limits.ts";
import type { Target } from "../commands/acquire-attempt-fields.ts";
import { makeDisposable } from "../disposable.ts";
import { invalid } from "../errors.ts";
import { retryOptionsWithin } from "../store/retry.ts";
import type { Json, LeaseMode, ReleaseOutcome } from "../types.ts";
import { combineExtendReplies, extendLocks } from "./extend.ts";
import { type HeldLease, isHeldLease } from "./held-lease.ts";
import type { Lease, LeaseJSON } from "./lease.ts";
import { coversLockTarget, describeLease } from "./lease-info.ts";
import type { LeaseState } from "./lease-state.ts";
import type { LeaseManager } from "./manager.ts";

/** Links a nested lease to the outermost lease, which exists on the server. Shared across copies of this module. */
const OUTERMOST_LEASE = Symbol.for("holdfast.outermost");

/**
 * Creates a nested view of a lease on the same lock, sharing its owner, fencing token, and deadline. Releasing the view
 * only ends that level. The lock is released with the outermost lease.
 *
 * @param checkCall - Throws if the call must not go on. It runs both before and after any request to the store.
 * @throws LockLostError or HoldfastError `invalid-argument` if `outerLease` has ended or doesn't cover the target.
 */
export async function createNestedLease(
  manager: LeaseManager,
  outerLease: Lease,
  lockTarget: Target,
  checkCall: (leaseState: LeaseState) => void,
): Promise<Lease> {
  const lease = getOutermostLease(outerLease);
  checkLeaseCoversLock(lease, lockTarget);
  checkCall(lease.leaseState);
  // Nested work starts immediately, so first verify that an adopted lease is still held.
  if (!lease.leaseState.isConfirmed) await lease.extend();
  if (lease.keeper.commands !== manager.commands) await checkSameLock(manager, lease, lockTarget.name);
  checkLeaseCoversLock(lease, lockTarget);
  checkCall(lease.leaseState);
  return new NestedLease(lease, lockTarget);
}

/** @throws HoldfastError `invalid-argument` if `candidateLease` isn't a Holdfast lease. */
export function getOutermostLease(candidateLease: Lease): HeldLease {
  const lease = findOutermostLease(candidateLease);
  if (!lease) throw invalid('the "within" option must be a lease.');
  return lease;
}

export function findOutermostLease(candidate: unknown): HeldLease | undefined {
  const lease = (candidate as { [OUTERMOST_LEASE]?: Lease } | null)?.[OUTERMOST_LEASE] ?? candidate;
  return isHeldLease(lease) ? lease : undefined;
}

function checkLeaseCoversLock(lease: HeldLease, lockTarget: Target): void {
  lease.checkHeld();
  if (coversLockTarget(lease.leaseState.terms, lockTarget)) return;
  const { name, kind, weight } = lockTarget;
  const advice = kind === "readwrite" ? "; to write, upgrade() the read lease" : "";
  throw invalid(
    `the "within" lease on ${JSON.stringify(lease.name)} doesn't cover the ${kind} ${JSON.stringify(name)} with ` +
      `weight ${weight}${advice}.`,
  );
}

/**
 * Verifies that a lease from another client is in this client's database and namespace. Only the store can tell, so
 * this client sends an extension with the minimum TTL. Extensions never shorten a lease, so this is harmless.
 */
async function checkSameLock(
  manager: LeaseManager,
  { leaseState: state }: HeldLease,
  name: string,
): Promise<void> {
  const leasesToExtend = [{ name, ...state.terms.claim, ttlMs: MIN_TTL_MS, fence: state.fence }];
  const reply = combineExtendReplies(
    await extendLocks(manager, leasesToExtend, retryOptionsWithin(state.budgetMs())),
  );
  if (reply.error !== undefined) throw reply.error;
  if (reply.remainingMs === 0)
    throw invalid(
      `the "within" lease isn't valid for lock ${JSON.stringify(name)}. It belongs to another namespace or database, ` +
        "or was taken from its holder.",
    );
}

/** A class, so that logs show neither the owner token nor the outermost lease. */
class NestedLease implements Lease {
  readonly #lease: HeldLease;
  readonly #target: Target;
  #releaseOutcome: ReleaseOutcome | undefined;
  declare readonly [Symbol.asyncDispose]: () => Promise<void>;

  constructor(lease: HeldLease, target: Target) {
    this.#lease = lease;
    this.#target = target;
    makeDisposable(NestedLease.prototype, NestedLease.prototype.dispose);
  }

  get [OUTERMOST_LEASE](): HeldLease {
    return this.#lease;
  }
  get name(): string {
    return this.#target.name;
  }
  get names(): readonly string[] {
    return [this.name];
  }
  /** Downgrading the outermost lease also downgrades a nested write lease. */
  get mode(): LeaseMode {
    return this.#target.mode === "shared" ? "shared" : this.#lease.mode;
  }
  get owner(): string {
    return this.#lease.owner;
  }
  get fence(): number {
    return this.#lease.fence;
  }
  get metadata(): Json | undefined {
    return this.#lease.metadata;
  }
  get acquiredAt(): number {
    return this.#lease.acquiredAt;
  }
  get expiresAt(): number {
    return this.#lease.expiresAt;
  }
  get signal(): AbortSignal {
    return this.#lease.signal;
  }

  remainingMs(): number {
    return this.#releaseOutcome ? 0 : this.#lease.remainingMs();
  }

  async extend(ttlMs?: number): Promise<number> {
    if (this.#releaseOutcome)
      throw invalid(`this nested lease on ${JSON.stringify(this.name)} was released.`);
    return this.#lease.extend(ttlMs);
  }

  async release(): Promise<ReleaseOutcome> {
    this.#releaseOutcome ??= currentReleaseOutcome(this.#lease);
    return this.#releaseOutcome;
  }

  async dispose(): Promise<void> {
    // An explicit release has already reported the outcome.
    if (this.#releaseOutcome) return;
    await this.release();
    this.#lease.disposeNested();
  }

  handOver(): LeaseJSON {
    return this.#lease.handOver();
  }

  toJSON(): object {
    return describeLease(this);
  }
}

function currentReleaseOutcome({ leaseState: { loss } }: HeldLease): ReleaseOutcome {
  if (loss === undefined) return "released";
  return loss === "taken" ? "lost" : "expired";
}
