import { completeSignal } from "../../core/abort.ts";
import { systemClock } from "../../core/clock.ts";
import {
  type AcquireOptions,
  type Clock,
  type HoldfastError,
  type Lease,
  LockLostError,
  type Locks,
} from "../../core/index.ts";
import { isHeldLease } from "../../core/lease/held-lease.ts";
import type { Place } from "../attempts.ts";
import { clientInternals } from "../internals.ts";
import { whenIdle } from "../page/idle.ts";
import { asError } from "../transport/problems.ts";
import type { WatchedLock } from "../watch/watched-lock.ts";
import { IDLE, type LockState, WAITING } from "./lock-state.ts";
import { waitForLock } from "./wait-for-lock.ts";
import { watchRenewals } from "./watch-renewals.ts";

/** What a component asks for. */
export interface LockRequest {
  readonly locks: Locks;
  readonly name: string;
  readonly options: AcquireOptions;
  readonly idleMs: number | undefined;
  onIdle(lease: Lease): unknown;
}

/** One wait for a lock, and the lease that follows. Once there is a lease, the state comes from it alone. */
export class LockRun {
  readonly #request: LockRequest;
  readonly #onChange: () => void;
  readonly #clock: Clock;
  readonly #waiting = new AbortController();
  readonly #running = new AbortController();
  #state: LockState = WAITING;
  #lease: Lease | undefined;
  /** Identifies this run among the waiters of a watched lock. */
  #hash: string | undefined;
  /** Whether the watched lock last showed this run among its holders. */
  #wasSeenHolding = false;
  #takingOver: Promise<void> | undefined;
  #stopIdling = () => {};
  #waited: Promise<void> | undefined;

  constructor(request: LockRequest, onChange: () => void) {
    this.#request = request;
    this.#onChange = onChange;
    this.#clock = clientInternals.get(request.locks)?.clock ?? systemClock;
  }

  get state(): LockState {
    return this.#state;
  }

  /** Whether this run is that holder or waiter. */
  isOwn({ hash, fence }: { readonly hash: string; readonly fence?: number }): boolean {
    return hash === this.#hash || (fence !== undefined && fence === this.#lease?.fence);
  }

  start(): void {
    this.#letGoWhenIdle();
    this.#waited = this.#wait();
  }

  /** Releases the lease or leaves the queue. Never rejects. */
  async end(state: LockState = IDLE): Promise<void> {
    this.#show(state);
    this.#running.abort();
    this.#stopIdling();
    this.#waiting.abort();
    await Promise.all([release(this.#lease), this.#waited]);
  }

  /** Calls that overlap, as from a double click, share one request. A second one would end the lease of the first. */
  takeOver(): Promise<void> {
    this.#takingOver ??= this.#steal().finally(() => {
      this.#takingOver = undefined;
    });
    return this.#takingOver;
  }

  /** Takes what the watched lock says about this run: its position, and whether its lease has ended. */
  see({ holders, waiters }: WatchedLock): void {
    const state = this.#state;
    const position = waiters.findIndex((waiter) => this.isOwn(waiter)) + 1;
    if (state.status === "waiting" && position > 0 && position !== state.position)
      this.#show({ ...state, position });

    const lease = this.#lease;
    const successor = lease && holders.find(({ fence }) => fence > lease.fence);
    const isSeenHolding = holders.some((holder) => this.isOwn(holder));
    const seemsEnded = successor || (this.#wasSeenHolding && !isSeenHolding);
    this.#wasSeenHolding = isSeenHolding;
    // The lease would learn of its end only with its next renewal.
    if (seemsEnded && state.status === "held") state.lease.extend().catch(() => {});
    if (successor?.tookOver && state.status === "lost" && state.reason === "taken" && !state.takenBy)
      this.#show({ ...state, takenBy: successor });
  }

  async #wait(): Promise<void> {
    const { locks, name, options } = this.#request;
    const signal = completeSignal(this.#waiting.signal);
    const show = (state: LockState) => {
      if (!signal.aborted) this.#show(state);
    };
    const onPlace = (place: Place | undefined) => {
      this.#hash = place?.hash;
      show(place ? { status: "waiting", position: place.position, freeInMs: place.freeInMs } : WAITING);
    };
    // React's StrictMode runs each effect twice in one task. Send nothing for the first run.
    await null;
    if (signal.aborted) return;
    try {
      const onOffline = (error: HoldfastError) => show({ status: "offline", error });
      this.#hold(await waitForLock(locks, this.#clock, name, { ...options, signal }, { onPlace, onOffline }));
    } catch (error) {
      if (!signal.aborted) this.#stopIdling();
      show({ status: "failed", error: asError(error) });
    }
  }

  /**
   * Keeps its place in the queue until it has the lock, since the service may refuse. It stops with the run: a request
   * that is repeated after that would take the lock from its holder for nobody.
   */
  async #steal(): Promise<void> {
    const { locks, name, options } = this.#request;
    const signal = completeSignal(this.#running.signal);
    try {
      this.#hold(await locks.acquire(name, { ...options, steal: true, signal }));
    } catch (error) {
      if (!signal.aborted) throw error;
    }
  }

  #hold(lease: Lease): void {
    // Its turn may have come while it was taking over. The later lease has then ended the earlier one.
    const before = this.#lease;
    if (this.#running.signal.aborted || (before && before.fence > lease.fence)) return void release(lease);
    this.#lease = lease;
    this.#waiting.abort();
    void release(before);
    if (this.#state.status === "lost" || this.#state.status === "failed") this.#letGoWhenIdle();
    this.#show({ status: "held", lease });
    watchRenewals(this.#request.locks, lease, (error) => {
      const state = this.#state;
      if (state.status === "held" && state.lease === lease && state.error?.code !== error?.code)
        this.#show({ status: "held", lease, ...(error && { error }) });
    });
    onEnd(lease, () => {
      if (this.#lease !== lease) return;
      const { reason } = lease.signal;
      this.#stopIdling();
      if (!(reason instanceof LockLostError)) return this.#show(IDLE);
      this.#show({ status: "lost", reason: reason.reason });
      // On the server it may last a little longer.
      void release(lease);
    });
  }

  /** Somebody who looks at a queue is not idle. A forgotten hidden tab leaves it, and never gets the lock. */
  #letGoWhenIdle(): void {
    const { idleMs, onIdle } = this.#request;
    this.#stopIdling();
    if (idleMs === undefined) return;
    this.#stopIdling = whenIdle(this.#clock, idleMs, {
      isExcused: () => !this.#lease && globalThis.document?.visibilityState !== "hidden",
      save: () => this.#lease && onIdle(this.#lease),
      letGo: () => void this.end({ status: "idle", reason: "inactivity" }),
    });
  }

  #show(state: LockState): void {
    if (this.#running.signal.aborted) return;
    this.#state = state;
    this.#onChange();
  }
}

/** The signal of a lease reports a loss, but not a release. */
function onEnd(lease: Lease, listener: () => void): void {
  if (isHeldLease(lease)) lease.leaseState.onEnd(listener);
  else lease.signal.addEventListener("abort", listener, { once: true });
}

/** A failed release continues in the background, or the lease expires. */
async function release(lease: Lease | undefined): Promise<void> {
  await lease?.release().catch(() => {});
}
