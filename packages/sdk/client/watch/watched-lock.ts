import type { HoldfastError, Json } from "../../core/index.ts";

/** Somebody who waits for a watched lock. */
export interface WatchedWaiter {
  /** Identifies this wait, and the lease that follows it. Proves nothing. */
  readonly hash: string;
  /** The claim `sub` of the user's JWT, which the service has verified. Missing for API keys and for direct SDKs. */
  readonly user?: string | undefined;
  /** Whether `user` is the user of this client, in this tab or in another one. */
  readonly isYou: boolean;
  /** `exclusive`, or `shared` for a reader and for a permit of a semaphore. */
  readonly mode: string;
  /** What it passed as the option `metadata`, such as a name to show. Nobody has verified it. */
  readonly metadata?: Json | undefined;
  /** When it joined the queue or got the lock, in milliseconds since the epoch. */
  readonly since: number;
}

/** Somebody who holds a watched lock. */
export interface WatchedHolder extends WatchedWaiter {
  /** The fencing token of the lease. */
  readonly fence: number;
  /** True if it took the lock over instead of waiting for it. Unknown for the operator's key and for direct SDKs. */
  readonly tookOver?: boolean | undefined;
}

/** Who holds a lock and who waits for it. */
export interface WatchedLock {
  readonly name: string;
  /** `unknown` until the service has answered, and while it cannot be asked. The lists are empty then. */
  readonly status: "unknown" | "free" | "held";
  /** The first of `holders`, which for a mutex is the only one. */
  readonly holder: WatchedHolder | undefined;
  /** The first 20 holders. */
  readonly holders: readonly WatchedHolder[];
  /** The first 20 waiters, in their order. */
  readonly waiters: readonly WatchedWaiter[];
  /** The number of all waiters. */
  readonly waiting: number;
  /** Why the status is `unknown`: `unavailable` while offline, `unauthorized` if the token may not read this name. */
  readonly error?: HoldfastError | undefined;
}

/** A state as the service sends it. */
export type People = Pick<WatchedLock, "name" | "holders" | "waiters" | "waiting">;

export function watchedLock({ name, holders, waiters, waiting }: People): WatchedLock {
  const [holder] = holders;
  return { name, status: holder ? "held" : "free", holder, holders, waiters, waiting };
}

export function unknownLock(name: string, error?: HoldfastError): WatchedLock {
  return { name, status: "unknown", holder: undefined, holders: [], waiters: [], waiting: 0, error };
}

/** A proxy may have answered in place of the service. */
export function isPeople(value: unknown): value is People {
  const { name, holders, waiters } = (value ?? {}) as Partial<People>;
  return typeof name === "string" && Array.isArray(holders) && Array.isArray(waiters);
}
