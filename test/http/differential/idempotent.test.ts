import type { RequestListener } from "node:http";
import * as fc from "fast-check";
import { beforeAll, expect, it, vi } from "vitest";
import * as forExpress from "../../../packages/sdk/http/express/index.ts";
import * as forFastify from "../../../packages/sdk/http/fastify/index.ts";
import { idempotency } from "../../../packages/sdk/http/hono/index.ts";
import { idempotent } from "../../../packages/sdk/http/index.ts";
import { memoryStore } from "../../../packages/sdk/stores/memory/index.ts";
import { expressApp } from "./express-app.ts";
import { fastifyApp } from "./fastify-app.ts";
import { type Fetch, fetchApp } from "./fetch-app.ts";
import { INVALID_HEADER, OVERSIZED_BYTES, type Plan, plans } from "./random-handler-behaviors.ts";
import {
  expectSameResponse,
  FRAMING_HEADERS,
  INCOMPLETE_RESPONSE,
  type ReceivedResponse,
  STREAMED_REPLIES,
  send,
  sendFirst,
  serveScenarios,
  WAIT_OPTIONS,
  withoutHeaders,
} from "./send-and-compare-responses.ts";
import { ScenarioState } from "./state-shared-with-handler.ts";

// Differential test: each generated handler must respond the same way with and without the wrapper.

const options = { store: memoryStore(), scope: () => "ann" };
const same = <T>(handler: T) => handler;
const wrap = (handler: Fetch) => idempotent(handler, options);

type App = RequestListener | Promise<RequestListener>;
const FORMS: Record<string, () => readonly [plain: App, wrapped: App]> = {
  Express: () => [expressApp(same), expressApp((handler) => forExpress.idempotent(handler, options))],
  Fastify: () => [fastifyApp(same), fastifyApp((handler) => forFastify.idempotent(handler, options))],
  "a fetch handler": () => [fetchApp({}), fetchApp({ wrap })],
  "Hono's middleware": () => [fetchApp({}), fetchApp({ middleware: idempotency(options) })],
};

beforeAll(() => void vi.spyOn(console, "error").mockImplementation(() => {}));

const asReplayed = (seen: ReceivedResponse) =>
  withoutHeaders([...FRAMING_HEADERS, "set-cookie", "idempotent-replayed"], seen);
const problemOf = ({ status, body }: ReceivedResponse) =>
  status === 409 ? JSON.parse(body).code : undefined;

/** Whether the docs allow a retry to get `answer-not-kept`. */
function mayBeLost(form: string, plan: Plan, expected: ReceivedResponse): boolean {
  const { reply, bytes, style, header, around, leaves } = plan;
  // A fetch handler's wrapper can't see the 500 that the framework generates from an error.
  const isUnseen = form === "a fetch handler" && expected.body === "Internal Server Error";
  // This handler's promise is still pending after it starts its 503, as if a timeout had responded.
  const mayBeTimeout =
    form === "Express" && style === "async" && reply === "written" && expected.status === 503;
  // Fastify's compression turns a string into a stream.
  const isStreamed = STREAMED_REPLIES.includes(reply) || (form === "Fastify" && around === "rewriting");
  // Fastify's last error handler destroys the response if the client has left.
  const isDestroyed = form === "Fastify" && header === INVALID_HEADER && leaves !== "never";
  // This looks like a loop that found its client gone before its first write.
  const isEmpty200 = form === "Express" && reply === "empty" && expected.status === 200;
  return (
    isUnseen ||
    mayBeTimeout ||
    isDestroyed ||
    ((isStreamed || isEmpty200) && leaves !== "never") ||
    expected === INCOMPLETE_RESPONSE ||
    reply === "broken off" ||
    bytes === OVERSIZED_BYTES
  );
}

it.each(Object.entries(FORMS))(
  "%s sends the same response with and without idempotency, and a retry gets it or answer-not-kept",
  async (form, create) => {
    const apps = create();
    await using plain = await serveScenarios(await apps[0]);
    await using wrapped = await serveScenarios(await apps[1]);

    const property = fc.property(plans, async (plan) => {
      const expected = await send(plain.url, new ScenarioState({ ...plan, leaves: "never" }));
      const scene = new ScenarioState(plan);
      const first = await sendFirst(wrapped.url, scene);
      if (first) expectSameResponse(plan, first, expected);

      const again = await vi.waitFor(async () => {
        const seen = await send(wrapped.url, scene);
        expect(problemOf(seen)).not.toBe("in-progress");
        return seen;
      }, WAIT_OPTIONS);
      if (problemOf(again) === "answer-not-kept" && mayBeLost(form, plan, expected))
        return void expect(scene.runs).toBe(1);
      expectSameResponse(plan, asReplayed(again), asReplayed(expected));
      expect(scene.runs).toBe(1);
    });
    await fc.assert(property, { numRuns: 200, endOnFailure: true });
  },
);
