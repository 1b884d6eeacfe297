/** How many requests' values are cached. An evicted request gets a new value. */
const MAX_CACHED_REQUESTS = 3;

/**
 * Creates one value per request in Cloudflare Workers, and a single shared value elsewhere.
 *
 * In a Worker, streams, timers, and connections end with the request that opened them, and other requests can't use
 * them. A client reused across requests therefore needs new ones each time. Values are created lazily because Workers
 * don't allow random numbers or timers outside a request.
 */
export function perRequest<T>(createValue: () => T): () => T {
  if (!isWorkerd()) {
    let sharedValue: T | undefined;
    return () => {
      sharedValue ??= createValue();
      return sharedValue;
    };
  }
  let cache: readonly { readonly isCurrent: () => boolean; readonly value: T }[] = [];
  return () => {
    const currentRequestEntry = cache.find(({ isCurrent }) => isCurrent());
    if (currentRequestEntry) return currentRequestEntry.value;
    const cacheEntry = { isCurrent: createSameRequestCheck(), value: createValue() };
    cache = [cacheEntry, ...cache.slice(0, MAX_CACHED_REQUESTS - 1)];
    return cacheEntry.value;
  };
}

interface Socket {
  readonly readyState: number;
}

/** Only Cloudflare Workers have this class. */
type WorkerGlobals = { WebSocketPair?: new () => { readonly 0: Socket } };

export function isWorkerd(): boolean {
  return (globalThis as WorkerGlobals).WebSocketPair !== undefined;
}

function createSameRequestCheck(): () => boolean {
  const { WebSocketPair } = globalThis as unknown as Required<WorkerGlobals>;
  // Accessing a socket from another request throws synchronously.
  const socket = new WebSocketPair()[0];
  return () => {
    try {
      void socket.readyState;
      return true;
    } catch {
      return false;
    }
  };
}

/** Runs `fn` in the captured async context, after the current synchronous code finishes. */
export type RunInAsyncContext = (fn: () => unknown) => void;

/**
 * Captures the caller's async context, as seen by `AsyncLocalStorage` and tracing. There's no standard API for this
 * yet, but every platform runs a promise callback in the context where `then` was called.
 */
export function captureAsyncContext(): RunInAsyncContext {
  const pendingCallbacks: (() => unknown)[] = [];
  let resolveWakeUp = () => {};
  const awaitNextWakeUp = () => {
    const wakeUp = new Promise<void>((resolve) => {
      resolveWakeUp = resolve;
    });
    void wakeUp.then(() => {
      awaitNextWakeUp();
      for (const fn of pendingCallbacks.splice(0)) fn();
    });
  };
  awaitNextWakeUp();
  return (fn) => {
    pendingCallbacks.push(fn);
    resolveWakeUp();
  };
}
