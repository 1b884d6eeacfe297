import { openAsBlob } from "node:fs";
import type { RequestListener } from "node:http";
import { ReadableStream } from "node:stream/web";
import { getRequestListener } from "@hono/node-server";
import { Hono, type MiddlewareHandler } from "hono";
import { cors } from "hono/cors";
import { HTTPException } from "hono/http-exception";
import { errorStatusOf } from "./plan.ts";
import { Scene } from "./shared-state.ts";

export type Fetch = (request: Request) => Promise<Response>;

const sceneOf = ({ headers }: Request) => Scene.of(headers.get("x-scene"));

async function respond(scene: Scene): Promise<Response> {
  const { reply, status, header } = scene.plan;
  if (reply === "thrown") throw new Error("no");
  if (reply === "HTTP error") {
    const body = scene.plan.bytes === 2 ? { message: "no" } : { res: new Response(scene.text) };
    throw new HTTPException(errorStatusOf(scene.plan) as 429, body);
  }
  const init = { status, headers: [[...header]] as [string, string][] };
  if (reply === "value") return Response.json(scene.text, init);
  if (reply === "bare") return new Response(scene.text, init);
  if (reply === "empty") return new Response(null, init);
  if (reply === "file") return new Response(await openAsBlob(scene.file), init);
  return new Response(ReadableStream.from(scene.parts()) as BodyInit, init);
}

function handler(request: Request): Promise<Response> {
  const scene = sceneOf(request);
  return new Promise(
    (resolve, reject) => void scene.work(() => respond(scene).then(resolve, reject), reject),
  );
}

/** Copies the response, as middleware does to change its headers. */
async function copying(inner: Fetch, request: Request): Promise<Response> {
  const response = await inner(request);
  return new Response(response.body, response);
}

export interface Wrappers {
  /** Wraps the handler, and also the app if the plan has `another wrapper`. */
  readonly wrap?: (handler: Fetch) => Fetch;
  readonly middleware?: MiddlewareHandler;
}

export function fetchApp({
  wrap = (same) => same,
  middleware = (_, next) => next(),
}: Wrappers): RequestListener {
  const route = wrap(handler);
  const app = new Hono()
    .use(async (c, next) => {
      await sceneOf(c.req.raw).reach("before the handler");
      return sceneOf(c.req.raw).plan.around === "cors" ? cors()(c, next) : next();
    })
    .post("/", middleware, ({ req: { raw } }) =>
      sceneOf(raw).plan.around === "rewriting" ? copying(route, raw) : route(raw),
    );
  const once: Fetch = async (request) => app.fetch(request);
  const twice = wrap(once);
  return getRequestListener(
    (request) => (sceneOf(request).plan.around === "another wrapper" ? twice : once)(request),
    // The adapter's own `Response` class would mask the behavior of Node's.
    { overrideGlobalObjects: false },
  );
}
