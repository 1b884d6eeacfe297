import { setImmediate as nextTurn } from "node:timers/promises";
import express, { type RequestHandler } from "express";
import { type FastifyReply, fastify, type RouteHandlerMethod } from "fastify";
import { type Context, Hono } from "hono";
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
    ["201 paid", "throws", () => JSON.parse("")],
  ])("gives a retry %s if the handler %s after the timeout", async (expected, _, end) => {
    const mayEnd = gate();
    let runs = 0;
    await using server = await start(async () => (++runs === 1 ? mayEnd.opened.then(end) : 201));
    const init = { method: "POST", headers: headersForAnn(), body: "{}" };
    expect((await server.send(init)).status).toBe(504);
    await nextTurn();
    mayEnd.open();
    await expect
      .poll(async () => summarize(await server.send(init)), { timeout: 5000 })
      .not.toMatch(/in-progress|timeout/);
    expect(await summarize(await server.send(init))).toContain(expected);
    expect(runs).toBe(expected === "201 paid" ? 2 : 1);
  });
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
