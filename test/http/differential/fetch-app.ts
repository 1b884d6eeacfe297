import { openAsBlob } from "node:fs";
import type { RequestListener } from "node:http";
import { ReadableStream } from "node:stream/web";
import { getRequestListener } from "@hono/node-server";
import { type Context, type Handler, Hono, type MiddlewareHandler } from "hono";
import { cors } from "hono/cors";
import { HTTPException } from "hono/http-exception";
import { errorStatusOf } from "./random-handler-behaviors.ts";
import { ScenarioState } from "./state-shared-with-handler.ts";

export type Fetch = (request: Request) => Promise<Response>;

const scenarioOf = ({ headers }: Request) => ScenarioState.of(headers.get("x-scene"));

async function respond(scenario: ScenarioState): Promise<Response> {
  const { reply, status, header } = scenario.plan;
  if (reply === "thrown") throw new Error("no");
  if (reply === "HTTP error") {
    const body = scenario.plan.bytes === 2 ? { message: "no" } : { res: new Response(scenario.text) };
    throw new HTTPException(errorStatusOf(scenario.plan) as 429, body);
  }
  const init = { status, headers: [[...header]] as [string, string][] };
  if (reply === "value") return Response.json(scenario.text, init);
  if (reply === "bare") return new Response(scenario.text, init);
  if (reply === "empty") return new Response(null, init);
  if (reply === "file") return new Response(await openAsBlob(scenario.file), init);
  return new Response(ReadableStream.from(scenario.parts()) as BodyInit, init);
}

function handler(request: Request): Promise<Response> {
  const scenario = scenarioOf(request);
  return new Promise(
    (resolve, reject) => void scenario.work(() => respond(scenario).then(resolve, reject), reject),
  );
}

/** Copies the response, as middleware does to change its headers. */
async function copyResponse(inner: Fetch, request: Request): Promise<Response> {
  const response = await inner(request);
  return new Response(response.body, response);
}

export interface Wrappers {
  /** Wraps the handler, and also the app if the plan has `another wrapper`. */
  readonly wrap?: (handler: Fetch) => Fetch;
  readonly middleware?: MiddlewareHandler;
  readonly wrapRoute?: (handler: (c: Context) => Promise<Response>) => Handler;
}

export function fetchApp({
  wrap = (unwrapped) => unwrapped,
  middleware = (_, next) => next(),
  wrapRoute = (unwrapped) => unwrapped,
}: Wrappers): RequestListener {
  const route = wrap(handler);
  const app = new Hono()
    .use(async (c, next) => {
      await scenarioOf(c.req.raw).reach("before the handler");
      return scenarioOf(c.req.raw).plan.around === "cors" ? cors()(c, next) : next();
    })
    .post(
      "/",
      middleware,
      wrapRoute(({ req: { raw } }) =>
        scenarioOf(raw).plan.around === "rewriting" ? copyResponse(route, raw) : route(raw),
      ),
    );
  const wrappedOnce: Fetch = async (request) => app.fetch(request);
  const wrappedTwice = wrap(wrappedOnce);
  return getRequestListener(
    (request) =>
      (scenarioOf(request).plan.around === "another wrapper" ? wrappedTwice : wrappedOnce)(request),
    // The adapter's own `Response` class would mask the behavior of Node's.
    { overrideGlobalObjects: false },
  );
}
