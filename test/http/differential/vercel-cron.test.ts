import type { RequestHandler } from "express";
import * as fc from "fast-check";
import { beforeAll, expect, it, vi } from "vitest";
import { createCron } from "../../../packages/sdk/cron/index.ts";
import { withVercelCron } from "../../../packages/sdk/cron/platforms/index.ts";
import { memoryStore } from "../../../packages/sdk/stores/memory/index.ts";
import { distantPastHour } from "../../support/timing-tolerance.ts";
import { expressApp } from "./express-app.ts";
import { type Fetch, fetchApp } from "./fetch-app.ts";
import { plans } from "./random-handler-behaviors.ts";
import {
  expectSameResponse,
  INCOMPLETE_RESPONSE,
  SECRET,
  send,
  sendFirst,
  serveScenarios,
  WAIT_OPTIONS,
} from "./send-and-compare-responses.ts";
import { ScenarioState } from "./state-shared-with-handler.ts";

// Runs the handlers from idempotent.test.ts as cron routes, with a separate job per scenario.

const options = { store: memoryStore(), env: { CRON_SECRET: SECRET } };
const SCHEDULE = { "x-vercel-cron-schedule": `0 ${distantPastHour()} * * *` };

const aroundNode =
  (handler: RequestHandler): RequestHandler =>
  (request, ...rest) =>
    withVercelCron(String(request.get("x-scene")), handler, options)(request, ...rest);
const aroundFetch =
  (handler: Fetch): Fetch =>
  (request) =>
    withVercelCron(String(request.headers.get("x-scene")), handler, options)(request);

beforeAll(() => {
  for (const level of ["info", "warn", "error"] as const)
    vi.spyOn(console, level).mockImplementation(() => {});
});

it.each([
  ["a (req, res) handler", expressApp((handler) => handler), expressApp(aroundNode)],
  ["a fetch handler", fetchApp({}), fetchApp({ wrap: aroundFetch })],
])(
  "%s sends the same response with and without withVercelCron, and isn't rerun after it succeeds",
  async (_, plainApp, wrappedApp) => {
    await using plain = await serveScenarios(plainApp);
    await using wrapped = await serveScenarios(wrappedApp);
    const cron = createCron({ store: options.store });

    const jobs = plans.filter(({ around }) => around !== "another wrapper");
    const property = fc.property(jobs, async (plan) => {
      const expected = await send(plain.url, new ScenarioState({ ...plan, leaves: "never" }));
      const scene = new ScenarioState(plan);
      const first = await sendFirst(wrapped.url, scene, SCHEDULE);
      if (first) expectSameResponse(plan, first, expected);

      const ended = [{ state: expect.stringMatching(/succeeded|failed/) }];
      await vi.waitFor(async () => expect(await cron.history(scene.id)).toMatchObject(ended), WAIT_OPTIONS);
      // A stream may fail after the run is recorded.
      if (expected === INCOMPLETE_RESPONSE || plan.reply === "broken off") return;
      // If the client disconnects, `pipeline` throws and the handler fails, with or without the wrapper.
      if (plan.reply === "piped" && !first) return;
      await send(wrapped.url, scene, SCHEDULE);
      const isThrown = plan.reply === "thrown" || plan.reply === "HTTP error";
      const isDone = expected.status < 400;
      if (!(isThrown && isDone)) expect(scene.runs).toBe(isDone ? 1 : 2);
    });
    await fc.assert(property, { numRuns: 80, endOnFailure: true });
  },
);
