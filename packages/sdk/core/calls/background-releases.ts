import { atMost, type Clock, sleep } from "../clock.ts";
import { LEAVE_MS, leave } from "../lease/held-lease.ts";
import type { Lease } from "../lease/lease.ts";
import { isWorkerd } from "../request-scope.ts";

/** How often a Worker looks whether a release has ended. Its requests may not wait for each other's promises. */
const POLL_MS = 2;

/** A release that is on its way. */
interface Release {
  readonly name: string;
  readonly startedAt: number;
  readonly ended: Promise<void>;
}

/**
 * Releases that their callers do not wait for. The client's next call about the same name waits instead, since it could
 * overtake the release and find the lock busy. It waits no longer than the caller would have.
 */
export class BackgroundReleases {
  readonly #clock: Clock;
  readonly #byName = new Map<string, Set<Release>>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  start(lease: Lease): void {
    // No release waits for another: in a Worker, its own request may have ended before that one does.
    const forget = () => this.#forget(release);
    const { name } = lease;
    const release: Release = { name, startedAt: this.#clock.now(), ended: leave(lease).then(forget, forget) };
    this.#byName.set(name, (this.#byName.get(name) ?? new Set<Release>()).add(release));
  }

  /** Makes the call after the releases of these names; at once if there are none. */
  after<T>(names: readonly string[], signal: AbortSignal | undefined, call: () => Promise<T>): Promise<T> {
    const releases = names.flatMap((name) => [...(this.#byName.get(name) ?? [])]);
    return releases.length === 0 ? call() : this.#awaitEnds(releases, signal).then(call);
  }

  async #awaitEnds(releases: readonly Release[], signal: AbortSignal | undefined): Promise<void> {
    const clock = this.#clock;
    if (isWorkerd()) {
      const isOpen = (release: Release) =>
        this.#byName.get(release.name)?.has(release) && clock.now() - release.startedAt < LEAVE_MS;
      while (releases.some(isOpen)) await sleep(clock, POLL_MS, signal);
    } else await atMost(clock, LEAVE_MS, Promise.all(releases.map(({ ended }) => ended)), signal);
    // A Worker may have dropped a release together with its request.
    for (const release of releases) this.#forget(release);
  }

  #forget(release: Release): void {
    const open = this.#byName.get(release.name);
    if (open?.delete(release) && open.size === 0) this.#byName.delete(release.name);
  }
}
