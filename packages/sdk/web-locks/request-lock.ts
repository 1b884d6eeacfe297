import { onAbort } from "../core/abort.ts";
import type { Lease } from "../core/index.ts";
import type { RequestArguments } from "./arguments.ts";
import { holdLock, invokeCallback } from "./hold-lock.ts";
import type { LocksBelow, ResolvedManagerOptions } from "./manager-options.ts";
import type { Contender, PromiseResolvers, TaskQueue } from "./task-queue.ts";

export function requestLock(
  context: ManagerContext,
  request: RequestArguments,
  storeName: string,
): Promise<unknown> {
  const queue = context.queue();
  const { contenders } = queue;
  const { mode, ifAvailable, steal, signal, callback } = request;
  const { tryOptions, waitOptions } = context.options;
  const lock = context.locks.readWrite(storeName);
  const modeLock = mode === "shared" ? lock.read : lock.write;
  /**
   * Cancels the wait in the store. When the caller's signal aborts, `leaveQueue` aborts this controller, but only after the
   * manager's earlier tasks have finished.
   */
  const waitController = new AbortController();
  const result = deferred<unknown>();
  /** Set when the request joins the store's queue, and resolved when it leaves. */
  let leftQueue: Deferred<void> | undefined;
  /** A lease that was granted after the caller's signal aborted. `leaveQueue` releases it. */
  let lateLease: Lease | undefined;
  const contender: Contender = { name: request.name, stolenByFence: 0 };
  const settle: PromiseResolvers = {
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
  const removeAbortListener = onAbort(signal, abort);
  void queue.add(enterQueue);
  return result.promise;

  function abort(): void {
    settle.reject(signal?.reason);
    void queue.add(leaveQueue);
  }

  /** Resolves once the request is queued in the store or holds the lock. */
  async function enterQueue(): Promise<void> {
    if (signal?.aborted) return;
    try {
      if (ifAvailable) {
        const lease = await modeLock.tryAcquire(tryOptions);
        if (lease) onGranted(lease);
        else settle.resolve(invokeCallback(callback, null));
        return;
      }
      const enqueued = deferred<void>();
      const onPlace = (change: "taken" | "left") => {
        if (change === "taken") leftQueue = deferred();
        else leftQueue?.resolve();
        enqueued.resolve();
      };
      const lease = modeLock.acquire({ ...waitOptions, steal, signal: waitController.signal, onPlace });
      await Promise.race([enqueued.promise, lease.then(onGranted, onFailed)]);
    } catch (error) {
      onFailed(error);
    }
  }

  /** Resolves once the store has removed the request, so later requests don't see it. */
  async function leaveQueue(): Promise<void> {
    if (leftQueue && !lateLease) {
      waitController.abort(signal?.reason);
      await leftQueue.promise;
    }
    await lateLease?.release().catch(() => {});
  }

  function onGranted(lease: Lease): void {
    removeAbortListener();
    if (signal?.aborted) lateLease = lease;
    leftQueue?.resolve();
    if (lateLease) return;
    if (steal)
      for (const other of [...contenders]) {
        if (other.name !== request.name) continue;
        other.stolenByFence = Math.max(other.stolenByFence, lease.fence);
        other.onStolen?.();
      }
    holdLock(queue, request, lease, settle, contender);
  }

  function onFailed(error: unknown): void {
    removeAbortListener();
    settle.reject(error);
  }
}

export interface ManagerContext {
  readonly locks: LocksBelow;
  readonly options: ResolvedManagerOptions;
  /**
   * Returns the current task queue. In a Worker, each incoming HTTP request needs its own queue, because a task may be
   * terminated when the HTTP request that added it ends.
   */
  readonly queue: () => TaskQueue;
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
