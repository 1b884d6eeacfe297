import express, { type ErrorRequestHandler, type RequestHandler } from "express";
import { fastify } from "fastify";
import { Hono } from "hono";
import type { ContentfulStatusCode } from "hono/utils/http-status";
import { describe, expect, it, onTestFinished } from "vitest";
import * as forExpress from "../../../packages/sdk/http/express/index.ts";
import * as forFastify from "../../../packages/sdk/http/fastify/index.ts";
import { idempotency } from "../../../packages/sdk/http/hono/index.ts";
import { idempotent, idempotentRun } from "../../../packages/sdk/http/index.ts";
import { gate } from "../../support/event-order.ts";
import { serve } from "../../support/http-server.ts";
import { headersForAnn } from "../payment-app.ts";
import { httpError, optionsWith } from "./express-and-fastify-helpers.ts";

// After `commit()`, no response lets the handler run again, in any framework.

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

describe.each(Object.entries(FORMS))("idempotentRun().commit() in %s", (_, create) => {
  it.each([400, 409, 429, 503])(
    "prevents a retry from rerunning the handler after a %i, even with a different body",
    async (status) => {
      let tries = 0;
      const send = await create((request) => {
        if (++tries === 1) return 429;
        idempotentRun(request)?.commit();
        return status;
      });
      const headers = headersForAnn();
      const statuses: number[] = [];
      for (const body of ["[1]", "[1]", "[1]", "[2]"])
        statuses.push((await send({ method: "POST", headers, body })).status);
      // After next(), a 503 could come from a timeout, so it isn't replayed.
      expect(statuses).toEqual([429, status, expect.toBeOneOf([status, 409]), 422]);
      expect(tries).toBe(2);
    },
  );
});

it.each([
  ["before", [503, 503], ["charged"]],
  ["after", [503, 201], ["lost", "charged"]],
])(
  "a handler charges only once if it calls commit() %s its own timeout sends 503 with Retry-After",
  async (when, statuses, steps) => {
    const bankHasAnswered = gate();
    const done: string[] = [];
    let tries = 0;
    const send = await overExpress(
      inExpress(async (request, response) => {
        const isFirst = ++tries === 1;
        if (when === "before") idempotentRun(request)?.commit();
        if (isFirst) {
          setImmediate(() => response.status(503).set("retry-after", "1").end());
          await bankHasAnswered.opened;
        }
        try {
          idempotentRun(request)?.commit();
          done.push("charged");
        } catch (error) {
          done.push(Object(error).code);
        }
        if (!isFirst) response.sendStatus(201);
      }),
    );
    const init = { method: "POST", headers: headersForAnn(), body: "{}" };
    const first = await send(init);
    bankHasAnswered.open();
    expect([first.status, (await send(init)).status]).toEqual(statuses);
    expect(done).toEqual(steps);
  },
);
