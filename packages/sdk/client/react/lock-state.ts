import type { HoldfastError, Lease, LossReason } from "../../core/index.ts";
import type { WatchedHolder } from "../watch/watched-lock.ts";

/** The lock state returned by `useLock`. */
export type LockState =
  /** Disabled or released. `reason` is `inactivity` if released after `idleMs`. `retry()` rejoins the queue. */
  | { readonly status: "idle"; readonly reason?: "inactivity" }
  /**
   * In the queue. `position` starts at 1, and `freeInMs` is the current lease's remaining time. Both are missing during
   * server rendering and until the service responds. While they're missing, the lock could be free or held.
   */
  | { readonly status: "waiting"; readonly position?: number; readonly freeInMs?: number }
  /** The service is unreachable. The hook keeps retrying and recovers automatically. */
  | { readonly status: "offline"; readonly error: HoldfastError }
  /**
   * The lock is held. `error` is set while renewals are failing, such as when offline, and the hook retries until the
   * lease expires. Warn the user, because saves may fail too and the page wouldn't detect a takeover.
   */
  | { readonly status: "held"; readonly lease: Lease; readonly error?: HoldfastError }
  /** The lease can no longer be relied on. `takenBy` is set after a takeover. `retry()` rejoins the queue. */
  | { readonly status: "lost"; readonly reason: LossReason; readonly takenBy?: WatchedHolder }
  /** A `LockTimeoutError` after `waitMs`, or an error that waiting wouldn't fix. `retry()` tries again. */
  | { readonly status: "failed"; readonly error: HoldfastError };

export const WAITING: LockState = { status: "waiting" };
export const IDLE: LockState = { status: "idle" };
