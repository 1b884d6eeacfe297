import { type Clock, sleep } from "../clock.ts";
import { HoldfastError } from "../errors.ts";
import { LEAVE_MS } from "../lease/held-lease.ts";
import type { LeaseKeeper } from "../lease/keeper.ts";
import type { LeaseState } from "../lease/lease-state.ts";
import { releaseLater } from "../lease/release.ts";
import { FINISHED_WAIT_MS } from "../store/retry.ts";

// What `close()` does with a lease:
//
//   under the lease runs                   its signal aborts    it is released at the latest
//   nothing that we can see                at once              at once
//   a function, as of `request`            at once              after FINISH_MS
//   a function whose result is stored      after FINISH_MS      CLEAN_UP_MS later

/** Platforms end a process some seconds after they have asked it to stop: Deno Deploy after 5. */
export const FINISH_MS = 4000;
const CLEAN_UP_MS = 500;
/** With the last release. */
export const CLOSE_MS: number = FINISH_MS + LEAVE_MS;
const POLL_MS = 10;

/** Ends all leases of a client. @throws HoldfastError `unavailable` if some could not be released in time. */
export async function windDown(keeper: LeaseKeeper): Promise<void> {
  const { clock } = keeper;
  const started = clock.now();
  const until = await endLeases(clock, keeper.leases, (lease) => releaseLater(keeper, lease));
  keeper.renewer.stopAll();
  // Cleanups after failed or cancelled calls get less time and cause no error, since the caller holds no lease from them.
  const isCleaningUp = () => keeper.cleanUp.size > 0 && clock.now() < started + FINISHED_WAIT_MS;
  await waitWhile(clock, until, () => keeper.openReleases > 0 || isCleaningUp());
  if (keeper.openReleases > 0)
    throw new HoldfastError("unavailable", "the store did not answer, so the remaining leases will expire.");
}

/**
 * Gives the functions under these leases their time, and releases the leases that are left.
 *
 * @param leases - Those that have not ended. They are read again at each step.
 * @returns the time of `clock.now()` until which the releases may be awaited.
 */
export async function endLeases(
  clock: Clock,
  leases: ReadonlySet<LeaseState>,
  release: (lease: LeaseState) => unknown,
): Promise<number> {
  const finishBy = clock.now() + FINISH_MS;

  /** Ends the leases that may not stay. Returns whether any stays. */
  function keepOnly(mayStay: (lease: LeaseState) => boolean, { isTimeUp }: { isTimeUp: boolean }): boolean {
    let staysAny = false;
    for (const lease of [...leases]) {
      if (mayStay(lease)) {
        staysAny = true;
        if (isTimeUp || !lease.storesResult) lease.askToStop();
      } else if (!isLeftToAdopter(lease)) {
        // The holder must not rely on its lease any more when the release is sent.
        lease.revoke({ isClosing: true });
        release(lease);
      }
    }
    return staysAny;
  }

  const letFinish = () => keepOnly(({ openWork }) => openWork > 0, { isTimeUp: false });
  const letCleanUp = () => keepOnly((lease) => lease.storesResult || isWriting(lease), { isTimeUp: true });
  letFinish();
  // Calls take some steps to end: a cancelled wait leaves its queue, and a grant that has arrived becomes a lease.
  await sleep(clock, POLL_MS);
  await waitWhile(clock, finishBy, letFinish);
  const finishedAt = clock.now();
  await waitWhile(clock, finishedAt + CLEAN_UP_MS, letCleanUp);
  keepOnly(isWriting, { isTimeUp: true });
  // The release after a function that took all the time still needs its round trip.
  return Math.max(finishBy, finishedAt + LEAVE_MS);
}

/** Resolves when the condition is false, or at the time `until` of `clock.now()`. */
export async function waitWhile(clock: Clock, until: number, condition: () => boolean): Promise<void> {
  while (clock.now() < until && condition()) await sleep(clock, POLL_MS);
}

/** A lease that ends with the storing of a result is not shared: its JSON was taken for a log. */
function isLeftToAdopter(lease: LeaseState): boolean {
  return lease.isHandedOver && !lease.storesResult;
}

/** A write that is on its way releases the lease itself. Another release could overtake it. */
function isWriting(lease: LeaseState): boolean {
  return lease.isReleasing;
}
