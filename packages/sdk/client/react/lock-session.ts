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
import { peekSignal } from "../../core/lease/interruption.ts";
import { clientInternals } from "../client-internals.ts";
import type { QueuePosition } from "../open-attempt-tracker.ts";
import { isPrerendering } from "../page/prerendering.ts";
import { whenIdle } from "../page/user-idle-timer.ts";
import { toHoldfastError } from "../transport/error-responses.ts";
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
export class LockSession {
  readonly #lockRequest: LockRequest;
  readonly #onChange: () => void;
  readonly #clock: Clock;
  readonly #waitController = new AbortController();
  readonly #sessionController = new AbortController();
  #lockState: LockState = WAITING;
  #lease: Lease | undefined;
  /** Identifies this run among the waiters of a watched lock. */
  #attemptHash: string | undefined;
  /** Whether the watched lock last showed this run among its holders. */
  #wasListedAsHolder = false;
  #pendingTakeover: Promise<void> | undefined;
  #stopIdleTimer = () => {};
  #waitPromise: Promise<void> | undefined;

  constructor(request: LockRequest, onChange: () => void) {
    this.#lockRequest = request;
    this.#onChange = onChange;
    this.#clock = clientInternals.get(request.locks)?.clock ?? systemClock;
  }

  get state(): LockState {
    return this.#lockState;
  }

  isOwn({ hash, fence }: { readonly hash: string; readonly fence?: number }): boolean {
    return hash === this.#attemptHash || (fence !== undefined && fence === this.#lease?.fence);
  }

  start(): void {
    this.#releaseWhenIdle();
    this.#waitPromise = this.#waitForLease();
  }

  /** Never rejects. */
  async end(lockState: LockState = IDLE): Promise<void> {
    this.#setState(lockState);
    this.#sessionController.abort();
    this.#stopIdleTimer();
    this.#waitController.abort();
    await Promise.all([release(this.#lease), this.#waitPromise]);
  }

  /**
   * Concurrent calls (from a double-click, say) share one request, because a second request would revoke the lease that
   * the first one acquired.
   */
  takeOver(): Promise<void> {
    this.#pendingTakeover ??= this.#stealLock().finally(() => {
      this.#pendingTakeover = undefined;
    });
    return this.#pendingTakeover;
  }

  applyWatchedLock({ holders, waiters }: WatchedLock): void {
    const lockState = this.#lockState;
    const position = waiters.findIndex((waiter) => this.isOwn(waiter)) + 1;
    if (lockState.status === "waiting" && position > 0 && position !== lockState.position)
      this.#setState({ ...lockState, position });

    const lease = this.#lease;
    const nextHolder = lease && holders.find(({ fence }) => fence > lease.fence);
    const isListedAsHolder = holders.some((holder) => this.isOwn(holder));
    const leaseSeemsEnded = nextHolder || (this.#wasListedAsHolder && !isListedAsHolder);
    this.#wasListedAsHolder = isListedAsHolder;
    // The watch suggests that the lease is lost, so extend it now to find out. Otherwise, the loss would go unnoticed
    // until the next renewal.
    if (leaseSeemsEnded && lockState.status === "held") lockState.lease.extend().catch(() => {});
    if (
      nextHolder?.tookOver &&
      lockState.status === "lost" &&
      lockState.reason === "taken" &&
      !lockState.takenBy
    )
      this.#setState({ ...lockState, takenBy: nextHolder });
  }

  async #waitForLease(): Promise<void> {
    const { locks, name, options } = this.#lockRequest;
    const signal = this.#waitController.signal;
    const setState = (lockState: LockState) => {
      if (!signal.aborted) this.#setState(lockState);
    };
    const onPlace = (queuePosition: QueuePosition | undefined) => {
      this.#attemptHash = queuePosition?.hash;
      setState(
        queuePosition
          ? { status: "waiting", position: queuePosition.position, freeInMs: queuePosition.freeInMs }
          : WAITING,
      );
    };
    // React's StrictMode runs each effect, cleans it up, and runs it again, all in one task. Yield first, so that the
    // discarded effect is aborted before it sends a request.
    await null;
    if (signal.aborted) return;
    try {
      const onOffline = (error: HoldfastError) => setState({ status: "offline", error });
      this.#setLease(
        await waitForLock(locks, this.#clock, name, { ...options, signal }, { onPlace, onOffline }),
      );
    } catch (error) {
      if (!signal.aborted) this.#stopIdleTimer();
      setState({ status: "failed", error: toHoldfastError(error) });
    }
  }

  /**
   * The waiter stays in the queue during the takeover, in case the service denies it. The request is aborted when this
   * `LockSession` ends, because a later retry would evict the holder for nothing.
   */
  async #stealLock(): Promise<void> {
    const { locks, name, options } = this.#lockRequest;
    const signal = this.#sessionController.signal;
    try {
      this.#setLease(await locks.acquire(name, { ...options, steal: true, signal }));
    } catch (error) {
      if (!signal.aborted) throw error;
    }
  }

  #setLease(lease: Lease): void {
    // A takeover and the wait in the queue can both produce a lease. Keep the newer lease and release the older one.
    const previousLease = this.#lease;
    if (this.#sessionController.signal.aborted || (previousLease && previousLease.fence > lease.fence))
      return void release(lease);
    this.#lease = lease;
    this.#waitController.abort();
    void release(previousLease);
    if (this.#lockState.status === "lost" || this.#lockState.status === "failed") this.#releaseWhenIdle();
    this.#setState({ status: "held", lease });
    watchRenewals(this.#lockRequest.locks, lease, (error) => {
      const lockState = this.#lockState;
      if (lockState.status === "held" && lockState.lease === lease && lockState.error?.code !== error?.code)
        this.#setState({ status: "held", lease, ...(error && { error }) });
    });
    onLeaseEnd(lease, () => {
      if (this.#lease !== lease) return;
      const { reason } = peekSignal(lease);
      this.#stopIdleTimer();
      if (!(reason instanceof LockLostError)) return this.#setState(IDLE);
      this.#setState({ status: "lost", reason: reason.reason });
      // Release even a lost lease, because it may last a little longer on the server.
      void release(lease);
    });
  }

  /**
   * A waiter only counts as idle while its tab is hidden, so a forgotten tab leaves the queue without acquiring the
   * lock. A prerendered page is also hidden, but the user has yet to open it.
   */
  #releaseWhenIdle(): void {
    const { idleMs, onIdle } = this.#lockRequest;
    this.#stopIdleTimer();
    if (idleMs === undefined) return;
    this.#stopIdleTimer = whenIdle(this.#clock, idleMs, {
      countsAsActive: () =>
        !this.#lease && (globalThis.document?.visibilityState !== "hidden" || isPrerendering()),
      save: () => this.#lease && onIdle(this.#lease),
      release: () => void this.end({ status: "idle", reason: "inactivity" }),
    });
  }

  #setState(lockState: LockState): void {
    if (this.#sessionController.signal.aborted) return;
    this.#lockState = lockState;
    this.#onChange();
  }
}

/** Prefers the lease's internal state, because `lease.signal` doesn't abort when the lease is released. */
function onLeaseEnd(lease: Lease, listener: () => void): void {
  if (isHeldLease(lease)) lease.leaseState.onEnd(listener);
  else lease.signal.addEventListener("abort", listener, { once: true });
}

/** If the release fails, it continues in the background or the lease expires. */
async function release(lease: Lease | undefined): Promise<void> {
  await lease?.release().catch(() => {});
}
