/** A request of this manager that is not settled yet. It holds its lock or waits for it. */
export interface Contender {
  readonly name: string;
  /**
   * The greatest fencing token of a request of this manager that stole the lock, or 0. It can be known before this
   * request's own grant arrives.
   */
  stolenBy: number;
  /** Called when `stolenBy` has changed. Missing until the lock is held. */
  onStolen?: () => void;
}

export type ManagerQueue = ReturnType<typeof createQueue>;

/** Settles the promise of a request. Only the first call counts. */
export interface Settle {
  resolve(value: unknown): void;
  reject(reason: unknown): void;
}

/**
 * The specification's lock task queue. Concurrent requests could overtake each other, so each task lasts until its
 * response has arrived. For a waiting request, the task ends once it is in the store's queue.
 */
export function createQueue() {
  let last: Promise<unknown> = Promise.resolve();
  return {
    contenders: new Set<Contender>(),
    /** Runs tasks one at a time. Settles like the task. A failed task does not stop the following ones. */
    add<T>(task: () => T | Promise<T>): Promise<T> {
      const done = last.then(task);
      last = done.catch(() => {});
      return done;
    },
  };
}
