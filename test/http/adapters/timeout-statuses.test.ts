import { setImmediate as nextTurn } from "node:timers/promises";
import express, { type ErrorRequestHandler, type RequestHandler } from "express";
import { fastify, type RouteHandlerMethod } from "fastify";
import { describe, expect, it } from "vitest";
import { idempotent } from "../../../packages/sdk/http/express/index.ts";
import * as forFastify from "../../../packages/sdk/http/fastify/index.ts";
import { gate } from "../../support/event-order.ts";
import { serve } from "../../support/http-server.ts";
import { headersForAnn } from "../payment-app.ts";
import { httpError, optionsWith, summarize } from "./express-and-fastify-helpers.ts";

// A 408, 503, or 504 is the handler's own response, unless it's sent while the handler's promise is pending.

const NOT_KEPT = "409 answer-not-kept";

/** Sends a request and its retry. `work` resolves between the two. */
async function sendTwice(start: (work: Promise<void>) => Promise<AsyncDisposable & { url: string }>) {
  const work = gate();
  await using server = await start(work.opened);
  const init = { method: "POST", headers: headersForAnn(), body: "{}" };
  const first = await summarize(await fetch(server.url, init));
  work.open();
  return [first, await summarize(await fetch(server.url, init))];
}

describe.each([408, 503, 504])("a %i in Express", (status) => {
  const onError: ErrorRequestHandler = (error, _request, response, _next) =>
    response.status(error.statusCode).send("no");
  const refuse: RequestHandler = (_, response) => void response.status(status).send("no");
  const start = (handler: RequestHandler) =>
    serve(express().use(express.json(), idempotent(handler, optionsWith({})), refuse, onError));

  it.each<[string, RequestHandler]>([
    ["sends it synchronously", refuse],
    ["sends it after an await", async (_, response) => response.status(status).send(await nextTurn("no"))],
    ["sends it from a callback", (...args) => void setImmediate(() => refuse(...args))],
    ["passes it to next() as an error", (_, __, next) => next(httpError(status))],
    ["rejects with it", () => nextTurn().then(() => Promise.reject(httpError(status)))],
    ["is a router that sends it", express.Router().use(refuse)],
    ["calls next(), and a later handler sends it", (_, __, next) => next()],
  ])("is replayed if the handler %s", async (_, handler) => {
    expect(await sendTwice(() => start(handler))).toEqual([`${status} no`, `${status} no replayed`]);
  });

  it.each<[string, RequestHandler, string]>([
    ["frees the key if the handler ends with it", refuse, ""],
    [
      "doesn't free the key if it comes after the handler has returned",
      (...args) => void setTimeout(() => refuse(...args), 20),
      " replayed",
    ],
  ])("with a `remember` that excludes only this status, %s", async (_, handler, suffix) => {
    const route = idempotent(handler, optionsWith({ remember: (response) => response.status !== status }));
    expect(await sendTwice(() => serve(express().use(route)))).toEqual([
      `${status} no`,
      `${status} no${suffix}`,
    ]);
  });

  it.each<[string, RequestHandler]>([
    ["sent", refuse],
    ["passed to next() as an error", (_, __, next) => next(httpError(status))],
    ["sent by a later handler", (_, __, next) => next()],
  ])("isn't replayed if it's %s while the handler's promise is pending", async (_, timeOut) => {
    const seen = await sendTwice((work) =>
      start((...args) => {
        setImmediate(() => timeOut(...args));
        return work;
      }),
    );
    expect(seen).toEqual([`${status} no`, NOT_KEPT]);
  });
});

it.each([201, 429, 500])(
  "a %i in Express is replayed even if the handler's promise is pending",
  async (status) => {
    const seen = await sendTwice((work) => {
      const handler: RequestHandler = (_, response) => response.status(status).send("no") && work;
      return serve(express().use(idempotent(handler, optionsWith({}))));
    });
    expect(seen).toEqual([`${status} no`, `${status} no replayed`]);
  },
);

async function startFastify(handler: RouteHandlerMethod, hasAsyncHook = false) {
  const app = fastify().setErrorHandler((_error, _request, reply) => reply.code(503).send("no"));
  if (hasAsyncHook) app.addHook("onSend", (_request, _reply, payload) => nextTurn(payload));
  await app.post("/", forFastify.idempotent(handler, optionsWith({}))).ready();
  return serve(app.routing);
}

describe.each([false, true])("a 503 in Fastify (async onSend hook: %s)", (hasAsyncHook) => {
  it.each<[string, RouteHandlerMethod]>([
    ["sends it synchronously", (_, reply) => void reply.code(503).send("no")],
    ["sends it from a callback", (_, reply) => void setImmediate(() => reply.code(503).send("no"))],
    ["returns the reply", (_, reply) => nextTurn().then(() => reply.code(503).send("no"))],
    ["awaits the reply", async (_, reply) => void (await reply.code(503).send("no"))],
    [
      "returns its body",
      async (_, reply) => {
        reply.code(503);
        return "no";
      },
    ],
    ["returns an error", async () => httpError(503)],
    ["rejects", () => Promise.reject(httpError(503))],
  ])("is replayed if the handler %s", async (_, handler) => {
    expect(await sendTwice(() => startFastify(handler, hasAsyncHook))).toEqual(["503 no", "503 no replayed"]);
  });

  it("isn't replayed if it's sent while the handler's promise is pending", async () => {
    const seen = await sendTwice((work) =>
      startFastify((_, reply) => {
        setImmediate(() => reply.code(503).send("no"));
        return work;
      }, hasAsyncHook),
    );
    expect(seen).toEqual(["503 no", NOT_KEPT]);
  });
});

it("a 503 in Fastify isn't replayed if an error handler returns the reply while the handler's promise is pending", async () => {
  const seen = await sendTwice((work) =>
    startFastify((_, reply) => {
      setImmediate(() => reply.send(httpError(503)));
      return work;
    }),
  );
  expect(seen).toEqual(["503 no", NOT_KEPT]);
});
