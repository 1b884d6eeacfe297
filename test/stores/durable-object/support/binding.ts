import type { HoldfastBinding } from "../../../../packages/sdk/stores/durable-object/index.ts";
import { versionHeaders } from "../../../../packages/sdk/stores/durable-object/protocol.ts";
import type { Runtime } from "./runtime.ts";
import { type Answer, type Call, type Fetched, MARK } from "./wire.ts";

// The binding of a Worker, for a store in Node: the tests' Worker passes each call and each socket on to the real object.
// So the suites that every store passes run as they are, and their clients outlive a workerd that is killed.

export interface Forwarding {
  /** Comes before the name of each object, so that one namespace can have several. */
  readonly prefix?: string;
  readonly fetch?: typeof fetch | undefined;
  /** The time at which the object's clock stands. Default: it is real. */
  readonly now?: () => number;
  /** Whether the object is evicted after each request. */
  readonly evicts?: boolean;
}

/** Calls a method of an object, and rejects as a stub does. */
export async function callObject<T>(
  runtime: Runtime,
  call: Call,
  send = fetch,
  signal: AbortSignal | null = null,
): Promise<T> {
  let answer: Answer;
  try {
    const response = await send(`${runtime.url()}/call`, {
      method: "POST",
      body: JSON.stringify(call),
      signal,
    });
    if (!response.ok) throw new Error(`HTTP ${response.status}`);
    answer = await response.json();
  } catch (cause) {
    throw connectionLost(cause);
  }
  if ("error" in answer) throw Object.assign(new Error(answer.error.message), answer.error);
  return answer.result as T;
}

/** Cloudflare's error for an object that cannot be reached. */
function connectionLost(cause: unknown): Error {
  return Object.assign(new Error("Network connection lost.", { cause }), { retryable: true });
}

export function forwardingBinding(
  runtime: Runtime,
  { prefix = "", fetch, now, evicts }: Forwarding = {},
): HoldfastBinding {
  const get = (object: string) => ({
    async fetch(url: string, { signal, ...init }: RequestInit) {
      if (new Headers(init.headers).has("upgrade"))
        return openSocket(runtime, object, new Request(url, init));
      const call = { object, method: "fetch", args: [url, init], now: now?.(), evicts };
      const { text, ...response } = await callObject<Fetched>(runtime, call, fetch, signal);
      return new Response(text, response);
    },
  });
  return { idFromName: (name) => prefix + name, get };
}

/** Emits `mark` for each mark that a socket has received. */
export const marks = new EventTarget();

/** Like a Worker's socket, it keeps its events until `accept`. */
async function openSocket(runtime: Runtime, object: string, { url, headers }: Request) {
  const query = new URLSearchParams({ object, url, headers: JSON.stringify([...headers]) });
  const { promise: accepted, resolve: accept } = Promise.withResolvers<void>();
  const events = new EventTarget();
  const pass = (event: Event) => void accepted.then(() => events.dispatchEvent(event));
  const socket = await new Promise<WebSocket>((resolve, reject) => {
    const opening = new WebSocket(`${runtime.url().replace("http", "ws")}/socket?${query}`);
    opening.onopen = () => resolve(opening);
    opening.onerror = reject;
    opening.onclose = () => pass(new Event("close"));
    opening.onmessage = ({ data }) =>
      data === MARK
        ? void accepted.then(() => marks.dispatchEvent(new Event("mark")))
        : pass(new MessageEvent("message", { data }));
  }).catch((cause) => Promise.reject(connectionLost(cause)));
  const close = (code?: number, reason?: string) => socket.close(code, reason);
  // Node's `WebSocket` does not show the headers of the response.
  return { headers: new Headers(versionHeaders()), webSocket: Object.assign(events, { accept, close }) };
}
