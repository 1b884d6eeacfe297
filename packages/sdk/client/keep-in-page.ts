import { checkKnown } from "../core/check.ts";
import { invalid } from "../core/errors.ts";
import type { Lease } from "../core/index.ts";
import { outermost } from "../core/lease/nested.ts";
import { releaseLater } from "../core/lease/release.ts";
import { MAX_WAIT_MS } from "../core/limits.ts";
import { checkIdleOptions, type IdleOptions, whenIdle } from "./page/idle.ts";

/**
 * Renews a lease until it is released or lost, like the option `renew`, and can let go of it when its user is idle. A
 * page that crashes blocks the lock for the lease's `ttlMs`, and 15,000 is a good value. A hidden tab needs no more.
 *
 * When it lets go after `idleMs`, `lease.signal` aborts with the reason `taken`, so that the page stops editing.
 *
 * @throws HoldfastError `invalid-argument` for invalid options, or a value that is no lease.
 * @example
 * ```ts
 * const lease = await client.acquire("document:42", { ttlMs: 15_000, waitMs: Number.POSITIVE_INFINITY });
 * keepInPage(lease, { idleMs: 600_000, onIdle: save });
 * lease.signal.addEventListener("abort", closeEditor);
 * ```
 */
export function keepInPage(lease: Lease, options: IdleOptions = {}): void {
  const { idleMs, onIdle } = checkKnown(options, ["idleMs", "onIdle"], "keepInPage option");
  checkIdleOptions(options);
  if (typeof lease?.extend !== "function") throw invalid("keepInPage needs a lease, as acquire returns it.");
  const { keeper, leaseState: state } = outermost(lease);
  if (state.hasEnded) return;
  const isRenewed = state.maxHold !== undefined;
  if (!isRenewed) keeper.renewer.start(state, MAX_WAIT_MS, () => void releaseLater(keeper, state));
  if (idleMs === undefined) return;
  const stop = whenIdle(keeper.clock, idleMs, {
    save: () => onIdle?.(lease),
    letGo() {
      // A plain release would not abort the signal, and the page would go on editing.
      state.lose("taken");
      void releaseLater(keeper, state);
    },
  });
  state.onEnd(stop);
}
