import { type Clock, raceTimeout, sleep } from "../clock.ts";
import { RELEASE_WAIT_MS, releaseAfterCallback } from "../lease/held-lease.ts";
import type { Lease } from "../lease/lease.ts";
import { isWorkerd } from "../request-scope.ts";

/** Workers poll for a release to finish, because one request can't await another's promises. */
const POLL_MS = 2;

interface Release {
  readonly name: string;
  readonly startedAt: number;
  readonly ended: Promise<void>;
}

/**
 * Tracks releases that callers don't await. The client's next call on the same lock waits for the pending release.
 * Otherwise, that call could reach the store first and find the lock busy. The wait is limited to `RELEASE_WAIT_MS`,
 * like an awaited release.
 */
export class BackgroundReleases {
  readonly #clock: Clock;
  readonly #byName = new Map<string, Set<Release>>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  start(lease: Lease): void {
    // Start now instead of waiting for an earlier release of this lock. In a Worker, the current request could end
    // before that earlier release finishes.
    const remove = () => this.#remove(release);
    const { name } = lease;
    const release: Release = {
      name,
      startedAt: this.#clock.now(),
      ended: releaseAfterCallback(lease).then(remove, remove),
    };
    this.#byName.set(name, (this.#byName.get(name) ?? new Set<Release>()).add(release));
  }

  after<T>(names: readonly string[], signal: AbortSignal | undefined, call: () => Promise<T>): Promise<T> {
    const releases = names.flatMap((name) => [...(this.#byName.get(name) ?? [])]);
    return releases.length === 0 ? call() : this.#awaitReleases(releases, signal).then(call);
  }

  async #awaitReleases(releases: readonly Release[], signal: AbortSignal | undefined): Promise<void> {
    const clock = this.#clock;
    if (isWorkerd()) {
      const isPending = (release: Release) =>
        this.#byName.get(release.name)?.has(release) && clock.now() - release.startedAt < RELEASE_WAIT_MS;
      while (releases.some(isPending)) await sleep(clock, POLL_MS, signal);
    } else await raceTimeout(clock, RELEASE_WAIT_MS, Promise.all(releases.map(({ ended }) => ended)), signal);
    // Forget these releases even if they haven't finished. If a Worker dropped one when its request ended, it would
    // never remove itself.
    for (const release of releases) this.#remove(release);
  }

  #remove(release: Release): void {
    const pending = this.#byName.get(release.name);
    if (pending?.delete(release) && pending.size === 0) this.#byName.delete(release.name);
  }
}
