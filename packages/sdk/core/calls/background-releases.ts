import { type Clock, raceTimeout, sleep } from "../clock.ts";
import { MAX_RELEASE_WAIT_MS, releaseAfterCallback } from "../lease/held-lease.ts";
import type { Lease } from "../lease/lease.ts";
import { isWorkerd } from "../request-scope.ts";

/** Workers poll for a release to finish, because one request can't await another's promises. */
const POLL_INTERVAL_MS = 2;

interface PendingRelease {
  readonly name: string;
  readonly startedAt: number;
  readonly ended: Promise<void>;
}

/**
 * Tracks releases that callers don't await. The client's next call on the same lock waits for the pending release.
 * Otherwise, that call could reach the store first and find the lock busy. The wait is limited to
 * `MAX_RELEASE_WAIT_MS`, like an awaited release.
 */
export class BackgroundReleases {
  readonly #clock: Clock;
  readonly #releasesByName = new Map<string, Set<PendingRelease>>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  start(lease: Lease): void {
    // Start now instead of waiting for an earlier release of this lock. In a Worker, the current request could end
    // before that earlier release finishes.
    const remove = () => this.#remove(pendingRelease);
    const { name } = lease;
    const pendingRelease: PendingRelease = {
      name,
      startedAt: this.#clock.now(),
      ended: releaseAfterCallback(lease).then(remove, remove),
    };
    this.#releasesByName.set(
      name,
      (this.#releasesByName.get(name) ?? new Set<PendingRelease>()).add(pendingRelease),
    );
  }

  after<T>(
    names: readonly string[],
    signal: AbortSignal | undefined,
    sendRequest: () => Promise<T>,
  ): Promise<T> {
    const releases = names.flatMap((name) => [...(this.#releasesByName.get(name) ?? [])]);
    return releases.length === 0 ? sendRequest() : this.#awaitReleases(releases, signal).then(sendRequest);
  }

  async #awaitReleases(releases: readonly PendingRelease[], signal: AbortSignal | undefined): Promise<void> {
    const clock = this.#clock;
    if (isWorkerd()) {
      const isPending = (pendingRelease: PendingRelease) =>
        this.#releasesByName.get(pendingRelease.name)?.has(pendingRelease) &&
        clock.now() - pendingRelease.startedAt < MAX_RELEASE_WAIT_MS;
      while (releases.some(isPending)) await sleep(clock, POLL_INTERVAL_MS, signal);
    } else
      await raceTimeout(clock, MAX_RELEASE_WAIT_MS, Promise.all(releases.map(({ ended }) => ended)), signal);
    // Forget these releases even if they haven't finished. If a Worker dropped one when its request ended, it would
    // never remove itself.
    for (const pendingRelease of releases) this.#remove(pendingRelease);
  }

  #remove(pendingRelease: PendingRelease): void {
    const pendingReleases = this.#releasesByName.get(pendingRelease.name);
    if (pendingReleases?.delete(pendingRelease) && pendingReleases.size === 0)
      this.#releasesByName.delete(pendingRelease.name);
  }
}
