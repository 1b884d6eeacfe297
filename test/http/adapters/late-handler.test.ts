import { once } from "node:events";
import { connect, createServer, type Http2Server } from "node:http2";
import type { AddressInfo } from "node:net";
import { Readable } from "node:stream";
import { text } from "node:stream/consumers";
import compression from "compression";
import express, { type RequestHandler } from "express";
import session from "express-session";
import { fastify, type RouteHandlerMethod } from "fastify";
import { describe, expect, it, onTestFinished } from "vitest";
import { idempotent } from "../../../packages/sdk/http/express/index.ts";
import * as forFastify from "../../../packages/sdk/http/fastify/index.ts";
import { gate } from "../../support/event-order.ts";
import { serve } from "../../support/http-server.ts";
import { headersForAnn } from "../payment-app.ts";
import { type Options, optionsWith, summarize } from "./express-and-fastify-helpers.ts";

// A handler that responds after `timeoutMs` must not throw, because an error in a callback would end the process.

const TIMEOUT = { timeoutMs: 20 };
const OTHER_SCOPE = { scope: () => "everybody" };

/** Each wrapper's options, outermost first. */
const WRAPPERS: [string, Options[]][] = [
  ["one wrapper", [TIMEOUT]],
  ["an inner wrapper", [OTHER_SCOPE, TIMEOUT]],
  // The inner wrapper must claim its key within this time.
  ["an outer wrapper", [{ ...OTHER_SCOPE, timeoutMs: 400 }, {}]],
];

describe.each(WRAPPERS)("after the timeoutMs of %s", (_, layers) => {
  describe.each<[string, RequestHandler[]]>([
    ["no middleware", []],
    [
      "compression and a session",
      [compression({ threshold: 0 }), session({ secret: "test", resave: false, saveUninitialized: true })],
    ],
  ])("in Express with %s", (_, middleware) => {
    it.each<[string, (response: express.Response) => unknown]>([
      ["json()", (response) => response.status(201).cookie("paid", "1").json("paid")],
      ["redirect()", (response) => response.redirect("/thanks")],
      ["sendStatus(204)", (response) => response.sendStatus(204)],
      [
        "writeHead(), write(), and end()",
        (response) =>
          new Promise((resolve) =>
            response.writeHead(200).write("pa", () => response.end("id", () => resolve(0))),
          ),
      ],
      ["pipe()", (response) => Readable.from(["pa", "id"]).pipe(response)],
    ])("%s is discarded without an error, and a retry gets answer-not-kept", async (_, respond) => {
      const timedOut = gate();
      let lateCall: Promise<unknown> | undefined;
      const handler: RequestHandler = (_, response) => {
        lateCall = timedOut.opened.then(() => respond(response));
      };
      const route = layers.reduceRight((inner, options) => idempotent(inner, optionsWith(options)), handler);
      await using server = await serve(express().use(express.json(), ...middleware, route));
      const init = { method: "POST", headers: headersForAnn(), body: "{}" };
      expect(await summarize(await fetch(server.url, init))).toBe("504 timeout");
      timedOut.open();
      await lateCall;
      const retry = async () => summarize(await fetch(server.url, init));
      await expect.poll(retry, { timeout: 5000 }).toBe("409 answer-not-kept");
    });
  });

  describe.each(["inject()", "HTTP/2"])("in Fastify over %s", (transport) => {
    async function start(route: RouteHandlerMethod): Promise<() => Promise<string>> {
      const headers = headersForAnn();
      const app = fastify().post("/", route);
      if (transport === "inject()")
        return async () => (await app.inject({ method: "POST", url: "/", headers, body: "{}" })).body;
      await app.ready();
      const server: Http2Server = createServer(app.routing as never).listen(0, "127.0.0.1");
      await once(server, "listening");
      const client = connect(`http://127.0.0.1:${(server.address() as AddressInfo).port}`);
      onTestFinished(() => client.close(() => server.close()));
      return () => text(client.request({ ":method": "POST", ...headers }).end("{}"));
    }

    it.each<[string, (late: Promise<void>) => RouteHandlerMethod]>([
      ["a returned value", (late) => () => late.then(() => "paid")],
      ["a returned reply", (late) => (_, reply) => late.then(() => reply.code(201).send("paid"))],
      ["a callback's reply", (late) => (_, reply) => void late.then(() => void reply.send("paid"))],
      ["a raw response", (late) => (_, reply) => void late.then(() => reply.raw.writeHead(200).end("paid"))],
      ["a rejection", (late) => () => late.then(() => Promise.reject(new Error("no")))],
    ])("%s is discarded, and a retry gets answer-not-kept", async (_, createHandler) => {
      const timedOut = gate();
      const send = await start(
        layers.reduceRight(
          (inner, options) => forFastify.idempotent(inner, optionsWith(options)),
          createHandler(timedOut.opened),
        ),
      );
      expect(JSON.parse(await send())).toMatchObject({ status: 504, code: "timeout" });
      timedOut.open();
      await expect.poll(send, { timeout: 5000 }).toContain("answer-not-kept");
    });
  });
});
