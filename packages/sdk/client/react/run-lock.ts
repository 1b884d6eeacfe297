import {
  type AcquireOptions,
  HoldfastError,
  type Lease,
  LockLostError,
  type Locks,
  type LossReason,
} from "../../core/index.ts";
import { keepInPage, SEEN_MS } from "../keep-in-page.ts";
import { followPlace } from "./follow-place.ts";

/** The state of `useLock`. */
export type LockState =
  /** Not enabled, or released. */
  | { readonly status: "idle" }
  /**
   * In the queue. The position, from 1, and the end of the current lease are missing until the service has answered.
   */
  | { readonly status: "waiting"; readonly position?: number; readonly freeInMs?: number }
  | { readonly status: "held"; readonly lease: Lease }
  /** The lease can no longer be relied on. `retry()` queues again. */
  | { readonly status: "lost"; readonly reason: LossReason }
  /** A `LockTimeoutError` after `waitMs`, or another failure. `retry()` tries again. */
  | { readonly status: "failed"; readonly error: HoldfastError };

export const WAITING: LockState = { status: "waiting" };

const RETRY_MS = 50;

/** Waits for the lock and holds it until `end` is called. Reports each state to `show`. */
export function runLock(
  locks: Locks,
  name: string,
  options: AcquireOptions,
  show: (state: LockState) => void,
) {
  const ending = new AbortController();
  const { signal } = ending;
  /** True if the lease time adapts to the page. With the caller's own `ttlMs` or `renew`, it does not. */
  const adapts = options.ttlMs === undefined && (options.renew ?? true) === true;
  let lease: Lease | undefined;

  async function acquire(): Promise<Lease | undefined> {
    for (;;) {
      // `randomUUID` exists in secure contexts only.
      const attemptId = crypto.getRandomValues(new Uint32Array(5)).join("-");
      const unfollow = followPlace(locks, name, attemptId, (place) => {
        if (!signal.aborted && !lease) show({ status: "waiting", ...place });
      });
      try {
        return await locks.acquire(name, {
          ttlMs: SEEN_MS,
          waitMs: Number.POSITIVE_INFINITY,
          ...options,
          renew: adapts ? false : (options.renew ?? true),
          attemptId,
          signal,
        });
      } catch (error) {
        if (signal.aborted) return undefined;
        // The page was left and came back, so its queue entry is gone. Queue again.
        const hasEnded = error instanceof HoldfastError && error.code === "attempt-ended";
        if (!hasEnded) throw error;
        show(WAITING);
        await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
        if (signal.aborted) return undefined;
      } finally {
        unfollow();
      }
    }
  }

  async function run(): Promise<void> {
    // React's StrictMode runs each effect twice in one task. Send nothing for the first run.
    await null;
    if (signal.aborted) return;
    try {
      lease = await acquire();
    } catch (error) {
      show({ status: "failed", error: asError(error) });
      return;
    }
    if (!lease) return;
    if (signal.aborted) return release(lease);
    const held = lease;
    if (adapts) keepInPage(held);
    show({ status: "held", lease: held });
    const lost = () => {
      const { reason } = held.signal;
      if (!signal.aborted && reason instanceof LockLostError) show({ status: "lost", reason: reason.reason });
    };
    held.signal.addEventListener("abort", lost, { once: true });
    if (held.signal.aborted) lost();
  }

  const running = run();
  return {
    /** Releases the lease or leaves the queue. Never rejects. */
    async end() {
      ending.abort();
      if (lease) await release(lease);
      await running;
    },
  };
}

/** A failed release continues in the background, or the lease expires. */
async function release(lease: Lease): Promise<void> {
  await lease.release().catch(() => {});
}

function asError(error: unknown): HoldfastError {
  return error instanceof HoldfastError
    ? error
    : new HoldfastError("unavailable", "the lock could not be requested.", { cause: error });
}
