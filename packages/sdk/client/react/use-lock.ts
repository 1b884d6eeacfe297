import { useEffect, useMemo, useRef, useSyncExternalStore } from "react";
import type { AcquireOptions, Lease, Renewal } from "../../core/index.ts";
import { MAX_WAIT_MS } from "../../core/limits.ts";
import { checkIdleOptions, type IdleOptions } from "../page/idle.ts";
import type { LockState } from "./lock-state.ts";
import { type LockOthers, LockStore } from "./lock-store.ts";
import { useProvidedLocks } from "./provider.ts";

/** How long a page that crashes blocks the lock. */
const TTL_MS = 15_000;

/**
 * The options of `useLock`. They are compared by content: a change, except of `onIdle`, releases the lock and queues
 * again. With `idleMs`, a waiter in a hidden tab leaves the queue after that time.
 */
export interface UseLockOptions
  extends Pick<AcquireOptions, "metadata" | "lockDelayMs" | "maxWaiters" | "claimMs">,
    IdleOptions {
  /** How long a page that crashes or is frozen blocks the lock. 10 to 86,400,000 ms (24 h); default 15,000. */
  readonly ttlMs?: number;
  /** How long to wait for the lock. 0 or less tries once. At most 2,147,483,647 ms; default no limit. */
  readonly waitMs?: number;
  /** Extends the lease in the background; `true` does so for at most 2,147,483,647 ms (25 days). Default true. */
  readonly renew?: Renewal;
  /** Whether to hold the lock. `false` releases it. Default true. */
  readonly enabled?: boolean;
}

/** What `useLock` returns: the state of the lock, who else is there, and what the user can do. */
export type UseLock = LockState &
  LockOthers & {
    /** Releases the lock, or leaves the queue. It stays idle until `retry()` or another name. */
    release(): Promise<void>;
    /** Queues again after the lock was lost, failed or released. */
    retry(): void;
    /**
     * Takes the lock away from its holder, ahead of the queue. The token needs the scope `locks:take-over`. It stops
     * trying, and resolves, after `release()` and when the component goes away.
     *
     * @throws HoldfastError `unauthorized` without that scope, or `unavailable`. The component then waits in the queue.
     */
    takeOver(): Promise<void>;
  };

/**
 * Holds the lock, or waits for it, while the component is mounted. Another name releases the old lock first. The lease
 * is renewed in a hidden tab and during dialogs, too. A page that crashes or is frozen blocks the lock for `ttlMs`.
 *
 * @throws HoldfastError `invalid-argument` without a `LocksProvider`, or for an invalid `idleMs` or `onIdle`.
 * @example
 * ```tsx
 * const lock = useLock(`document:${id}`);
 * if (lock.status === "held") return <Editor fence={lock.lease.fence} />;
 * if (lock.status !== "waiting") return <p>{lock.status}</p>;
 * return <p>{lock.position ? `${lock.holder?.user ?? "Somebody"} is editing` : "Connecting…"}</p>;
 * ```
 */
export function useLock(
  name: string,
  { enabled = true, idleMs, onIdle, ...given }: UseLockOptions = {},
): UseLock {
  const locks = useProvidedLocks("useLock");
  checkIdleOptions({ idleMs, onIdle });
  const latestOnIdle = useRef(onIdle);
  useEffect(() => {
    latestOnIdle.current = onIdle;
  });

  const optionsJson = JSON.stringify(withDefaults(given));
  const store = useMemo(() => {
    const options = JSON.parse(optionsJson) as AcquireOptions;
    const onIdle = (lease: Lease) => latestOnIdle.current?.(lease);
    return new LockStore(enabled ? { locks, name, options, idleMs, onIdle } : undefined);
  }, [locks, name, optionsJson, idleMs, enabled]);

  const { subscribe, getSnapshot, release, retry, takeOver } = store;
  return { ...useSyncExternalStore(subscribe, getSnapshot, getSnapshot), release, retry, takeOver };
}

function withDefaults({ ttlMs = TTL_MS, renew = true, waitMs, ...others }: UseLockOptions): AcquireOptions {
  return {
    ...others,
    ttlMs,
    renew: renew === true ? { maxHoldMs: MAX_WAIT_MS } : renew,
    // `Infinity` is the default, and JSON cannot represent it.
    ...(waitMs !== undefined && waitMs !== Number.POSITIVE_INFINITY && { waitMs }),
  };
}
