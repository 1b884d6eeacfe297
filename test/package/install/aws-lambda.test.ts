import { dirname } from "node:path";
import { text } from "node:stream/consumers";
import { afterAll, beforeAll, beforeEach, expect, it } from "vitest";
import { examplePath } from "../../platforms/start-example-apps.ts";
import { bundleApp } from "../../support/bundle-app.ts";
import { serve } from "../../support/http-server.ts";
import { usePackage } from "./consumer-projects.ts";
import { type Runtime, startRuntime } from "./lambda-runtime.ts";
import { PIN_DEPENDENCIES } from "./tool-versions.ts";

// Runs the scheduled Lambda example under the client that AWS's Node runtime uses. Compiling the client's native addon
// takes minutes and needs CMake and a C++ compiler, so it's replaced unless HOLDFAST_BUILD_LAMBDA_CLIENT is set.

const CLIENT = "aws-lambda-ric@4.0.2";
const BUILD = process.env.HOLDFAST_BUILD_LAMBDA_CLIENT
  ? `--nodedir=${dirname(dirname(process.execPath))}`
  : "--ignore-scripts";
const RESOURCES = ["arn:aws:scheduler:us-east-1:123456789012:schedule/default/report"];
const EVENT = { time: "2026-01-01T02:00:00Z", resources: RESOURCES };
const SENT = { response: { sent: "2026-01-01T02:00:00.000Z" } };

const { newProject, clearDatabase } = usePackage();
const stack = new AsyncDisposableStack();
let runtimes: Runtime[];
let reports: string[];
let status: number;

beforeAll(async () => {
  const backend = await serve(async (request, response) => {
    reports.push(await text(request));
    response.writeHead(status).end();
  });
  const project = stack.use(await newProject({ REPORTS_URL: stack.use(backend).url }));
  await project.write({
    "package.json": { private: true },
    "index.mjs": await bundleApp(examplePath("aws-lambda/src/on-schedule.ts"), "node", "build"),
  });
  await project.run("npm", "install", PIN_DEPENDENCIES, "--no-audit", BUILD, CLIENT);
  runtimes = [];
  for (const _ of [1, 2, 3]) runtimes.push(stack.use(await startRuntime(project)));
});
beforeEach(async () => {
  reports = [];
  status = 201;
  await clearDatabase();
});
afterAll(() => stack.disposeAsync());

it("the scheduled Lambda example sends one report if three instances receive the same event", async () => {
  const results = await Promise.all(runtimes.map(({ invoke }) => invoke(EVENT, 30 * 60_000)));
  expect([results, reports.length]).toEqual([[SENT, SENT, SENT], 1]);
});

it("the scheduled Lambda example reports a handler error to Lambda, and runs again on retry", async () => {
  status = 500;
  expect(await runtimes[0]?.invoke(EVENT)).toMatchObject({
    error: { errorMessage: "the report was rejected: 500" },
  });
  status = 201;
  expect([await runtimes[1]?.invoke(EVENT), reports.length]).toEqual([SENT, 2]);
});

it("the scheduled Lambda example fails without running if the event time is an unreplaced placeholder", async () => {
  const event = { ...EVENT, time: "<aws.scheduler.scheduled-time>" };
  expect(await runtimes[0]?.invoke(event)).toMatchObject({
    error: { errorMessage: expect.stringContaining("placeholders") },
  });
  expect(reports).toEqual([]);
});
