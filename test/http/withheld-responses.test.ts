import { type Context, type Handler, Hono, type MiddlewareHandler } from "hono";
import { bearerAuth } from "hono/bearer-auth";
import { bodyLimit } from "hono/body-limit";
import { every } from "hono/combine";
import { cors } from "hono/cors";
import { HTTPException } from "hono/http-exception";
import { logger } from "hono/logger";
import { poweredBy } from "hono/powered-by";
import { secureHeaders } from "hono/secure-headers";
import { timeout } from "hono/timeout";
import { timing } from "hono/timing";
import { appendTrailingSlash, trimTrailingSlash } from "hono/trailing-slash";
import { validator } from "hono/validator";
import { describe, expect, it, vi } from "vitest";
import { restStore } from "../../packages/sdk/core/index.ts";
import { idempotency, lockRoute } from "../../packages/sdk/http/hono/index.ts";
import { gate } from "../support/event-order.ts";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";
import { headersForAnn } from "./payment-app.ts";

// Tests which of the handler's responses are replayed if later middleware saw a different one. Time is virtual.

const timeoutMs = 1000;
const outlastTimeout = () => new Promise((resolve) => setTimeout(resolve, 2 * timeoutMs));

const REPLAYED = "201 saved secret";
const WITHHELD = "409 answer-not-kept";
const save = (c: Context) => c.text("saved secret", 201);
const saveSlowly = (c: Context) => outlastTimeout().then(() => save(c));

type Action = (c: Context) => unknown;
const afterNext =
  (...actions: Action[]): MiddlewareHandler =>
  async (c, next) => {
    await next();
    for (const action of actions) await action(c);
  };
const readStatus: Action = (c) => c.res.status;
const readError: Action = (c) => c.error;
async function redact(c: Context): Promise<void> {
  if (c.res.ok) c.res = new Response((await c.res.text()).replace("secret", "***"), c.res);
}
const renamed = (middleware: MiddlewareHandler, value: string) =>
  Object.defineProperty(middleware, "name", { value });

const HARMLESS_MIDDLEWARE: Record<string, MiddlewareHandler> = {
  "validator()": validator("query", (value) => value),
  "bearerAuth()": bearerAuth({ verifyToken: () => true }),
  "c.header()": afterNext((c) => c.header("x-served-by", "a")),
  "bodyLimit()": bodyLimit({ maxSize: 1000 }),
  "cors()": cors(),
  "logger()": logger(() => {}),
  "logger() renamed by esbuild": renamed(
    logger(() => {}),
    "logger2",
  ),
  "logger() renamed by Rollup": renamed(
    logger(() => {}),
    "logger$1",
  ),
  "poweredBy()": poweredBy(),
  "secureHeaders()": secureHeaders(),
  "timing()": timing(),
  "appendTrailingSlash()": appendTrailingSlash(),
  "trimTrailingSlash()": trimTrailingSlash(),
};

/** Returns a function that sends a body with the same key each time, and summarizes the response. */
function createCaller(middleware: MiddlewareHandler[], handler: Action, isMounted = false) {
  const routes = new Hono().onError((error, c) =>
    error instanceof HTTPException ? error.getResponse() : c.text("failed", 500),
  );
  routes.post("/orders", ...([...middleware, handler] as unknown as [Handler]));
  const app = isMounted ? new Hono().route("/", routes) : routes;
  const headers = headersForAnn();
  return async (body = "book") => {
    const response = await app.request("/orders", { method: "POST", headers, body });
    const isProblem = response.headers.get("content-type") === "application/problem+json";
    const summary = `${response.status} ${isProblem ? (await response.json()).code : await response.text()}`;
    await outlastTimeout();
    return summary;
  };
}

async function retry(middleware: MiddlewareHandler[], handler: Action, isMounted = false): Promise<string> {
  const countedHandler = vi.fn(handler);
  const send = createCaller(middleware, countedHandler, isMounted);
  await send();
  const summary = await send();
  expect(countedHandler).toHaveBeenCalledOnce();
  return summary;
}

onEveryEngine("Hono middleware after idempotency()", (fixture) => {
  const store = () => restStore({ url: fixture.gateway.url, token: TOKEN });
  const guard = (options = {}) => idempotency({ store: store(), ...options }) as MiddlewareHandler;
  const lock = (options = {}) =>
    lockRoute(fixture.name(), { store: store(), ...options }) as MiddlewareHandler;

  describe.each<[string, (middleware: MiddlewareHandler) => MiddlewareHandler[], boolean?]>([
    ["timeoutMs", (middleware) => [guard({ timeoutMs }), middleware]],
    ["timeoutMs and lockRoute", (middleware) => [guard({ timeoutMs }), lock(), middleware]],
    ["timeoutMs in a mounted app", (middleware) => [guard({ timeoutMs }), lock(), middleware], true],
    ["timeoutMs in an earlier every()", (middleware) => [every(guard({ timeoutMs }), lock()), middleware]],
    ["lockRoute's timeoutMs", (middleware) => [guard(), lock({ timeoutMs }), middleware]],
    ["timeout() first", (middleware) => [timeout(timeoutMs), guard(), middleware]],
    ["timeout() second", (middleware) => [guard(), timeout(timeoutMs), middleware]],
  ])("with %s", (_, layout, isMounted) => {
    describe.each(
      Object.entries({ "reads c.error": readError, "reads the status": readStatus, redacts: redact }),
    )("if it %s", (_, action) => {
      it("withholds a slow handler's response", async () => {
        expect(await retry(layout(afterNext(action)), saveSlowly, isMounted)).toBe(WITHHELD);
      });

      it("withholds the response when the middleware itself is slow", async () => {
        expect(await retry(layout(afterNext(outlastTimeout, action)), save, isMounted)).toBe(WITHHELD);
      });
    });

    it("withholds a slow handler's response if it throws", async () => {
      const failToCommit = afterNext(() => Promise.reject(new Error("The commit failed.")));
      expect(await retry(layout(failToCommit), saveSlowly, isMounted)).toBe(WITHHELD);
    });

    it("replays the redacted response if nothing times out", async () => {
      expect(await retry(layout(afterNext(redact)), save, isMounted)).toBe("201 saved ***");
    });

    it("keeps the replay if the timeout fires during cleanup, with a logger before idempotency()", async () => {
      const middleware = [afterNext(readStatus, readError), ...layout(afterNext(outlastTimeout))];
      expect(await retry(middleware, save, isMounted)).toBe(REPLAYED);
    });

    it.each(Object.entries(HARMLESS_MIDDLEWARE))("keeps the replay with %s", async (_, middleware) => {
      expect(await retry(layout(middleware), saveSlowly, isMounted)).toBe(REPLAYED);
    });
  });

  const acceptEarly: MiddlewareHandler = async (c, next) => {
    void next();
    return c.text("accepted", 202);
  };

  it.each<[string, (middleware: MiddlewareHandler) => MiddlewareHandler[], Action]>([
    ["in the same every()", (middleware) => [every(guard({ timeoutMs }), middleware)], saveSlowly],
    [
      "after cleanup in the same every()",
      (middleware) => [every(guard({ timeoutMs }), lock(), middleware, afterNext(outlastTimeout))],
      save,
    ],
    ["in its own every()", (middleware) => [guard({ timeoutMs }), every(middleware)], saveSlowly],
    ["before timeout()", (middleware) => [guard(), middleware, timeout(timeoutMs)], saveSlowly],
    [
      "before timeout() and slow cleanup",
      (middleware) => [guard(), middleware, timeout(timeoutMs), afterNext(outlastTimeout)],
      save,
    ],
    ["after an early 202", (middleware) => [guard(), acceptEarly, middleware], saveSlowly],
    [
      "with remember",
      (middleware) => [guard({ timeoutMs, remember: ({ ok }: Response) => ok }), middleware],
      saveSlowly,
    ],
  ])("withholds the response only if it reads c.error, %s", async (_, layout, handler) => {
    expect(await retry(layout(afterNext(readError)), handler)).toBe(WITHHELD);
    expect(await retry(layout(afterNext()), handler)).toBe(REPLAYED);
  });

  it.each([500, 503, 504] as const)(
    "withholds the response if it reports a %i through c.error and c.res",
    async (status) => {
      const failToCommit = afterNext((c) => {
        c.error = new HTTPException(status);
        c.res = c.text("not saved", status);
      });
      expect(await retry([guard(), failToCommit], save)).toBe(WITHHELD);
      expect(await retry([guard(), failToCommit], save, true)).toBeOneOf([WITHHELD, `${status} not saved`]);
    },
  );

  it("withholds the response if it reads c.error in the first task after the timeout", async () => {
    const timedOut = gate();
    const limit = timeout(timeoutMs, () => {
      // Runs after all microtasks, but before any timer.
      queueMicrotask(() => process.nextTick(timedOut.open));
      return new HTTPException(504);
    });
    expect(await retry([guard(), limit, afterNext(() => timedOut.opened, readError)], save)).toBe(WITHHELD);
  });

  it("keeps the replay of a 204 if the timeout fires during cleanup before lockRoute()", async () => {
    const middleware = [guard({ timeoutMs }), afterNext(outlastTimeout), lock()];
    expect(await retry(middleware, (c) => c.body(null, 204))).toBe("204 ");
  });

  it("replays an error that the handler throws after a timeout inside every(), unless it was used", async () => {
    const decline = () =>
      outlastTimeout().then(() => Promise.reject(new HTTPException(402, { message: "declined" })));
    expect(await retry([every(guard({ timeoutMs }), lock())], decline)).toBe("402 declined");
    expect(await retry([every(guard({ timeoutMs }), afterNext(readStatus))], decline)).toBe(WITHHELD);
  });

  it("keeps the replay with a logger between lockRoute() and idempotency()", async () => {
    expect(await retry([lock(), afterNext(readStatus), guard({ timeoutMs })], saveSlowly)).toBe(REPLAYED);
  });

  it.each([307, 308, 400, 422, 429] as const)(
    "lets a corrected request reuse the key and lock after a late %i",
    async (status) => {
      const send = createCaller([guard({ timeoutMs }), lock(), afterNext(readStatus)], async (c) =>
        (await c.req.text()) === "good" ? save(c) : outlastTimeout().then(() => c.text("no", status)),
      );
      expect([await send("bad"), await send("good")]).toEqual(["504 timeout", "201 saved secret"]);
    },
  );

  it("rejects a corrected request after a late 422 if the handler called commit()", async () => {
    const send = createCaller([guard({ timeoutMs }), afterNext(readStatus)], (c) => {
      c.get("idempotency").commit();
      return outlastTimeout().then(() => c.text("secret", 422));
    });
    expect([await send("bad"), await send("bad"), await send("good")]).toEqual([
      "504 timeout",
      WITHHELD,
      "422 key-reused",
    ]);
  });
});
