import type { RequestListener } from "node:http";
import express, { type RequestHandler } from "express";
import fc from "fast-check";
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

const options = { store: memoryStore() };
const same = <T>(handler: T) => handler;
const inExpress = (handler: RequestHandler) => forExpress.idempotent(handler, options);
const inFastify = (handler: RouteHandlerMethod) => forFastify.idempotent(handler, options);

const timeouts: fc.Arbitrary<TimeoutPlan> = fc
  .record({
    place: oneOf("in front", "in the handler", "in a router", "in a hidden router", "after next()"),
    action: oneOf("answers", "passes on an error"),
    status: oneOf(408, 429, 500, 503, 504),
    style: oneOf("async", "callback"),
    workEnds: oneOf("at once", "after the response"),
  })
  // Inside the handler, a timeout's 429 is indistinguishable from a callback's, which releases the key.
  .filter(({ place, status }) => place === "in front" || status !== 429);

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
  async (_, create, wrap) => {
    const property = fc.asyncProperty(timeouts, async (timeout) => {
      const { first } = await play(timeout, (slow) => create(timeout, slow, same));
      const { last, ...played } = await play(timeout, (slow) => create(timeout, slow, wrap as typeof same));
      expect(played).toEqual({ first, runs: 1 });
      // Once the handler has returned, a timeout's 500 is indistinguishable from the framework's.
      const hasEnded = timeout.style === "callback" || timeout.workEnds === "at once";
      if (timeout.place === "in front" && !(timeout.status === 500 && hasEnded))
        expect(last.body).toContain("answer-not-kept");
    });
    await fc.assert(property, { numRuns: 50, endOnFailure: true });
  },
);

type Destroy = (response: { destroy(): unknown }, socket: { destroy(error?: Error): unknown }) => unknown;

const DESTROYS: [string, Destroy][] = [
  ["its response", (response) => void response.destroy()],
  ["its socket", (_, socket) => void socket.destroy()],
  [
    "its socket asynchronously",
    (_, socket) => new Promise(setImmediate).then(() => void socket.destroy(new Error())),
  ],
];

it.each(DESTROYS)(
  "a retry gets answer-not-kept instead of in-progress if the handler destroys %s",
  async (_, given) => {
    const destroy = vi.fn(given);
    const viaExpress = express().use(inExpress(({ socket }, response) => destroy(response, socket)));
    const viaFastify = fastify().post(
      "/",
      inFastify(({ socket }, { raw }) => destroy(raw, socket)),
    );
    await viaFastify.ready();
    for (const app of [viaExpress, viaFastify.routing]) {
      const id = crypto.randomUUID();
      await using server = await serve(app);
      expect(await send(server.url, { id })).toBe(INCOMPLETE_RESPONSE);
      expect((await retry(server.url, id)).body).toContain("answer-not-kept");
    }
    expect(destroy).toHaveBeenCalledTimes(2);
  },
);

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
