import { once } from "node:events";
import { request } from "node:http";
import { buffer } from "node:stream/consumers";
import express, { type ErrorRequestHandler, type RequestHandler } from "express";
import { fastify, type RouteHandlerMethod } from "fastify";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import * as forExpress from "../../../packages/sdk/http/express/index.ts";
import * as forFastify from "../../../packages/sdk/http/fastify/index.ts";
import { memoryStore } from "../../../packages/sdk/stores/memory/index.ts";
import { gate } from "../../support/order.ts";
import { serve } from "../../support/serve.ts";
import { byAnn } from "../app.ts";

// The ways in which only handlers of Express and Fastify respond.

interface Options {
  readonly timeoutMs?: number;
  readonly compareBody?: boolean;
  readonly key?: () => undefined;
}

/** A retry waits for the first request. */
const optionsWith = (options: Options) => ({ store: memoryStore(), waitMs: 10_000, ...options });
/** Like an error of the package http-errors. */
const httpError = (statusCode: number) => Object.assign(new Error("no"), { statusCode, expose: true });
const otherError = (statusCode: number) => Object.assign(new Error("no"), { statusCode });

/** Returns a function that sends one request again and again, and describes the response. */
function callerOf(url: string): (init?: RequestInit) => Promise<string> {
  const headers = byAnn();
  return async (init) => {
    const response = await fetch(url, { method: "POST", headers, body: "{}", ...init });
    expect(response.headers.get("access-control-allow-origin")).toBe("*");
    const isProblem = response.headers.get("content-type") === "application/problem+json";
    const said = isProblem ? (await response.json()).code : await response.text();
    return `${response.status} ${said}${response.headers.has("idempotent-replayed") ? " replayed" : ""}`;
  };
}

describe("in Express", () => {
  const onError: ErrorRequestHandler = (error, _request, response, next) =>
    response.headersSent ? next(error) : response.status(error.statusCode ?? 500).send(error.message);

  async function start(handler: RequestHandler, options: Options = {}, ...inFront: RequestHandler[]) {
    const logged: number[] = [];
    const app = express().use((_request, response, next) => {
      response.set("access-control-allow-origin", "*").once("finish", () => logged.push(response.statusCode));
      next();
    });
    app.use(express.json(), ...inFront, forExpress.idempotent(handler, optionsWith(options)), onError);
    const { url, stop } = await serve(app);
    onTestFinished(stop);
    return { send: callerOf(url), logged, url };
  }

  it.each<[string, RequestHandler, string, boolean]>([
    ["json()", (_, response) => response.status(201).json("paid"), '201 "paid"', true],
    ["a 204", (_, response) => response.sendStatus(204), "204 ", true],
    [
      "writeHead() and end()",
      (_, response) => response.writeHead(202, ["location", "/1"]).end("70616964", "hex"),
      "202 paid",
      true,
    ],
    [
      "a callback",
      (_, response) => void setTimeout(() => response.status(402).send("no"), 5),
      "402 no",
      true,
    ],
    [
      "a 429 in a callback",
      (_, response) => void setTimeout(() => response.status(429).send("no"), 5),
      "429 no",
      false,
    ],
    [
      "an error after the response",
      (_, response) => response.send("paid") && Promise.reject(new Error()),
      "200 paid",
      true,
    ],
    ["next(error)", (_, __, next) => next(new Error("no")), "500 no", true],
    ["an HTTP error that frees the key", () => Promise.reject(httpError(429)), "429 no", false],
    ["an error with the status of another request", () => Promise.reject(otherError(429)), "429 no", true],
    ["a router", express.Router().post("/", (_, response) => response.send("paid")), "200 paid", true],
  ])("the handler responds with %s", async (_, handler, seen, isStored) => {
    const { send } = await start(handler);
    expect([await send(), await send()]).toEqual([seen, isStored ? `${seen} replayed` : seen]);
  });

  it("the 408 of a timeout in front does not free the key", async () => {
    const [begun, finish] = [gate(), gate()];
    const pay = vi.fn(() => Promise.resolve(begun.open()).then(() => finish.opened));
    const timeout: RequestHandler = (_request, response, next) => {
      if (pay.mock.calls.length === 0) void begun.opened.then(() => response.status(408).send("slow"));
      next();
    };
    const { send } = await start(pay, {}, timeout);
    expect(await send()).toBe("408 slow");
    finish.open();
    expect([await send(), pay.mock.calls.length]).toEqual(["409 answer-not-kept", 1]);
  });

  it("a retry gets the response that the handler gives after timeoutMs, and the log has the 504", async () => {
    const { opened, open } = gate();
    const { send, logged } = await start(
      async (_request, response) => {
        response.status(201);
        await opened;
        response.json("paid");
      },
      { timeoutMs: 50 },
    );
    expect(await send()).toBe("504 timeout");
    open();
    expect(await send()).toBe('201 "paid" replayed');
    await expect.poll(() => logged).toEqual([504, 201]);
  });

  it("a handler may be wrapped twice", async () => {
    const inner = forExpress.idempotent<RequestHandler>(
      (_, response) => response.send("paid"),
      optionsWith({}),
    );
    const { send } = await start(inner);
    expect([await send(), await send()]).toEqual(["200 paid", "200 paid replayed"]);
  });

  it("no body gets past the option key: not in a GET, and not behind another wrapper", async () => {
    const fulfil = vi.fn<RequestHandler>((_, response) => response.end());
    const webhook = forExpress.idempotent(fulfil, optionsWith({ key: () => undefined }));
    const { send, url } = await start(webhook);
    expect(await send()).toBe("400 key-missing");
    const headers = { "content-type": "application/json", "content-length": 2 };
    const [{ statusCode }] = await once(request(url, { method: "GET", headers }).end("{}"), "response");
    expect([statusCode, fulfil.mock.calls]).toEqual([400, []]);
  });

  it("a stream that breaks off is not repeated", async () => {
    const { send } = await start((_request, response) => {
      response.write("half");
      throw new Error("broken");
    });
    await expect(send()).rejects.toThrow();
    expect(await send()).toBe("409 answer-not-kept");
  });

  it.each<[string, (bytes: Buffer) => object, string]>([
    ["in memory", (buffer) => ({ file: { originalname: "a.txt", size: buffer.length, buffer } }), "two"],
    [
      "on disk",
      ({ length }) => ({ files: { scans: [{ originalname: "a.txt", size: length, path: Math.random() }] } }),
      "three",
    ],
  ])("an upload that a parser keeps %s is compared", async (_, describeUpload, otherContent) => {
    const parseUpload: RequestHandler = async (request, _response, next) => {
      Object.assign(request, describeUpload(await buffer(request)));
      next();
    };
    const { send } = await start((_request, response) => response.send("saved"), {}, parseUpload);
    const headers = { ...byAnn(), "content-type": "multipart/form-data; boundary=x" };
    const upload = (body: string) => send({ headers, body });
    expect([await upload("one"), await upload("one"), await upload(otherContent)]).toEqual([
      "200 saved",
      "200 saved replayed",
      "422 key-reused",
    ]);
  });

  it("a parsed body that refers to itself is refused with advice", async () => {
    const attach: RequestHandler = (request, _response, next) => {
      request.body.fields = request.body;
      next();
    };
    const { send } = await start((_request, response) => response.end(), {}, attach);
    expect(await send()).toMatch(/^500 .*cannot be compared.*compareBody/);
  });

  it("a body that no parser has read is refused, unless bodies are not compared", async () => {
    const csv = { headers: { ...byAnn(), "content-type": "text/csv" }, body: "1,2" };
    const echo: RequestHandler = (request, response) => void request.pipe(response);
    expect(await (await start(echo)).send(csv)).toMatch(/^500 .*no parser has read the body.*compareBody/);
    const { send } = await start(echo, { compareBody: false });
    expect([await send(csv), await send(csv)]).toEqual(["200 1,2", "200 1,2 replayed"]);
  });
});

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

  it("a retry gets the value that the handler returns after timeoutMs", async () => {
    const { opened, open } = gate();
    const send = await start(() => opened.then(() => "paid"), { timeoutMs: 50 });
    expect(await send()).toBe("504 timeout");
    open();
    expect(await send()).toBe("200 [paid] replayed");
  });
});
