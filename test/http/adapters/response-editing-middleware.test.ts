import compression from "compression";
import express, { type RequestHandler } from "express";
import session from "express-session";
import { logger } from "express-winston";
import { fastify } from "fastify";
import { describe, expect, it, onTestFinished } from "vitest";
import { transports } from "winston";
import { idempotent } from "../../../packages/sdk/http/express/index.ts";
import * as forFastify from "../../../packages/sdk/http/fastify/index.ts";
import { gate } from "../../support/event-order.ts";
import { serve } from "../../support/http-server.ts";
import { createCaller, optionsWith } from "./express-and-fastify-helpers.ts";

// Tests earlier middleware that edits or delays the end of a response.

const sessions = () => session({ secret: "test", resave: false, saveUninitialized: true });
const winston = () => logger({ transports: [new transports.Console({ silent: true })] });
const TIMEOUT_OPTIONS = { timeoutMs: 50 };

async function start(...handlers: RequestHandler[]) {
  const app = express().use((_request, response, next) => {
    response.set("access-control-allow-origin", "*");
    next();
  });
  const { url, stop } = await serve(app.use(...handlers));
  onTestFinished(stop);
  return createCaller(url);
}

const maskCard: RequestHandler = (_request, response, next) => {
  const end = response.end.bind(response);
  response.end = (chunk?: unknown) => {
    if (!chunk || response.headersSent) return end(chunk);
    const masked = String(chunk).replace("4242", "*");
    response.setHeader("content-length", Buffer.byteLength(masked));
    return end(masked);
  };
  next();
};

describe.each<[string, () => RequestHandler[]]>([
  ["no other packages", () => []],
  ["express-winston", () => [winston()]],
  ["express-winston, compression, then express-session", () => [winston(), compression(), sessions()]],
  ["compression, then express-session", () => [compression(), sessions()]],
  ["compression of any size, then express-session", () => [compression({ threshold: 0 }), sessions()]],
  ["express-session, then compression of any size", () => [sessions(), compression({ threshold: 0 })]],
])("idempotent() in Express with %s", (_, createMiddleware) => {
  it("sends the 504 and discards a success that comes after timeoutMs", async () => {
    const timedOut = gate();
    const pay: RequestHandler = (_, response) =>
      timedOut.opened.then(() => response.status(201).send("paid"));
    const send = await start(...createMiddleware(), idempotent(pay, optionsWith(TIMEOUT_OPTIONS)));
    expect([await send().finally(timedOut.open), await send()]).toEqual([
      "504 timeout",
      "409 answer-not-kept",
    ]);
  });

  it("sends the 504 and discards a late failure if the status was first set to 201, as in NestJS", async () => {
    const timedOut = gate();
    const guard = idempotent<RequestHandler>(
      (_request, _response, next) => next(),
      optionsWith(TIMEOUT_OPTIONS),
    );
    const send = await start(...createMiddleware(), guard, async (_, response) => {
      response.status(201);
      await timedOut.opened;
      response.status(402).send("declined");
    });
    expect([await send().finally(timedOut.open), await send()]).toEqual([
      "504 timeout",
      "409 answer-not-kept",
    ]);
  });

  it("discards a success that comes as the 504 closes, even if a logger changes the status", async () => {
    const closed = gate();
    const log: RequestHandler = (_request, response, next) => {
      response.once("close", () => {
        response.statusCode = 499;
        closed.open();
      });
      next();
    };
    const pay: RequestHandler = (_, response) => closed.opened.then(() => response.send("paid"));
    const send = await start(...createMiddleware(), log, idempotent(pay, optionsWith(TIMEOUT_OPTIONS)));
    expect([await send(), await send()]).toEqual(["504 timeout", "409 answer-not-kept"]);
  });

  it("shows an access logger the 504 while the handler is still running", async () => {
    const [logged, lines] = [gate(), [] as unknown[]];
    // Reads the status as morgan does.
    const log: RequestHandler = (_request, response, next) => {
      response.once("finish", () => {
        lines.push(response.headersSent ? response.statusCode : "-");
        logged.open();
      });
      next();
    };
    const pay: RequestHandler = (_, response) => logged.opened.then(() => response.send("paid"));
    const send = await start(log, ...createMiddleware(), idempotent(pay, optionsWith(TIMEOUT_OPTIONS)));
    expect([await send(), await send()]).toEqual(["504 timeout", "409 answer-not-kept"]);
    expect(lines[0]).toBe(504);
  });

  it("lets middleware edit a replay in end()", async () => {
    const addCard: RequestHandler = (_, response) => response.send("card 4242");
    const send = await start(...createMiddleware(), maskCard, idempotent(addCard, optionsWith({})));
    expect([await send(), await send()]).toEqual(["200 card *", "200 card * replayed"]);
  });
});

it("idempotent() in Express returns answer-not-kept after timeoutMs if the client had already disconnected", async () => {
  const [client, timedOut] = [new AbortController(), gate()];
  const watchEnd: RequestHandler = (_request, response, next) => {
    const end = response.end.bind(response);
    response.end = (chunk?: unknown) => {
      timedOut.open();
      return end(chunk);
    };
    next();
  };
  const pay: RequestHandler = async (_, response) => {
    client.abort();
    await timedOut.opened;
    response.status(201).send("paid");
  };
  const send = await start(
    watchEnd,
    winston(),
    compression(),
    sessions(),
    idempotent(pay, optionsWith(TIMEOUT_OPTIONS)),
  );
  await expect(send({ signal: client.signal })).rejects.toMatchObject({ name: "AbortError" });
  expect(await send()).toBe("409 answer-not-kept");
});

it("idempotent() in Express sends the 504 and discards a late 402 if middleware restores end() and calls it later", async () => {
  const timedOut = gate();
  const delayEnd: RequestHandler = (_request, response, next) => {
    const { end } = response;
    response.end = (chunk?: unknown) => {
      response.end = end;
      setImmediate(() => response.end(chunk));
      return response;
    };
    next();
  };
  const pay: RequestHandler = (_, response) =>
    timedOut.opened.then(() => response.status(402).send("declined"));
  const send = await start(delayEnd, idempotent(pay, optionsWith(TIMEOUT_OPTIONS)));
  expect([await send().finally(timedOut.open), await send()]).toEqual(["504 timeout", "409 answer-not-kept"]);
});

it("idempotent() in Express ends a replayed 204 with the same chunk as the original", async () => {
  const chunks: unknown[] = [];
  const recordChunk: RequestHandler = (_request, response, next) => {
    const end = response.end.bind(response);
    response.end = (chunk?: unknown) => {
      chunks.push(chunk);
      return end(chunk);
    };
    next();
  };
  const remove: RequestHandler = (_, response) => response.sendStatus(204);
  const send = await start(recordChunk, idempotent(remove, optionsWith({})));
  expect([await send(), await send()]).toEqual(["204 ", "204  replayed"]);
  expect(chunks).toEqual(["", ""]);
});

it("idempotent() in Fastify replays the body if a hook delays the end of the response", async () => {
  await using app = fastify();
  app.addHook("onRequest", async (_request, { raw }) => {
    raw.setHeader("access-control-allow-origin", "*");
    const end = raw.end.bind(raw);
    raw.end = (chunk?: unknown) => {
      setImmediate(() => end(chunk));
      return raw;
    };
  });
  app.post(
    "/",
    forFastify.idempotent(async () => "paid", optionsWith({})),
  );
  const send = createCaller(await app.listen({ port: 0, host: "127.0.0.1" }));
  expect([await send(), await send()]).toEqual(["200 paid", "200 paid replayed"]);
});
