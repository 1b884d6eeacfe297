import { guardSignal } from "../core/abort-signals.ts";
import { raceTimeout } from "../core/clock.ts";
import { type Lease, systemClock } from "../core/index.ts";
import { actualLossSignal } from "../core/lease/actual-loss-signal.ts";
import { startCallback } from "../core/lease/extend-before-callback.ts";
import { keepAlive } from "../core/lease/held-lease.ts";
import { peekSignal } from "../core/lease/interruption.ts";
import type { RequestArguments } from "./request-arguments.ts";
import type { PromiseResolvers, TaskQueue, UnsettledRequest } from "./task-queue.ts";
import type { Lock, LockMode } from "./types.ts";

/** Uses prototype getters, like web platform interfaces. */
class GrantedLock implements Lock {
  readonly #lock: Lock;

  constructor(lock: Lock) {
    this.#lock = lock;
  }

  get name(): string {
    return this.#lock.name;
  }
  get mode(): LockMode {
    return this.#lock.mode;
  }
  get fence(): number {
    return this.#lock.fence;
  }
  get signal(): AbortSignal {
    return this.#lock.signal;
  }
  get [Symbol.toStringTag](): string {
    return "Lock";
  }
}

/**
 * Maximum wait for the release before the lock request settles anyway. The release can be slow because it's queued
 * behind the manager's earlier tasks.
 */
const RELEASE_TIMEOUT_MS = 750;

/**
 * Runs the callback and waits for its result to settle. Then releases the lease and settles the request with that
 * result. If the lease is lost first, the request rejects immediately, and the callback keeps running but its result is
 * ignored.
 */
export function holdLock(
  taskQueue: TaskQueue,
  requestArgs: RequestArguments,
  lease: Lease,
  requestResolvers: PromiseResolvers,
  unsettledRequest: UnsettledRequest,
): void {
  const lockLostController = new AbortController();
  const { name, mode, callback } = requestArgs;
  const { fence } = lease;
  let isRequestSettled = false;
  const stopKeepAlive = keepAlive(lease);
  const lossSignal = actualLossSignal(lease);
  // The callback could block the thread until the lease expires, so that no timer gets to fire. Check the lease
  // whenever `signal` is read, so `signal` still reports the loss.
  guardSignal(lockLostController.signal, () => void lease.remainingMs());
  watch(lossSignal);
  unsettledRequest.onStolen = () => {
    if (unsettledRequest.stolenByFence > fence) handleLoss("it was stolen");
  };
  unsettledRequest.onStolen();

  const runCallback = (lock: Lock | null) => startCallback(lease, () => callback(lock));
  const grantedLock = new GrantedLock({
    name,
    mode,
    fence,
    get signal() {
      // `close()` aborts this before the lease ends. A callback that never takes its signal can still finish meanwhile.
      watch(lease.signal);
      return lockLostController.signal;
    },
  });
  invokeCallback(runCallback, grantedLock).then(
    (value) => releaseAndSettle(() => requestResolvers.resolve(value)),
    (error) => releaseAndSettle(() => requestResolvers.reject(error)),
  );

  function watch(signal: AbortSignal): void {
    signal.addEventListener("abort", onLost, { once: true });
    if (signal.aborted) onLost();
  }

  function stopHolding(): void {
    isRequestSettled = true;
    stopKeepAlive();
  }

  function onLost(): void {
    handleLoss("its lease ended", peekSignal(lease).reason);
  }

  function handleLoss(reason: string, cause?: unknown): void {
    if (isRequestSettled) return;
    stopHolding();
    reportLoss(reason, cause);
    // If `lease.signal` has aborted but the lease is still valid, the client is closing. Keep the lease so the callback
    // can finish.
    if (peekSignal(lease).aborted && lease.remainingMs() > 0) return;
    // Stops the renewal, and releases the lease if it still exists.
    lease.release().catch(() => {});
  }

  function reportLoss(reason: string, cause?: unknown): void {
    const error = new DOMException(`the lock ${JSON.stringify(name)} was lost: ${reason}.`, "AbortError");
    if (cause !== undefined) Object.defineProperty(error, "cause", { value: cause, configurable: true });
    requestResolvers.reject(error);
    lockLostController.abort(error);
  }

  async function releaseAndSettle(settleRequest: () => void): Promise<void> {
    // If the store doesn't respond, stop waiting and let the release continue in the background. Don't report the lock
    // as lost in that case.
    const pendingRelease = taskQueue.add(() => lease.release()).catch(() => "released");
    const releaseOutcome = await raceTimeout(systemClock, RELEASE_TIMEOUT_MS, pendingRelease, undefined);
    if (isRequestSettled) return;
    stopHolding();
    if (releaseOutcome === "lost" || releaseOutcome === "expired")
      reportLoss(releaseOutcome === "lost" ? "it was stolen" : "its lease expired");
    else settleRequest();
  }
}

/** Calls the callback as Web IDL specifies: `this` is undefined, and a thrown error becomes a rejected promise. */
export function invokeCallback(
  callback: (lock: Lock | null) => unknown,
  lock: Lock | null,
): Promise<unknown> {
  // Don't make this function `async`. Its promise would settle later, which could let the manager's next call enter the
  // task queue ahead of the release.
  try {
    return Promise.resolve(callback(lock));
  } catch (error) {
    return Promise.reject(error);
  }
}
