/** @module-tag nightly */

import { delimiter, join } from "node:path";
import { afterAll, beforeAll, beforeEach, expect, it } from "vitest";
import { avoidOccurrenceChange } from "../../support/avoid-occurrence-change.ts";
import { installedPath } from "../../support/install-package.ts";
import { compilerOptions, type Project, usePackage } from "./consumer-projects.ts";
import {
  DENO_FOLDER,
  filesOf,
  sendConcurrently,
  startBackend,
  startServer,
} from "./platform-guide-helpers.ts";
import { PIN_DEPENDENCIES } from "./tool-versions.ts";

// Runs the Netlify page's examples verbatim on the servers that `netlify dev` uses. They take 150 MB, so only this test
// installs them.

const TOOLS = [
  "@netlify/dev-utils@6.0.5",
  "@netlify/edge-bundler@16.2.0",
  "@netlify/edge-functions-dev@2.0.7",
  "@netlify/functions@6.1.2",
  "@netlify/functions-dev@2.0.17",
  "@netlify/zip-it-and-ship-it@16.6.0",
  "@types/node@24.19.2",
  // The edge function server passes a flag that the workspace's Deno no longer supports.
  "deno@2.5.6",
];

const YOUR_CODE = `
const write = (body: string) => fetch(process.env.BACKEND_URL ?? "", { method: "POST", body });
export const sendDigest = () => write("digest");
export const sendReminders = async () => ({ statusCode: (await write("reminders")).status });
export const handle = async (id: string) => ({ statusCode: (await write(id)).status, body: "the handler's own" });
`;

const WEBHOOK = `
import type { Handler } from "@netlify/functions";
import { answerOnce } from "../answer-once.js";
import { handle } from "../your-code.js";

export const handler: Handler = ({ body }) => answerOnce("webhook", body ?? undefined, () => handle(body ?? ""));
`;

/** Follows the page's advice for a cron job in a Lambda-style handler. */
const REMINDERS = `
import { schedule } from "@netlify/functions";
import { createCron } from "holdfast/cron";
import { requireDone } from "holdfast/cron/platforms";
import { sendReminders } from "../your-code.js";

const cron = createCron();
const job = { job: "reminders", schedule: "0 9 * * *", timeZone: "UTC", ttlMs: 10_000 };

export const handler = schedule("0 9 * * *", async () => {
  const work = async () => ({ statusCode: (await sendReminders()).statusCode });
  const outcome = requireDone(await cron.run({ ...job, whenRunning: "wait", waitMs: 15_000 }, work));
  return outcome.outcome === "ran" ? outcome.result : { statusCode: 200 };
});
`;

/** On Lambda, Holdfast rejects `release: "background"` without a `waitUntil`. */
const RELEASES_LATER = `
import { createLocks } from "holdfast";

process.env.AWS_LAMBDA_FUNCTION_NAME = "later";
export default () => createLocks().request("later", { release: "background" }, () => new Response("granted"));
`;

/** Bundles the functions into a folder outside the project, so they can only load what was bundled. */
const SERVER = `
import { createServer } from "node:http";
import { resolve } from "node:path";
import { buffer } from "node:stream/consumers";
import { mockLocation as geolocation, Reactive } from "@netlify/dev-utils";
import { EdgeFunctionsHandler } from "@netlify/edge-functions-dev";
import { FunctionsHandler } from "@netlify/functions-dev";

const functions = new FunctionsHandler({
  config: new Reactive({ config: { functions: {} } }), destPath: process.argv[2], geolocation, projectRoot: resolve(), settings: {},
  userFunctionsPath: resolve("netlify/functions"),
});
const startEdge = () => new EdgeFunctionsHandler({
  configDeclarations: [], directories: [resolve("netlify/edge-functions")], env: process.env, geolocation, logger: console,
});
const server = createServer(async (incoming, outgoing) => {
  const headers = { "x-nf-request-id": crypto.randomUUID() };
  const request = new Request(origin + incoming.url, { method: "POST", headers, body: await buffer(incoming) });
  const handler = incoming.url.startsWith("/edge/") ? startEdge() : functions;
  const answer = async () => (await handler.match(request)).handle(request, origin);
  const response = await answer().catch((error) => new Response(error.errorMessage ?? error.stack, { status: 502 }));
  outgoing.writeHead(response.status).end(await response.text());
});
await new Promise((listening) => server.listen(0, "127.0.0.1", listening));
const origin = "http://127.0.0.1:" + server.address().port;
console.log(origin);
`;

/** Prints the schedules that a deployment would have. */
const SCHEDULES = `
import { listFunctions } from "@netlify/zip-it-and-ship-it";
const functions = await listFunctions("netlify/functions", { parseISC: true });
console.log(JSON.stringify(Object.fromEntries(functions.map(({ name, schedule }) => [name, schedule]))));
`;

/** Runs the deployment step that bundles npm packages for edge functions. The other steps need Netlify's servers. */
const VENDOR = `
import { writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { ImportMap } from "./node_modules/@netlify/edge-bundler/dist/node/import_map.js";
import { vendorNPMSpecifiers } from "./node_modules/@netlify/edge-bundler/dist/node/npm_dependencies.js";

const [directory, functions] = [process.argv[2], [resolve("netlify/edge-functions/pay.mts")]];
const options = { basePath: resolve(), directory, functions, importMap: new ImportMap(), environment: "production" };
const { importMap } = await vendorNPMSpecifiers(options);
writeFileSync(join(directory, "deno.json"), JSON.stringify({ imports: importMap.imports }));
`;

const { file, newProject, clearDatabase } = usePackage();
const page = filesOf("netlify");
const pay = page["netlify/functions/pay.mts"] ?? "";
const stack = new AsyncDisposableStack();
let backend: Awaited<ReturnType<typeof startBackend>>;
let project: Project;
let url: string;

beforeAll(async () => {
  backend = stack.use(await startBackend());
  // With Deno on the PATH, Netlify's tools don't download it.
  const PATH = ["node_modules/.bin", process.env.PATH].join(delimiter);
  project = stack.use(await newProject({ PATH, DENO_NO_UPDATE_CHECK: "1", BACKEND_URL: backend.url }));
  await project.write({
    ...page,
    "netlify/edge-functions/pay.mts": pay.replace('"/pay"', '"/edge/pay"'),
    "netlify/functions/webhook.ts": WEBHOOK,
    "netlify/functions/reminders.ts": REMINDERS,
    "netlify/functions/later.mts": RELEASES_LATER,
    "netlify/answer-once.ts": filesOf("aws-lambda")["recipes/answer-once.ts"] ?? "",
    "netlify/your-code.ts": YOUR_CODE,
    "package.json": { private: true },
    "tsconfig.json": { compilerOptions: compilerOptions("nodenext"), include: ["netlify"] },
    "server.mjs": SERVER,
    "schedules.mjs": SCHEDULES,
    "vendor.mjs": VENDOR,
  });
  await project.run("npm", "install", PIN_DEPENDENCIES, "--no-audit", "--ignore-scripts", file(), ...TOOLS);
  expect(await project.run("deno", "--version")).toContain("deno 2.5.6");
  const bundles = stack.use(await newProject());
  ({ url } = stack.use(await startServer(project, process.execPath, "server.mjs", bundles.folder)));
});
beforeEach(async () => {
  backend.reset();
  await clearDatabase();
});
afterAll(() => stack.disposeAsync());

const call = (name: string, body = "{}") =>
  fetch(`${url}/.netlify/functions/${name}`, { method: "POST", body });

it("the Netlify examples pass type checking", async () => {
  await project.run(process.execPath, join(await installedPath("typescript"), "bin/tsc"));
});

it.each(["/pay", "/edge/pay"])("the Netlify function at %s acquires a lock", async (path) => {
  expect(await (await fetch(url + path)).text()).toMatch(/^fencing token \d{16}$/);
});

it("the edge function acquires a lock when Holdfast is bundled by Netlify's deployment bundler", async () => {
  await using deployed = await newProject({ DENO_NO_UPDATE_CHECK: "1" });
  await project.run(process.execPath, "vendor.mjs", deployed.folder);
  await deployed.write({ "pay.mts": pay });
  const program = 'import pay from "./pay.mts"; console.log(await (await pay()).text());';
  expect(await deployed.run(join(DENO_FOLDER, "deno"), "eval", program)).toMatch(/^fencing token \d{16}$/m);
});

it("Holdfast detects a Netlify function's waitUntil, so background release is allowed", async () => {
  expect(await (await call("later")).text()).toBe("granted");
});

it("Netlify detects the cron schedules of the example functions", async () => {
  const schedules = JSON.parse(await project.run(process.execPath, "schedules.mjs"));
  expect(schedules).toEqual({ digest: "0 2 * * *", reminders: "0 9 * * *" });
});

it.each(["digest", "reminders"])(
  "the scheduled %s function runs again after a 500, then only once for concurrent invocations",
  async (job) => {
    backend.failures = 1;
    expect(await (await call(job)).text()).toMatch(/FailedResponse: .*status(Code)? 500/);
    await avoidOccurrenceChange();
    expect(Math.max(...(await sendConcurrently(() => call(job))))).toBeLessThan(300);
    expect(backend.written).toEqual([job]);
  },
);

it("the answerOnce recipe returns the handler's 500, then handles concurrent redeliveries once", async () => {
  backend.failures = 1;
  const failed = await call("webhook", "event-1");
  expect([failed.status, await failed.text()]).toEqual([500, "the handler's own"]);
  expect(await sendConcurrently(() => call("webhook", "event-1"))).toEqual([201, 201, 201, 201]);
  expect(backend.written).toEqual(["event-1"]);
});
