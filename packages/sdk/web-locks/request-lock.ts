import { onAbort } from "../core/abort-signals.ts";
import type { Lease } from "../core/index.ts";
import { withResolvers } from "../core/promise-with-resolvers.ts";
import { holdLock, invokeCallback } from "./hold-lock.ts";
import type { LocksBelow, ResolvedManagerOptions } from "./manager-options.ts";
import type { RequestArguments } from "./request-arguments.ts";
import type { PromiseResolvers, TaskQueue, UnsettledRequest } from "./task-queue.ts";

export function requestLock(
  managerContext: ManagerContext,
  requestArgs: RequestArguments,
  internalLockName: string,
): Promise<unknown> {
  const taskQueue = managerContext.queue();
  const { contenders } = taskQueue;
  const { mode, ifAvailable, steal, signal, callback } = requestArgs;
  const { tryOptions, waitOptions } = managerContext.options;
  const lock = managerContext.locks.readWrite(internalLockName);
  const lockForMode = mode === "shared" ? lock.read : lock.write;
  /**
   * Cancels the wait in the store. When the caller's signal aborts, `leaveQueue` aborts this controller, but only after
   * the manager's earlier tasks have finished.
   */
  const waitController = new AbortController();
  const deferredResult = withResolvers<unknown>();
  /** Set when the request joins the store's queue, and resolved when it leaves. */
  let queueExitDeferred: Deferred<void> | undefined;
  /** A lease that was granted after the caller's signal aborted. `leaveQueue` releases it. */
  let leaseGrantedAfterAbort: Lease | undefined;
  const unsettledRequest: UnsettledRequest = { name: requestArgs.name, stolenByFence: 0 };
  const requestResolvers: PromiseResolvers = {
    resolve(value) {
      contenders.delete(unsettledRequest);
      deferredResult.resolve(value);
    },
    reject(reason) {
      contenders.delete(unsettledRequest);
      deferredResult.reject(reason);
    },
  };

  contenders.add(unsettledRequest);
  const removeAbortListener = onAbort(signal, onCallerAbort);
  void taskQueue.add(enterQueue);
  return deferredResult.promise;

  function onCallerAbort(): void {
    requestResolvers.reject(signal?.reason);
    void taskQueue.add(leaveQueue);
  }

  /** Resolves once the request is queued in the store or holds the lock. */
  async function enterQueue(): Promise<void> {
    if (signal?.aborted) return;
    try {
      if (ifAvailable) {
        const lease = await lockForMode.tryAcquire(tryOptions);
        if (lease) onGranted(lease);
        else requestResolvers.resolve(invokeCallback(callback, null));
        return;
      }
      const queueEntryDeferred = withResolvers<void>();
      const onPlace = (queueChange: "taken" | "left") => {
        if (queueChange === "taken") queueExitDeferred = withResolvers();
        else queueExitDeferred?.resolve();
        queueEntryDeferred.resolve();
      };
      const leasePromise = lockForMode.acquire({
        ...waitOptions,
        steal,
        signal: waitController.signal,
        onPlace,
      });
      await Promise.race([queueEntryDeferred.promise, leasePromise.then(onGranted, onFailed)]);
    } catch (error) {
      onFailed(error);
    }
  }

  /** Resolves once the store has removed the request, so later requests don't see it. */
  async function leaveQueue(): Promise<void> {
    if (queueExitDeferred && !leaseGrantedAfterAbort) {
      waitController.abort(signal?.reason);
      await queueExitDeferred.promise;
    }
    await leaseGrantedAfterAbort?.release().catch(() => {});
  }

  function onGranted(lease: Lease): void {
    removeAbortListener();
    if (signal?.aborted) leaseGrantedAfterAbort = lease;
    queueExitDeferred?.resolve();
    if (leaseGrantedAfterAbort) return;
    if (steal)
      for (const otherRequest of [...contenders]) {
        if (otherRequest.name !== requestArgs.name) continue;
        otherRequest.stolenByFence = Math.max(otherRequest.stolenByFence, lease.fence);
        otherRequest.onStolen?.();
      }
    holdLock(taskQueue, requestArgs, lease, requestResolvers, unsettledRequest);
  }

  function onFailed(error: unknown): void {
    removeAbortListener();
    requestResolvers.reject(error);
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

type Deferred<T> = ReturnType<typeof withResolvers<T>>;
