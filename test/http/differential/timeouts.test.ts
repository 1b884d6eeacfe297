import type { RequestListener } from "node:http";
import express, { type RequestHandler } from "express";
import * as fc from "fast-check";
import { fastify, type RouteHandlerMethod } from "fastify";
import { expect, it, vi } from "vitest";
import * as forExpress from "../../../packages/sdk/http/express/index.ts";
import * as forFastify from "../../../packages/sdk/http/fastify/index.ts";
import { memoryStore } from "../../../packages/sdk/stores/memory/index.ts";
import { gate } from "../../support/event-order.ts";
import { serve } from "../../support/http-server.ts";
import { oneOf } from "./random-handler-behaviors.ts";
import { INCOMPLETE_RESPONSE, send, WAIT_OPTIONS } from "./send-and-compare-responses.ts";
import { type SlowWork, slowExpressApp, slowFastifyApp, type TimeoutPlan } from "./timeout-apps.ts";

// Tests requests that end without the handler's response. The work must run once, and the key must not stay in
// progress.

const options = { store: memoryStore(), scope: () => "ann" };
const same = <T>(handler: T) => handler;
const inExpress = (handler: RequestHandler) => forExpress.idempotent(handler, options);
const inFastify = (handler: RouteHandlerMethod) => forFastify.idempotent(handler, options);

const timeouts: fc.Arbitrary<TimeoutPlan> = fc.record({
  place: oneOf("in front", "in the handler", "in a router", "in a hidden router", "after next()"),
  action: oneOf("answers", "passes on an error"),
  status: oneOf(408, 429, 500, 503, 504),
  style: oneOf("async", "callback"),
  workEnds: oneOf("at once", "after the response"),
});

const retry = (url: string, id: string) =>
  vi.waitFor(async () => {
    const seen = await send(url, { id });
    expect(seen.body).not.toContain("in-progress");
    return seen;
  }, WAIT_OPTIONS);

/** Sends a request that times out, then retries it during and after the work. */
async function play(
  { workEnds }: TimeoutPlan,
  create: (slow: SlowWork) => RequestListener | Promise<RequestListener>,
) {
  const id = crypto.randomUUID();
  const finish = gate();
  let fire = () => {};
  let runs = 0;
  const app = await create({
    onTimeUp(given) {
      fire = given;
    },
    work() {
      runs++;
      setImmediate(fire);
      if (workEnds === "at once") setImmediate(finish.open);
      return finish.opened;
    },
  });
  await using server = await serve(app);
  const first = await send(server.url, { id });
  await send(server.url, { id });
  finish.open();
  const last = await retry(server.url, id);
  return { first, runs, last };
}

it.each([
  ["Express", slowExpressApp, inExpress],
  ["Fastify", slowFastifyApp, inFastify],
] as const)(
  "in %s, idempotent() leaves a timeout's response unchanged, and a retry doesn't repeat the work",
  async (form, create, wrap) => {
    const property = fc.property(timeouts, async (timeout) => {
      const { first } = await play(timeout, (slow) => create(timeout, slow, same));
      const { last, ...played } = await play(timeout, (slow) => create(timeout, slow, wrap as typeof same));
      expect(played).toEqual({ first, runs: 1 });
      const { place, status, style, workEnds } = timeout;
      // A router's promise, or one that only calls `next()`, doesn't cover the route's work.
      const isHandlerWrapped = form === "Fastify" || place === "in front" || place === "in the handler";
      const isPending = isHandlerWrapped && style === "async";
      const isReplayed = last.status === first.status && last.body === first.body;
      if (!isPending || ![408, 503, 504].includes(status)) expect(isReplayed).toBe(true);
      else if (workEnds === "after the response") expect(last.body).toContain("answer-not-kept");
      else expect(isReplayed || last.body.includes("answer-not-kept")).toBe(true);
    });
    await fc.assert(property, { numRuns: 50, endOnFailure: true });
  },
);

type Destroy = (response: { destroy(): unknown }, socket: { destroy(error?: Error): unknown }) => unknown;

// A destroyed socket looks like a disconnect, after which a callback may still respond.
const DESTROYS: [string, Destroy, { lockAtMostForMs?: number }][] = [
  ["at once if the handler destroys its response", (response) => void response.destroy(), {}],
  [
    "after lockAtMostForMs if the handler destroys its socket",
    (_, socket) => void socket.destroy(),
    { lockAtMostForMs: 1000 },
  ],
];

it.each(DESTROYS)("a retry gets answer-not-kept %s", async (_, given, limit) => {
  const destroy = vi.fn(given);
  const viaExpress = express().use(
    forExpress.idempotent<RequestHandler>(({ socket }, response) => destroy(response, socket), {
      ...options,
      ...limit,
    }),
  );
  const viaFastify = fastify().post(
    "/",
    forFastify.idempotent<RouteHandlerMethod>(({ socket }, { raw }) => destroy(raw, socket), {
      ...options,
      ...limit,
    }),
  );
  await viaFastify.ready();
  for (const app of [viaExpress, viaFastify.routing]) {
    const id = crypto.randomUUID();
    await using server = await serve(app);
    expect(await send(server.url, { id })).toBe(INCOMPLETE_RESPONSE);
    await expect
      .poll(async () => (await send(server.url, { id })).body, { timeout: 20_000 })
      .toContain("answer-not-kept");
  }
  expect(destroy).toHaveBeenCalledTimes(2);
});

it("a retry gets the response that a callback sends after a server timeout destroys the socket", async () => {
  const id = crypto.randomUUID();
  const app = express().use(
    inExpress(({ socket }, response) => {
      socket.setTimeout(1).once("close", () => response.send("paid"));
    }),
  );
  await using server = await serve(app);
  expect(await send(server.url, { id })).toBe(INCOMPLETE_RESPONSE);
  expect((await retry(server.url, id)).body).toBe("paid");
});
