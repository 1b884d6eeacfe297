import fc from "fast-check";
import { type Context, type Handler, Hono, type MiddlewareHandler } from "hono";
import { every } from "hono/combine";
import { HTTPException } from "hono/http-exception";
import { stream, streamText } from "hono/streaming";
import { timeout } from "hono/timeout";
import { validator } from "hono/validator";
import { expect, inject, it } from "vitest";
import { createLocks, restStore, type Store } from "../../packages/sdk/core/index.ts";
import { idempotency, lockRoute } from "../../packages/sdk/http/hono/index.ts";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";
import { headersForAnn } from "./payment-app.ts";

// Generates random apps, sends each one the same request repeatedly, and counts what the handler does.

const pause = (ms: number) => new Promise<void>((resolve) => setTimeout(resolve, ms));
const LOCK_AT_MOST_MS = 2000;
const TIMEOUT_MS = 150;
/** Each test takes about ten seconds on an idle machine. */
const TEST_LIMIT_MS = 180_000;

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
const scene = fc.record({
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
});
type Scene = typeof scene extends fc.Arbitrary<infer T> ? T : never;
type HandlerRun = Scene["runs"][number];

const REFUSAL: Scene["onError"] = { status: 408, retryAfter: false };
const SUCCESS: HandlerRun = {
  answer: { status: 200, retryAfter: false },
  how: "c.json",
  durationMs: 0,
  streamMs: 300,
};
const PLAIN_SCENE: Scene = {
  before: [],
  between: [],
  after: [],
  shape: "plain",
  onError: REFUSAL,
  onErrorSetsStatus: false,
  callerLeaves: false,
  locked: false,
  lockComesFirst: false,
  lockTimeoutMs: undefined,
  timeoutMs: undefined,
  waitMs: 0,
  runs: [SUCCESS, SUCCESS],
  gapsMs: [0, 700],
};
/** Scenes that few seeds generate. */
const RARE_SCENES: Scene[] = [
  // A 503 releases the key even without Retry-After.
  { ...PLAIN_SCENE, runs: [{ ...SUCCESS, answer: { status: 503, retryAfter: false } }, SUCCESS] },
  // The handler must not inherit a race's 408 after `timeoutMs` has elapsed too.
  {
    ...PLAIN_SCENE,
    shape: "combined",
    between: [{ kind: "a race with c.status", answer: REFUSAL }],
    lockComesFirst: true,
    timeoutMs: TIMEOUT_MS,
    runs: [{ ...SUCCESS, how: "c.json without a status", durationMs: 400 }, SUCCESS],
  },
  // A race swallows the 504 that `idempotency` throws while it's reading the handler's body.
  {
    ...PLAIN_SCENE,
    shape: "combined",
    before: [{ kind: "slow before", answer: REFUSAL }],
    between: [{ kind: "a race with c.status", answer: REFUSAL }],
    locked: true,
    lockComesFirst: true,
    timeoutMs: TIMEOUT_MS,
    runs: [{ ...SUCCESS, how: "streams much, with stream()", streamMs: 3000 }, SUCCESS],
  },
];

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
  handler: Handler,
  guard: MiddlewareHandler | undefined,
): Hono {
  const create = (list: Scene["before"]) =>
    list.map(({ kind, answer }) => returnOnlyResponses(OTHERS[kind](answer)));
  const limit = drawn.lockTimeoutMs === undefined ? {} : { timeoutMs: drawn.lockTimeoutMs };
  const lock = lockRoute(name, { store, waitMs: drawn.waitMs, maxHoldMs: 10_000, ...limit });
  const ours = [...(guard ? [guard] : []), ...create(drawn.between), ...(drawn.locked ? [lock] : [])];
  if (drawn.lockComesFirst) ours.reverse();
  const chain = [...ours, ...create(drawn.after)] as MiddlewareHandler[];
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
async function play(drawn: Scene, store: Store, guard?: MiddlewareHandler) {
  const seen = { runs: 0, effects: 0, running: 0, mostAtOnce: 0 };
  async function work(ms: number): Promise<void> {
    seen.mostAtOnce = Math.max(seen.mostAtOnce, ++seen.running);
    if (ms > 0) await pause(ms);
    seen.running--;
  }
  const handler: Handler = async (c) => {
    const run = drawn.runs[seen.runs++] as HandlerRun;
    if (!saysNothingWasDone(run)) seen.effects++;
    await work(run.durationMs);
    return respond(c, run, work);
  };
  const name = crypto.randomUUID();
  const app = createApp(drawn, store, name, handler, guard);
  const request = { method: "POST", headers: headersForAnn(), body: "{}" };
  const receive = (response: Response) =>
    (drawn.callerLeaves ? response.body?.cancel() : response.text())?.catch(() => {});
  const sent: Promise<unknown>[] = [];
  for (const gapMs of drawn.gapsMs) {
    await pause(gapMs);
    sent.push(Promise.resolve(app.request("/pay", request)).then(receive));
  }
  await Promise.all(sent);
  do await pause(300);
  while (seen.running > 0);
  return { ...seen, name };
}

onEveryEngine("idempotency() and lockRoute() in randomly generated Hono apps", (fixture) => {
  const store = () => restStore({ url: fixture.gateway.url, token: TOKEN });
  // Each scenario takes several seconds.
  const numRuns = inject("time") === "virtual" ? 150 : 4;
  /** Inside one `every()`, a middleware's response is indistinguishable from the handler's unless it's thrown. */
  const canBeFollowed = ({ shape, between, after }: Scene) =>
    shape !== "all combined" ||
    [...between, ...after].every(({ kind }) => ["timeout", "validator", "audit log"].includes(kind));

  /** Inside one `every()`, a late stream is invisible if an upstream timeout returns instead of throwing. */
  const hidesLateStream = ({ shape, before }: Scene) =>
    shape === "all combined" && before.some(({ kind }) => kind.startsWith("a race"));

  /** Excludes apps where upstream middleware can drop a stream unread, which may hold the lock for `maxHoldMs`. */
  function showsEveryEnd({ shape, before, between, after }: Scene): boolean {
    const mayDrop = ["replaces the response", "throws after", "slow after"];
    return (
      !shape.includes("combined") &&
      [...before, ...between].every(({ kind }) => !mayDrop.includes(kind)) &&
      [...before, ...between, ...after].every(({ kind }) => !kind.startsWith("a race"))
    );
  }

  function createGuard(
    { waitMs, timeoutMs }: Scene,
    scope: () => string,
    lockAtMostForMs = LOCK_AT_MOST_MS,
  ): MiddlewareHandler {
    const limits = { waitMs, lockAtMostForMs, ...(timeoutMs && { timeoutMs }) };
    return idempotency({ store: store(), scope, ...limits }) as MiddlewareHandler;
  }

  it("the handler runs at most once per key, not counting runs whose response indicates that no work was done", {
    timeout: TEST_LIMIT_MS,
  }, async () => {
    let repeated = 0;
    const property = fc.asyncProperty(scene.filter(canBeFollowed), async (drawn) => {
      const { runs, effects } = await play(
        drawn,
        store(),
        createGuard(drawn, () => "ann"),
      );
      expect(effects).toBeLessThanOrEqual(1);
      if (runs > 1) repeated++;
    });
    const examples = RARE_SCENES.map((drawn): [Scene] => [drawn]);
    await fc.assert(property, { numRuns: numRuns + examples.length, examples });
    // Check that keys get released, because never rerunning the handler would also pass.
    expect(repeated).toBeGreaterThanOrEqual(Math.floor(numRuns / 20));
  });

  it("lockRoute runs one handler at a time", { timeout: TEST_LIMIT_MS }, async () => {
    const scenes = scene.filter((drawn) => canBeFollowed(drawn) && !hidesLateStream(drawn));
    const property = fc.asyncProperty(scenes, fc.boolean(), async (drawn, hasKeys) => {
      // Each request gets its own scope, so only the lock prevents overlap.
      const guard = hasKeys ? createGuard(drawn, () => crypto.randomUUID()) : undefined;
      const { mostAtOnce } = await play({ ...drawn, locked: true }, store(), guard);
      expect(mostAtOnce).toBeLessThanOrEqual(1);
    });
    await fc.assert(property, { numRuns });
  });

  it("lockRoute releases the lock after the handler finishes", { timeout: TEST_LIMIT_MS }, async () => {
    const scenes = scene.filter(showsEveryEnd);
    const property = fc.asyncProperty(scenes, fc.boolean(), async (drawn, hasKeys) => {
      // Raise `lockAtMostForMs`, because a stream canceled at that limit has no observable end.
      const guard = hasKeys ? createGuard(drawn, () => crypto.randomUUID(), 60_000) : undefined;
      const { name } = await play({ ...drawn, locked: true }, store(), guard);
      const lease = await createLocks({ store: store() }).acquire(name, { waitMs: 2000 });
      await lease.release();
    });
    await fc.assert(property, { numRuns });
  });
});
