import { polyfillSignal } from "../../core/abort.ts";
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
import type { QueuePosition } from "../attempts.ts";
import { clientInternals } from "../internals.ts";
import { whenIdle } from "../page/idle.ts";
import { asError } from "../transport/problems.ts";
import type { WatchedLock } from "../watch/watched-lock.ts";
import { IDLE, type LockState, WAITING } from "./lock-state.ts";
import { waitForLock } from "./wait-for-lock.ts";
import { watchRenewals } from "./watch-renewals.ts";

export interface LockRequest {
  readonly locks: Locks;
  readonly name: string;
  readonly options: AcquireOptions;
  readonly idleMs: number | undefined;
  onIdle(lease: Lease): unknown;
}

/** One wait for a lock, plus the resulting lease. After the lock is acquired, only the lease determines `state`. */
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

  isOwn({ hash, fence }: { readonly hash: string; readonly fence?: number }): boolean {
    return hash === this.#hash || (fence !== undefined && fence === this.#lease?.fence);
  }

  start(): void {
    this.#letGoWhenIdle();
    this.#waited = this.#wait();
  }

  /** Never rejects. */
  async end(state: LockState = IDLE): Promise<void> {
    this.#show(state);
    this.#running.abort();
    this.#stopIdling();
    this.#waiting.abort();
    await Promise.all([release(this.#lease), this.#waited]);
  }

  /**
   * Concurrent calls (from a double-click, say) share one request, because a second request would revoke the lease that
   * the first one acquired.
   */
  takeOver(): Promise<void> {
    this.#takingOver ??= this.#steal().finally(() => {
      this.#takingOver = undefined;
    });
    return this.#takingOver;
  }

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
    // The watch suggests that the lease is lost, so extend it now to find out. Otherwise, the loss would go unnoticed
    // until the next renewal.
    if (seemsEnded && state.status === "held") state.lease.extend().catch(() => {});
    if (successor?.tookOver && state.status === "lost" && state.reason === "taken" && !state.takenBy)
      this.#show({ ...state, takenBy: successor });
  }

  async #wait(): Promise<void> {
    const { locks, name, options } = this.#request;
    const signal = polyfillSignal(this.#waiting.signal);
    const show = (state: LockState) => {
      if (!signal.aborted) this.#show(state);
    };
    const onPlace = (place: QueuePosition | undefined) => {
      this.#hash = place?.hash;
      show(place ? { status: "waiting", position: place.position, freeInMs: place.freeInMs } : WAITING);
    };
    // React's StrictMode runs each effect, cleans it up, and runs it again, all in one task. Yield first, so that the
    // discarded effect is aborted before it sends a request.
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
   * The waiter stays in the queue during the takeover, in case the service denies it. The request is aborted when this
   * `LockRun` ends, because a later retry would evict the holder for nothing.
   */
  async #steal(): Promise<void> {
    const { locks, name, options } = this.#request;
    const signal = polyfillSignal(this.#running.signal);
    try {
      this.#hold(await locks.acquire(name, { ...options, steal: true, signal }));
    } catch (error) {
      if (!signal.aborted) throw error;
    }
  }

  #hold(lease: Lease): void {
    // A takeover and the wait in the queue can both produce a lease. Keep the newer lease and release the older one.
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
      // Release even a lost lease, because it may last a little longer on the server.
      void release(lease);
    });
  }

  /**
   * A waiter only counts as idle while its tab is hidden, so a forgotten tab leaves the queue without acquiring the
   * lock.
   */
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

/** Prefers the lease's internal state, because `lease.signal` doesn't abort when the lease is released. */
function onEnd(lease: Lease, listener: () => void): void {
  if (isHeldLease(lease)) lease.leaseState.onEnd(listener);
  else lease.signal.addEventListener("abort", listener, { once: true });
}

/** If the release fails, it continues in the background or the lease expires. */
async function release(lease: Lease | undefined): Promise<void> {
  await lease?.release().catch(() => {});
}
