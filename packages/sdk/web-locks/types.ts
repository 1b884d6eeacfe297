/** Whether other callers can hold the lock concurrently. */
export type LockMode = "exclusive" | "shared";

/** A granted lock, held until the callback's result settles. */
export interface Lock {
  readonly name: string;
  readonly mode: LockMode;
  /**
   * The fencing token, a safe integer that increases each time this lock is acquired. Send it with each write, and have
   * the resource reject tokens lower than the highest it has seen. This is the only way to stop writes from a holder
   * that froze or had its lock stolen. Not part of the Web Locks spec.
   */
  readonly fence: number;
  /**
   * Aborts with an `AbortError` if the lock is stolen or its lease expires because the store is unreachable. Doesn't
   * abort on a normal release. Not part of the Web Locks spec.
   */
  readonly signal: AbortSignal;
}

/** Options for a lock manager's `request`, matching the browser API. */
export interface LockOptions {
  /** The lock mode. Default: `exclusive`. */
  readonly mode?: LockMode | undefined;
  /** Passes `null` to the callback instead of waiting if the lock is held or has waiters. Default: false. */
  readonly ifAvailable?: boolean | undefined;
  /**
   * Takes the lock from its holders, ahead of all waiters. The holders' requests reject with an `AbortError`.
   * Default: false.
   */
  readonly steal?: boolean | undefined;
  /** Aborts the wait, rejecting with the signal's reason. Has no effect once the lock is acquired. */
  readonly signal?: AbortSignal | undefined;
}

/** The callback to run while holding the lock. */
export type LockGrantedCallback<T, Granted = Lock | null> = (lock: Granted) => T;

/** A held lock or pending request. */
export interface LockInfo {
  name: string;
  mode: LockMode;
  /** The lock manager's ID. Empty for a read/write lock acquired without a manager. */
  clientId: string;
}

/** The held locks and pending requests returned by `query`. */
export interface LockManagerSnapshot {
  held: LockInfo[];
  /** Pending requests. Requests for the same lock are listed in the order they'll be granted. */
  pending: LockInfo[];
}

/** The `navigator.locks` interface. */
export interface LockManager {
  /**
   * Waits for the lock, runs `callback`, and releases the lock once the callback's result settles. The returned promise
   * then settles with that result. All errors are reported as rejections.
   *
   * @param name - Any string of up to 512 UTF-16 code units that doesn't start with `-`.
   * @throws TypeError for arguments of the wrong type, or RangeError if the name is too long.
   * @throws DOMException `NotSupportedError` if the name starts with `-` or the options are mutually exclusive, or
   * `AbortError` if the lock is lost while held, regardless of the callback's result.
   * @throws HoldfastError, such as `unavailable` if the store is unreachable.
   * @throws The signal's reason if it aborts before the lock is acquired.
   * @example
   * ```ts
   * await manager.request("payout:42", async (lock) => charge(lock.fence));
   * ```
   */
  request<T>(name: string, callback: LockGrantedCallback<T, Lock>): Promise<Awaited<T>>;
  request<T>(
    name: string,
    options: LockOptions & { readonly ifAvailable?: false | undefined },
    callback: LockGrantedCallback<T, Lock>,
  ): Promise<Awaited<T>>;
  request<T>(name: string, options: LockOptions, callback: LockGrantedCallback<T>): Promise<Awaited<T>>;
  /**
   * Returns the held and pending locks of all managers in the namespace, with up to 100 holders and 100 waiters per
   * lock. Locks are read sequentially, so the snapshot isn't atomic.
   *
   * Sends one database request per 1,000 Redis keys, plus one for each batch of up to 100 locks used in the last
   * minute. Locks with multiple waiters, or in different Redis Cluster slots, need separate requests.
   *
   * @throws HoldfastError if the store is unreachable.
   */
  query(): Promise<LockManagerSnapshot>;
}
