import { invalid } from "../../../core/errors.ts";
import type { CloudflareContext } from "../await-wait-until-promises.ts";

/** The part of Hono's `Context` that `withQStash` needs. */
export interface HonoContext {
  readonly req: { readonly raw: Request; arrayBuffer(): Promise<ArrayBuffer> };
}

/** A Worker's bindings, and the context that keeps it alive after the response. */
interface WorkerContext {
  readonly env: object;
  readonly ctx: CloudflareContext;
  /** Set if the handler reads `ctx` from Hono's `c.executionCtx`. */
  readonly honoContext?: object;
}

export interface IncomingRequest {
  readonly request: Request;
  readonly worker: WorkerContext | undefined;
  /** Reads the raw body and leaves it readable for the handler. */
  readBody(): Promise<ArrayBuffer>;
  /** Returns the response in Hono's `c.res`, if the handler or a later middleware has set it. */
  readResponse?(): unknown;
  /** Once `c.res` is set, Hono ignores a returned response. */
  replaceResponse?(response: Response): void;
}

/** @throws HoldfastError `invalid-argument` unless the first argument is a `Request` or Hono's context. */
export function readIncomingRequest([requestOrContext, env, ctx]: readonly unknown[]): IncomingRequest {
  if (isRequest(requestOrContext))
    return {
      request: requestOrContext,
      worker: findWorkerContext(env, ctx),
      readBody: () => copyBody(requestOrContext),
    };
  const { req } = Object(requestOrContext) as Partial<HonoContext>;
  if (!isRequest(req?.raw))
    throw invalid(
      "withQStash needs a Request or Hono's context, because QStash signs the raw body. In another framework, call " +
        "the route with a Request and send the Response that it returns.",
    );
  // Hono caches a body that a middleware has already read.
  const readBody = () => (req.raw.bodyUsed ? req.arrayBuffer() : copyBody(req.raw));
  const c = requestOrContext as { readonly finalized?: boolean; res?: unknown };
  const readResponse = () => (c.finalized ? c.res : undefined);
  return {
    request: req.raw,
    worker: findHonoWorkerContext(requestOrContext as object),
    readBody,
    readResponse,
    replaceResponse(response) {
      if (!c.finalized) return;
      // Otherwise, Hono would copy the old headers.
      c.res = undefined;
      c.res = response;
    },
  };
}

function isRequest(value: unknown): value is Request {
  return typeof Object(value).clone === "function";
}

function copyBody(request: Request): Promise<ArrayBuffer> {
  if (request.bodyUsed)
    throw invalid(
      "withQStash can't verify the signature, because the request's body was already read. Read it inside the " +
        "handler, or read request.clone() instead.",
    );
  return request.clone().arrayBuffer();
}

function findWorkerContext(env: unknown, ctx: unknown): WorkerContext | undefined {
  if (typeof Object(ctx).waitUntil !== "function") return undefined;
  return { env: env as object, ctx: ctx as CloudflareContext };
}

function findHonoWorkerContext(c: {
  readonly env?: unknown;
  readonly executionCtx?: unknown;
}): WorkerContext | undefined {
  try {
    const worker = findWorkerContext(c.env, c.executionCtx);
    return worker && { ...worker, honoContext: c };
  } catch {
    // Hono's `executionCtx` getter throws outside a Worker.
    return undefined;
  }
}
