import { type FaultRequest, Faults } from "../../../packages/dev/gateway/execution/faults.ts";
import { disturb } from "../../../packages/dev/gateway/execution/inject-fault.ts";
import type { Gateway } from "../../../packages/dev/gateway/index.ts";
import { fetchWire } from "../../../packages/dev/testing/fetch-faults.ts";
import { type ReadRequest, readRequest } from "../../../packages/dev/testing/fetch-request.ts";
import { type SimulatedServer, startServer } from "../../../packages/dev/testing/simulation/server.ts";
import { openEventStream } from "../../../packages/dev/testing/simulation/streams.ts";
import { platformTime, startVirtualTime } from "./time.ts";

/** The parts of a gateway that lock tests use. */
export type LockGateway = Pick<Gateway, "url" | "faults" | "engine" | "command" | "close">;

/** Client-to-server latency. Responses have no latency. */
const WAY_MS = 1;
/** A stream opens its own connection to the engine, which takes longer than a command. */
const OPENING_MS = 5;
/** How long the server takes to notice a client disconnect. */
const NOTICED_AFTER_MS = 1;

const JSON_TYPE = { "content-type": "application/json" };
const fetching = fetchWire({ setTimeout: (fn, ms) => setTimeout(fn, ms) });
const gateways = new Map<string, (request: ReadRequest) => Promise<Response>>();
const platformFetch = globalThis.fetch;
let started = 0;

/**
 * Starts a socketless gateway backed by the simulation server, under virtual time. It supports fault injection. Until
 * it's closed, `fetch` can only reach virtual gateways.
 */
export async function startVirtualGateway(token: string): Promise<LockGateway> {
  const stopTime = startVirtualTime();
  const url = `http://redis-${++started}.virtual`;
  const server = await startServer(platformTime);
  const faults = new Faults(true, 0);
  gateways.set(url, async (request) => {
    await fetching.pause(WAY_MS + faults.requestMs);
    const sent = new Headers(request.resend.headers).get("authorization");
    return sent === `Bearer ${token}`
      ? answer(server, faults, request)
      : fetching.fail(401, "Unauthorized", {});
  });
  globalThis.fetch = virtualFetch;
  return {
    url,
    faults,
    engine: { kind: "embedded", restart: async () => server.restart(0, "lost") },
    async command(...args) {
      await fetching.pause(WAY_MS);
      const reply = server.command(...args.map(String));
      if (reply instanceof Error) throw new Error(reply.message);
      return reply;
    },
    async close() {
      gateways.delete(url);
      if (gateways.size === 0) globalThis.fetch = platformFetch;
      stopTime();
    },
  };
}

const virtualFetch: typeof fetch = async (input, init) => {
  const request = await readRequest(input, init);
  const { origin } = new URL(request.url);
  const gateway = gateways.get(origin);
  if (!gateway) throw new TypeError(`fetch failed: there is no ${origin} under virtual time`);
  const { signal } = request;
  signal?.throwIfAborted();
  return new Promise((resolve, reject) => {
    signal?.addEventListener("abort", () => reject(signal.reason), { once: true });
    gateway(request).then(resolve, reject);
  });
};

/** Handles an authenticated request. */
async function answer(server: SimulatedServer, faults: Faults, request: ReadRequest): Promise<Response> {
  const path = decodeURIComponent(new URL(request.url).pathname);
  const [, channel] = /^\/subscribe\/(.+)$/s.exec(path) ?? [];
  const seen: FaultRequest = {
    path,
    commands: channel === undefined ? request.commands.map((args) => [...args]) : [["SUBSCRIBE", channel]],
  };
  const hits = faults.take(() => seen, channel !== undefined);
  const wire = { ...fetching, flushScripts: async () => server.command("SCRIPT", "FLUSH") };
  const execute = async () => {
    if (channel === undefined) {
      const answered = await server.execute(request, faults.inScripts(path));
      return new Response(answered?.body ?? "", { status: answered?.status ?? 503, headers: JSON_TYPE });
    }
    await fetching.pause(OPENING_MS);
    const { response, cut } = subscribe(server, faults, channel, seen, request.signal);
    const late = hits.find(({ action }) => action === "cut-stream");
    if (late) setTimeout(cut, late.delayMs ?? 0);
    return response;
  };
  const response = await disturb(hits, wire, execute, (response) => response);
  await fetching.pause(faults.replyMs);
  return response;
}

/** Opens an event stream. `cut` simulates a network failure. */
function subscribe(
  server: SimulatedServer,
  faults: Faults,
  channel: string,
  request: FaultRequest,
  signal: AbortSignal | null,
): { readonly response: Response; cut(): void } {
  let open = true;
  const end = (error?: unknown) => {
    if (!open) return;
    open = false;
    if (error !== undefined) stream.fail(error);
    forget();
    setTimeout(() => leave?.(), NOTICED_AFTER_MS);
  };
  const cut = () => end(new TypeError("terminated"));
  const forget = faults.register({ request, cut });
  const stream = openEventStream(channel, () => end());
  const send = async (message: string) => {
    await fetching.pause(faults.replyMs);
    if (open) stream.line(`message,${channel},${message}`);
  };
  const leave = server.subscribe(channel, send, cut);
  signal?.addEventListener("abort", () => end(signal.reason), { once: true });
  return { response: stream.response, cut };
}
