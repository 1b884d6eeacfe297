import type { Context, Next } from "hono";
import { isTaken } from "./body-end.ts";
import { onResponse, replaceMethod } from "./context-writes.ts";
import { followStatusCalls, readOwnStatus, useUpStatus } from "./late-status.ts";

// After a timeout, the handler shares its context with the response sent to the client. Builders such as `c.json()`
// copy that response's headers, so the handler's response would inherit the timeout's content type, encoding, or
// Retry-After. To prevent this, builders use a separate context while a step is still running after a timeout.

const BUILDERS = ["newResponse", "body", "text", "json", "html"] as const;
/** Headers specific to one response. Others, such as CORS headers, apply to any response to the request. */
const OF_ONE_RESPONSE = /^(content-.*|transfer-encoding|retry-after|etag|cache-control|link|location)$/;

type Builder = (...args: unknown[]) => Response | Promise<Response>;
type HeaderArgs = [name: string, value?: string, options?: { readonly append?: boolean }];

interface Work {
  /** True while a running step hasn't called `next` yet, and while `onError` is handling that step's error. */
  isGoingOn: boolean;
  /** Headers set before any response. */
  early: Headers;
  /** `c.header()` calls since the latest response. */
  readonly lateCalls: HeaderArgs[];
}

const works = new WeakMap<Context, Work>();

/** Avoids reading `c.res`, which would create a response and change how Hono merges headers. */
export function readHeaders(c: Context): Headers {
  return new Headers(c.newResponse(null, 200).headers);
}

export async function runWithOwnHeaders(
  c: Context,
  run: (next: Next) => unknown,
  next: Next,
): Promise<unknown> {
  const work = separateHeaders(c);
  let hasPassedOn = false;
  if (!c.finalized) work.early = readHeaders(c);
  work.isGoingOn = true;
  try {
    const result = await run(() => {
      hasPassedOn = true;
      work.isGoingOn = false;
      return next();
    });
    if (!hasPassedOn) work.isGoingOn = false;
    return result;
  } catch (error) {
    if (hasPassedOn) throw error;
    const stop = onResponse(c, () => {
      work.isGoingOn = false;
      stop();
    });
    throw error;
  }
}

/** Call before any steps run. */
export function separateHeaders(c: Context): Work {
  const known = works.get(c);
  if (known) return known;
  const work: Work = { isGoingOn: false, early: readHeaders(c), lateCalls: [] };
  works.set(c, work);
  followHeaderCalls(c, work);
  followStatusCalls(c);
  replaceBuilders(c, work);
  return work;
}

function followHeaderCalls(c: Context, work: Work): void {
  const { header, error: errorBefore } = c;
  replaceMethod(c, "header", (...args: HeaderArgs) => {
    const isLate = c.finalized || c.error !== errorBefore;
    if (isLate) work.lateCalls.push(args);
    else setHeader(work.early, ...args);
    // `c.header()` would copy the response, and copying throws while the response is being sent. In Hono 4.13.0 and
    // earlier, it also throws afterward.
    if (c.finalized && isTaken(c.res)) setHeader(c.res.headers, ...args);
    else header(...args);
  });
  // Forget the calls that belong to this response. Wait a microtask first, because middleware that replaces the
  // response, such as compression, may set its headers immediately afterward.
  onResponse(c, () => queueMicrotask(() => work.lateCalls.splice(0)));
}

function replaceBuilders(c: Context, work: Work): void {
  const newResponse = c.newResponse as (body: null) => Response;
  /** Maps each separately built response to the status it would have on the shared context. */
  const builtApart = new WeakMap<Response, number>();
  for (const name of BUILDERS) {
    const build = c[name] as Builder;
    replaceMethod(c, name, (...args: unknown[]) => {
      if (!(c.finalized && work.isGoingOn)) return build(...args);
      const shared = newResponse(null);
      function note(response: Response): Response {
        builtApart.set(response, statusIn(args[1]) ?? shared.status);
        // This may never become `c.res`, because Hono drops a second timeout's response.
        useUpStatus(c, response);
        return response;
      }
      const built = (createOwnContext(c, shared, work)[name] as Builder)(...args);
      return built instanceof Promise ? built.then(note) : note(built);
    });
  }
  // Other middleware may also call a builder while the separate context is in use. If that middleware's response
  // replaces `c.res`, give the response the status and content type that it would have had on the shared context. Hono
  // doesn't merge the content type itself.
  onResponse(c, (response) => {
    const status = builtApart.get(response);
    if (status === undefined || !c.finalized) return response;
    const type = c.res.headers.get("content-type");
    if (type !== null && !response.headers.has("content-type")) response.headers.set("content-type", type);
    if (status === response.status) return response;
    return new Response(response.body, { status, headers: new Headers(response.headers) });
  });
}

/** @param init - A builder's second argument. */
function statusIn(init: unknown): number | undefined {
  return typeof init === "number" ? init : (init as ResponseInit | undefined)?.status;
}

/** @param shared - An empty response with the shared context's headers. */
function createOwnContext(c: Context, shared: Response, { early, lateCalls }: Work): Context {
  const own = new Headers(early);
  for (const args of lateCalls) setHeader(own, ...args);
  const headers = [
    ...[...shared.headers].filter(([name]) => !OF_ONE_RESPONSE.test(name)),
    ...[...own].filter(([name]) => OF_ONE_RESPONSE.test(name)),
  ];
  // The app may use a different copy of Hono.
  const context = new (c.constructor as new (request: Request) => Context)(c.req.raw);
  context.status(readOwnStatus(c) as 200);
  context.res = new Response(null, { headers });
  return context;
}

function setHeader(headers: Headers, ...[name, value, options]: HeaderArgs): void {
  if (value === undefined) headers.delete(name);
  else if (options?.append) headers.append(name, value);
  else headers.set(name, value);
}
