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

  it.each<[string, RouteHandlerMethod, string, boolean]>([
    [
      "replays the value that the handler returned",
      async () => ({ paid: true }),
      '200 [{"paid":true}]',
      true,
    ],
    ["replays an empty response if the handler returned nothing", async () => {}, "200 []", true],
    [
      "reruns the handler after it sets status 429 and returns a value",
      async (_, reply) => `no${reply.code(429).statusCode}`,
      "429 [no429]",
      false,
    ],
    [
      "replays a 402 sent with reply.send()",
      async (_, reply) => reply.code(402).send("no"),
      "402 [no]",
      true,
    ],
    [
      "reruns the handler after a 429 sent with reply.send()",
      async (_, reply) => reply.code(429).send("no"),
      "429 [no]",
      false,
    ],
    [
      "reruns the handler after a 503 sent asynchronously with reply.send()",
      (_, reply) => nextTurn().then(() => reply.code(503).send("no")),
      "503 [no]",
      false,
    ],
    [
      "reruns the handler after it sends a 503 synchronously",
      (_, reply) => void reply.code(503).send("no"),
      "503 [no]",
      false,
    ],
    ["reruns the handler after it returns an HTTP 503 error", async () => httpError(503), "503 [no]", false],
    [
      "replays the 500 caused by a return value that can't be serialized",
      async () => ({ cents: 1n }),
      "500 [no]",
      true,
    ],
    [
      "replays a response sent from a callback",
      (_, reply) => void setTimeout(() => reply.send("paid"), 5),
      "200 [paid]",
      true,
    ],
    [
      "reruns the handler after it rejects with an HTTP 429 error",
      () => Promise.reject(httpError(429)),
      "429 [no]",
      false,
    ],
    [
      "replays the error response if the handler rejects with an upstream request's 429 error",
      () => Promise.reject(nonHttpError(429)),
      "429 [no]",
      true,
    ],
    [
      "replays the response of a handler that uses the Fastify instance as `this`",
      async function () {
        return typeof this.inject;
      },
      "200 [function]",
      true,
    ],
  ])("on retry, %s", async (_, handler, seen, isStored) => {
    const send = await start(handler);
    expect([await send(), await send()]).toEqual([seen, isStored ? `${seen} replayed` : seen]);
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

  it("replays a value that the handler returns after timeoutMs has elapsed", async () => {
    const { opened, open } = gate();
    const send = await start(() => opened.then(() => "paid"), { timeoutMs: 50 });
    expect(await send()).toBe("504 timeout");
    open();
    expect(await send()).toBe("200 [paid] replayed");
  });
});
