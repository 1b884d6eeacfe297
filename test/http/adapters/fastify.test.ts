import { once } from "node:events";
import type { Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { setImmediate as nextTurn } from "node:timers/promises";
import { fastify, type RouteHandlerMethod } from "fastify";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import * as forFastify from "../../../packages/sdk/http/fastify/index.ts";
import { gate } from "../../support/event-order.ts";
import { headersForAnn } from "../payment-app.ts";
import {
  createCaller,
  httpError,
  nonHttpError,
  type Options,
  optionsWith,
} from "./express-and-fastify-helpers.ts";

// Tests the ways of responding that are specific to Fastify.

describe("idempotent() in Fastify", () => {
  async function start(handler: RouteHandlerMethod, options: Options = {}) {
    const app = fastify({ forceCloseConnections: true });
    app.addHook(
      "onRequest",
      async (_request, reply) => void reply.header("access-control-allow-origin", "*"),
    );
    app.addHook("onSend", async (_request, _reply, payload) => `[${payload ?? ""}]`);
    app.setErrorHandler((error: { statusCode?: number }, _request, reply) =>
      reply.code(error.statusCode ?? 500).send("no"),
    );
    app.post("/", forFastify.idempotent(handler, optionsWith(options)));
    onTestFinished(() => app.close());
    return createCaller(await app.listen({ host: "127.0.0.1", port: 0 }));
  }

  it.each<[string, RouteHandlerMethod, string]>([
    ["the value that the handler returned", async () => ({ paid: true }), '200 [{"paid":true}]'],
    ["an empty response if the handler returned nothing", async () => {}, "200 []"],
    [
      "a value returned with status 429",
      async (_, reply) => `no${reply.code(429).statusCode}`,
      "429 [no429]",
    ],
    ["a 402 sent with reply.send()", async (_, reply) => reply.code(402).send("no"), "402 [no]"],
    ["the 500 caused by a return value that can't be serialized", async () => ({ cents: 1n }), "500 [no]"],
    [
      "a response sent from a callback",
      (_, reply) => void setImmediate(() => reply.send("paid")),
      "200 [paid]",
    ],
    ["the response to a rejection with an HTTP 429 error", () => Promise.reject(httpError(429)), "429 [no]"],
    [
      "the response of a handler that uses the Fastify instance as `this`",
      async function () {
        return typeof this.inject;
      },
      "200 [function]",
    ],
  ])("replays %s", async (_, handler, seen) => {
    const send = await start(handler);
    expect([await send(), await send()]).toEqual([seen, `${seen} replayed`]);
  });

  it.each<[string, RouteHandlerMethod, string]>([
    ["reruns the handler after its own HTTP error", () => Promise.reject(httpError(429)), "429 [no]"],
    [
      "replays the response to an upstream request's error",
      () => Promise.reject(nonHttpError(429)),
      "429 [no] replayed",
    ],
    [
      "replays the response to an upstream error that was returned",
      async () => nonHttpError(429),
      "429 [no] replayed",
    ],
  ])("%s if `remember` excludes the error's status", async (_, handler, again) => {
    const send = await start(handler, { remember: ({ status }) => status !== 429 });
    expect([await send(), await send()]).toEqual(["429 [no]", again]);
  });

  it.each<[string, (signal: AbortSignal) => Promise<unknown>]>([
    ["throws the abort reason", (signal) => once(signal, "abort").then(() => signal.throwIfAborted())],
    [
      "throws its own 429 error",
      (signal) => once(signal, "abort").then(() => Promise.reject(httpError(429))),
    ],
  ])("returns answer-not-kept to a retry after handlerTimeout if the handler %s", async (_, obey) => {
    const pay = vi.fn<RouteHandlerMethod>((request) => obey(request.signal));
    const app = fastify().setErrorHandler(async (_error, _request, reply) => {
      await nextTurn();
      return reply.code(503).send("slow");
    });
    app.post("/", { handlerTimeout: 500 }, forFastify.idempotent(pay, optionsWith({})));
    const headers = headersForAnn();
    const send = () => app.inject({ method: "POST", url: "/", headers, body: "{}" });
    await send();
    expect([(await send()).json().code, pay.mock.calls.length]).toEqual(["answer-not-kept", 1]);
  });

  it("replays responses to inject() requests, which have no socket", async () => {
    const app = fastify().post(
      "/",
      forFastify.idempotent(async (request) => request.body, optionsWith({})),
    );
    const headers = headersForAnn();
    const inject = () => app.inject({ method: "POST", url: "/", headers, payload: { a: 1 } });
    const [first, again] = [await inject(), await inject()];
    expect([first.body, again.body, again.headers["idempotent-replayed"]]).toEqual([
      '{"a":1}',
      '{"a":1}',
      "true",
    ]);
  });

  it("compares a body that a custom parser passes through as a stream, and leaves it readable", async () => {
    const app = fastify();
    app.addContentTypeParser("text/csv", (_request, payload, done) => done(null, payload));
    app.post(
      "/",
      forFastify.idempotent((request) => buffer(request.body as Readable), optionsWith({})),
    );
    const headers = { ...headersForAnn(), "content-type": "text/csv" };
    const inject = (payload: string) => app.inject({ method: "POST", url: "/", headers, payload });
    expect([(await inject("1,2")).body, (await inject("1,3")).statusCode]).toEqual(["1,2", 422]);
  });

  it("returns answer-not-kept to a retry if the handler returns a value after timeoutMs", async () => {
    const { opened, open } = gate();
    const send = await start(() => opened.then(() => "paid"), { timeoutMs: 50 });
    expect(await send()).toBe("504 timeout");
    open();
    expect(await send()).toBe("409 answer-not-kept");
  });
});
