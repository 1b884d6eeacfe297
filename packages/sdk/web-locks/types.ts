/** Whether others can hold the name at the same time. */
export type LockMode = "exclusive" | "shared";

/** A granted lock. It is held until the callback's result has settled. */
export interface Lock {
  readonly name: string;
  readonly mode: LockMode;
  /**
   * The fencing token, a safe integer: greater than that of every earlier lock with this name. Send it with each write,
   * and let the resource refuse tokens that are smaller than the greatest it has seen. Only that stops writes of a
   * holder that was frozen or had its lock stolen. Not in the specification.
   */
  readonly fence: number;
  /**
   * Aborts with an `AbortError` when the lock is lost: it was stolen, or its lease expired because the store could not
   * be reached. It does not abort after a normal release. Not in the specification.
   */
  readonly signal: AbortSignal;
}

/** The options of a lock manager's `request`, as in browsers. */
export interface LockOptions {
  /** Default `exclusive`. */
  readonly mode?: LockMode | undefined;
  /** Does not wait: if the lock is held or has waiters, the callback gets `null`. Default false. */
  readonly ifAvailable?: boolean | undefined;
  /**
   * Takes the lock from its holders, ahead of all waiters. Their requests reject with an `AbortError`. Default false.
   */
  readonly steal?: boolean | undefined;
  /** Cancels the wait: the request rejects with the signal's reason. No effect after the lock is granted. */
  readonly signal?: AbortSignal | undefined;
}

/** The function to run while the lock is held. */
export type LockGrantedCallback<T, Granted = Lock | null> = (lock: Granted) => T;

/** A held lock, or a pending request. */
export interface LockInfo {
  name: string;
  mode: LockMode;
  /** The lock manager's id. Empty for a read/write lock that was acquired without a manager. */
  clientId: string;
}

/** The held locks and the waiting requests that `query` returns. */
export interface LockManagerSnapshot {
  held: LockInfo[];
  /** Requests for the same name are in the order in which they will be granted. */
  pending: LockInfo[];
}

/** The interface of `navigator.locks`. */
export interface LockManager {
  /**
   * Waits for the lock, runs `callback` while holding it, and releases it once the callback's result has settled. Then
   * the returned promise settles the same way.
   *
   * @param name - Any string of at most 512 UTF-16 units that does not begin with `-`.
   * @throws TypeError for arguments of the wrong type; RangeError for a longer name.
   * @throws DOMException `NotSupportedError` for a name that begins with `-`, and for options that exclude each other;
   * `AbortError` if the lock is lost while it is held, whatever the callback's result.
   * @throws HoldfastError, such as `unavailable` if the store cannot be reached.
   * @throws The signal's reason, if it aborts before the lock is granted. All errors are rejections.
   * @example
   * ```ts
   * await manager.request("invoice:42", async (lock) => charge(lock.fence));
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
   * Returns the held and the pending locks of all managers in the namespace, with at most 100 holders and 100 waiters
   * per name. Names are read one after the other, not at the same moment.
   *
   * @throws HoldfastError if the store cannot be reached.
   */
  query(): Promise<LockManagerSnapshot>;
}
