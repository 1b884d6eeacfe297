import type { HoldfastError, Lease, LossReason } from "../../core/index.ts";
import type { WatchedHolder } from "../watch/watched-lock.ts";

/** The state of `useLock`. */
export type LockState =
  /** Not enabled, or released. `reason` is `inactivity` if it has let go after `idleMs`. `retry()` queues again. */
  | { readonly status: "idle"; readonly reason?: "inactivity" }
  /**
   * In the queue. The position, from 1, and the end of the current lease are missing until the service has answered, and
   * on a server. It is then unknown whether the lock is free or held.
   */
  | { readonly status: "waiting"; readonly position?: number; readonly freeInMs?: number }
  /** The service cannot be reached. The hook keeps trying, and leaves this state by itself. */
  | { readonly status: "offline"; readonly error: HoldfastError }
  /**
   * `error` is set while the lease cannot be renewed, as when the page is offline. The hook keeps trying until the lease
   * runs out. Warn the user, since a save may fail too, and the page would not learn that somebody has taken over.
   */
  | { readonly status: "held"; readonly lease: Lease; readonly error?: HoldfastError }
  /** The lease can no longer be relied on. `takenBy` is set if somebody has taken the lock over. `retry()` queues again. */
  | { readonly status: "lost"; readonly reason: LossReason; readonly takenBy?: WatchedHolder }
  /** A `LockTimeoutError` after `waitMs`, or a failure that waiting would not end. `retry()` tries again. */
  | { readonly status: "failed"; readonly error: HoldfastError };

export const WAITING: LockState = { status: "waiting" };
export const IDLE: LockState = { status: "idle" };
