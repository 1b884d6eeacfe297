import express, { type ErrorRequestHandler, type RequestHandler } from "express";
import { fastify } from "fastify";
import { Hono } from "hono";
import type { ContentfulStatusCode } from "hono/utils/http-status";
import { describe, expect, it, onTestFinished } from "vitest";
import * as forExpress from "../../../packages/sdk/http/express/index.ts";
import * as forFastify from "../../../packages/sdk/http/fastify/index.ts";
import { idempotency } from "../../../packages/sdk/http/hono/index.ts";
import { idempotent, idempotentRun } from "../../../packages/sdk/http/index.ts";
import { memoryStore } from "../../../packages/sdk/stores/memory/index.ts";
import { gate } from "../../support/event-order.ts";
import { serve } from "../../support/http-server.ts";
import { headersForAnn } from "../payment-app.ts";
import { httpError, optionsWith } from "./express-and-fastify-helpers.ts";

// Only `release()` lets the handler run again, in any framework.

/** Handles a request and returns the response status. */
type Pay = (request: object) => number;
type App = (init: RequestInit) => Response | Promise<Response>;

const onError: ErrorRequestHandler = (error, _request, response, _next) =>
  response.sendStatus(error.statusCode);
const inExpress = (handler: RequestHandler) => forExpress.idempotent(handler, optionsWith({}));

async function overExpress(...steps: RequestHandler[]): Promise<App> {
  const { url, stop } = await serve(express().use(express.json(), ...steps, onError));
  onTestFinished(stop);
  return (init) => fetch(url, init);
}

const FORMS: Record<string, (pay: Pay) => App | Promise<App>> = {
  "a fetch handler"(pay) {
    const route = idempotent(
      (request: Request) => new Response(null, { status: pay(request) }),
      optionsWith({}),
    );
    return (init) => route(new Request("http://app/", init));
  },
  Hono(pay) {
    const app = new Hono().post("/", idempotency(optionsWith({})), (c) =>
      c.text("no", pay(c.req.raw) as ContentfulStatusCode),
    );
    return (init) => app.request("/", init);
  },
  Express: (pay) => overExpress(inExpress((request, response) => response.sendStatus(pay(request)))),
  "an Express router that throws": (pay) =>
    overExpress(inExpress(express.Router().use((request) => Promise.reject(httpError(pay(request)))))),
  "Express after next()": (pay) =>
    overExpress(
      inExpress((_request, _response, next) => next()),
      (request, response) => response.sendStatus(pay(request)),
    ),
  async Fastify(pay) {
    const app = fastify({ forceCloseConnections: true }).post(
      "/",
      forFastify.idempotent(async (request, reply) => reply.code(pay(request)).send("no"), optionsWith({})),
    );
    onTestFinished(() => app.close());
    const url = await app.listen({ host: "127.0.0.1", port: 0 });
    return (init) => fetch(url, init);
  },
};

describe.each(Object.entries(FORMS))("idempotentRun().release() in %s", (_, create) => {
  /** Sends each body with the same key. Returns the statuses and the number of runs. */
  async function play(status: number, releases: number, bodies: readonly string[]) {
    let runs = 0;
    const send = await create((request) => {
      if (++runs <= releases) idempotentRun(request)?.release();
      return status;
    });
    const headers = headersForAnn();
    const statuses: number[] = [];
    for (const body of bodies) statuses.push((await send({ method: "POST", headers, body })).status);
    return { statuses, runs };
  }

  it.each([400, 409, 429, 503])("is needed to rerun the handler after a %i", async (status) => {
    expect(await play(status, 0, ["[1]", "[1]", "[2]"])).toEqual({
      statuses: [status, status, 422],
      runs: 1,
    });
  });

  it.each([400, 429, 500, 503])(
    "frees the key for one more run after a %i, even with a different body",
    async (status) => {
      expect(await play(status, 1, ["[1]", "[2]", "[2]", "[1]"])).toEqual({
        statuses: [status, status, status, 422],
        runs: 2,
      });
    },
  );
});

it("release() frees the key only once the handler ends if it's still working after its 503", async () => {
  const cleanedUp = gate();
  const store = memoryStore();
  let runs = 0;
  const handler: RequestHandler = async (request, response) => {
    if (++runs > 1) return void response.sendStatus(201);
    idempotentRun(request)?.release();
    response.sendStatus(503);
    await cleanedUp.opened;
  };
  const send = await overExpress(forExpress.idempotent(handler, { store, scope: () => "ann" }));
  const init = { method: "POST", headers: headersForAnn(), body: "{}" };
  expect([(await send(init)).status, (await send(init)).status]).toEqual([503, 409]);
  cleanedUp.open();
  await expect.poll(async () => (await send(init)).status, { timeout: 5000 }).toBe(201);
});
