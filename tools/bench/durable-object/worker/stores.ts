import { restStore, type Store } from "holdfast";
import { durableObjectStore } from "holdfast/durable-object";
import { type Database, sleep } from "../../edge/workers/create-worker.ts";

export type StoreName = "Redis" | "Durable Object";

type Send = (url: string, init?: RequestInit) => Promise<Response>;
type Listener = (event: unknown) => void;

interface Socket {
  accept(): void;
  close(code?: number): void;
  addEventListener(type: string, listener: Listener): void;
}

export interface Env extends Database {
  readonly HOLDFAST: { idFromName(name: string): unknown; get(id: unknown): { fetch: Send } };
}

export interface Connection {
  readonly store: Store;
  /** The length of the longest chain of completed, sequential requests. */
  roundTrips(): number;
}

/** Creates a store for one request. `rttMs` applies to the Durable Object; the gateway adds Redis's latency. */
export function connect(name: StoreName, { url, token, HOLDFAST }: Env, rttMs: number): Connection {
  let roundTrips = 0;
  async function countRoundTrip(send: () => Promise<Response>): Promise<Response> {
    const before = roundTrips;
    const response = await send();
    roundTrips = Math.max(roundTrips, before + 1);
    return response;
  }
  const stubOf = (id: unknown): { fetch: Send } => ({
    fetch: (...request) =>
      countRoundTrip(() => withLatency(() => HOLDFAST.get(id).fetch(...request), rttMs / 2)),
  });
  const store =
    name === "Redis"
      ? restStore({ url, token, fetch: (...request) => countRoundTrip(() => fetch(...request)) })
      : durableObjectStore({ idFromName: (namespace) => HOLDFAST.idFromName(namespace), get: stubOf });
  return { store, roundTrips: () => roundTrips };
}

/** Delays the request, its response, and its socket events. */
async function withLatency(send: () => Promise<Response>, oneWayMs: number): Promise<Response> {
  if (oneWayMs === 0) return send();
  await sleep(oneWayMs);
  const response: Response & { readonly webSocket?: Socket | null } = await send();
  await sleep(oneWayMs);
  const socket = response.webSocket;
  if (socket) {
    const listen = socket.addEventListener.bind(socket);
    socket.addEventListener = (type, listener) =>
      listen(type, (event) => void setTimeout(() => listener(event), oneWayMs));
  }
  return response;
}
