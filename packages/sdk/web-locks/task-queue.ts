/** An unsettled request that's holding or waiting for a lock. */
export interface UnsettledRequest {
  readonly name: string;
  /**
   * The highest fencing token of any request that stole this lock through the same manager, or 0 if none has. May be
   * set before this request's own grant arrives.
   */
  stolenByFence: number;
  /** Called when `stolenByFence` changes. Unset until the lock is held. */
  onStolen?: () => void;
}

export type TaskQueue = ReturnType<typeof createTaskQueue>;

/** Settles a request's promise. Only the first call takes effect. */
export interface PromiseResolvers {
  resolve(value: unknown): void;
  reject(reason: unknown): void;
}

/**
 * Creates the spec's lock task queue. Concurrent calls could reach the store out of order, so each task waits for the
 * store's response before the next task starts. If a lock request has to wait for the lock, its task finishes as soon
 * as the store has added it to the waiters.
 */
export function createTaskQueue() {
  let lastTask: Promise<unknown> = Promise.resolve();
  return {
    contenders: new Set<UnsettledRequest>(),
    /** Runs tasks one at a time and returns each task's result. A failure doesn't block later tasks. */
    add<T>(task: () => T | Promise<T>): Promise<T> {
      const result = lastTask.then(task);
      lastTask = result.catch(() => {});
      return result;
    },
  };
}
