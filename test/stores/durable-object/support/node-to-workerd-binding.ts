import type { HoldfastBinding } from "../../../../packages/sdk/stores/durable-object/index.ts";
import { versionHeaders } from "../../../../packages/sdk/stores/durable-object/wire-protocol.ts";
import { type Call, type CallOutcome, type SerializedResponse, SOCKET_MARKER } from "./worker-messages.ts";
import type { Runtime } from "./workerd-process.ts";

// A Durable Object binding for Node. The test Worker forwards calls and sockets to the real object, so the shared store
// suites run unmodified and their clients survive when workerd is killed.

export interface ForwardingOptions {
  /** Object name prefix, so one namespace can have multiple objects. */
  readonly prefix?: string;
  readonly fetch?: typeof fetch | undefined;
  /** Freezes the object's clock at the returned time. Default: real time. */
  readonly now?: () => number;
  /** Whether the object is evicted after each request. */
  readonly evicts?: boolean;
}

/** Calls an object's method, rejecting like a Durable Object stub. */
export async function callObject<T>(
  runtime: Runtime,
  call: Call,
  send = fetch,
  signal: AbortSignal | null = null,
): Promise<T> {
  let outcome: CallOutcome;
  try {
    const response = await send(`${runtime.url()}/call`, {
      method: "POST",
      body: JSON.stringify(call),
      signal,
    });
    if (!response.ok) throw new Error(`HTTP ${response.status}`);
    outcome = await response.json();
  } catch (cause) {
    throw connectionLost(cause);
  }
  if ("error" in outcome) throw Object.assign(new Error(outcome.error.message), outcome.error);
  return outcome.result as T;
}

/** Cloudflare's error for an unreachable object. */
function connectionLost(cause: unknown): Error {
  return Object.assign(new Error("Network connection lost.", { cause }), { retryable: true });
}

export function forwardingBinding(
  runtime: Runtime,
  { prefix = "", fetch, now, evicts }: ForwardingOptions = {},
): HoldfastBinding {
  const get = (object: string) => ({
    async fetch(url: string, { signal, ...init }: RequestInit) {
      if (new Headers(init.headers).has("upgrade"))
        return openSocket(runtime, object, new Request(url, init));
      const call = { object, method: "fetch", args: [url, init], now: now?.(), evicts };
      const { text, ...response } = await callObject<SerializedResponse>(runtime, call, fetch, signal);
      return new Response(text, response);
    },
  });
  return { idFromName: (name) => prefix + name, get };
}

/** Emits `mark` whenever a socket receives `SOCKET_MARKER`. */
export const markerEvents = new EventTarget();

/** Opens a socket that buffers events until `accept`, like a Worker's socket. */
async function openSocket(runtime: Runtime, object: string, { url, headers }: Request) {
  const query = new URLSearchParams({ object, url, headers: JSON.stringify([...headers]) });
  const { promise: accepted, resolve: accept } = Promise.withResolvers<void>();
  const events = new EventTarget();
  const forwardEvent = (event: Event) => void accepted.then(() => events.dispatchEvent(event));
  const socket = await new Promise<WebSocket>((resolve, reject) => {
    const webSocket = new WebSocket(`${runtime.url().replace("http", "ws")}/socket?${query}`);
    webSocket.onopen = () => resolve(webSocket);
    webSocket.onerror = reject;
    webSocket.onclose = () => forwardEvent(new Event("close"));
    webSocket.onmessage = ({ data }) =>
      data === SOCKET_MARKER
        ? void accepted.then(() => markerEvents.dispatchEvent(new Event("mark")))
        : forwardEvent(new MessageEvent("message", { data }));
  }).catch((cause) => Promise.reject(connectionLost(cause)));
  const close = (code?: number, reason?: string) => socket.close(code, reason);
  // Node's `WebSocket` doesn't expose response headers.
  return { headers: new Headers(versionHeaders()), webSocket: Object.assign(events, { accept, close }) };
}
