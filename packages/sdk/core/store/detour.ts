/** `fetch` options that choose the connection. Each runtime reads one and ignores the others. */
export interface ConnectionInit extends RequestInit {
  /** For Node. */
  readonly dispatcher?: Dispatcher;
  /** For Deno. */
  readonly client?: DenoHttpClient;
  /** For Bun, which then bypasses its pool. */
  readonly keepalive: false;
}

/** Calls `send` with options that avoid the runtime's shared connections. Browsers and Workers have no such option. */
export type Detour = <T>(send: (connectionInit: ConnectionInit) => Promise<T>) => Promise<T>;

/** Whether a detour has its own connections on this runtime. Elsewhere, its options change nothing. */
export function canDetour(): boolean {
  return globalDispatcher(2) !== undefined || "Deno" in globalThis || "Bun" in globalThis;
}

export function createDetour(): Detour {
  const { Deno } = globalThis as { Deno?: { createHttpClient?(options: object): DenoHttpClient } };
  let client: DenoHttpClient | undefined;
  let pendingCount = 0;
  return async (send) => {
    client ??= Deno?.createHttpClient?.({});
    pendingCount++;
    try {
      return await send({
        // Without undici 8's dispatcher, this is an older Node, which already uses HTTP/1.1, or a sandbox such as Jest's.
        ...(globalDispatcher(2) && { dispatcher: http1Dispatcher }),
        ...(client && { client }),
        keepalive: false,
      });
    } finally {
      // `Deno.test` reports an open client as a leak. Closing it doesn't interrupt a response's body.
      if (--pendingCount === 0) {
        client?.close();
        client = undefined;
      }
    }
  };
}

interface DenoHttpClient {
  close(): void;
}

/** The part of undici's `Dispatcher` that `fetch` uses. */
interface Dispatcher {
  readonly isMockActive?: boolean | undefined;
  dispatch(options: object, handler: object): boolean;
}

/** undici 8 has a new kind of handler, and keeps the dispatcher that accepts it under a second symbol. */
function globalDispatcher(version: 1 | 2): Dispatcher | undefined {
  return (globalThis as Record<symbol, Dispatcher>)[Symbol.for(`undici.globalDispatcher.${version}`)];
}

/**
 * Forwards to the app's dispatcher, which may be a proxy or a mock, but asks for HTTP/1.1. That has its own pool, where
 * a request never shares a connection with an unanswered one, and an abort closes the connection.
 */
const http1Dispatcher: Dispatcher = {
  /** Makes `fetch` pass the body as a string, which a `MockAgent` can match. */
  get isMockActive() {
    return globalDispatcher(2)?.isMockActive;
  },
  dispatch(options, handler) {
    // The handler's shape decides, because Node 22 with undici 8 installed has both symbols.
    const dispatcher = globalDispatcher("onRequestStart" in handler ? 2 : 1) as Dispatcher;
    return dispatcher.dispatch({ ...options, allowH2: false }, handler);
  },
};
