import type { HoldfastError, Json } from "../../core/index.ts";

/** A waiter for a watched lock. */
export interface WatchedWaiter {
  /** Identifies this wait and the resulting lease. It isn't proof of ownership. */
  readonly hash: string;
  /** The `sub` claim of the user's JWT, verified by the service. Missing for API keys and direct SDK access. */
  readonly user?: string | undefined;
  /** Whether `user` is this client's user, in any tab. */
  readonly isYou: boolean;
  /** `exclusive`, or `shared` for read locks and semaphore permits. */
  readonly mode: string;
  /** The caller's unverified `metadata` option, such as a display name. */
  readonly metadata?: Json | undefined;
  /** When the caller joined the queue or acquired the lock, in milliseconds since the epoch. */
  readonly since: number;
}

/** A holder of a watched lock. */
export interface WatchedHolder extends WatchedWaiter {
  /** The lease's fencing token. */
  readonly fence: number;
  /** True if the holder took over the lock instead of waiting. Unknown for the operator's key and direct SDK access. */
  readonly tookOver?: boolean | undefined;
}

/** A lock's holders and waiters. */
export interface WatchedLock {
  readonly name: string;
  /** `unknown` until the service responds, and while it can't be queried. The lists are then empty. */
  readonly status: "unknown" | "free" | "held";
  /** The first entry in `holders`. A mutex has at most one. */
  readonly holder: WatchedHolder | undefined;
  /** The first 20 holders. */
  readonly holders: readonly WatchedHolder[];
  /** The first 20 waiters, in queue order. */
  readonly waiters: readonly WatchedWaiter[];
  /** The total number of waiters. */
  readonly waiting: number;
  /** Why the status is `unknown`: `unavailable` while offline, or `unauthorized` if the token can't read this lock. */
  readonly error?: HoldfastError | undefined;
}

/** A lock state in the service's wire format. */
export type WireLockState = Pick<WatchedLock, "name" | "holders" | "waiters" | "waiting">;

export function toWatchedLock({ name, holders, waiters, waiting }: WireLockState): WatchedLock {
  const [holder] = holders;
  return { name, status: holder ? "held" : "free", holder, holders, waiters, waiting };
}

export function unknownLock(name: string, error?: HoldfastError): WatchedLock {
  return { name, status: "unknown", holder: undefined, holders: [], waiters: [], waiting: 0, error };
}

/** Checks the shape of a lock state, because the response may have come from a proxy instead of the service. */
export function isWireLockState(value: unknown): value is WireLockState {
  const { name, holders, waiters } = (value ?? {}) as Partial<WireLockState>;
  return typeof name === "string" && Array.isArray(holders) && Array.isArray(waiters);
}
