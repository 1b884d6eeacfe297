import { abortedBy, abortWith, completeSignal, onAbort } from "../abort.ts";
import { type Clock, sleep } from "../clock.ts";
import { HoldfastError, invalid } from "../errors.ts";
import type { LeaseKeeper } from "../lease/keeper.ts";
import type { ParsedOptions } from "../lease/options.ts";
import { releaseLater } from "../lease/release.ts";
import { isWorkerd } from "../request-scope.ts";
import { FINISHED_WAIT_MS } from "../store/retry.ts";

/** Platforms end a process some seconds after they have asked it to stop: Deno Deploy after 5. */
const CLOSE_MS = 4000;
const POLL_MS = 10;

/** Closes a client: ends its waiting calls, and releases its leases. */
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
    endLeases(keeper);
    // Calls take some steps to end: a cancelled wait leaves its queue, and a grant that has arrived becomes a lease.
    await sleep(this.#clock, POLL_MS);
    endLeases(keeper);
    while (isWorthWaiting(keeper, this.#clock.now() - started)) await sleep(this.#clock, POLL_MS);
    if (keeper.openReleases > 0)
      throw new HoldfastError(
        "unavailable",
        "the store did not answer, so the remaining leases will expire.",
      );
  }
}

/** Cleanups after failed or cancelled calls get less time and cause no error, since the caller holds no lease from them. */
function isWorthWaiting({ openReleases, cleanUp }: LeaseKeeper, waitedMs: number): boolean {
  return openReleases > 0 ? waitedMs < CLOSE_MS : cleanUp.size > 0 && waitedMs < FINISHED_WAIT_MS;
}

function endLeases(keeper: LeaseKeeper): void {
  // The holders must not rely on their leases any more when the releases are sent.
  for (const lease of keeper.revokeLeases()) void releaseLater(keeper, lease);
  keeper.renewer.stopAll();
}

function closed(): HoldfastError {
  return invalid("these locks are closed. Create new ones to go on.");
}
