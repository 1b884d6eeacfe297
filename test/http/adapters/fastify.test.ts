import { once } from "node:events";
import type { Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { setImmediate as nextTurn } from "node:timers/promises";
import { fastify, type RouteHandlerMethod } from "fastify";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import * as forFastify from "../../../packages/sdk/http/fastify/index.ts";
import { gate } from "../../support/event-order.ts";
import { byAnn } from "../app.ts";
import { callerOf, httpError, type Options, optionsWith, otherError } from "./helpers.ts";

// Tests the ways of responding that are specific to Fastify.

describe("in Fastify", () => {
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
    return callerOf(await app.listen({ host: "127.0.0.1", port: 0 }));
  }

  it.each<[string, RouteHandlerMethod, string, boolean]>([
    ["a value", async () => ({ paid: true }), '200 [{"paid":true}]', true],
    ["nothing", async () => {}, "200 []", true],
    ["a value and a 429", async (_, reply) => `no${reply.code(429).statusCode}`, "429 [no429]", false],
    ["the reply", async (_, reply) => reply.code(402).send("no"), "402 [no]", true],
    ["the reply and a 429", async (_, reply) => reply.code(429).send("no"), "429 [no]", false],
    [
      "the reply and a 503",
      (_, reply) => nextTurn().then(() => reply.code(503).send("no")),
      "503 [no]",
      false,
    ],
    ["a 503 in its own call", (_, reply) => void reply.code(503).send("no"), "503 [no]", false],
    ["a 503 as a returned error", async () => httpError(503), "503 [no]", false],
    ["a value that cannot be serialized", async () => ({ cents: 1n }), "500 [no]", true],
    ["a callback", (_, reply) => void setTimeout(() => reply.send("paid"), 5), "200 [paid]", true],
    ["an HTTP error that frees the key", () => Promise.reject(httpError(429)), "429 [no]", false],
    ["an error with the status of another request", () => Promise.reject(otherError(429)), "429 [no]", true],
    [
      "its instance as `this`",
      async function () {
        return typeof this.inject;
      },
      "200 [function]",
      true,
    ],
  ])("the handler responds with %s", async (_, handler, seen, isStored) => {
    const send = await start(handler);
    expect([await send(), await send()]).toEqual([seen, isStored ? `${seen} replayed` : seen]);
  });

  it.each<[string, (signal: AbortSignal) => Promise<unknown>]>([
    ["throws the reason", (signal) => once(signal, "abort").then(() => signal.throwIfAborted())],
    [
      "throws an error of its own",
      (signal) => once(signal, "abort").then(() => Promise.reject(httpError(429))),
    ],
  ])("the 503 of handlerTimeout is neither a refusal nor stored if the handler %s", async (_, obey) => {
    const pay = vi.fn<RouteHandlerMethod>((request) => obey(request.signal));
    const app = fastify().setErrorHandler(async (_error, _request, reply) => {
      await nextTurn();
      return reply.code(503).send("slow");
    });
    app.post("/", { handlerTimeout: 500 }, forFastify.idempotent(pay, optionsWith({})));
    const headers = byAnn();
    const send = () => app.inject({ method: "POST", url: "/", headers, body: "{}" });
    await send();
    expect([(await send()).json().code, pay.mock.calls.length]).toEqual(["answer-not-kept", 1]);
  });

  it("works with inject(), which has no socket", async () => {
    const app = fastify().post(
      "/",
      forFastify.idempotent(async (request) => request.body, optionsWith({})),
    );
    const headers = byAnn();
    const inject = () => app.inject({ method: "POST", url: "/", headers, payload: { a: 1 } });
    const [first, again] = [await inject(), await inject()];
    expect([first.body, again.body, again.headers["idempotent-replayed"]]).toEqual([
      '{"a":1}',
      '{"a":1}',
      "true",
    ]);
  });

  it("leaves a body to the handler if the route's own parser does, also with inject()", async () => {
    const app = fastify();
    app.addContentTypeParser("text/csv", (_request, payload, done) => done(null, payload));
    app.post(
      "/",
      forFastify.idempotent((request) => buffer(request.body as Readable), optionsWith({})),
    );
    const headers = { ...byAnn(), "content-type": "text/csv" };
    const inject = (payload: string) => app.inject({ method: "POST", url: "/", headers, payload });
    expect([(await inject("1,2")).body, (await inject("1,3")).statusCode]).toEqual(["1,2", 422]);
  });

  it("a retry gets the value that the handler returns after timeoutMs", async () => {
    const { opened, open } = gate();
    const send = await start(() => opened.then(() => "paid"), { timeoutMs: 50 });
    expect(await send()).toBe("504 timeout");
    open();
    expect(await send()).toBe("200 [paid] replayed");
  });
});
