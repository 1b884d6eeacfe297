import { readFileSync } from "node:fs";
import { afterAll, afterEach, beforeAll, expect, it, vi } from "vitest";
import { type Gateway, startGateway } from "../../packages/dev/gateway/index.ts";
import { createCron } from "../../packages/sdk/cron/index.ts";
import { createOnce } from "../../packages/sdk/once/index.ts";
import { memoryStore } from "../../packages/sdk/stores/memory/index.ts";
import { loadRecipe, type RecipeExports } from "../docs/fault-injection/load-recipe.ts";
import { mockEnvironment } from "../docs/fault-injection/platform-mocks.ts";
import { Caller } from "../docs/fault-injection/simulated-callers.ts";
import { Shutdown } from "../docs/fault-injection/simulated-shutdown.ts";
import { gate } from "../support/event-order.ts";
import { examplePath } from "./start-example-apps.ts";

// Failure paths that are specific to one sample. test/docs/fault-injection has the ones that all samples share.

const TOKEN = "test-token";
let gateway: Gateway;
beforeAll(async () => {
  gateway = await startGateway({ port: 0, tokens: TOKEN });
});
afterAll(() => gateway.close());
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
});

async function start(address: string, shutdown = new Shutdown(), globals = {}): Promise<RecipeExports> {
  vi.stubEnv("UPSTASH_REDIS_REST_URL", gateway.url);
  vi.stubEnv("UPSTASH_REDIS_REST_TOKEN", TOKEN);
  const run = await loadRecipe(address, { runs: "once", call: undefined });
  const around = mockEnvironment(() => {}, shutdown);
  return run({ ...around, globals: { ...around.globals, ...globals } });
}

it("the Next.js orders route places one order per customer if the shop accepts an order but returns 503", async () => {
  const orders = new Set<string>();
  const shop = vi.fn(async (_url: string, { headers }: RequestInit) => {
    orders.add(new Headers(headers).get("idempotency-key") || crypto.randomUUID());
    return new Response(null, { status: shop.mock.calls.length === 1 ? 503 : 201 });
  });
  const { POST } = await start("examples/next/app/orders/route.ts", new Shutdown(), { fetch: shop });
  const order = async (user: string) => {
    const headers = { authorization: `Bearer ${user}`, "idempotency-key": "order-1" };
    return [(await POST(new Caller().request("/orders", { headers }))).status, orders.size];
  };
  expect(await order("ann")).toEqual([503, 1]);
  expect(await order("ann")).toEqual([201, 1]);
  expect(await order("bob")).toEqual([201, 2]);
  expect(await order("mallory")).toEqual([401, 2]);
});

it("the shipments server returns 503 for new requests on open connections during shutdown", async () => {
  const shutdown = new Shutdown();
  const app = await start("examples/node-servers/src/shipments.ts", shutdown, { setInterval() {} });
  const book = vi.fn(async () => "parcel");
  const server = app.serve(3000, book);
  const openRequest = gate();
  shutdown.calls.push(openRequest.opened);

  const exited = shutdown.terminate();
  const { status } = await new Caller(crypto.randomUUID()).send(server, "/shipments");
  openRequest.open();
  await exited;
  expect(status).toBe(503);
  expect(book).not.toHaveBeenCalled();
});

it("the Worker example has a Cron Trigger only if it has a scheduled handler", async () => {
  const config = readFileSync(examplePath("cloudflare-worker/wrangler.jsonc"), "utf8");
  const { main, triggers } = JSON.parse(config.replace(/^\s*\/\/.*$/gm, ""));
  const worker = await start(`examples/cloudflare-worker/${main}`);
  expect("scheduled" in worker.default).toBe(triggers !== undefined);
});

it("with the Netlify guide's ttlMs and waitMs, a second invocation takes over a killed job within 30 seconds", async () => {
  vi.useFakeTimers();
  const page = readFileSync("docs/start/platforms/netlify.md", "utf8");
  const figure = (name: string) => Number(page.match(`${name}: ([\\d_]+)`)?.[1]?.replaceAll("_", ""));
  const [ttlMs, waitMs] = [figure("ttlMs"), figure("waitMs")];
  const job = { job: "digest", occurrence: "today", ttlMs, whenRunning: "wait", waitMs } as const;
  const invoke = (store: ReturnType<typeof memoryStore>, step: () => unknown) =>
    createCron({ store }).run(job, () => createOnce({ store })("step", step, { ttlMs }));

  const store = memoryStore();
  const hang = () => new Promise<never>(() => {});
  let isKilled = false;
  const untilKilled: typeof store = { ...store, run: (...args) => (isKilled ? hang() : store.run(...args)) };
  invoke(untilKilled, () => {
    isKilled = true;
    return hang();
  }).catch(() => {});
  await vi.waitUntil(() => isKilled, 5000);

  const settled = vi.fn();
  invoke(store, () => "sent").then(settled, settled);
  await vi.advanceTimersByTimeAsync(30_000);
  expect(settled).toHaveBeenCalledWith(expect.objectContaining({ outcome: "ran" }));
});
