import type { Target } from "../commands/target.ts";
import { disposable } from "../disposable.ts";
import { invalid } from "../errors.ts";
import type { ReleaseOutcome } from "../values.ts";
import { type HeldLease, isHeldLease } from "./held-lease.ts";
import type { Lease } from "./lease.ts";

/**
 * Creates a lease inside a lease of the same name, with the same owner, fencing token and deadline. Sends no request.
 * Releasing it ends only this level: the name is released with the outermost lease.
 *
 * @throws LockLostError or HoldfastError `invalid-argument` when `outer` has ended, or does not cover the target.
 */
export function nested(outer: Lease, { name, kind, weight, mode }: Target): Lease {
  const lease = outermost(outer);
  lease.checkHeld();
  if (!lease.covers(name, kind, weight))
    throw invalid(
      `within is a lease of ${JSON.stringify(lease.name)} that does not cover a ${kind} ${JSON.stringify(name)} of weight ${weight}` +
        `${kind === "readwrite" ? "; to write within a read lease, use upgrade()" : ""}.`,
    );

  let released: Promise<ReleaseOutcome> | undefined;
  const inner: Omit<Lease, typeof Symbol.asyncDispose> = {
    name,
    names: [name],
    mode,
    owner: lease.owner,
    metadata: lease.metadata,
    acquiredAt: lease.acquiredAt,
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
      released ??= Promise.resolve(lease.outcome ?? "released");
      return released;
    },
    toJSON: () => lease.toJSON(),
  };
  Object.defineProperty(inner, OUTERMOST, { value: lease });
  return disposable(inner, async () => void (await inner.release()));
}

/** The property of a nested lease with the outermost one, which exists on the server. Also in other copies of this module. */
const OUTERMOST = Symbol.for("holdfast.outermost");

/** @throws HoldfastError `invalid-argument` for any other value. */
export function outermost(given: Lease): HeldLease {
  const lease = (given as { [OUTERMOST]?: Lease } | null)?.[OUTERMOST] ?? given;
  if (!isHeldLease(lease)) throw invalid("within must be a lease from these locks.");
  return lease;
}
