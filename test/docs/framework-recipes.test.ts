import { afterEach, describe, expect, it, vi } from "vitest";
import { gate } from "../support/event-order.ts";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";
import { loadRecipe } from "./fault-injection/load-recipe.ts";
import { mockEnvironment } from "./fault-injection/platform-mocks.ts";
import { RECIPES, type RecipeSpec } from "./fault-injection/recipe-guarantees.ts";
import { Caller, submitToFormAction } from "./fault-injection/simulated-callers.ts";
import { Shutdown } from "./fault-injection/simulated-shutdown.ts";

// Cases that the shared faults don't cover for the Next.js, SvelteKit, and Nuxt samples. The frameworks are mocked.
import { loadSample, RETURNED_RESULTS } from "./recipe-helpers.ts";

const load = (id: string) => loadRecipe(id, RECIPES[id] as RecipeSpec);
const samples = {
  guide: await load("double-click-create-once"),
  example: await load("examples/next/app/buy/page.tsx"),
  guideRoute: await load("double-click-form-data"),
  exampleRoute: await load("examples/next/app/checkout/route.ts"),
  svelteKit: await load("sveltekit-form-action"),
  nuxt: await load("nuxt"),
  ownGuide: await loadSample("double-click-create-once", { "++orders": "work()" }),
  ownExample: await loadSample("examples/next/app/buy/page.tsx", {
    "placeOrder, {": "work, {",
    "async function buy": "export async function buy",
  }),
  ownSvelteKit: await loadSample("sveltekit-form-action", { "++orders": "work()" }),
};

const formRequest = (key: string, item: string, otherFields: Record<string, string> = {}) =>
  new Request("https://shop.test/buy", {
    method: "POST",
    body: new URLSearchParams({ key, item, ...otherFields }),
  });

/** Like the real `redirect`, this ends the action by throwing. */
function redirect(location: string): never {
  throw Object.assign(new Error("NEXT_REDIRECT"), { location });
}

onEveryEngine("framework samples", (f) => {
  afterEach(() => {
    vi.unstubAllEnvs();
    vi.restoreAllMocks();
  });

  async function start(name: keyof typeof samples, mocks: Record<string, object> = {}) {
    vi.stubEnv("UPSTASH_REDIS_REST_URL", f.gateway.url);
    vi.stubEnv("UPSTASH_REDIS_REST_TOKEN", TOKEN);
    vi.stubEnv("SHOP_URL", "https://shop.test");
    const work = vi.fn(async (): Promise<unknown> => undefined);
    const { modules, globals } = mockEnvironment(() => {}, new Shutdown());
    const fetch = () => work().then(() => new Response("1"));
    const console = { log() {}, error: vi.fn() };
    const app = await samples[name]({
      modules: { ...modules, ...mocks },
      globals: { ...globals, work, fetch, console },
    });
    return { app, work, console, key: crypto.randomUUID() };
  }

  it.each(["guideRoute", "exampleRoute"] as const)(
    "%s places one order per item if a changed form reuses its key",
    async (name) => {
      const { app, work, key } = await start(name);
      for (const item of ["book", "book", "lamp"])
        expect((await app.POST(formRequest(key, item))).status).toBe(303);
      expect((await app.POST(formRequest("", "book"))).status).toBe(400);
      expect(work).toHaveBeenCalledTimes(2);
    },
  );

  describe.each([
    ["guideRoute", "/orders/1"],
    ["exampleRoute", "https://shop.test/thanks/1"],
  ] as const)("%s", (name, confirmation) => {
    it("redirects to the same order after a double-click", async () => {
      const { app, work, key } = await start(name);
      const click = async () => (await app.POST(formRequest(key, "book"))).headers.get("location");
      expect(await Promise.all([click(), click()])).toEqual([confirmation, confirmation]);
      expect(work).toHaveBeenCalledOnce();
    });

    it("returns 400 if the body isn't a form", async () => {
      const { app, key } = await start(name);
      const text = new Request(formRequest(key, "book"), { headers: { "content-type": "text/plain" } });
      expect((await app.POST(text)).status).toBe(400);
      expect((await app.POST(formRequest(key, "book"))).status).toBe(303);
    });

    it("validates a rejected form again, and accepts it once it has an item", async () => {
      const { app, work, key } = await start(name);
      const submit = async (item: string, note: string) =>
        (await app.POST(formRequest(key, item, { note }))).status;
      expect([await submit("", "a"), await submit("", "b"), await submit("book", "b")]).toEqual([
        400, 400, 303,
      ]);
      expect(work).toHaveBeenCalledOnce();
    });

    it("places no second order if only a CSRF token changes", async () => {
      const { app, work, key } = await start(name);
      const submit = async (csrf: string) => (await app.POST(formRequest(key, "book", { csrf }))).status;
      expect([await submit("old"), await submit("old"), await submit("new")]).toEqual([303, 303, 422]);
      expect(work).toHaveBeenCalledOnce();
    });
  });

  it.each([
    ["guide", "/orders/1"],
    ["example", "/buy?order=1"],
  ] as const)(
    "the %s's action keeps the key and allows a retry if the order fails",
    async (name, confirmation) => {
      const { app, work, key } = await start(name, { "next/navigation": { redirect } });
      const click = async () => app.buy(await formRequest(key, "pen & ink").formData());
      work.mockRejectedValueOnce(new Error("The shop is down."));
      await expect(click()).rejects.toMatchObject({ location: `/buy?key=${key}&item=pen+%26+ink` });
      await expect(click()).rejects.toMatchObject({ location: confirmation });
      await expect(click()).rejects.toMatchObject({ location: confirmation });
      expect(work).toHaveBeenCalledTimes(2);
    },
  );

  describe.each(RETURNED_RESULTS)("if the order returns %s", (_, failure) => {
    it.each([
      ["ownGuide", "/orders/7"],
      ["ownExample", "/buy?order=7"],
    ] as const)("the action %s asks for a retry instead of confirming it", async (name, confirmation) => {
      const { app, work, console, key } = await start(name, { "next/navigation": { redirect } });
      const click = async () => app.buy(await formRequest(key, "pen").formData());
      work.mockResolvedValueOnce(failure()).mockResolvedValueOnce(7);
      await expect(click()).rejects.toMatchObject({ location: `/buy?key=${key}&item=pen` });
      expect(console.error).toHaveBeenCalledOnce();
      await expect(click()).rejects.toMatchObject({ location: confirmation });
    });

    it("the SvelteKit action returns 503 instead of confirming it", async () => {
      const { app, work, console, key } = await start("ownSvelteKit");
      const submit = () => submitToFormAction(app, formRequest(key, "book"));
      work.mockResolvedValueOnce(failure()).mockResolvedValueOnce(7);
      expect(await submit()).toMatchObject({ status: 503, data: { key } });
      expect(console.error).toHaveBeenCalledOnce();
      expect(await submit()).toEqual({ status: 303, location: "/orders/7" });
    });
  });

  describe.each(["guide", "example"] as const)("the %s's Server Action", (name) => {
    it("rejects a File as the key, because all files would map to the same key", async () => {
      const { app, key } = await start(name);
      const form = await formRequest(key, "book").formData();
      form.set("key", new File([], "key.txt"));
      await expect(app.buy(form)).rejects.toThrow("no key");
    });

    it("places one order per item if a changed form reuses its key", async () => {
      const { app, work, key } = await start(name);
      const totals = [];
      for (const item of ["book", "book", "lamp", "lamp", "long description ".repeat(100)]) {
        await app.buy(await formRequest(key, item).formData());
        totals.push(work.mock.calls.length);
      }
      expect(totals).toEqual([1, 1, 2, 2, 3]);
    });

    it("places no order until the form has an item", async () => {
      const { app, work, key } = await start(name);
      await expect(app.buy(await formRequest(key, "").formData())).rejects.toThrow("no item");
      await app.buy(await formRequest(key, "book").formData());
      expect(work).toHaveBeenCalledOnce();
    });
  });

  describe("the SvelteKit action", () => {
    const redirectTo = (order: number) => ({ status: 303, location: `/orders/${order}` });
    async function openForm() {
      const { app, work } = await start("svelteKit");
      const { key } = app.load();
      return { work, key, submit: (item: string) => submitToFormAction(app, formRequest(key, item)) };
    }

    it("redirects to the same order after a double-click", async () => {
      const { submit } = await openForm();
      expect(await Promise.all([submit("book"), submit("book")])).toEqual([redirectTo(1), redirectTo(1)]);
    });

    it("places a new order if a changed form reuses its key", async () => {
      const { submit } = await openForm();
      expect([await submit("book"), await submit("lamp")]).toEqual([redirectTo(1), redirectTo(2)]);
    });

    it("returns 400 until the item is valid", async () => {
      const { submit, key } = await openForm();
      expect(await submit("boko")).toMatchObject({ status: 400, data: { key } });
      expect(await submit("book")).toEqual(redirectTo(1));
    });

    it("returns 503 with the same key and allows a retry if the order fails", async () => {
      const { submit, key, work } = await openForm();
      work.mockRejectedValueOnce(new Error("The shop is down."));
      expect(await submit("book")).toMatchObject({ status: 503, data: { key } });
      expect(await submit("book")).toEqual(redirectTo(1));
    });
  });

  it("the Nuxt route releases the lock if a client disconnects while waiting for it", async () => {
    const { app, work } = await start("nuxt");
    const pay = (caller = new Caller()) =>
      app.default({ request: caller.request("/api/pay", { body: '{"amount":5}' }) });
    const [started, finished] = [gate(), gate()];
    work.mockImplementationOnce(async () => {
      started.open();
      await finished.opened;
    });
    const holder = pay();
    await started.opened;
    const caller = new Caller();
    const waiter = pay(caller);
    caller.disconnect();
    finished.open();
    await Promise.all([holder, waiter]);
    expect(await pay()).toContain("paying 5");
  });
});
