import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { loadRecipe, type RecipeExports } from "../docs/fault-injection/load-recipe.ts";
import { mockEnvironment } from "../docs/fault-injection/platform-mocks.ts";
import { RECIPES, type RecipeSpec } from "../docs/fault-injection/recipe-guarantees.ts";
import { Caller } from "../docs/fault-injection/simulated-callers.ts";
import { Shutdown } from "../docs/fault-injection/simulated-shutdown.ts";

// The platform samples must validate an ID before using it in a lock name or a key.

const send = vi.fn(async () => Response.json({ error: "unexpected request" }, { status: 401 }));

beforeEach(() => {
  send.mockClear();
  vi.stubGlobal("fetch", send);
  vi.stubEnv("UPSTASH_REDIS_REST_URL", "https://database.test");
  vi.stubEnv("UPSTASH_REDIS_REST_TOKEN", "test-token");
});
afterEach(() => {
  vi.unstubAllEnvs();
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

async function start(address: string): Promise<RecipeExports> {
  const run = await loadRecipe(address, RECIPES[address] as RecipeSpec);
  const app = {};
  const around = mockEnvironment((registered) => Object.assign(app, { registered }), new Shutdown());
  return Object.assign(app, await run(around));
}

/** Decodes to `42?x`. In the payment service's URL, that would be invoice 42. */
const ALIAS = "42%3Fx";

it.each([
  ["examples/aws-lambda/src/handler.ts", ALIAS],
  ["examples/bun-server/server.ts", ALIAS],
  ["examples/cloudflare-worker/src/index.ts", ALIAS],
  ["examples/deno-deploy/main.ts", ALIAS],
  ["examples/next/app/invoices/[id]/pay/route.ts", ALIAS],
  ["examples/node-servers/src/express.ts", ALIAS],
  ["examples/node-servers/src/fastify.ts", ALIAS],
  ["examples/node-servers/src/nest.ts", ALIAS],
])("%s returns 400 for the ID '%s'", { timeout: 60_000 }, async (address, id) => {
  const response: RecipeExports = await RECIPES[address]?.call?.(await start(address), new Caller(id));
  expect(response.status ?? response.statusCode).toBe(400);
  expect(send).not.toHaveBeenCalled();
});

it.each([undefined, "", "42?x"])("the React page's Server Action rejects the ID %j", async (id) => {
  const { publish } = await start("react-publish");
  await expect(publish(id)).rejects.toThrow("Invalid article ID");
  expect(send).not.toHaveBeenCalled();
});

// Every uploaded file would become the same key, "[object File]".
it("the Next.js example's Server Action rejects a file as its key", async () => {
  const { buy } = await start("examples/next/app/buy/page.tsx");
  const form = new FormData();
  form.set("key", new File(["key"], "key.txt"));
  await expect(buy(form)).rejects.toThrow("The form has no key");
  expect(send).not.toHaveBeenCalled();
});
