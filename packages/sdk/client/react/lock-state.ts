import type { HoldfastError, Lease, LossReason } from "../../core/index.ts";
import type { WatchedHolder } from "../watch/watched-lock.ts";

/** The state of `useLock`. */
export type LockState =
  /** Not enabled, or released. `reason` is `inactivity` if it has let go after `idleMs`. `retry()` queues again. */
  | { readonly status: "idle"; readonly reason?: "inactivity" }
  /**
   * In the queue. The position, from 1, and the end of the current lease are missing until the service has answered.
   */
  | { readonly status: "waiting"; readonly position?: number; readonly freeInMs?: number }
  /** The service cannot be reached. The hook keeps trying, and leaves this state by itself. */
  | { readonly status: "offline"; readonly error: HoldfastError }
  | { readonly status: "held"; readonly lease: Lease }
  /** The lease can no longer be relied on. `takenBy` is set if somebody has taken the lock over. `retry()` queues again. */
  | { readonly status: "lost"; readonly reason: LossReason; readonly takenBy?: WatchedHolder }
  /** A `LockTimeoutError` after `waitMs`, or a failure that waiting would not end. `retry()` tries again. */
  | { readonly status: "failed"; readonly error: HoldfastError };

export const WAITING: LockState = { status: "waiting" };
export const IDLE: LockState = { status: "idle" };
