import { createRequire } from "node:module";
import { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import { setImmediate as nextTurn, setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import { getRequestListener } from "@hono/node-server";
import express, { type RequestHandler } from "express";
import { type FastifyReply, fastify, type RouteHandlerMethod } from "fastify";
import { type Context, Hono, type MiddlewareHandler } from "hono";
import { every } from "hono/combine";
import { compress } from "hono/compress";
import { setCookie } from "hono/cookie";
import { cors } from "hono/cors";
import { timing } from "hono/timing";
import { describe, expect, it } from "vitest";
import { createLocks } from "../../../packages/sdk/core/index.ts";
import { idempotent } from "../../../packages/sdk/http/express/index.ts";
import * as forFastify from "../../../packages/sdk/http/fastify/index.ts";
import { idempotency, lockRoute } from "../../../packages/sdk/http/hono/index.ts";
import { memoryStore } from "../../../packages/sdk/stores/memory/index.ts";
import { gate } from "../../support/event-order.ts";
import { serve } from "../../support/http-server.ts";
import { headersForAnn } from "../payment-app.ts";
import { optionsWith, summarize } from "./express-and-fastify-helpers.ts";

// After `timeoutMs`, `remember` reruns a handler only if it went on to fail.

const remember = ({ status }: { status: number }) => status < 500;
const options = (timeoutMs = 100) => optionsWith({ timeoutMs, remember });

/** Resolves to the status to respond with, or rejects. */
type Work = () => Promise<number>;
type Server = AsyncDisposable & { send(init: RequestInit): Promise<Response> };

function itRerunsOnlyFailures(start: (work: Work) => Promise<Server>): void {
  it.each<[string, string, () => number]>([
    ["409 answer-not-kept", "succeeds", () => 201],
    ["409 answer-not-kept", "declines with a status that remember keeps", () => 402],
    ["201 paid", "responds with a 500", () => 500],
    ["201 paid", "responds with a 504", () => 504],
    ["201 paid", "throws", () => JSON.parse("")],
  ])("gives a retry %s if the handler %s after the timeout", (expected, _, end) =>
    expectRetry(start, expected, end),
  );
}

async function expectRetry(
  start: (work: Work) => Promise<Server>,
  expected: string,
  end = () => 201,
  timeoutStatus = 504,
): Promise<void> {
  const mayEnd = gate();
  let runs = 0;
  await using server = await start(async () => (++runs === 1 ? mayEnd.opened.then(end) : 201));
  const init = { method: "POST", headers: headersForAnn(), body: "{}" };
  expect((await server.send(init)).status).toBe(timeoutStatus);
  await nextTurn();
  mayEnd.open();
  await expect
    .poll(async () => summarize(await server.send(init)), { timeout: 5000 })
    .not.toMatch(/in-progress|timeout/);
  expect(await summarize(await server.send(init))).toContain(expected);
  expect(runs).toBe(expected === "201 paid" ? 2 : 1);
}

async function listen(app: Parameters<typeof serve>[0]): Promise<Server> {
  const server = await serve(app);
  return {
    send: (init) => fetch(server.url, init),
    [Symbol.asyncDispose]: () => server[Symbol.asyncDispose](),
  };
}

const sendStatus =
  (work: Work): RequestHandler =>
  async (_, response) =>
    void response.status(await work()).send("paid");

describe.each<[string, (work: Work) => RequestHandler]>([
  ["an async handler", (work) => idempotent(sendStatus(work), options())],
  ["a router", (work) => idempotent(express.Router().use(sendStatus(work)), options())],
  [
    "a callback",
    (work) =>
      idempotent<RequestHandler>(
        (_, response, next) => void work().then((status) => response.writeHead(status).end("paid"), next),
        options(),
      ),
  ],
  [
    "an outer wrapper's timeout",
    (work) =>
      idempotent(idempotent(sendStatus(work), optionsWith({ remember })), {
        ...options(400),
        scope: () => "everybody",
      }),
  ],
])("Express with %s", (_, createRoute) => {
  itRerunsOnlyFailures((work) => listen(express().set("env", "test").use(express.json(), createRoute(work))));
});

describe.each<[string, (work: Work, reply: FastifyReply) => unknown]>([
  [
    "a returned value",
    (work, reply) =>
      work()
        .then((status) => void reply.code(status))
        .then(() => "paid"),
  ],
  ["a returned reply", (work, reply) => work().then((status) => reply.code(status).send("paid"))],
  ["a returned Response", (work) => work().then((status) => new Response("paid", { status }))],
  [
    "a callback",
    (work, reply) =>
      void work().then(
        (status) => void reply.code(status).send("paid"),
        (error) => void reply.send(error),
      ),
  ],
])("Fastify with %s", (_, handler) => {
  itRerunsOnlyFailures(async (work) => {
    const route = forFastify.idempotent<RouteHandlerMethod>((_, reply) => handler(work, reply), options());
    const app = fastify().post("/", route);
    await app.ready();
    return listen(app.routing);
  });
});

const respond = (work: Work) => async (c: Context) => c.text("paid", (await work()) as 201);
const respondDirectly = (work: Work) => async () => new Response("paid", { status: await work() });

describe.each<[string, (app: Hono, work: Work) => unknown]>([
  ["c.text()", (app, work) => app.post("/", idempotency(options()), respond(work))],
  [
    "a plain Response behind other middleware",
    (app, work) =>
      app.post("/", idempotency(options()), (_, next) => nextTurn().then(next), respondDirectly(work)),
  ],
  [
    "lockRoute",
    (app, work) =>
      app.post(
        "/",
        idempotency(options(400)),
        lockRoute("a", { locks: createLocks({ store: memoryStore() }) }, respond(work)),
      ),
  ],
  [
    "lockRoute's timeoutMs",
    (app, work) =>
      app.post(
        "/",
        idempotency(optionsWith({ remember })),
        lockRoute("a", { locks: createLocks({ store: memoryStore() }), timeoutMs: 100 }, respond(work)),
      ),
  ],
])("Hono with %s", (_, addRoute) => {
  itRerunsOnlyFailures(async (work) => {
    const app = new Hono().onError((error, c) =>
      "getResponse" in error ? error.getResponse() : c.text("no", 500),
    );
    addRoute(app, work);
    return { send: async (init) => app.request("/", init), [Symbol.asyncDispose]: async () => {} };
  });
});

it.each<[string, (response: express.Response) => unknown]>([
  ["skips its response because headersSent is true", (response) => response.headersSent || response.end()],
  ["ends with pipeline()", (response) => pipeline(Readable.from(["paid"]), response)],
  ["ends with download()", (response) => response.download(import.meta.filename)],
])("doesn't rerun an Express router that succeeds late and %s", (_, end) =>
  expectRetry((work) => {
    const router = express.Router().use((_, response) => work().then(() => end(response)));
    const route = idempotent(router, { ...options(), lockAtMostForMs: 3000 });
    return listen(express().set("env", "test").use(express.json(), route));
  }, "409 answer-not-kept"),
);

describe.each<[string, typeof express, readonly string[]]>([
  ["5", express, ["sendFile", "download"]],
  ["4", createRequire(import.meta.url)("express-4"), ["sendFile", "download", "sendfile"]],
])("an Express %s handler that answers a failed transfer with a 500", (_, createApp, methods) => {
  const sendsFileWith = (method: string) => (work: Work) => {
    const handler: RequestHandler = async (_, response) => {
      const send = promisify(Reflect.get(response.status(await work()), method));
      await send.call(response, import.meta.filename).catch(() => response.status(500).end());
    };
    return listen(createApp().use(createApp.json(), idempotent(handler, options())));
  };

  it.each(methods)("isn't rerun if it succeeds late and calls %s()", (method) =>
    expectRetry(sendsFileWith(method), "409 answer-not-kept"),
  );

  it.each(methods)(
    "gets ECONNABORTED from a late %s(), after a 504 that closes the connection",
    async (method) => {
      const [timedOut, sent] = [gate(), Promise.withResolvers<unknown>()];
      const handler: RequestHandler = async (_, response) => {
        await timedOut.opened;
        Reflect.get(response, method).call(response, import.meta.filename, sent.resolve);
      };
      await using server = await listen(createApp().use(createApp.json(), idempotent(handler, options())));
      const { status, headers } = await server.send({ method: "POST", headers: headersForAnn(), body: "{}" });
      timedOut.open();
      expect([status, headers.get("connection")]).toEqual([504, "close"]);
      expect(await sent.promise).toMatchObject({ code: "ECONNABORTED" });
    },
  );
});

it("reruns an Express handler that fails late and sends an error page with sendFile()", () => {
  const start = (work: Work) => {
    const handler: RequestHandler = async (_, response) => {
      if (response.status(await work()).statusCode === 500) response.sendFile(import.meta.filename);
      else response.send("paid");
    };
    return listen(express().use(express.json(), idempotent(handler, options())));
  };
  return expectRetry(start, "201 paid", () => 500);
});

// `app.request()` never consumes the timeout's response, so it hides the errors that a sent one causes.
describe("Hono on Node", () => {
  const onNode = (addRoute: (app: Hono, work: Work) => unknown) => (work: Work) => {
    const app = new Hono().onError((error, c) =>
      "getResponse" in error ? error.getResponse() : c.text("no", 500),
    );
    addRoute(app, work);
    return listen(getRequestListener(app.fetch));
  };
  const setsCookie = (work: Work) => async (c: Context) => {
    try {
      await work();
      setCookie(c, "order", "1");
      return c.redirect("/orders/1", 303);
    } catch {
      return c.text("no", 500);
    }
  };
  const audit: MiddlewareHandler = async (c, next) => {
    await next();
    await c.res.clone().text();
  };
  const failsAfterward: MiddlewareHandler = (_, next) => next().then(() => JSON.parse(""));

  it.each<[string, (app: Hono, work: Work) => unknown]>([
    ["sets a cookie and redirects", (app, work) => app.post("/", idempotency(options()), setsCookie(work))],
    [
      "sets a cookie after lockRoute's timeoutMs",
      (app, work) =>
        app.post(
          "/",
          idempotency(optionsWith({ remember })),
          lockRoute("a", { locks: createLocks({ store: memoryStore() }), timeoutMs: 100 }, setsCookie(work)),
        ),
    ],
    [
      "is inside every() with middleware that reads the response",
      (app, work) => app.post("/", idempotency(options()), every(audit, respond(work))),
    ],
  ])("doesn't rerun a handler that succeeds late and %s", (_, addRoute) =>
    expectRetry(onNode(addRoute), "409 answer-not-kept"),
  );

  describe.each<[string, MiddlewareHandler]>([
    [
      "compress(), cors(), and timing()",
      every(compress(), cors({ origin: "https://example.com" }), timing()),
    ],
    ["middleware that reads the response", audit],
  ])("behind %s", (_, middleware) => {
    itRerunsOnlyFailures(
      onNode((app, work) => app.post("/", idempotency(options()), middleware, respond(work))),
    );
  });

  it("doesn't rerun a late success if middleware throws afterward", () =>
    expectRetry(
      onNode((app, work) => app.post("/", idempotency(options()), failsAfterward, respond(work))),
      "409 answer-not-kept",
    ));

  it("reruns a late 500 if onError turned the timeout into a 500 too", () => {
    const start = onNode((app, work) =>
      app.onError((_, c) => c.text("no", 500)).post("/", idempotency(options()), respond(work)),
    );
    return expectRetry(start, "201 paid", () => 500, 500);
  });

  it("doesn't rerun a late success that inherits a status from c.status() in onError", () => {
    const start = onNode((app, work) =>
      app
        .onError((error, c) => {
          if ("code" in error && error.code !== "timeout" && "getResponse" in error)
            return error.getResponse();
          c.status(500);
          return c.text("no");
        })
        .post("/", idempotency(options()), (c) => work().then(() => c.text("paid"))),
    );
    return expectRetry(start, "409 answer-not-kept", () => 201, 500);
  });
});

it("reruns an Express handler that fails shortly before lockAtMostForMs", async () => {
  // The timeout is already within the last quarter of the limit.
  const lateOptions = { ...options(6100), lockAtMostForMs: 8000 };
  const start = (work: Work) =>
    listen(
      express().use(
        idempotent(
          sendStatus(() => work().then((status) => sleep(100, status))),
          lateOptions,
        ),
      ),
    );
  await expectRetry(start, "201 paid", () => 500);
});
