import type { Target } from "../commands/target.ts";
import { disposable } from "../disposable.ts";
import { invalid } from "../errors.ts";
import { MIN_TTL_MS } from "../limits.ts";
import { repeatFor } from "../store/retry.ts";
import type { ReleaseOutcome } from "../values.ts";
import { combineAnswers, extendNames } from "./extend.ts";
import { type HeldLease, isHeldLease } from "./held-lease.ts";
import type { LeaseKeeper } from "./keeper.ts";
import type { Lease } from "./lease.ts";
import { covers } from "./terms.ts";

/** The property of a nested lease with the outermost one, which exists on the server. Also in other copies of this module. */
const OUTERMOST = Symbol.for("holdfast.outermost");

/**
 * Creates a lease inside a lease of the same name: a view of it, with the same owner, fencing token and deadline.
 * Releasing it ends only this level: the name is released with the outermost lease.
 *
 * @throws LockLostError or HoldfastError `invalid-argument` when `outer` has ended, or does not cover the target; the
 * reason of `signal` if it has aborted.
 */
export async function nest(
  keeper: LeaseKeeper,
  outer: Lease,
  target: Target,
  signal: AbortSignal | undefined,
): Promise<Lease> {
  const lease = outermost(outer);
  checkCovers(lease, target);
  signal?.throwIfAborted();
  // Nested work begins at once, so it must not begin under an adopted lease that has long ended.
  if (!lease.leaseState.isConfirmed) await lease.extend();
  if (lease.keeper.commands !== keeper.commands) await checkSameLock(keeper, lease, target.name);
  checkCovers(lease, target);
  signal?.throwIfAborted();
  return createView(lease, target);
}

/** @throws HoldfastError `invalid-argument` for any other value. */
export function outermost(given: Lease): HeldLease {
  const lease = (given as { [OUTERMOST]?: Lease } | null)?.[OUTERMOST] ?? given;
  if (!isHeldLease(lease)) throw invalid("within must be a lease from these locks.");
  return lease;
}

function checkCovers(lease: HeldLease, target: Target): void {
  lease.checkHeld();
  if (covers(lease.leaseState.terms, target)) return;
  const { name, kind, weight } = target;
  const advice = kind === "readwrite" ? "; to write within a read lease, use upgrade()" : "";
  throw invalid(
    `within is a lease of ${JSON.stringify(lease.name)} that does not cover a ${kind} ${JSON.stringify(name)} of weight ` +
      `${weight}${advice}.`,
  );
}

/**
 * Another client may use the same database and namespace, or not: only the store knows. The shortest extension asks it
 * without changing the lease.
 */
async function checkSameLock(
  keeper: LeaseKeeper,
  { leaseState: state }: HeldLease,
  name: string,
): Promise<void> {
  const rows = [{ name, ...state.terms.claim, ttlMs: MIN_TTL_MS }];
  const answer = combineAnswers(await extendNames(keeper, rows, repeatFor(state.budgetMs())));
  if (answer.error !== undefined) throw answer.error;
  if (answer.remainingMs === 0)
    throw invalid(
      `within is not a current lease of this lock ${JSON.stringify(name)}: it belongs to another namespace or database, ` +
        "or it has been taken from its holder.",
    );
}

function createView(lease: HeldLease, { name, mode }: Target): Lease {
  let released: Promise<ReleaseOutcome> | undefined;
  const inner: Omit<Lease, typeof Symbol.asyncDispose> = {
    name,
    names: [name],
    owner: lease.owner,
    metadata: lease.metadata,
    acquiredAt: lease.acquiredAt,
    /** A write lease ends with a downgrade of the outermost one. */
    get mode() {
      return mode === "shared" ? mode : lease.mode;
    },
    get fence() {
      return lease.fence;
    },
    get expiresAt() {
      return lease.expiresAt;
    },
    get signal() {
      return lease.signal;
    },
    remainingMs: () => (released ? 0 : lease.remainingMs()),
    async extend(ttlMs) {
      if (released) throw invalid(`this nested lease on ${JSON.stringify(name)} was released.`);
      return lease.extend(ttlMs);
    },
    async release() {
      released ??= Promise.resolve(outcomeSoFar(lease));
      return released;
    },
    toJSON: () => lease.toJSON(),
  };
  Object.defineProperty(inner, OUTERMOST, { value: lease });
  return disposable(inner, async () => void (await inner.release()));
}

function outcomeSoFar({ leaseState: { loss } }: HeldLease): ReleaseOutcome {
  if (loss === undefined) return "released";
  return loss === "taken" ? "lost" : "expired";
}
