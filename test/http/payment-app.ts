import { getRequestListener } from "@hono/node-server";
import { type Context, type ExecutionContext, Hono, type MiddlewareHandler } from "hono";
import { onTestFinished } from "vitest";
import { faultyFetch } from "../../packages/dev/testing/index.ts";
import { restStore, type Store } from "../../packages/sdk/core/index.ts";
import {
  type IdempotencyOptions,
  type IdempotentRun,
  idempotency,
} from "../../packages/sdk/http/hono/index.ts";
import { gate } from "../support/event-order.ts";
import { type Fixture, TOKEN } from "../support/fixture.ts";
import { type RunningServer, serve } from "../support/http-server.ts";

type RouteHandler = (c: Context, run: IdempotentRun | undefined) => Response | Promise<Response>;

/** A payment app. Multiple apps share a database. */
export interface App {
  /** The default idempotency key. */
  readonly key: string;
  /** Handler runs across all apps that share this counter. */
  readonly runs: { count: number };
  readonly network: ReturnType<typeof faultyFetch>;
  readonly hono: Hono;
  send(request?: RequestSpec, context?: ExecutionContext): Promise<Response>;
}

export interface RequestSpec {
  readonly method?: string;
  readonly path?: string;
  /** `null` omits the key. */
  readonly key?: string | null;
  readonly user?: string;
  readonly body?: BodyInit;
  readonly headers?: Record<string, string>;
  readonly signal?: AbortSignal;
}

export interface AppOptions {
  readonly work?: RouteHandler;
  readonly runs?: { count: number };
  readonly options?: Partial<Omit<Extract<IdempotencyOptions, { store: unknown }>, "store">>;
  /** The route's middleware. Default: only `guard`. */
  readonly around?: (guard: MiddlewareHandler) => readonly MiddlewareHandler[];
}

/** A `scope` function for Hono. */
export const byToken = (c: Context) => c.req.header("authorization");

/** The default handler. `createPaymentApp` adds the run number in `x-run` to distinguish replays from new runs. */
const pay: RouteHandler = (c) =>
  c.json({ paid: true }, 201, { location: "/payments/1", "set-cookie": "session=secret" });

export function createPaymentApp(
  { gateway }: Fixture,
  { work = pay, runs = { count: 0 }, options = {}, around = (guard) => [guard] }: AppOptions = {},
): App {
  const network = faultyFetch();
  const defaultKey = `"${crypto.randomUUID()}"`;
  const store: Store = restStore({ url: gateway.url, token: TOKEN, fetch: network.fetch, timeoutMs: 1000 });
  const hono = new Hono();
  const middleware = around(idempotency({ store, scope: byToken, ...options }) as MiddlewareHandler);
  hono.all("*", ...(middleware as [MiddlewareHandler]), async (c) => {
    runs.count++;
    const response = await work(c, c.get("idempotency" as never) as IdempotentRun | undefined);
    response.headers.set("x-run", String(runs.count));
    return response;
  });
  return {
    key: defaultKey,
    runs,
    network,
    hono,
    async send({ headers, signal, ...request } = {}, context) {
      const { method = "POST", path = "/payments", key = defaultKey, user = "ann", body = "{}" } = request;
      const init = {
        method,
        headers: {
          authorization: `Bearer ${user}`,
          "content-type": "application/json",
          ...(key !== null && { "idempotency-key": key }),
          ...headers,
        },
        ...(method !== "GET" && method !== "HEAD" && { body }),
        ...(signal && { signal }),
      };
      return hono.request(`http://app${path}`, init, {}, context);
    },
  };
}

/** @hono/node-server replaces the global `Request` and `Response`, which later tests must not inherit. */
export function serveApp(
  app: Hono,
  options: { readonly overrideGlobalObjects?: boolean } = {},
): Promise<RunningServer> {
  const originalGlobals = { Request: { value: Request }, Response: { value: Response } };
  onTestFinished(() => void Object.defineProperties(globalThis, originalGlobals));
  return serve(getRequestListener(app.fetch, options));
}

/** Headers for a request from Ann, with a new key by default. */
export const headersForAnn = (key: string = crypto.randomUUID()) => ({
  authorization: "Bearer ann",
  "content-type": "application/json",
  "idempotency-key": key,
});

/** Summarizes an error response, such as `409 in-progress, retry after 5 s`. */
export async function summarizeError(response: Response): Promise<string> {
  const { code } = (await response.json()) as { code: string };
  const retryAfter = response.headers.get("retry-after");
  return `${response.status} ${code}${retryAfter === null ? "" : `, retry after ${retryAfter} s`}`;
}

/** Summarizes a response as its status and its body or problem code, such as `201 paid (replayed)`. */
export async function summarize(response: Response): Promise<string> {
  const isProblem = response.headers.get("content-type") === "application/problem+json";
  const summary = `${response.status} ${isProblem ? (await response.json()).code : await response.text()}`;
  return response.headers.has("idempotent-replayed") ? `${summary} (replayed)` : summary;
}

export type Route = (request: Request) => Response | Promise<Response>;

/** Returns a function that posts to `/pay`, always with the same key, and summarizes the response. */
export function callerOf(route: Route): (init?: RequestInit) => Promise<string> {
  const headers = headersForAnn();
  return async (init = {}) => {
    const request = { method: "POST", ...init, headers: { ...headers, ...init.headers } };
    return summarize(await route(new Request("http://app/pay", request)));
  };
}

/** Creates an app whose handler is blocked mid-request until the test calls `open`. */
export async function busyApp(
  fixture: Fixture,
  { work = (c) => c.text("done"), ...options }: AppOptions = {},
  request?: RequestSpec,
): Promise<App & { readonly first: Promise<Response>; open(): void }> {
  const [started, mayFinish] = [gate(), gate()];
  const app = createPaymentApp(fixture, {
    ...options,
    work: async (c, run) => {
      started.open();
      await mayFinish.opened;
      return work(c, run);
    },
  });
  const first = app.send(request);
  await started.opened;
  return { ...app, first, open: mayFinish.open };
}
