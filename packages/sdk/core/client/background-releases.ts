import { atMost, type Clock, sleep } from "../clock.ts";
import { LEAVE_MS, leave } from "../lease/held-lease.ts";
import type { Lease } from "../lease/lease.ts";
import { isWorkerd } from "../request-scope.ts";

/** How often a Worker looks whether a release has ended. Its requests may not wait for each other's promises. */
const POLL_MS = 2;

/** The releases of one name that are on their way. */
interface Releasing {
  readonly ended: Promise<unknown>;
  /** When the latest of them began. */
  readonly startedAt: number;
}

/**
 * Releases that their callers do not wait for. The client's next call about the same name waits instead, since it could
 * overtake the release and find the lock busy. It waits no longer than the caller would have.
 */
export class BackgroundReleases {
  readonly #clock: Clock;
  readonly #byName = new Map<string, Releasing>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  start(lease: Lease): void {
    const { name } = lease;
    const ended = Promise.allSettled([leave(lease), this.#byName.get(name)?.ended]);
    const releasing = { ended, startedAt: this.#clock.now() };
    this.#byName.set(name, releasing);
    void ended.then(() => this.#forget(name, releasing));
  }

  /** Makes the call after the releases of these names; at once if there are none. */
  after<T>(names: readonly string[], signal: AbortSignal | undefined, call: () => Promise<T>): Promise<T> {
    const busy = names.filter((name) => this.#byName.has(name));
    if (busy.length === 0) return call();
    return Promise.all(busy.map((name) => this.#awaitEnd(name, signal))).then(call);
  }

  async #awaitEnd(name: string, signal: AbortSignal | undefined): Promise<void> {
    const clock = this.#clock;
    const releasing = this.#byName.get(name) as Releasing;
    if (isWorkerd()) {
      const isOpen = () =>
        this.#byName.get(name) === releasing && clock.now() - releasing.startedAt < LEAVE_MS;
      while (isOpen()) await sleep(clock, POLL_MS, signal);
    } else await atMost(clock, LEAVE_MS, releasing.ended, signal);
    this.#forget(name, releasing);
  }

  #forget(name: string, releasing: Releasing): void {
    if (this.#byName.get(name) === releasing) this.#byName.delete(name);
  }
}
