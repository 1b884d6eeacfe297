import { abortedBy, abortWith, completeSignal, onAbort } from "../abort.ts";
import { type Clock, sleep } from "../clock.ts";
import { HoldfastError, invalid } from "../errors.ts";
import { LEAVE_MS } from "../lease/held-lease.ts";
import type { LeaseKeeper } from "../lease/keeper.ts";
import type { LeaseState } from "../lease/lease-state.ts";
import type { ParsedOptions } from "../lease/options.ts";
import { releaseLater } from "../lease/release.ts";
import { isWorkerd } from "../request-scope.ts";
import { FINISHED_WAIT_MS } from "../store/retry.ts";

/** Platforms end a process some seconds after they have asked it to stop: Deno Deploy after 5. */
const CLOSE_MS = 4000;
const POLL_MS = 10;
const CAUSE = "its client was closed";

/** Closes a client: ends its waiting calls, lets running functions finish, and releases its leases. */
export class Closing {
  readonly #clock: Clock;
  readonly #keeper: () => LeaseKeeper;
  /** Workers have no signal to stop, and requests may not share a controller. */
  readonly #controller = isWorkerd() ? undefined : new AbortController();
  /** Aborts when the client is closed. */
  readonly signal: AbortSignal | undefined = this.#controller && completeSignal(this.#controller.signal);
  #closed: Promise<void> | undefined;

  constructor(clock: Clock, keeper: () => LeaseKeeper) {
    this.#clock = clock;
    this.#keeper = keeper;
    // Keeps one listener on the signal, instead of adding and removing it for each call.
    onAbort(this.signal, () => {});
  }

  /** @throws HoldfastError `invalid-argument` when the client is closed. */
  check(): void {
    if (this.#closed) throw closed();
  }

  /** Runs a call that may wait, until the call ends or the client is closed. */
  async run<T>(options: ParsedOptions, call: (options: ParsedOptions) => Promise<T>): Promise<T> {
    this.check();
    const { signal } = options;
    if (!this.signal || !signal || signal === this.signal) return call(options);
    const either = abortedBy(signal, this.signal);
    try {
      return await call({ ...options, signal: either.signal });
    } finally {
      either.stop();
    }
  }

  close(): Promise<void> {
    this.#closed ??= this.#close();
    return this.#closed;
  }

  async #close(): Promise<void> {
    if (this.#controller) abortWith(this.#controller, closed());
    const keeper = this.#keeper();
    const started = this.#clock.now();
    const waitedMs = () => this.#clock.now() - started;
    endLeases(keeper, hasWork);
    // Calls take some steps to end: a cancelled wait leaves its queue, and a grant that has arrived becomes a lease.
    do {
      await sleep(this.#clock, POLL_MS);
      endLeases(keeper, hasWork);
    } while (keeper.ownLeases().length > 0 && waitedMs() < CLOSE_MS);
    endLeases(keeper, isWriting);
    keeper.renewer.stopAll();
    // The release after a function that took all the time still needs its round trip.
    const limitMs = Math.max(CLOSE_MS, waitedMs() + LEAVE_MS);
    while (isWorthWaiting(keeper, waitedMs(), limitMs)) await sleep(this.#clock, POLL_MS);
    if (keeper.openReleases > 0)
      throw new HoldfastError(
        "unavailable",
        "the store did not answer, so the remaining leases will expire.",
      );
  }
}

/** Cleanups after failed or cancelled calls get less time and cause no error, since the caller holds no lease from them. */
function isWorthWaiting({ openReleases, cleanUp }: LeaseKeeper, waitedMs: number, limitMs: number): boolean {
  return openReleases > 0 ? waitedMs < limitMs : cleanUp.size > 0 && waitedMs < FINISHED_WAIT_MS;
}

/** Aborts the signals of all leases, and releases the leases that may not stay. */
function endLeases(keeper: LeaseKeeper, mayStay: (lease: LeaseState) => boolean): void {
  for (const lease of keeper.ownLeases()) {
    if (mayStay(lease)) lease.askToStop(CAUSE);
    else {
      // The holder must not rely on its lease any more when the release is sent.
      lease.revoke(CAUSE);
      void releaseLater(keeper, lease);
    }
  }
}

function hasWork(lease: LeaseState): boolean {
  return lease.openWork > 0;
}

/** A write that is on its way releases the lease itself. Another release could overtake it. */
function isWriting(lease: LeaseState): boolean {
  return lease.isReleasing;
}

function closed(): HoldfastError {
  return invalid("these locks are closed. Create new ones to go on.");
}
