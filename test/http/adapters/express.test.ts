import { once } from "node:events";
import { request } from "node:http";
import { ReadableStream } from "node:stream/web";
import express, { type ErrorRequestHandler, type RequestHandler } from "express";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { createLocks } from "../../../packages/sdk/core/index.ts";
import * as forExpress from "../../../packages/sdk/http/express/index.ts";
import { createOnce } from "../../../packages/sdk/once/index.ts";
import { memoryStore } from "../../../packages/sdk/stores/memory/index.ts";
import { gate } from "../../support/event-order.ts";
import { serve } from "../../support/http-server.ts";
import { headersForAnn } from "../payment-app.ts";
import {
  createCaller,
  httpError,
  nonHttpError,
  type Options,
  optionsWith,
} from "./express-and-fastify-helpers.ts";

// Tests the ways of responding that are specific to Express.

describe("idempotent() in Express", () => {
  const onError: ErrorRequestHandler = (error, _request, response, next) =>
    response.headersSent ? next(error) : response.status(error.statusCode ?? 500).send(error.message);

  const allowOrigin: RequestHandler = (_request, response, next) => {
    response.set("access-control-allow-origin", "*");
    next();
  };

  async function start(handler: RequestHandler, options: Options = {}, ...inFront: RequestHandler[]) {
    const logged: number[] = [];
    const app = express().use((_request, response, next) => {
      response.once("finish", () => logged.push(response.statusCode));
      next();
    });
    app.use(
      allowOrigin,
      express.json(),
      ...inFront,
      forExpress.idempotent(handler, optionsWith(options)),
      onError,
    );
    const { url, stop } = await serve(app);
    onTestFinished(stop);
    return { send: createCaller(url), logged, url };
  }

  it("stores the response of a handler that never took its signal and ends after close()'s deadline", async () => {
    const [store, overdue] = [memoryStore(), gate()];
    const locks = createLocks({ store });
    let client = createOnce({ store, locks });
    const handler: RequestHandler = (_, response) => overdue.opened.then(() => response.send("paid"));
    const started = vi.fn(handler);
    const wrapped = forExpress.idempotent(started, { once: () => client, scope: () => "ann" });
    const { url, stop } = await serve(express().use(allowOrigin, express.json(), wrapped));
    onTestFinished(stop);
    const send = createCaller(url);
    const first = send();
    await vi.waitFor(() => expect(started).toHaveBeenCalled(), 5000);
    // This callback's signal aborts along with the handler's.
    const witness = locks.request("witness", ({ signal }) => {
      signal.addEventListener("abort", overdue.open);
      return locks.close({ until: AbortSignal.abort() });
    });
    await witness.catch(() => {});
    client = createOnce({ store });
    expect([await first, await send()]).toEqual(["200 paid", "200 paid replayed"]);
  });

  it.each<[string, RequestHandler, string]>([
    ["a response sent with json()", (_, response) => response.status(201).json("paid"), '201 "paid"'],
    ["a 204 response", (_, response) => response.sendStatus(204), "204 "],
    [
      "a response sent with writeHead() and end()",
      (_, response) => response.writeHead(202, ["location", "/1"]).end("70616964", "hex"),
      "202 paid",
    ],
    [
      "a 429 sent from a callback",
      (_, response) => void setImmediate(() => response.status(429).send("no")),
      "429 no",
    ],
    [
      "the response if the handler rejects after sending it",
      (_, response) => response.send("paid") && Promise.reject(new Error()),
      "200 paid",
    ],
    ["the 500 that results from next(error)", (_, __, next) => next(new Error("no")), "500 no"],
    ["the response to a rejection with an HTTP 429 error", () => Promise.reject(httpError(429)), "429 no"],
    [
      "the response of a wrapped router",
      express.Router().post("/", (_, response) => response.send("paid")),
      "200 paid",
    ],
    [
      "a wrapped router's 429",
      express.Router().use((_, response) => response.status(429).send("no")),
      "429 no",
    ],
  ])("replays %s", async (_, handler, seen) => {
    const { send } = await start(handler);
    expect([await send(), await send()]).toEqual([seen, `${seen} replayed`]);
  });

  it.each([
    ["reruns the handler after its own http-errors error", httpError(429), "429 no"],
    ["replays the response to an upstream request's error", nonHttpError(429), "429 no replayed"],
  ])("%s if `remember` excludes the error's status", async (_, error, again) => {
    const { send } = await start(() => Promise.reject(error), { remember: ({ status }) => status !== 429 });
    expect([await send(), await send()]).toEqual(["429 no", again]);
  });

  it("returns 422 for a corrected request if the handler didn't release the key after its 400", async () => {
    const { send } = await start((request, response, next) =>
      request.body.mail ? response.send("paid") : next(httpError(400)),
    );
    expect([await send(), await send({ body: '{"mail":"a"}' }), await send()]).toEqual([
      "400 no",
      "422 key-reused",
      "400 no replayed",
    ]);
  });

  it("throws ERR_HTTP_HEADERS_SENT and keeps the first response if the handler responds twice", async () => {
    let refusal: unknown;
    const { send } = await start((_request, response) => {
      response.end("paid");
      try {
        response.status(429).send("no");
      } catch (error) {
        refusal = error;
      }
    });
    expect([await send(), await send()]).toEqual(["200 paid", "200 paid replayed"]);
    expect(refusal).toMatchObject({ code: "ERR_HTTP_HEADERS_SENT" });
  });

  it("emits close on an event stream's response when the client disconnects", async () => {
    const closed = gate();
    const { url } = await start((_request, response) => {
      response.once("close", closed.open).type("text/event-stream").write("data: one\n\n");
    });
    const { body } = await fetch(url, { method: "POST", headers: headersForAnn() });
    await body?.cancel();
    await expect(closed.opened).resolves.toBeUndefined();
  });

  it("returns answer-not-kept after timeoutMs, and reports the original 504 to logging middleware", async () => {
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
    expect(await send()).toBe("409 answer-not-kept");
    await expect.poll(() => logged, { timeout: 5000 }).toEqual([504, 409]);
  });

  it("replays the response of a handler that is wrapped twice", async () => {
    const inner = forExpress.idempotent<RequestHandler>(
      (_, response) => response.send("paid"),
      optionsWith({}),
    );
    const { send } = await start(inner);
    expect([await send(), await send()]).toEqual(["200 paid", "200 paid replayed"]);
  });

  it("replays the response if the same middleware is mounted both app-wide and on the route", async () => {
    const middleware = forExpress.idempotent<RequestHandler>((_, __, next) => next(), {
      store: memoryStore(),
      scope: () => "ann",
    });
    const app = express().use(allowOrigin, express.json(), middleware);
    await using server = await serve(app.post("/", middleware, (_, response) => response.send("paid")));
    const send = createCaller(server.url);
    expect([await send(), await send()]).toEqual(["200 paid", "200 paid replayed"]);
  });

  it("returns 400 if the key option returns undefined, even for a GET request with a body", async () => {
    const fulfil = vi.fn<RequestHandler>((_, response) => response.end());
    const webhook = forExpress.idempotent(fulfil, optionsWith({ key: () => undefined }));
    const { send, url } = await start(webhook);
    expect(await send()).toBe("400 key-missing");
    const headers = { "content-type": "application/json", "content-length": 2 };
    const [{ statusCode }] = await once(request(url, { method: "GET", headers }).end("{}"), "response");
    expect([statusCode, fulfil.mock.calls]).toEqual([400, []]);
  });

  it("returns 409 answer-not-kept to a retry if the handler threw in the middle of a response", async () => {
    const { send } = await start((_request, response) => {
      response.write("half");
      throw new Error("broken");
    });
    await expect(send()).rejects.toThrow();
    expect(await send()).toBe("409 answer-not-kept");
  });

  it("responds with an error that suggests compareBody if the parsed body has a circular reference", async () => {
    const attach: RequestHandler = (request, _response, next) => {
      request.body.fields = request.body;
      next();
    };
    const { send } = await start((_request, response) => response.end(), {}, attach);
    expect(await send()).toMatch(/^500 .*can't be compared.*compareBody/);
  });

  it.each([3, 60_000])(
    "compares an unparsed body of %i bytes on retry, and leaves it readable for the handler",
    async (length) => {
      const [headers, body] = [{ ...headersForAnn(), "content-type": "text/csv" }, "1".repeat(length)];
      const { send } = await start((request, response) => void request.pipe(response));
      expect([
        await send({ headers, body }),
        await send({ headers, body }),
        await send({ headers, body: `${body}2` }),
      ]).toEqual([`200 ${body}`, `200 ${body} replayed`, "422 key-reused"]);
    },
  );

  it("accepts an empty unparsed chunked body, and returns 413 for a body over the size limit", async () => {
    const { send } = await start(
      (request, response) => void request.on("end", () => response.end("read")).resume(),
    );
    function upload(...chunks: Buffer[]): Promise<string> {
      const headers = { ...headersForAnn(), "content-type": "text/csv" };
      return send({ headers, body: ReadableStream.from(chunks), duplex: "half" } as RequestInit);
    }
    expect([await upload(), await upload(Buffer.alloc(1_048_577))]).toEqual([
      "200 read",
      "413 body-too-large",
    ]);
  });

  it("returns 413 and leaves the key unused if the parsed body is nested too deeply to compare", async () => {
    // A BigInt needs a replacer, which makes `JSON.stringify` recursive.
    const addBigInt: RequestHandler = (request, _response, next) => {
      request.body = [1n, request.body];
      next();
    };
    const { send } = await start((_request, response) => void response.send("paid"), {}, addBigInt);
    const headers = headersForAnn();
    const sendNested = (depth: number) => send({ headers, body: "[".repeat(depth) + "]".repeat(depth) });
    expect([await sendNested(50_000), await sendNested(500)]).toEqual(["413 body-too-large", "200 paid"]);
  });

  it("compares a very deeply nested body", async () => {
    const { send } = await start((_request, response) => void response.send("paid"));
    const headers = headersForAnn();
    const sendNested = (depth: number) => send({ headers, body: "[".repeat(depth) + "]".repeat(depth) });
    expect([await sendNested(50_000), await sendNested(49_999)]).toEqual(["200 paid", "422 key-reused"]);
  });
});
