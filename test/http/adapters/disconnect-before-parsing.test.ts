import { once } from "node:events";
import { createRequire } from "node:module";
import { setImmediate as nextTurn } from "node:timers/promises";
import express5, { type RequestHandler } from "express";
import { describe, expect, it, vi } from "vitest";
import { idempotent } from "../../../packages/sdk/http/express/index.ts";
import { gate } from "../../support/event-order.ts";
import { serve } from "../../support/http-server.ts";
import { headersForAnn } from "../payment-app.ts";
import { optionsWith, summarize } from "./express-and-fastify-helpers.ts";

// The client sends its whole request, and leaves while Express is looking up the user.

const express4: typeof express5 = createRequire(import.meta.url)("express-4");

describe.each([
  ["4", express4],
  ["5", express5],
])("Express %s", (_, express) => {
  it("emits the request's aborted and close events once, and keeps its unread body", async () => {
    const [client, destroyed] = [new AbortController(), gate()];
    const events: string[] = [];
    const waitForDisconnect: RequestHandler = async (request, _, next) => {
      for (const event of ["aborted", "close"]) request.on(event, () => events.push(event));
      await vi.waitFor(() => expect(request.complete).toBe(true), 5000);
      client.abort();
      await vi.waitFor(() => expect(events).toContain("close"), 5000);
      request.once("close", destroyed.open);
      next();
    };
    const router = express
      .Router()
      .use(
        waitForDisconnect,
        express.json(),
        (request, response) => void response.status(201).send(request.body.item),
      );
    await using server = await serve(express().use(idempotent(router, optionsWith({}))));
    const init = { method: "POST", headers: headersForAnn(), body: '{"item":"book"}' };
    await expect(fetch(server.url, { ...init, signal: client.signal })).rejects.toThrow();
    expect(await summarize(await fetch(server.url, init))).toBe("201 book replayed");
    await destroyed.opened;
    expect(events).toEqual(["aborted", "close"]);
  });

  describe.each([true, false])("with compareBody: %s", (compareBody) => {
    it.each([
      ["201 book replayed", "parser, sign-in, wrapper"],
      ["201 book", "sign-in, parser, wrapper"],
      ["201 book", "sign-in, wrapper, parser"],
      ["201 book replayed", "wrapper, sign-in, parser"],
    ])("gives a retry %s after one order if the order of middleware is %s", async (expected, layout) => {
      const [client, signedIn] = [new AbortController(), gate()];
      const signIn: RequestHandler = async (request, response, next) => {
        if (!client.signal.aborted) {
          await vi.waitFor(() => expect(request.complete).toBe(true), 5000);
          client.abort();
          await once(response, "close");
          await nextTurn();
        }
        next();
        signedIn.open();
      };
      const order = vi.fn<RequestHandler>(
        (request, response) => void response.status(201).send(request.body.item),
      );
      const app = layout.split(", ").reduceRight<RequestHandler>((rest, step) => {
        if (step === "wrapper") return idempotent(rest, { ...optionsWith({}), compareBody });
        return express.Router().use(step === "parser" ? express.json() : signIn, rest);
      }, order);
      await using server = await serve(express().set("env", "test").use(app));
      const init = { method: "POST", headers: headersForAnn(), body: '{"item":"book"}' };
      await expect(fetch(server.url, { ...init, signal: client.signal })).rejects.toThrow();
      await signedIn.opened;
      if (expected.endsWith("replayed")) await vi.waitFor(() => expect(order).toHaveBeenCalled(), 5000);
      expect(await summarize(await fetch(server.url, init))).toBe(expected);
      expect(order).toHaveBeenCalledOnce();
    });
  });
});
