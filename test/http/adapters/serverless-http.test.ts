import compression from "compression";
import express, { type RequestHandler } from "express";
import session from "express-session";
import { fastify } from "fastify";
import serverless from "serverless-http";
import { describe, expect, it } from "vitest";
import { idempotent } from "../../../packages/sdk/http/express/index.ts";
import * as forFastify from "../../../packages/sdk/http/fastify/index.ts";
import { gate } from "../../support/event-order.ts";
import { headersForAnn } from "../payment-app.ts";
import { optionsWith } from "./express-and-fastify-helpers.ts";

const NOT_KEPT = { statusCode: 409, body: expect.stringContaining("answer-not-kept") };

function createInvoker(app: object) {
  const lambda = serverless(app);
  const headers = headersForAnn();
  const requestContext = { http: { method: "POST", sourceIp: "127.0.0.1" } };
  return () => lambda({ version: "2.0", rawPath: "/pay", headers, body: "{}", requestContext }, {});
}

const createExpressInvoker = (middleware: RequestHandler[], handler: RequestHandler) =>
  createInvoker(express().post("/pay", ...middleware, idempotent(handler, optionsWith({ timeoutMs: 50 }))));

describe.each<[string, RequestHandler[]]>([
  ["no middleware", []],
  [
    "compression and express-session",
    [compression(), session({ secret: "test", resave: false, saveUninitialized: true })],
  ],
])("Express behind serverless-http, with %s", (_, middleware) => {
  it("sends the 504 with its own headers after timeoutMs, and answer-not-kept to a retry", async () => {
    const timedOut = gate();
    const invoke = createExpressInvoker(middleware, async (_, response) => {
      response.status(201).location("/payments/1");
      await timedOut.opened;
      response.send("paid");
    });
    const first = await invoke().finally(timedOut.open);
    expect(first).toMatchObject({ statusCode: 504, headers: { "content-type": "application/problem+json" } });
    expect(first).not.toHaveProperty("headers.location");
    expect(await invoke()).toMatchObject(NOT_KEPT);
  });

  it("keeps the 504's status and headers if the handler responds as the 504 finishes", async () => {
    const finished = gate();
    const notify: RequestHandler = (_request, response, next) => {
      response.once("finish", finished.open);
      next();
    };
    const invoke = createExpressInvoker([...middleware, notify], (_, response) =>
      finished.opened.then(() => response.status(201).location("/payments/1").send("paid")),
    );
    const first = await invoke();
    expect(first).toMatchObject({ statusCode: 504, body: expect.stringContaining("timeout") });
    expect(first).not.toHaveProperty("headers.location");
    expect(await invoke()).toMatchObject(NOT_KEPT);
  });
});

it("Fastify behind serverless-http sends the 504 after timeoutMs, and answer-not-kept to a retry", async () => {
  const timedOut = gate();
  const pay = forFastify.idempotent(() => timedOut.opened.then(() => "paid"), optionsWith({ timeoutMs: 50 }));
  const invoke = createInvoker(fastify().post("/pay", pay));
  expect(await invoke().finally(timedOut.open)).toMatchObject({
    statusCode: 504,
    body: expect.stringContaining("timeout"),
  });
  expect(await invoke()).toMatchObject(NOT_KEPT);
});
