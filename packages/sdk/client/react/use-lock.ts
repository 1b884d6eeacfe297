import {
  type Context,
  createContext,
  createElement,
  type FunctionComponentElement,
  type ProviderProps,
  type ReactNode,
  useCallback,
  useContext,
  useEffect,
  useRef,
  useState,
} from "react";
import { invalid } from "../../core/errors.ts";
import type { AcquireOptions, Locks } from "../../core/index.ts";
import { type LockState, runLock, WAITING } from "./run-lock.ts";

const LocksContext: Context<Locks | undefined> = /* @__PURE__ */ createContext<Locks | undefined>(undefined);

/** The props of `LocksProvider`. */
export interface LocksProviderProps {
  /** Created once with `createClient`, outside of components. The provider does not close it. */
  readonly client: Locks;
  readonly children?: ReactNode;
}

/**
 * Provides the client for `useLock`.
 *
 * @example
 * ```tsx
 * <LocksProvider client={client}><Editor /></LocksProvider>
 * ```
 */
export function LocksProvider({
  client,
  children,
}: LocksProviderProps): FunctionComponentElement<ProviderProps<Locks | undefined>> {
  return createElement(LocksContext.Provider, { value: client }, children);
}

const IDLE: LockState = { status: "idle" };

/** Compared by content. Changed options release the lock and queue again. */
export interface UseLockOptions
  extends Pick<
    AcquireOptions,
    "ttlMs" | "waitMs" | "renew" | "metadata" | "lockDelayMs" | "maxWaiters" | "claimMs"
  > {
  /** Whether to hold the lock. `false` releases it. Default true. */
  readonly enabled?: boolean;
}

/** What `useLock` returns: the state of the lock, and functions that change it. */
export type UseLock = LockState & {
  /** Releases the lock, or leaves the queue. It stays idle until `retry()` or another name. */
  release(): Promise<void>;
  /** Queues again after the lock was lost, failed or released. */
  retry(): void;
};

/**
 * Holds the lock, or waits for it, while the component is mounted. Another name releases the old lock first. By
 * default it waits without a limit and keeps the lease with `keepInPage`, so a visible page that crashes blocks
 * the lock for at most 15 s. With your own `ttlMs`, the lease always has that time, and a hidden tab can lose one of
 * less than 90 s.
 *
 * @example
 * ```tsx
 * const lock = useLock(`document:${id}`);
 * if (lock.status === "held") return <Editor fence={lock.lease.fence} />;
 * return <p>{lock.status === "waiting" ? `You are number ${lock.position ?? "…"}` : lock.status}</p>;
 * ```
 */
export function useLock(name: string, { enabled = true, ...given }: UseLockOptions = {}): UseLock {
  const locks = useContext(LocksContext);
  if (!locks) throw invalid("useLock needs a <LocksProvider client={…}> around it.");
  // `Infinity` is the default, and JSON cannot represent it.
  const { waitMs, ...options } = given;
  if (waitMs !== undefined && waitMs !== Number.POSITIVE_INFINITY) Object.assign(options, { waitMs });
  const [round, setRound] = useState(0);
  const requestKey = JSON.stringify([name, options, round]);
  /**
   * The latest state, and the request it belongs to. Right after a change of the name, it is that of the previous one.
   */
  const [shown, setShown] = useState<{ wanted: string; locks: object; state: LockState }>();
  const running = useRef<{ name: string; show(state: LockState): void; end(): Promise<void> }>(undefined);

  useEffect(() => {
    if (!enabled) {
      setShown(undefined);
      return;
    }
    const [name, options] = JSON.parse(requestKey) as [string, AcquireOptions];
    const show = (state: LockState) => setShown({ wanted: requestKey, locks, state });
    const run = { name, show, ...runLock(locks, name, options, show) };
    running.current = run;
    return () => {
      if (running.current === run) running.current = undefined;
      void run.end();
    };
  }, [locks, requestKey, enabled]);

  const release = useCallback(async () => {
    const run = running.current;
    // A handler that began under a former name must not release the lock of the current one.
    if (run?.name !== name) return;
    running.current = undefined;
    run.show(IDLE);
    await run.end();
  }, [name]);

  const known = shown?.wanted === requestKey && shown.locks === locks ? shown.state : WAITING;
  const state = enabled ? known : IDLE;
  const hasEnded = state.status !== "waiting" && state.status !== "held";
  const retry = useCallback(() => {
    if (hasEnded) setRound((count) => count + 1);
  }, [hasEnded]);
  return { ...state, release, retry };
}
