import { once } from "node:events";
import type { RequestListener, ServerResponse } from "node:http";
import { connect, createServer } from "node:http2";
import type { AddressInfo } from "node:net";
import { Readable } from "node:stream";
import { text } from "node:stream/consumers";
import { pipeline } from "node:stream/promises";
import { setImmediate as nextTurn, setTimeout as sleep } from "node:timers/promises";
import express, { type RequestHandler } from "express";
import { type FastifyReply, fastify, type RouteHandlerMethod } from "fastify";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { idempotent } from "../../../packages/sdk/http/express/index.ts";
import { idempotent as idempotentRoute } from "../../../packages/sdk/http/fastify/index.ts";
import { memoryStore } from "../../../packages/sdk/stores/memory/index.ts";
import { gate } from "../../support/event-order.ts";
import { serve } from "../../support/http-server.ts";
import { headersForAnn } from "../payment-app.ts";
import { summarize } from "./express-and-fastify-helpers.ts";

// Tests what a handler on Node's server sees when its client disconnects, and what the retry receives.

const options = { store: memoryStore(), scope: () => "ann", waitMs: 10_000 };

/** Makes the client leave, and resolves once the response has closed. */
type Leave = (response: ServerResponse) => Promise<unknown>;

/** Returns a summary of what a retry gets after the first client left, and checks that the handler ran once. */
async function retryAfterLeaving(createApp: (leave: Leave) => RequestListener | Promise<RequestListener>) {
  const client = new AbortController();
  const leave = vi.fn<Leave>((response) => {
    client.abort();
    return once(response, "close");
  });
  await using server = await serve(await createApp(leave));
  const init = { method: "POST", headers: headersForAnn(), body: "{}" };
  await expect(fetch(server.url, { ...init, signal: client.signal })).rejects.toThrow();
  const summary = await summarize(await fetch(server.url, init));
  expect(leave).toHaveBeenCalledOnce();
  return summary;
}

const [REPLAYED, NOT_KEPT] = ["200 paid replayed", "409 answer-not-kept"];
const parts = () => Readable.from([Buffer.from("pa"), Buffer.from("id")]);

describe("idempotent() in Express when the client disconnects before the response starts", () => {
  it.each<[string, string, (response: express.Response) => unknown]>([
    [REPLAYED, "calls send()", (response) => response.send("paid")],
    [REPLAYED, "calls writeHead() and end()", (response) => response.writeHead(200).end("paid")],
    [
      REPLAYED,
      "writes its whole Content-Length at once",
      (response) => [response.set("content-length", "4").write("paid"), response.end()],
    ],
    [
      NOT_KEPT,
      "writes part of its Content-Length",
      (response) => [response.set("content-length", "4").write("pa"), response.end()],
    ],
    [NOT_KEPT, "ends a 200 without writing anything", (response) => response.end()],
    [
      "204  replayed",
      "ends a 204 that has a content type",
      (response) => response.status(204).type("json").end(),
    ],
    [NOT_KEPT, "calls write()", (response) => [response.write("pa"), response.end()]],
    [NOT_KEPT, "calls flushHeaders()", (response) => [response.flushHeaders(), response.end()]],
    [NOT_KEPT, "calls pipe()", (response) => parts().pipe(response)],
    [NOT_KEPT, "calls pipeline()", (response) => pipeline(parts(), response)],
    [
      NOT_KEPT,
      "calls sendFile()",
      (response) => response.sendFile(import.meta.filename, { dotfiles: "allow" }),
    ],
  ])("returns %s to a retry if the handler then %s", async (expected, _, respond) => {
    const createApp = (leave: Leave) =>
      express().use(
        express.json(),
        idempotent<RequestHandler>((_, response) => leave(response).then(() => respond(response)), options),
      );
    expect(await retryAfterLeaving(createApp)).toBe(expected);
  });
});

describe("idempotent() in Fastify when the client disconnects before the response starts", () => {
  it.each<[string, string, (reply: FastifyReply, leave: () => Promise<unknown>) => unknown]>([
    [REPLAYED, "returns a value", (_, leave) => leave().then(() => "paid")],
    ["200  replayed", "returns nothing", (_, leave) => leave().then(() => {})],
    [REPLAYED, "returns reply.send()", (reply, leave) => leave().then(() => reply.send("paid"))],
    [REPLAYED, "sends from a callback", (reply, leave) => void leave().then(() => reply.send("paid"))],
    [
      REPLAYED,
      "awaits a reply that a callback sends",
      async (reply, leave) => {
        void leave()
          .then(() => nextTurn())
          .then(() => void reply.send("paid"));
        await reply;
      },
    ],
    [NOT_KEPT, "returns a stream", (_, leave) => leave().then(parts)],
    [NOT_KEPT, "returns a web stream", (_, leave) => leave().then(() => Readable.toWeb(parts()))],
    [NOT_KEPT, "returns a Response", (_, leave) => leave().then(() => new Response("paid"))],
    [
      NOT_KEPT,
      "returned a web stream that has no data yet",
      async (_, leave) => new ReadableStream({ start: () => void leave() }),
    ],
  ])("returns %s to a retry if the handler %s", async (expected, _, handler) => {
    async function createApp(leave: Leave): Promise<RequestListener> {
      const route = idempotentRoute<RouteHandlerMethod>(
        (_, reply) => handler(reply, () => leave(reply.raw)),
        options,
      );
      const app = fastify().post("/", route);
      await app.ready();
      return app.routing;
    }
    expect(await retryAfterLeaving(createApp)).toBe(expected);
  });
});

describe.concurrent("idempotent() in Express when the client disconnects from a streamed response", () => {
  /** Returns the retry's response body. */
  async function leaveAndRetry(stream: RequestHandler): Promise<string> {
    await using server = await serve(express().use(idempotent(stream, options)));
    const init = { method: "POST", headers: headersForAnn(), body: "unread" };
    await (await fetch(server.url, init)).body?.cancel();
    return await (await fetch(server.url, init)).text();
  }

  it.each<[string, RequestHandler]>([
    [
      "ends the response on its close event",
      (_, response) => response.write("half") && once(response, "close").then(() => response.end()),
    ],
    [
      "ends the response on the request's close event",
      (request, response) => response.write("half") && once(request, "close").finally(() => response.end()),
    ],
    [
      "has only sent its headers",
      (_, response) => response.once("close", () => response.end()).flushHeaders(),
    ],
    [
      "polls response.destroyed",
      async (_, response) => {
        while (!response.destroyed) await sleep(20, response.write("."));
        response.end();
      },
    ],
    [
      "stops writing when the socket closes",
      ({ socket }, response) => {
        const timer = setInterval(() => response.write("."), 20);
        socket.once("close", () => clearInterval(timer));
      },
    ],
  ])("returns answer-not-kept to a retry if the handler %s", async (_, stream) => {
    expect(await leaveAndRetry(stream)).toContain("answer-not-kept");
  });

  it("returns answer-not-kept to a retry if the handler ignores the disconnect and keeps writing", async () => {
    const stream: RequestHandler = async (_, response) => {
      response.write("one");
      await once(response, "close");
      response.write("two");
      response.end(".");
    };
    expect(await leaveAndRetry(stream)).toContain("answer-not-kept");
  });
});

describe.concurrent("idempotent() in Fastify when the client disconnects from a streamed response", () => {
  async function* endlessRows() {
    for (;;) yield sleep(20, "row");
  }

  it.each<[string, RouteHandlerMethod]>([
    ["returns its reply", async (_, reply) => reply.send(Readable.from(endlessRows()))],
    ["awaits its reply", async (_, reply) => void (await reply.send(Readable.from(endlessRows())))],
    ["is not async", (_, reply) => void reply.send(Readable.from(endlessRows()))],
    ["returns the stream", async () => Readable.from(endlessRows())],
    ["sends a web stream", async (_, reply) => reply.send(Readable.toWeb(Readable.from(endlessRows())))],
  ])("returns answer-not-kept to a retry if the handler %s", async (_, stream) => {
    await using app = fastify({ forceCloseConnections: true }).post("/", idempotentRoute(stream, options));
    const url = await app.listen({ port: 0, host: "127.0.0.1" });
    const init = { method: "POST", headers: headersForAnn(), body: "{}" };
    await (await fetch(url, init)).body?.cancel();
    expect(await (await fetch(url, init)).json()).toMatchObject({ code: "answer-not-kept" });
  });

  it("keeps the key in progress while the handler is working, even if `remember` only keeps successes", async () => {
    const [closed, finished] = [gate(), gate()];
    const stream: RouteHandlerMethod = async (_, reply) => {
      reply.raw.once("close", closed.open);
      reply.send(Readable.from(endlessRows()));
      await finished.opened;
    };
    const route = idempotentRoute(stream, { ...options, waitMs: 100, remember: ({ ok }) => ok });
    await using app = fastify({ forceCloseConnections: true }).post("/", route);
    onTestFinished(finished.open);
    const url = await app.listen({ port: 0, host: "127.0.0.1" });
    const init = { method: "POST", headers: headersForAnn(), body: "{}" };
    await (await fetch(url, init)).body?.cancel();
    await closed.opened;
    expect(await summarize(await fetch(url, init))).toBe("409 in-progress");
  });
});

it("idempotent() replays the full body of a slowly written HTTP/2 response", async () => {
  const handler = idempotent(async (_request, response) => {
    response.write("[1");
    // Wait longer than the wrapper delays the end of a response.
    await sleep(200);
    response.end("]");
  }, options);
  const server = createServer((request, response) => handler(request, response)).listen(0, "127.0.0.1");
  await once(server, "listening");
  const session = connect(`http://127.0.0.1:${(server.address() as AddressInfo).port}`);
  onTestFinished(() => session.close(() => server.close()));
  const headers = { ":method": "POST", ...headersForAnn() };
  const send = () => text(session.request(headers).end());
  expect([await send(), await send()]).toEqual(["[1]", "[1]"]);
});
