import { onAbort } from "../abort.ts";
import { type Clock, sleep } from "../clock.ts";
import { HoldfastError } from "../errors.ts";
import { LEAVE_MS } from "../lease/held-lease.ts";
import type { LeaseKeeper } from "../lease/keeper.ts";
import type { LeaseState } from "../lease/lease-state.ts";
import { releaseLater } from "../lease/release.ts";
import { FINISHED_WAIT_MS } from "../store/retry.ts";

// What `close()` does with a lease. The time is up when `until` aborts, and without that option after FINISH_MS.
//
//   under the lease runs                   its signal aborts      it is released at the latest
//   nothing that we can see                at once                at once
//   a function, as of `request`            at once                when the time is up
//   a run that follows its signal          at once                when the time is up
//   a function whose result is stored      when the time is up    CLEAN_UP_MS later
//
// This rule is frozen: docs/guides/locks.md has it as a table. Work that it does not fit needs a later `until`.

/** Platforms end a process some seconds after they have asked it to stop: Deno Deploy after 5. */
const FINISH_MS = 4000;
const CLEAN_UP_MS = 500;
const POLL_MS = 10;

/** A time of `clock.now()`. It is `Infinity` as long as it depends on a signal that has not aborted. */
type Moment = () => number;

/** When the time of a `close()` that begins now is up. */
export function whenTimeIsUp(clock: Clock, until: AbortSignal | undefined): Moment {
  let at = until ? Number.POSITIVE_INFINITY : clock.now() + FINISH_MS;
  const end = () => {
    at = clock.now();
  };
  if (until?.aborted) end();
  else onAbort(until, end);
  return () => at;
}

/** Ends all leases of a client. @throws HoldfastError `unavailable` if some could not be released in time. */
export async function windDown(keeper: LeaseKeeper, until: AbortSignal | undefined): Promise<void> {
  const { clock } = keeper;
  const started = clock.now();
  const finishBy = whenTimeIsUp(clock, until);
  const releaseBy = await endLeases(clock, finishBy, keeper.leases, (lease) => releaseLater(keeper, lease));
  keeper.renewer.stopAll();
  // Cleanups after failed or cancelled calls get less time and cause no error, since the caller holds no lease from them.
  const isCleaningUp = () => keeper.cleanUp.size > 0 && clock.now() < started + FINISHED_WAIT_MS;
  await waitWhile(clock, releaseBy, () => keeper.openReleases > 0 || isCleaningUp());
  if (keeper.openReleases > 0)
    throw new HoldfastError("unavailable", "the store did not answer, so the remaining leases will expire.");
}

/**
 * Gives the functions under these leases their time, and releases the leases that are left.
 *
 * @param leases - Those that have not ended. They are read again at each step.
 * @returns until when the releases may be awaited.
 */
export async function endLeases(
  clock: Clock,
  finishBy: Moment,
  leases: ReadonlySet<LeaseState>,
  release: (lease: LeaseState) => unknown,
): Promise<Moment> {
  const started = clock.now();

  /** Ends the leases that may not stay. Returns whether any stays. */
  function keepOnly(mayStay: (lease: LeaseState) => boolean, { isTimeUp }: { isTimeUp: boolean }): boolean {
    let staysAny = false;
    for (const lease of [...leases]) {
      if (isTimeUp) lease.abortFollowers();
      if (isLeftToAdopter(lease) && !mayStay(lease)) continue;
      // This comes first, since only the abort shows whether a run follows the signal.
      if (isTimeUp || !lease.storesResult) lease.askToStop();
      if (mayStay(lease)) {
        staysAny = true;
      } else {
        // The holder must not rely on its lease any more when the release is sent.
        lease.revoke({ isClosing: true });
        release(lease);
      }
    }
    return staysAny;
  }

  const letFinish = () =>
    keepOnly((lease) => lease.openWork > 0 || lease.followers.size > 0, { isTimeUp: false });
  // An earlier client may have used up `until`, so that a function is asked to stop only when its time is up.
  const cleansUp = (lease: LeaseState) =>
    lease.storesResult || (lease.openWork > 0 && clock.now() < started + CLEAN_UP_MS);
  const letCleanUp = () => keepOnly((lease) => cleansUp(lease) || isWriting(lease), { isTimeUp: true });
  letFinish();
  // Calls take some steps to end: a cancelled wait leaves its queue, and a grant that has arrived becomes a lease.
  await sleep(clock, POLL_MS);
  await waitWhile(clock, finishBy, letFinish);
  const finishedAt = clock.now();
  await waitWhile(clock, () => finishedAt + CLEAN_UP_MS, letCleanUp);
  keepOnly(isWriting, { isTimeUp: true });
  // The release after a function that took all the time still needs its round trip.
  return () => Math.max(finishBy(), finishedAt + LEAVE_MS);
}

/** Resolves when the condition is false, or at the moment `end`. */
export async function waitWhile(clock: Clock, end: Moment, condition: () => boolean): Promise<void> {
  while (clock.now() < end() && condition()) await sleep(clock, POLL_MS);
}

/** A lease that ends with the storing of a result is not shared: its JSON was taken for a log. */
function isLeftToAdopter(lease: LeaseState): boolean {
  return lease.isHandedOver && !lease.storesResult;
}

/** A write that is on its way releases the lease itself. Another release could overtake it. */
function isWriting(lease: LeaseState): boolean {
  return lease.isReleasing;
}
