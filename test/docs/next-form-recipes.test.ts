import { afterEach, describe, expect, it, vi } from "vitest";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";
import { loadRecipe } from "./fault-injection/load-recipe.ts";
import { RECIPES, type RecipeSpec } from "./fault-injection/recipe-guarantees.ts";

// Checks where the Next.js form samples send the customer. Next.js is mocked.

// The shared faults replace the failure redirect with an error, so keep only the edits that insert the work.
function load(id: string) {
  const spec = RECIPES[id] as RecipeSpec;
  const edits = Object.entries(spec.edits ?? {}).filter(
    ([placeholder]) => !placeholder.includes("redirect("),
  );
  return loadRecipe(id, { ...spec, edits: Object.fromEntries(edits) });
}

const samples = {
  guideRoute: await load("double-click-form-data"),
  exampleRoute: await load("examples/next/app/checkout/route.ts"),
  guideAction: await load("double-click-create-once"),
  exampleAction: await load("examples/next/app/buy/page.tsx"),
};

/** Like the real `redirect`, this ends the action by throwing. */
function redirect(location: string): never {
  throw Object.assign(new Error("NEXT_REDIRECT"), { location });
}

onEveryEngine("the Next.js form samples", (f) => {
  afterEach(() => void vi.unstubAllEnvs());

  async function openForm(name: keyof typeof samples) {
    vi.stubEnv("UPSTASH_REDIS_REST_URL", f.gateway.url);
    vi.stubEnv("UPSTASH_REDIS_REST_TOKEN", TOKEN);
    vi.stubEnv("SHOP_URL", "https://shop.test");
    const work = vi.fn(async () => {});
    const fetch = () => work().then(() => new Response("1"));
    const app = await samples[name]({
      modules: { "next/navigation": { redirect }, "next/server": {} },
      globals: { work, fetch, console: { log() {}, error() {} } },
    });
    const key = crypto.randomUUID();
    const request = (fields: Record<string, string>) =>
      new Request("https://shop.test/buy", { method: "POST", body: new URLSearchParams({ key, ...fields }) });
    return { app, work, key, request };
  }

  describe.each([
    ["guideRoute", "/orders/1"],
    ["exampleRoute", "https://shop.test/thanks/1"],
  ] as const)("%s", (name, confirmation) => {
    it("redirects to the same order after a double-click", async () => {
      const { app, work, request } = await openForm(name);
      const click = async () => (await app.POST(request({ item: "book" }))).headers.get("location");
      expect(await Promise.all([click(), click()])).toEqual([confirmation, confirmation]);
      expect(work).toHaveBeenCalledOnce();
    });

    it("returns 400 if the body isn't a form", async () => {
      const { app, request } = await openForm(name);
      const text = new Request(request({ item: "book" }), { headers: { "content-type": "text/plain" } });
      expect((await app.POST(text)).status).toBe(400);
      expect((await app.POST(request({ item: "book" }))).status).toBe(303);
    });

    it("places no second order if only a CSRF token changes", async () => {
      const { app, work, request } = await openForm(name);
      const submit = async (csrf: string) => (await app.POST(request({ item: "book", csrf }))).status;
      expect([await submit("old"), await submit("old"), await submit("new")]).toEqual([303, 303, 422]);
      expect(work).toHaveBeenCalledOnce();
    });
  });

  it.each([
    ["guideAction", "/orders/1"],
    ["exampleAction", "/buy?order=1"],
  ] as const)("%s keeps the key and allows a retry if the order fails", async (name, confirmation) => {
    const { app, work, key, request } = await openForm(name);
    const click = async () => app.buy(await request({ item: "pen & ink" }).formData());
    work.mockRejectedValueOnce(new Error("The shop is down."));
    await expect(click()).rejects.toMatchObject({ location: `/buy?key=${key}&item=pen+%26+ink` });
    await expect(click()).rejects.toMatchObject({ location: confirmation });
    await expect(click()).rejects.toMatchObject({ location: confirmation });
    expect(work).toHaveBeenCalledTimes(2);
  });
});
