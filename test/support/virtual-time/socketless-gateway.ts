import type { FaultRequest } from "../../../packages/dev/gateway/execution/fault.ts";
import { FaultRegistry } from "../../../packages/dev/gateway/execution/fault-registry.ts";
import { runWithFaults } from "../../../packages/dev/gateway/execution/inject-fault.ts";
import type { Gateway } from "../../../packages/dev/gateway/index.ts";
import { type BufferedRequest, readRequest } from "../../../packages/dev/testing/buffer-fetch-request.ts";
import { fetchFaultTransport } from "../../../packages/dev/testing/fetch-faults.ts";
import { openEventStream } from "../../../packages/dev/testing/simulation/event-streams.ts";
import {
  type SimulatedServer,
  startServer,
} from "../../../packages/dev/testing/simulation/simulated-redis.ts";
import { platformTime, startVirtualTime } from "./fake-timers.ts";

/** The parts of a gateway that lock tests use. */
export type LockGateway = Pick<Gateway, "url" | "faults" | "engine" | "command" | "close">;

/** Client-to-server latency. Responses have no latency. */
const REQUEST_LATENCY_MS = 1;
/** A stream opens its own connection to the engine, which takes longer than a command. */
const STREAM_OPEN_LATENCY_MS = 5;
/** How long the server takes to notice a client disconnect. */
const DISCONNECT_DELAY_MS = 1;

const JSON_HEADERS = { "content-type": "application/json" };
const baseTransport = fetchFaultTransport({ setTimeout: (fn, ms) => setTimeout(fn, ms) });
const handlersByOrigin = new Map<string, (request: BufferedRequest) => Promise<Response>>();
const platformFetch = globalThis.fetch;
let gatewayCount = 0;

/**
 * Starts a socketless gateway backed by the simulation server, under virtual time. It supports fault injection. Until
 * it's closed, `fetch` can only reach virtual gateways.
 */
export async function startVirtualGateway(token: string, seed?: number): Promise<LockGateway> {
  const stopVirtualTime = startVirtualTime(seed);
  const url = `http://redis-${++gatewayCount}.virtual`;
  const server = await startServer(platformTime);
  const faults = new FaultRegistry(true, 0);
  handlersByOrigin.set(url, async (request) => {
    await baseTransport.pause(REQUEST_LATENCY_MS + faults.requestMs);
    const authorization = new Headers(request.resend.headers).get("authorization");
    return authorization === `Bearer ${token}`
      ? handleRequest(server, faults, request)
      : baseTransport.fail(401, "Unauthorized", {});
  });
  globalThis.fetch = virtualFetch;
  return {
    url,
    faults,
    engine: { kind: "embedded", restart: async () => server.restart(0, "lost") },
    async command(...args) {
      await baseTransport.pause(REQUEST_LATENCY_MS);
      const reply = server.command(...args.map(String));
      if (reply instanceof Error) throw new Error(reply.message);
      return reply;
    },
    async close() {
      handlersByOrigin.delete(url);
      if (handlersByOrigin.size === 0) globalThis.fetch = platformFetch;
      stopVirtualTime();
    },
  };
}

const virtualFetch: typeof fetch = async (input, init) => {
  const request = await readRequest(input, init);
  const { origin } = new URL(request.url);
  const handleGatewayRequest = handlersByOrigin.get(origin);
  if (!handleGatewayRequest) throw new TypeError(`fetch failed: there is no ${origin} under virtual time`);
  const { signal } = request;
  signal?.throwIfAborted();
  return new Promise((resolve, reject) => {
    signal?.addEventListener("abort", () => reject(signal.reason), { once: true });
    handleGatewayRequest(request).then(resolve, reject);
  });
};

/** Handles an authenticated request. */
async function handleRequest(
  server: SimulatedServer,
  faults: FaultRegistry,
  request: BufferedRequest,
): Promise<Response> {
  const path = decodeURIComponent(new URL(request.url).pathname);
  const [, channel] = /^\/subscribe\/(.+)$/s.exec(path) ?? [];
  const faultRequest: FaultRequest = {
    path,
    commands: channel === undefined ? request.commands.map((args) => [...args]) : [["SUBSCRIBE", channel]],
  };
  const matchedFaults = faults.take(() => faultRequest, channel !== undefined);
  const transport = { ...baseTransport, flushScripts: async () => server.command("SCRIPT", "FLUSH") };
  const execute = async () => {
    if (channel === undefined) {
      const result = await server.execute(request, faults.inScripts(path));
      return new Response(result?.body ?? "", { status: result?.status ?? 503, headers: JSON_HEADERS });
    }
    await baseTransport.pause(STREAM_OPEN_LATENCY_MS);
    const { response, cut } = subscribe(server, faults, channel, faultRequest, request.signal);
    const cutStreamFault = matchedFaults.find(({ action }) => action === "cut-stream");
    if (cutStreamFault) setTimeout(cut, cutStreamFault.delayMs ?? 0);
    return response;
  };
  const response = await runWithFaults(matchedFaults, transport, execute, (response) => response);
  await baseTransport.pause(faults.replyMs);
  return response;
}

/** Opens an event stream. `cut` simulates a network failure. */
function subscribe(
  server: SimulatedServer,
  faults: FaultRegistry,
  channel: string,
  request: FaultRequest,
  signal: AbortSignal | null,
): { readonly response: Response; cut(): void } {
  let isOpen = true;
  const endStream = (error?: unknown) => {
    if (!isOpen) return;
    isOpen = false;
    if (error !== undefined) stream.fail(error);
    unregister();
    setTimeout(() => unsubscribe?.(), DISCONNECT_DELAY_MS);
  };
  const cut = () => endStream(new TypeError("terminated"));
  const unregister = faults.register({ request, cut });
  const stream = openEventStream(channel, () => endStream());
  const send = async (message: string) => {
    await baseTransport.pause(faults.replyMs);
    if (isOpen) stream.line(`message,${channel},${message}`);
  };
  const unsubscribe = server.subscribe(channel, send, cut);
  signal?.addEventListener("abort", () => endStream(signal.reason), { once: true });
  return { response: stream.response, cut };
}
