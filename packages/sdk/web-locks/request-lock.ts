import { onAbort } from "../core/abort.ts";
import type { Lease } from "../core/index.ts";
import type { RequestArguments } from "./arguments.ts";
import { holdLock, invoke } from "./hold-lock.ts";
import type { LocksBelow, ManagerOptions } from "./manager-options.ts";
import type { Contender, ManagerQueue, Settle } from "./task-queue.ts";

export function requestLock(
  context: ManagerContext,
  request: RequestArguments,
  nameInLocks: string,
): Promise<unknown> {
  const queue = context.queue();
  const { contenders } = queue;
  const { mode, ifAvailable, steal, signal, callback } = request;
  const { withoutWaiting, whileWaiting } = context.options;
  const lock = context.locks.readWrite(nameInLocks);
  const verbs = mode === "shared" ? lock.read : lock.write;
  /**
   * Cancels the wait in the store. When the caller's signal aborts, `leave` aborts this controller, but only after the
   * manager's earlier tasks have finished.
   */
  const wait = new AbortController();
  const result = deferred<unknown>();
  /** Set when the request joins the store's queue, and resolved when it leaves. */
  let place: Deferred<void> | undefined;
  /** A lease that was granted after the caller's signal aborted. `leave` releases it. */
  let lateLease: Lease | undefined;
  const contender: Contender = { name: request.name, stolenBy: 0 };
  const settle: Settle = {
    resolve(value) {
      contenders.delete(contender);
      result.resolve(value);
    },
    reject(reason) {
      contenders.delete(contender);
      result.reject(reason);
    },
  };

  contenders.add(contender);
  const unlisten = onAbort(signal, abort);
  void queue.add(enter);
  return result.promise;

  function abort(): void {
    settle.reject(signal?.reason);
    void queue.add(leave);
  }

  /** Resolves once the request is queued in the store or holds the lock. */
  async function enter(): Promise<void> {
    if (signal?.aborted) return;
    try {
      if (ifAvailable) {
        const lease = await verbs.tryAcquire(withoutWaiting);
        if (lease) granted(lease);
        else settle.resolve(invoke(callback, null));
        return;
      }
      const placed = deferred<void>();
      const onPlace = (change: "taken" | "left") => {
        if (change === "taken") place = deferred();
        else place?.resolve();
        placed.resolve();
      };
      const lease = verbs.acquire({ ...whileWaiting, steal, signal: wait.signal, onPlace });
      await Promise.race([placed.promise, lease.then(granted, failed)]);
    } catch (error) {
      failed(error);
    }
  }

  /** Resolves once the store has removed the request, so later requests don't see it. */
  async function leave(): Promise<void> {
    if (place && !lateLease) {
      wait.abort(signal?.reason);
      await place.promise;
    }
    await lateLease?.release().catch(() => {});
  }

  function granted(lease: Lease): void {
    unlisten();
    if (signal?.aborted) lateLease = lease;
    place?.resolve();
    if (lateLease) return;
    if (steal)
      for (const other of [...contenders]) {
        if (other.name !== request.name) continue;
        other.stolenBy = Math.max(other.stolenBy, lease.fence);
        other.onStolen?.();
      }
    holdLock(queue, request, lease, settle, contender);
  }

  function failed(error: unknown): void {
    unlisten();
    settle.reject(error);
  }
}

export interface ManagerContext {
  readonly locks: LocksBelow;
  readonly options: ManagerOptions;
  /**
   * Returns the current task queue. In a Worker, each incoming HTTP request needs its own queue, because a task may be
   * terminated when the HTTP request that added it ends.
   */
  readonly queue: () => ManagerQueue;
}

type Deferred<T> = ReturnType<typeof deferred<T>>;

/** Node 20 has no `Promise.withResolvers`. */
function deferred<T>() {
  let resolve: (value: T | PromiseLike<T>) => void = () => {};
  let reject: (reason: unknown) => void = () => {};
  const promise = new Promise<T>((...settlers) => {
    [resolve, reject] = settlers;
  });
  return { promise, resolve, reject };
}
