import { expect, it, vi } from "vitest";
import { DAY_MS } from "../../packages/sdk/runs/limits-and-validation.ts";
import { onEveryEngine } from "../support/fixture.ts";
import { sleep } from "../support/virtual-time/sleep.ts";
import { loadRecipe } from "./fault-injection/load-recipe.ts";
import { PROVIDER_URL } from "./fault-injection/mock-external-service.ts";
import { RECIPES, type RecipeSpec } from "./fault-injection/recipe-guarantees.ts";
import { Caller } from "./fault-injection/simulated-callers.ts";
import { startRecipe, useNewNamespace } from "./recipe-helpers.ts";

const samples = await Promise.all(
  Object.entries({
    "double-click-form-data": 30,
    "double-click-create-once": 30,
    "sveltekit-form-action": 30,
    "examples/next/app/buy/page.tsx": 30,
    "examples/next/app/checkout/route.ts": 30,
  }).map(async ([id, days]) => {
    const row = RECIPES[id] as RecipeSpec;
    return { id, days, row, run: await loadRecipe(id, row) };
  }),
);

onEveryEngine("late duplicates of forms", (f) => {
  useNewNamespace(f);

  it.each(samples)("$id repeats its work only if the duplicate is over $days days late", async (sample) => {
    vi.stubEnv("SHOP_URL", PROVIDER_URL);
    const work = vi.fn(async () => new Response("1"));
    const app = await startRecipe(sample.run, {
      globals: { work, fetch: work, console: { ...console, log() {} } },
    });

    const totals = [];
    const halfMs = (sample.days * DAY_MS - 60_000) / 2;
    for (const halfDelayMs of [0, halfMs, 60_000]) {
      // One timer can't wait longer than 24 days.
      await sleep(halfDelayMs).then(() => sleep(halfDelayMs));
      await sample.row.call?.(app, new Caller());
      totals.push(work.mock.calls.length);
    }
    expect(totals).toEqual([1, 1, 2]);
  });
});
