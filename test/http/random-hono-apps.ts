import fc from "fast-check";
import { type Context, type Handler, Hono, type MiddlewareHandler } from "hono";
import { every } from "hono/combine";
import { HTTPException } from "hono/http-exception";
import { stream, streamText } from "hono/streaming";
import { timeout } from "hono/timeout";
import { validator } from "hono/validator";
import type { Store } from "../../packages/sdk/core/index.ts";
import { lockRoute } from "../../packages/sdk/http/hono/index.ts";
import { headersForAnn } from "./payment-app.ts";

// Generates random apps, sends each one the same request repeatedly, and counts what the handler does.

const pause = (ms: number) => new Promise<void>((resolve) => setTimeout(resolve, ms));
export const TIMEOUT_MS = 150;

const answer = fc.record({
  status: fc.constantFrom(200, 201, 202, 303, 400, 401, 404, 408, 409, 429, 500, 503, 504),
  retryAfter: fc.boolean(),
});
type Answer = { readonly status: number; readonly retryAfter: boolean };
const headersOf = ({ retryAfter }: Answer): Record<string, string> =>
  retryAfter ? { "retry-after": "1" } : {};
const responseOf = (given: Answer) =>
  new Response("other", { status: given.status, headers: headersOf(given) });
const exceptionOf = (given: Answer) => new HTTPException(given.status as 500, { res: responseOf(given) });
/** Sets the status on the context, where a later response may inherit it. */
function respondWithStatus(c: Context, given: Answer): Response {
  c.status(given.status as 500);
  if (given.retryAfter) c.header("retry-after", "1");
  return c.json("other");
}
/** Usually a status that would release the key if it were mistaken for the handler's. */
const errorAnswer = fc.oneof(
  answer.filter(({ status }) => status >= 400),
  fc.constant({ status: 408, retryAfter: false }),
);

/** Third-party middleware, keyed by behavior. */
const OTHERS = {
  timeout: (given) => timeout(TIMEOUT_MS, () => exceptionOf(given)),
  "a race": (given) => (_, next) => Promise.race([next(), pause(TIMEOUT_MS).then(() => responseOf(given))]),
  "a race with c.status": (given) => async (c, next) => {
    const isTimeUp = await Promise.race([next().then(() => false), pause(TIMEOUT_MS).then(() => true)]);
    return isTimeUp ? respondWithStatus(c, given) : undefined;
  },
  validator: () => validator("json", (value) => value) as MiddlewareHandler,
  "slow before": () => (_, next) => pause(100).then(next),
  "slow after": () => (_, next) => next().then(() => pause(100)),
  "audit log": () => async (c, next) => {
    await next();
    if (c.finalized) void c.res.status;
  },
  "sets Retry-After": () => (c, next) => {
    c.header("retry-after", "1");
    return next();
  },
  "adds Retry-After afterwards": () => async (c, next) => {
    await next();
    if (c.finalized) c.res.headers.set("retry-after", "1");
  },
  "throws after": (given) => (_, next) => next().then(() => Promise.reject(exceptionOf(given))),
  "replaces the response": (given) => async (c, next) => {
    await next();
    c.res = responseOf(given);
  },
} satisfies Record<string, (given: Answer) => MiddlewareHandler>;

const others = fc.array(
  fc.record({
    kind: fc.constantFrom(...(Object.keys(OTHERS) as (keyof typeof OTHERS)[])),
    answer: errorAnswer,
  }),
  { maxLength: 2 },
);
const handlerRun = fc.record({
  answer,
  how: fc.constantFrom(
    "c.json",
    "c.json without a status",
    "c.json without a status",
    "c.status and c.json",
    "new Response",
    "throws",
    "throws an Error",
    "streams",
    "streams in new Response",
    "streams in c.body",
    "streams much, with stream()",
  ),
  durationMs: fc.constantFrom(0, 0, 100, 400, 400, 3500),
  streamMs: fc.constantFrom(300, 3000),
});
export const scene = fc.record({
  before: others,
  between: others,
  after: others,
  shape: fc.constantFrom("plain", "catch-all", "mounted", "combined", "all combined"),
  /** The response from `onError` for errors without a status. */
  onError: errorAnswer,
  onErrorSetsStatus: fc.boolean(),
  callerLeaves: fc.boolean(),
  locked: fc.boolean(),
  lockComesFirst: fc.boolean(),
  lockTimeoutMs: fc.constantFrom(undefined, undefined, TIMEOUT_MS),
  timeoutMs: fc.constantFrom(undefined, undefined, TIMEOUT_MS),
  waitMs: fc.constantFrom(0, 1000),
  runs: fc.array(handlerRun, { minLength: 5, maxLength: 5 }),
  gapsMs: fc.array(fc.constantFrom(0, 50, 200, 700, 4000), { minLength: 2, maxLength: 5 }),
  /** The duration of a middleware with a side effect, which runs just before the handler. */
  debitMs: fc.constantFrom(undefined, undefined, 0, 400),
});
export type Scene = typeof scene extends fc.Arbitrary<infer T> ? T : never;
export type HandlerRun = Scene["runs"][number];

/** Whether the docs say this response releases the key. Only the handler knows what it did. */
function saysNothingWasDone({ answer: { status, retryAfter }, how }: HandlerRun): boolean {
  if (how === "throws an Error" || how === "c.json without a status" || status < 400) return false;
  return retryAfter || [401, 408, 409, 429, 503].includes(status);
}

function respond(
  c: Context,
  { answer: given, how, streamMs }: HandlerRun,
  work: (ms: number) => Promise<void>,
): Response {
  if (how === "throws") throw exceptionOf(given);
  if (how === "throws an Error") throw new Error("broken");
  if (how === "new Response") return responseOf(given);
  if (how === "c.json") return c.json({}, given.status as 200, headersOf(given));
  if (how === "c.json without a status") return c.json({});
  if (how === "c.status and c.json") return respondWithStatus(c, given);
  const init = { status: given.status as 200, headers: headersOf(given) };
  const createBody = () => new ReadableStream({ start: (body) => work(streamMs).then(() => body.close()) });
  if (how === "streams in new Response") return new Response(createBody(), init);
  if (how === "streams in c.body") return c.body(createBody(), init);
  c.status(given.status as 200);
  if (given.retryAfter) c.header("retry-after", "1");
  if (how === "streams")
    return streamText(c, async (body) => void (await Promise.all([body.write("streamed"), work(streamMs)])));
  // Writes more than the middleware buffers, and only after a timeout may have responded.
  return stream(c, async (body) => {
    await work(streamMs);
    for (let part = 0; part < 4; part++) await body.write("x".repeat(40_000));
    await work(100);
  });
}

/**
 * Hono's `next()` resolves to the context. If middleware returns that while the request has no response, Hono uses it
 * as the response instead of reporting an error. A request has none if a race inside `every()` swallows our 504.
 */
function returnOnlyResponses(middleware: MiddlewareHandler): MiddlewareHandler {
  return async (c, next) => {
    const result = await middleware(c, next);
    return result instanceof Response ? result : undefined;
  };
}

function createApp(
  drawn: Scene,
  store: Store,
  name: string,
  { debit, handler }: { readonly debit: MiddlewareHandler; readonly handler: Handler },
  guard: MiddlewareHandler | undefined,
): Hono {
  const create = (list: Scene["before"]) =>
    list.map(({ kind, answer }) => returnOnlyResponses(OTHERS[kind](answer)));
  const limit = drawn.lockTimeoutMs === undefined ? {} : { timeoutMs: drawn.lockTimeoutMs };
  const lock = lockRoute(name, { store, waitMs: drawn.waitMs, maxHoldMs: 10_000 + drawn.waitMs, ...limit });
  const ours = [...(guard ? [guard] : []), ...create(drawn.between), ...(drawn.locked ? [lock] : [])];
  if (drawn.lockComesFirst) ours.reverse();
  const chain = [...ours, ...create(drawn.after)] as MiddlewareHandler[];
  if (drawn.debitMs !== undefined) chain.push(debit);
  function onError(error: Error, c: Context): Response {
    const response = error instanceof HTTPException ? error.getResponse() : responseOf(drawn.onError);
    if (!drawn.onErrorSetsStatus) return response;
    return respondWithStatus(c, { status: response.status, retryAfter: response.headers.has("retry-after") });
  }
  const app = new Hono().onError(onError);
  for (const middleware of create(drawn.before)) app.use(middleware);
  const routes = drawn.shape === "mounted" ? new Hono().onError((error, c) => onError(error, c)) : app;
  const steps = {
    combined: [every(...chain), handler],
    "all combined": [every(...chain, handler as MiddlewareHandler)],
  }[drawn.shape as string] ?? [...chain, handler];
  routes.post("/pay", ...(steps as [Handler]));
  if (drawn.shape === "mounted") app.route("/", routes);
  if (drawn.shape === "catch-all") app.all("*", (c) => c.text("no such page", 404));
  return app;
}

/** Sends the request after each gap, then waits for all handlers to finish. */
export async function play(drawn: Scene, store: Store, guard?: MiddlewareHandler) {
  const seen = { runs: 0, effects: 0, debits: 0, running: 0, mostAtOnce: 0 };
  async function work(ms: number): Promise<void> {
    seen.mostAtOnce = Math.max(seen.mostAtOnce, ++seen.running);
    if (ms > 0) await pause(ms);
    seen.running--;
  }
  let pendingDebits = 0;
  const debit: MiddlewareHandler = async (_, next) => {
    seen.debits++;
    pendingDebits++;
    if (drawn.debitMs) await pause(drawn.debitMs);
    pendingDebits--;
    await next();
  };
  const handler: Handler = async (c) => {
    const run = drawn.runs[seen.runs++] as HandlerRun;
    if (!saysNothingWasDone(run)) seen.effects++;
    await work(run.durationMs);
    return respond(c, run, work);
  };
  const name = crypto.randomUUID();
  const app = createApp(drawn, store, name, { debit, handler }, guard);
  const request = { method: "POST", headers: headersForAnn(), body: "{}" };
  const receive = (response: Response) =>
    (drawn.callerLeaves ? response.body?.cancel() : response.text())?.catch(() => {});
  const sent: Promise<unknown>[] = [];
  for (const gapMs of drawn.gapsMs) {
    await pause(gapMs);
    sent.push(Promise.resolve(app.request("/pay", request)).then(receive));
  }
  await Promise.all(sent);
  // A request that timed out may still be waiting for the lock, and then run its handler.
  await pause(drawn.waitMs);
  do await pause(300);
  while (seen.running > 0 || pendingDebits > 0);
  return { ...seen, name };
}
