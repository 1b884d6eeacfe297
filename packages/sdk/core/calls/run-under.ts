import { WAIT_UNTIL_OF_A_WORKER } from "../background.ts";
import { invalid, restoreAbortReason } from "../errors.ts";
import { beginWork } from "../lease/begin-work.ts";
import { keepAlive, leave } from "../lease/held-lease.ts";
import type { Lease } from "../lease/lease.ts";
import { outermost } from "../lease/nested.ts";
import { checkRelease, type ReleaseMode } from "../lease/options.ts";
import type { ClientContext } from "./context.ts";

// What the calls with a function share: `request`, `update` and `transaction`.

/** @throws HoldfastError `invalid-argument` for a release that the platform would end with the response. */
export function parseRelease(context: ClientContext, given: unknown): ReleaseMode {
  const release = given === undefined ? context.defaults.release : checkRelease(given);
  if (release === "background" && !context.canWorkInBackground())
    throw invalid(
      'release: "background" needs waitUntil in a Worker and on Lambda, where the release would stop with the response. ' +
        `Pass it with the options of your locks: in a Worker ${WAIT_UNTIL_OF_A_WORKER}.`,
    );
  return release;
}

/** Runs a call to its end even if the caller forgets to await it. A Worker would end it, and keep the name locked. */
export async function runToEnd<T>(context: ClientContext, call: () => Promise<T>): Promise<T> {
  let end = () => {};
  // This promise is not the result, since the stack of an error only leads through promises that nothing else waits for.
  context.current.keeper.background(
    new Promise<void>((resolve) => {
      end = resolve;
    }),
    { endsWithCall: true },
  );
  try {
    return await call();
  } finally {
    end();
  }
}

/** Runs the function, and releases the lease when it settles. */
export async function runUnder<T>(
  context: ClientContext,
  lease: Lease,
  release: ReleaseMode,
  fn: (lease: Lease) => T | Promise<T>,
): Promise<T> {
  const outer = outermost(lease);
  // Keep a Node process alive: `fn` may wait for `lease.signal` alone.
  const letExit = keepAlive(outer);
  // `beginWork` does not count the function of a nested lease, which ends without a release.
  const nestedWork = outer === lease ? 0 : 1;
  outer.leaseState.openWork += nestedWork;
  let isAwaited = release !== "background";
  try {
    // Also for a nested lease, which is not extended.
    outer.checkHeld();
    return await beginWork(lease, () => fn(lease));
  } catch (error) {
    // An error that nobody catches ends the process at once, and a release in the background with it.
    isAwaited = true;
    throw restoreAbortReason(error, lease.signal);
  } finally {
    letExit();
    outer.leaseState.openWork -= nestedWork;
    if (isAwaited) await leave(lease);
    else context.releases.start(lease);
  }
}
