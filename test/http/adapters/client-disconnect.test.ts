import { once } from "node:events";
import { connect, createServer } from "node:http2";
import type { AddressInfo } from "node:net";
import { Readable } from "node:stream";
import { text } from "node:stream/consumers";
import { setImmediate as nextTurn, setTimeout as sleep } from "node:timers/promises";
import express, { type RequestHandler } from "express";
import { fastify, type RouteHandlerMethod } from "fastify";
import { describe, expect, it, onTestFinished } from "vitest";
import { idempotent } from "../../../packages/sdk/http/express/index.ts";
import { idempotent as idempotentRoute } from "../../../packages/sdk/http/fastify/index.ts";
import { memoryStore } from "../../../packages/sdk/stores/memory/index.ts";
import { gate } from "../../support/event-order.ts";
import { serve } from "../../support/http-server.ts";
import { headersForAnn } from "../payment-app.ts";

// Tests what a handler on Node's server sees when its client disconnects, and what the retry receives.

const options = { store: memoryStore(), waitMs: 10_000 };

const READERS: Record<string, RequestHandler> = {
  "a parser": express.text({ type: "*/*" }),
  events(request, _response, next) {
    request.body = "";
    request.on("data", (chunk) => (request.body += chunk)).on("end", next);
  },
  async "a loop"(request, _response, next) {
    request.body = await text(request);
    next();
  },
};

describe.each([true, false])("idempotent() in Express with compareBody: %s", (compareBody) => {
  it.each(Object.entries(READERS))(
    "keeps the request body readable after the client disconnects (read using %s)",
    async (_, read) => {
      const leave = new AbortController();
      const closed = gate();
      let orders = 0;
      const lookUpUser: RequestHandler = async (request, _response, next) => {
        request.once("close", closed.open);
        while (!request.complete) await nextTurn();
        leave.abort();
        await new Promise((resolve) => request.socket.once("close", resolve));
        next();
      };
      const router = express
        .Router()
        .use(lookUpUser, read, (request, response) => response.send(`${request.body} ${++orders}`));
      await using server = await serve(express().use(idempotent(router, { ...options, compareBody })));
      const init = { method: "POST", headers: headersForAnn(), body: "book" };
      await expect(fetch(server.url, { ...init, signal: leave.signal })).rejects.toThrow();
      await closed.opened;
      expect(await (await fetch(server.url, init)).text()).toBe("book 1");
    },
  );
});

describe.concurrent("idempotent() in Express when the client disconnects from a streamed response", () => {
  /** Returns the retry's response body. */
  async function leaveAndRetry(stream: RequestHandler, app = express()): Promise<string> {
    await using server = await serve(app.use(idempotent(stream, options)));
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

  it.each(["request", "response"] as const)("emits the %s's close event within 2 seconds", async (target) => {
    let deadline: Promise<string> | undefined;
    let firstEvent: Promise<string | undefined> | undefined;
    // Listen before `idempotent` runs, or it would count this listener as the handler's.
    const app = express().use(({ socket }, _, next) => {
      // Timers fire in order even if the machine stalls, so race against one instead of measuring the time.
      deadline ??= new Promise((resolve) => socket.once("close", resolve))
        .then(() => nextTurn())
        .then(() => sleep(2000, "deadline"));
      next();
    });
    await leaveAndRetry((request, response) => {
      const closed = new Promise((resolve) => ({ request, response })[target].once("close", resolve));
      firstEvent = Promise.race([closed.then(() => "close"), deadline]);
      response.write("half");
      return closed.then(() => response.end());
    }, app);
    expect(await firstEvent).toBe("close");
  });

  async function writeSlowly(response: express.Response): Promise<void> {
    for (const part of ["one", "two", "three"]) await sleep(1100, response.write(part));
    response.end(".");
  }

  it.each<[string, RequestHandler]>([
    ["handler", (_, response) => writeSlowly(response)],
    ["callback", (_, response) => void writeSlowly(response)],
  ])("replays the full response if a slow %s ignores the disconnect and keeps writing", async (_, stream) => {
    expect(await leaveAndRetry(stream)).toBe("onetwothree.");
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

  it("returns 409 to a retry while the first handler is pending, even if `remember` only keeps successes", async () => {
    const stream: RouteHandlerMethod = async (_, reply) => reply.send(Readable.from(endlessRows()));
    const route = idempotentRoute(stream, { ...options, waitMs: 3000, remember: ({ ok }) => ok });
    await using app = fastify({ forceCloseConnections: true }).post("/", route);
    const url = await app.listen({ port: 0, host: "127.0.0.1" });
    const init = { method: "POST", headers: headersForAnn(), body: "{}" };
    await (await fetch(url, init)).body?.cancel();
    expect((await fetch(url, init)).status).toBe(409);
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
