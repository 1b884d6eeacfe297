import { type Handler, Hono, type MiddlewareHandler } from "hono";
import { every } from "hono/combine";
import { HTTPException } from "hono/http-exception";
import { mount } from "hono/mount";
import { timeout } from "hono/timeout";
import { idempotency, lockRoute } from "../../../packages/sdk/http/hono/index.ts";
import { idempotent } from "../../../packages/sdk/http/index.ts";
import type { Adapter, Attempt } from "./attempt.ts";
import { type Layer, type Stack, splitAtWrapper } from "./stacks.ts";

type Fetch = (request: Request) => Promise<Response>;

const URL = "http://app/";
const paid = () => new Response("paid", { status: 201 });
const tooSlow = () => new Response("too slow", { status: 503 });
const toErrorResponse = (error: unknown) =>
  error instanceof HTTPException ? error.getResponse() : new Response("failed", { status: 500 });

function honoMiddleware(layer: Layer, stack: Stack, attempt: Attempt): MiddlewareHandler {
  if (layer === "wrapper") return idempotency(attempt.wrapperOptions(stack)) as MiddlewareHandler;
  if (layer === "transaction") return (c, next) => attempt.inTransaction(next, () => !c.error && c.res.ok);
  if (layer === "throwing timeout") return (_, next) => Promise.race([next(), attempt.throwWhenTimeIsUp()]);
  if (layer === "returning timeout") return (_, next) => Promise.race([next(), attempt.timeUp.then(tooSlow)]);
  return timeout(attempt.timeoutMs);
}

function honoHandler(stack: Stack, attempt: Attempt): Handler {
  const pay = () => attempt.work(stack).then(paid);
  return stack.hasLockRoute ? lockRoute("invoice", { store: attempt.store }, pay) : pay;
}

function honoApp(middleware: readonly MiddlewareHandler[], handler?: Handler): Hono {
  const app = new Hono().onError(toErrorResponse);
  for (const step of middleware) app.use(step);
  return handler ? app.post("/", handler) : app;
}

/** `outer` ends with the wrapper. */
type HonoShape = (outer: MiddlewareHandler[], inner: MiddlewareHandler[], handler: Handler) => Hono;

const HONO_SHAPES: Record<string, HonoShape> = {
  flat: (outer, inner, handler) => honoApp([...outer, ...inner], handler),
  "every() around all middleware": (outer, inner, handler) => honoApp([every(...outer, ...inner)], handler),
  "every() after the wrapper": (outer, inner, handler) => honoApp(outer, every(...inner, handler)),
  "route()": (outer, inner, handler) => honoApp(outer).route("/", honoApp(inner, handler)),
  "mount()": (outer, inner, handler) => honoApp(outer).all("/*", mount(honoApp(inner, handler).fetch)),
};

export const honoAdapter: Adapter = {
  timeouts: ["throwing timeout", "returning timeout", "timeout()"],
  shapes: Object.keys(HONO_SHAPES),
  lockRouteShapes: Object.keys(HONO_SHAPES),
  start(stack, attempt) {
    const [before, after] = splitAtWrapper(stack);
    const build = (layers: Layer[]) => layers.map((layer) => honoMiddleware(layer, stack, attempt));
    const combine = HONO_SHAPES[stack.shape] as HonoShape;
    const app = combine(build([...before, "wrapper"]), build(after), honoHandler(stack, attempt));
    return async (init) => app.request(URL, init);
  },
};

function decorate(inner: Fetch, layer: Layer, stack: Stack, attempt: Attempt): Fetch {
  if (layer === "wrapper") return idempotent(inner, attempt.wrapperOptions(stack));
  if (layer === "transaction")
    return (request) =>
      attempt.inTransaction(
        () => inner(request),
        ({ ok }) => ok,
      );
  const timeOut = () =>
    layer === "throwing timeout" ? attempt.throwWhenTimeIsUp() : attempt.timeUp.then(tooSlow);
  return (request) => Promise.race([inner(request), timeOut()]);
}

const MOUNTED_SHAPES = ["around a Hono app", "around a Hono app with every()"];

export const fetchAdapter: Adapter = {
  timeouts: ["throwing timeout", "returning timeout", "timeout()"],
  shapes: ["functions", ...MOUNTED_SHAPES],
  lockRouteShapes: MOUNTED_SHAPES,
  isPossible: (stack) =>
    !(stack.shape === "functions" ? stack.layers : splitAtWrapper(stack)[0]).includes("timeout()"),
  start(stack, attempt) {
    const [before, after] = splitAtWrapper(stack);
    const wrapIn = (layers: readonly Layer[], handler: Fetch) =>
      layers.reduceRight((inner, layer) => decorate(inner, layer, stack, attempt), handler);
    function mountHonoApp(): Fetch {
      const steps = after.map((layer) => honoMiddleware(layer, stack, attempt));
      const handler = honoHandler(stack, attempt);
      const app = stack.shape.endsWith("every()")
        ? honoApp([], every(...steps, handler))
        : honoApp(steps, handler);
      return async (request) => app.fetch(request);
    }
    const inner =
      stack.shape === "functions" ? wrapIn(after, () => attempt.work(stack).then(paid)) : mountHonoApp();
    const route = wrapIn([...before, "wrapper"], inner);
    return (init) => route(new Request(URL, init)).catch(toErrorResponse);
  },
};
