import { rm } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, beforeEach, expect, it, vi } from "vitest";
import { createLocks } from "../../../packages/sdk/core/index.ts";
import { createCron } from "../../../packages/sdk/cron/index.ts";
import { avoidOccurrenceChange } from "../../support/avoid-occurrence-change.ts";
import { type Project, usePackage } from "./consumer-projects.ts";
import {
  DENO_FOLDER,
  filesOf,
  sendConcurrently,
  startBackend,
  startServer,
  unpack,
} from "./platform-guide-helpers.ts";

// Runs the Supabase page's examples verbatim in Deno, because Supabase's own runtime needs Docker.

const YOUR_CODE = `
import { createClient } from "npm:@supabase/supabase-js@2.119.2";

const url = Deno.env.get("SUPABASE_URL") ?? "";
export const supabase = createClient(url, "key");
export const corsHeaders = { "Access-Control-Allow-Origin": "*" };
export const verifiedEvent = (request: Request): Promise<{ account: string; id: string } | null> => request.json();
export const sendDigest = (_request: Request) => fetch(url, { method: "POST", body: "digest" });
`;

/** Follows the page's advice for webhooks. */
const WEBHOOK = `
import { createOnce } from "../_shared/holdfast.js";
import { supabase, verifiedEvent } from "../_shared/your-code.ts";

const once = createOnce();

Deno.serve(async (request) => {
  const event = await verifiedEvent(request);
  if (!event) return new Response("Invalid signature.", { status: 401 });
  if (!event.account || !event.id) return new Response("Missing account or event ID.", { status: 400 });
  const work = async () => {
    await supabase.from("payments").insert({ event: event.id }).throwOnError();
  };
  await once(\`payments:\${event.account}:\${event.id}\`, work, { keepForMs: 31 * 86_400_000 });
  return new Response("Received.");
});
`;

/** Serves a function on a free port, emulating Supabase's `waitUntil` and printing its pending promise count. */
const HOST = `
let pending = 0;
const count = (change) => console.log("pending", (pending += change));
globalThis.EdgeRuntime = { waitUntil: (work) => (count(1), work.finally(() => count(-1))) };
const { serve } = Deno;
Object.defineProperty(Deno, "serve", { value: (handler) => serve({ hostname: "127.0.0.1", port: 0 }, handler) });
await import("./supabase/functions/" + Deno.args[0] + "/index.ts");
`;

const { file, newProject, clearDatabase } = usePackage();
const DENO = join(DENO_FOLDER, "deno");
const stack = new AsyncDisposableStack();
let backend: Awaited<ReturnType<typeof startBackend>>;
let project: Project;

beforeAll(async () => {
  backend = stack.use(await startBackend());
  const settings = { DENO_NO_UPDATE_CHECK: "1", NO_COLOR: "1", CRON_SECRET: "secret" };
  project = stack.use(await newProject({ ...settings, SUPABASE_URL: backend.url }));
  const { "supabase/install.sh": commands, ...functions } = filesOf("supabase");
  await unpack(project, file(), commands);
  await project.write({
    ...functions,
    "supabase/functions/_shared/your-code.ts": YOUR_CODE,
    "supabase/functions/webhook/index.ts": WEBHOOK,
    "host.js": HOST,
  });
  await project.run(DENO, "check", "supabase/functions");
  // A deployment uploads only what a function imports.
  await rm(join(project.folder, "supabase/functions/_shared/holdfast.d.ts"));
});
beforeEach(async () => {
  backend.reset();
  await clearDatabase();
});
afterAll(() => stack.disposeAsync());

const start = (name: string) =>
  startServer(project, DENO, "run", "--allow-net", "--allow-env", "--allow-read", "host.js", name);
const AUTHORIZED = { method: "POST", headers: { authorization: "Bearer secret" } };

it("the Supabase pay function acquires a lock, and returns 409 with a CORS header if the lock is held", async () => {
  await using pay = await start("pay");
  expect(await (await fetch(pay.url)).text()).toMatch(/^fencing token \d{16}$/);

  const busy = await createLocks({ env: project.env }).request("invoice:42", () => fetch(pay.url));
  expect([busy.status, busy.headers.get("access-control-allow-origin")]).toEqual([409, "*"]);
});

it("the Supabase webhook reprocesses an event after a failed query, and writes it only once", async () => {
  await using webhook = await start("webhook");
  const deliver = () => fetch(webhook.url, { method: "POST", body: '{"account":"shop","id":"event-1"}' });
  backend.failures = 1;
  expect((await deliver()).status).toBe(500);
  expect(await sendConcurrently(deliver)).toEqual([200, 200, 200, 200]);
  expect(backend.written).toEqual(['{"event":"event-1"}']);
});

it("the Supabase webhook handles both events if two accounts use the same event ID", async () => {
  await using webhook = await start("webhook");
  const deliver = async (account?: string) =>
    (await fetch(webhook.url, { method: "POST", body: JSON.stringify({ account, id: "event-1" }) })).status;
  expect([await deliver("ann"), await deliver("bob"), await deliver()]).toEqual([200, 200, 400]);
  expect(backend.written).toHaveLength(2);
});

it("the Supabase cron job requires the secret, runs again after a 500, and succeeds only once", async () => {
  await using digest = await start("digest");
  const fire = () => fetch(digest.url, AUTHORIZED);
  expect((await fetch(digest.url, { method: "POST" })).status).toBe(401);
  await avoidOccurrenceChange();
  backend.failures = 1;
  expect((await fire()).status).toBe(500);
  expect(await sendConcurrently(fire)).toContain(201);
  expect(backend.written).toEqual(["digest"]);
});

it("the Supabase cron job uses waitUntil to record its success after the caller disconnects", async () => {
  await using digest = await start("digest");
  const pending = () => Number([...digest.output().matchAll(/^pending (\d+)$/gm)].at(-1)?.[1]);
  const [caller, work] = [new AbortController(), Promise.withResolvers<void>()];
  backend.beforeResponse = () => {
    caller.abort();
    return work.promise;
  };
  await expect(fetch(digest.url, { ...AUTHORIZED, signal: caller.signal })).rejects.toThrow("aborted");
  await vi.waitFor(() => expect(pending()).toBeGreaterThan(0), { timeout: 15_000 });

  work.resolve();
  await vi.waitFor(() => expect(pending()).toBe(0), { timeout: 15_000 });
  expect(await createCron({ env: project.env }).history("digest")).toMatchObject([{ state: "succeeded" }]);
});
