import { describe, expect, it, vi } from "vitest";
import { onEveryEngine } from "../support/fixture.ts";
import { sleep } from "../support/virtual-time/sleep.ts";
import { loadRecipe } from "./fault-injection/load-recipe.ts";
import { PROVIDER_URL, Provider } from "./fault-injection/mock-external-service.ts";
import { RECIPES, type RecipeSpec } from "./fault-injection/recipe-guarantees.ts";
import { type Call, Caller } from "./fault-injection/simulated-callers.ts";
import { startRecipe, useNewNamespace } from "./recipe-helpers.ts";

// A database finds the same row for `42` and `042`, but those IDs would name different locks.

const load = async (id: string) => {
  const row = RECIPES[id] as RecipeSpec;
  return { id, row, run: await loadRecipe(id, row) };
};
const publishing = await load("react-publish");
const examples = await Promise.all(
  [
    "examples/aws-lambda/src/handler.ts",
    "examples/bun-server/server.ts",
    "examples/cloudflare-worker/src/index.ts",
    "examples/deno-deploy/main.ts",
    "examples/next/app/invoices/[id]/pay/route.ts",
    "examples/node-servers/src/express.ts",
    "examples/node-servers/src/fastify.ts",
    "examples/node-servers/src/nest.ts",
  ].map(load),
);

onEveryEngine("samples that take an ID from a request", (f) => {
  useNewNamespace(f);

  it("the React page's action publishes one call at a time if the ID is spelled in two ways", async () => {
    const steps: string[] = [];
    async function work() {
      steps.push("start");
      await sleep(1000);
      steps.push("end");
    }
    const { publish } = await startRecipe(publishing.run, { globals: { work, console: { log() {} } } });
    await Promise.all([publish("42"), publish("042")]);
    expect(steps).toEqual(["start", "end", "start", "end"]);
  });

  describe.each(examples)("$id", ({ row, run }) => {
    async function start(fetch: (url: string, init: RequestInit) => Promise<Response>) {
      vi.stubEnv("PAYMENTS_URL", PROVIDER_URL);
      const app = await startRecipe(run, { globals: { fetch } });
      const call = row.call as Call;
      return async (id: string) => {
        const answer = (await call(app, new Caller(id))) as { status?: number; statusCode?: number };
        return answer.status ?? answer.statusCode;
      };
    }

    it("pays an invoice once if its ID is spelled in two ways", async () => {
      const provider = new Provider();
      const pay = await start((url, init) => provider.fetch(url.replace(/\/0+/, "/"), init));
      const statuses = await Promise.all([pay("42"), pay("042")]);
      expect([provider.done, statuses]).toEqual([1, [200, 400]]);
    });

    it("accepts IDs that have only one spelling, even if they start with a zero", async () => {
      const pay = await start(async () => Response.json({ paid: true }));
      const ids = ["0", "10", "in_0042", "0b5e7d52-7c1e-4f0a-9d3b-2a6f8c4e1d90"];
      expect(await Promise.all(ids.map(pay))).toEqual([200, 200, 200, 200]);
    });
  });
});
