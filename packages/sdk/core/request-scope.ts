/** Values are kept for this many requests. A request whose value was dropped gets a new one. */
const MAX_REQUESTS = 3;

/**
 * Gives each request of a Cloudflare Worker its own value. Elsewhere all callers share one.
 *
 * In a Worker, streams, timers and connections belong to the request that opened them: they end with it, and other
 * requests may not use them. A client that is kept between requests therefore needs new ones in each. Values are
 * created on first use, since a Worker allows neither random numbers nor timers outside of requests.
 */
export function perRequest<T>(create: () => T): () => T {
  if (!isWorkerd()) {
    let only: T | undefined;
    return () => {
      only ??= create();
      return only;
    };
  }
  let known: readonly { readonly isCurrent: () => boolean; readonly value: T }[] = [];
  return () => {
    const current = known.find(({ isCurrent }) => isCurrent());
    if (current) return current.value;
    const created = { isCurrent: requestMark(), value: create() };
    known = [created, ...known.slice(0, MAX_REQUESTS - 1)];
    return created.value;
  };
}

interface Socket {
  readonly readyState: number;
}

/** Only the runtime of Cloudflare Workers has this class. */
type WithPair = { WebSocketPair?: new () => { readonly 0: Socket } };

export function isWorkerd(): boolean {
  return (globalThis as WithPair).WebSocketPair !== undefined;
}

/** Returns a function that is true while it is called in the current request. */
function requestMark(): () => boolean {
  const { WebSocketPair } = globalThis as unknown as Required<WithPair>;
  // A socket belongs to its request, and using it from another one throws at once.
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

/** Runs work in the context in which this function was created. The work begins after the current task's own steps. */
export type InContext = (work: () => unknown) => void;

/**
 * Captures the caller's context, as `AsyncLocalStorage` and tracing see it. There is no standard function for that yet,
 * but on every platform a promise continues in the context in which `then` was called.
 */
export function captureContext(): InContext {
  const added: (() => unknown)[] = [];
  let wake = () => {};
  const listen = () => {
    const woken = new Promise<void>((resolve) => {
      wake = resolve;
    });
    void woken.then(() => {
      listen();
      for (const work of added.splice(0)) work();
    });
  };
  listen();
  return (work) => {
    added.push(work);
    wake();
  };
}
