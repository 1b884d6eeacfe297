import { env, waitUntil as moduleWaitUntil } from "cloudflare:workers";
import { AsyncLocalStorage } from "node:async_hooks";
import type { ExecutionContext } from "hono";
import { createClient } from "../../../packages/sdk/client/index.ts";
import { restStore } from "../../../packages/sdk/core/index.ts";
import type { DurableObjectStub } from "../../../packages/sdk/stores/durable-object/cloudflare-types.ts";
import { durableObjectStore } from "../../../packages/sdk/stores/durable-object/index.ts";
import { CALLS, type Call, type Connection } from "./calls.ts";
import type { Step, VisitRequest } from "./scenario.ts";

export { HoldfastObject } from "../../../packages/sdk/stores/durable-object/index.ts";

// Runs one of `CALLS` and reports each step to the test, which can pause the request there by not responding.

export interface AppVariables {
  readonly STORE: "Redis" | "a Durable Object";
  readonly CLIENTS: "per-request" | "module-level";
  readonly GATEWAY_URL: string;
  readonly TOKEN: string;
  readonly SERVICE_URL: string;
  readonly KEY: string;
}

interface Binding {
  idFromName(name: string): unknown;
  get(id: unknown): DurableObjectStub;
}

const { STORE, CLIENTS, GATEWAY_URL, TOKEN, SERVICE_URL, KEY, HOLDFAST } = env as AppVariables & {
  readonly HOLDFAST: Binding;
};
const currentVisit = new AsyncLocalStorage<VisitRequest>();

async function report(step: Step): Promise<string> {
  return (await fetch(`${currentVisit.getStore()?.reportUrl}/${step}`)).text();
}

async function reportRoundTrip(send: () => Promise<Response>): Promise<Response> {
  await report("sending");
  const response = await send();
  const isStream = response.status === 101 || response.headers.get("content-type")?.includes("event-stream");
  await report(isStream ? "subscribed" : "replied");
  return response;
}

const reportingFetch: typeof fetch = (url, init) => reportRoundTrip(() => fetch(url, init));
const reportingBinding: Binding = {
  idFromName: (name) => HOLDFAST.idFromName(name),
  get: (id) => ({ fetch: (url, init) => reportRoundTrip(() => HOLDFAST.get(id).fetch(url, init)) }),
};

function createHandler(call: Call, waitUntil: Connection["waitUntil"]): ReturnType<Call["create"]> {
  const store =
    STORE === "Redis"
      ? restStore({ url: GATEWAY_URL, token: TOKEN, fetch: reportingFetch })
      : durableObjectStore(reportingBinding);
  return call.create({
    store,
    waitUntil,
    createClient: (options) =>
      createClient({ ...options, url: SERVICE_URL, token: KEY, fetch: reportingFetch, waitUntil }),
    work: () => report("working"),
  });
}

const moduleLevelHandlers = new Map(
  CLIENTS === "module-level"
    ? Object.values(CALLS).map((call) => [call, createHandler(call, moduleWaitUntil)])
    : [],
);

export default {
  async fetch(request: Request, _env: unknown, ctx: ExecutionContext): Promise<Response> {
    const visit = (await request.json()) as VisitRequest;
    const call = CALLS[visit.call] as Call;
    const handle = moduleLevelHandlers.get(call) ?? createHandler(call, (work) => ctx.waitUntil(work));
    const { signal } = request;
    return new Response(
      await currentVisit.run(visit, () => handle({ ...visit, ctx, signal }).then(() => "served", String)),
    );
  },
};
