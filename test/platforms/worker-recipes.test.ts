import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { startGateway } from "../../packages/dev/gateway/index.ts";
import { createLocks, type Locks, restStore } from "../../packages/sdk/core/index.ts";
import { read } from "../docs/fault-injection/code-samples.ts";
import { writePageModules } from "../docs/write-snippet-modules.ts";
import { bundleApp } from "../support/bundle-app.ts";
import { serve } from "../support/http-server.ts";
import { deployedCompatibility } from "../support/start-built-worker.ts";
import { startWorkerd } from "../support/workerd.ts";

// Runs the guides' Worker modules verbatim, using workerd's own queues and Workflows.

const { write } = writePageModules(["docs/guides/workflow-lock.md"]);
write("consumer.ts", read("examples/cloudflare-worker/src/queue-consumer.ts"));
const TOKEN = "test-token";
const PATIENCE = { timeout: 30_000, interval: 50 };

const WORKER = `
import consumer from "./consumer.ts";
export { Import } from "./workflow.ts";
export default {
  ...consumer,
  async fetch(request, env) {
    const { messages, workflow } = await request.json();
    if (messages) await env.QUEUE.sendBatch(messages.map((body) => ({ body })));
    if (workflow) await env.IMPORT.create({ params: workflow });
    return new Response();
  },
};`;

const stack = new AsyncDisposableStack();
/** Requests that the recipes sent to another service. */
const received: { path: string | undefined; fence: number; holders: number[] }[] = [];
let locks: Locks;
let target: string;
let start: (work: object) => Promise<Response>;

beforeAll(async () => {
  const gateway = await startGateway({ port: 0, tokens: TOKEN });
  stack.defer(() => gateway.close());
  locks = createLocks({ store: restStore({ url: gateway.url, token: TOKEN }) });
  const service = await serve(async ({ url: path, headers }, response) => {
    const { holders } = await locks.inspect("import");
    received.push({ path, fence: Number(headers["x-fence"]), holders: holders.map(({ fence }) => fence) });
    response.end();
  });
  stack.defer(() => service.stop());
  target = service.url;
  const worker = await startWorkerd({
    name: "recipes",
    modules: new Map([["index.js", await bundleApp(write("worker.js", WORKER))]]),
    compatibility: await deployedCompatibility(),
    env: { UPSTASH_REDIS_REST_URL: gateway.url, UPSTASH_REDIS_REST_TOKEN: TOKEN },
    queue: "QUEUE",
    workflow: { binding: "IMPORT", exportName: "Import" },
  });
  stack.defer(() => worker.stop());
  start = (work) => fetch(worker.url, { method: "POST", body: JSON.stringify(work) });
});
afterAll(() => stack.disposeAsync());

const pathsBelow = (prefix: string) =>
  received.flatMap(({ path }) => (path?.startsWith(prefix) ? [path] : []));

it("the queue consumer recipe processes a duplicated message once", async () => {
  const messages = ["a", "b", "a", "b", "last"].map((id) => ({
    account: "acme",
    id,
    url: `${target}/message/${id}`,
  }));
  await start({ messages });
  await vi.waitFor(() => expect(pathsBelow("/message")).toContain("/message/last"), PATIENCE);
  expect(pathsBelow("/message")).toEqual(["/message/a", "/message/b", "/message/last"]);
});

it("the Workflow recipe holds one lease across its steps, and then releases it", async () => {
  await start({ workflow: { url: `${target}/import` } });
  await vi.waitFor(() => expect(pathsBelow("/import")).toHaveLength(1), PATIENCE);
  const step = received.find(({ path }) => path === "/import");
  expect(step?.holders).toEqual([step?.fence]);
  await vi.waitFor(async () => expect((await locks.inspect("import")).held).toBe(false), PATIENCE);
});
