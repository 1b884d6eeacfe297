import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { startChromium } from "../../support/chromium.ts";
import { gate } from "../../support/event-order.ts";
import { TOKEN } from "../../support/fixture.ts";
import { headersForAnn } from "../payment-app.ts";
import { type Database, startDatabase } from "./fault-injecting-database.ts";
import { acceptOrder, type Item, type Responder, type Shop, startShop } from "./mock-shop-backend.ts";
import { SERVERS } from "./start-adapter-servers.ts";

// Runs the same cases against every variant of the wrapper.

const PATIENCE = { timeout: 30_000, interval: 50 };
const everything = new AsyncDisposableStack();
let shop: Shop;
let database: Database;
let browser: Browser;

beforeAll(async () => {
  shop = everything.use(await startShop());
  database = everything.use(await startDatabase());
  browser = everything.use(await startChromium());
});
afterAll(() => everything.disposeAsync());

/** Creates an item whose order gets no response until the test calls `finish`. */
function slowItem(respond: Responder = acceptOrder): { readonly item: Item; finish(): void } {
  const { opened, open } = gate();
  return { item: shop.add((response, order) => opened.then(() => respond(response, order))), finish: open };
}

function breakDatabase(): () => void {
  const mend = () => {
    database.isDown = false;
  };
  database.isDown = true;
  onTestFinished(mend);
  return mend;
}

/** Opens a page and records its form submissions. */
async function openForm(url: string): Promise<{ readonly page: Page; readonly posts: readonly unknown[] }> {
  const page = await browser.newPage();
  onTestFinished(() => page.close());
  const posts: unknown[] = [];
  page.on("request", (request) => request.method() === "POST" && posts.push(request));
  await page.goto(url, { waitUntil: "networkidle" });
  return { page, posts };
}

/** Clicks again while the first order is in flight. Playwright's `click` would wait for the order. */
async function doubleClick(page: Page, item: Item): Promise<void> {
  const { x = 0, y = 0 } = (await page.getByRole("button").boundingBox()) ?? {};
  await page.mouse.click(x + 5, y + 5);
  await item.ordered;
  await page.mouse.click(x + 5, y + 5);
}

describe.each(Object.entries(SERVERS))("an idempotent route in %s", (form, start) => {
  const stack = new AsyncDisposableStack();
  let url: string;

  beforeAll(async () => {
    const app = await start({
      UPSTASH_REDIS_REST_URL: database.url,
      UPSTASH_REDIS_REST_TOKEN: TOKEN,
      SHOP_URL: shop.url,
    });
    stack.defer(app.stop);
    url = app.url;
  });
  afterAll(() => stack.disposeAsync());

  /** Orders the item, using its name as the key. */
  function post({ name }: Item, init: RequestInit = {}): Promise<Response> {
    return fetch(`${url}/orders`, {
      method: "POST",
      headers: headersForAnn(name),
      body: JSON.stringify({ item: name }),
      ...init,
    });
  }

  /** Returns what the caller sees, such as `201 1 replayed` or `409 in-progress`. */
  async function send(item: Item, init?: RequestInit): Promise<string> {
    const response = await post(item, init);
    const isProblem = response.headers.get("content-type") === "application/problem+json";
    const said = isProblem ? (await response.json()).code : await response.text();
    return `${response.status} ${said}${response.headers.has("idempotent-replayed") ? " replayed" : ""}`;
  }

  /** Retries like a client that honors Retry-After. */
  const retry = (item: Item, init?: RequestInit) =>
    vi.waitFor(async () => {
      const seen = await send(item, init);
      expect(seen).not.toMatch(/in-progress|unavailable/);
      return seen;
    }, PATIENCE);

  it("replays the first response to the same caller, but not to another caller with the same key", async () => {
    const item = shop.add();
    expect([await send(item), await retry(item)]).toEqual(["201 1", "201 1 replayed"]);
    expect((await post(item)).headers.get("content-type")).toBe("application/json");
    expect(await send(item, { headers: { ...headersForAnn(item.name), authorization: "Bearer bob" } })).toBe(
      "201 2",
    );
  });

  it("runs the handler for one of 10 concurrent requests, and returns 409 to the rest", async () => {
    const { item, finish } = slowItem();
    const seen: string[] = [];
    const sent = Array.from({ length: 10 }, async () => seen.push(await send(item)));
    await expect.poll(() => seen, PATIENCE).toEqual(Array(9).fill("409 in-progress"));
    finish();
    await Promise.all(sent);
    expect([seen.at(-1), item.orders]).toEqual(["201 1", 1]);
  });

  it("rejects a missing key or a key reused with a different body, and applies the body size limit", async () => {
    const [item, large] = [shop.add(), shop.add()];
    const { "idempotency-key": _, ...withoutKey } = headersForAnn();
    const withNote = (length: number, { name }: Item = item) => ({
      body: JSON.stringify({ item: name, note: "x".repeat(length) }),
    });
    expect(await send(item, { headers: withoutKey })).toBe("400 key-missing");
    // These two apps have their own parsers, with a limit of 2 MB.
    if (form === "Express" || form === "Fastify")
      expect(await send(large, withNote(1_048_576, large))).toBe("201 1");
    else expect(await send(item, withNote(1_048_576))).toBe("413 body-too-large");
    expect(await retry(item, withNote(1_000_000))).toBe("201 1");
    expect([await send(item), item.orders]).toEqual(["422 key-reused", 1]);
  });

  // The Next.js example passes `scopedKey` to the shop, so it uses `remember` to allow a rerun after any error.
  const isSafeToRerun = form === "Next.js";
  const onRetry = isSafeToRerun ? "reruns the handler" : "doesn't rerun the handler";

  it.each([400, 429, 500, 503])(`${onRetry} on retry after a %i`, async (status) => {
    const item = shop.add((response, order) =>
      response.writeHead(status, { "content-type": "application/json" }).end(String(order)),
    );
    const again = isSafeToRerun ? `${status} 2` : `${status} 1 replayed`;
    expect([await send(item), await retry(item)]).toEqual([`${status} 1`, again]);
  });

  it(`${onRetry} on retry after it throws`, async () => {
    // Send garbage instead of closing the connection, which Deno's `fetch` would retry automatically.
    const item = shop.add((response) => response.socket?.end("not HTTP\r\n\r\n"));
    expect(await send(item)).toMatch(/^500 /);
    // A fetch handler's wrapper can't see the 500 that the framework generates from the error.
    const stored = /Hono|Express|Fastify/.test(form) ? /^500 .* replayed$/s : /^409 answer-not-kept$/;
    expect(await retry(item)).toMatch(isSafeToRerun ? /^500 $/ : stored);
    expect(item.orders).toBe(isSafeToRerun ? 2 : 1);
  });

  it("finishes the handler after the client disconnects, and replays the response on retry", async () => {
    const { item, finish } = slowItem();
    const client = new AbortController();
    const first = post(item, { signal: client.signal });
    await item.ordered;
    client.abort();
    await expect(first).rejects.toThrow();
    expect(await send(item)).toBe("409 in-progress");
    finish();
    expect([await retry(item), item.orders]).toEqual(["201 1 replayed", 1]);
  });

  it("forwards an event stream as it's written, and returns 409 answer-not-kept to a retry", async () => {
    const { opened, open } = gate();
    const item = shop.add((response) => {
      response.writeHead(200, { "content-type": "text/event-stream" }).write("data: one\n\n");
      return opened.then(() => response.end("data: two\n\n"));
    });
    const { body } = await post(item);
    const parts: string[] = [];
    for await (const part of body?.pipeThrough(new TextDecoderStream()) ?? []) {
      parts.push(part);
      open();
    }
    expect(parts).toEqual(["data: one\n\n", "data: two\n\n"]);
    expect([await retry(item), item.orders]).toEqual(["409 answer-not-kept", 1]);
  });

  it("sends the whole response if it's too large to store, and returns 409 answer-not-kept to a retry", async () => {
    const long = JSON.stringify("x".repeat(300_000));
    const item = shop.add((response) => response.end(long));
    expect(await send(item)).toBe(`200 ${long}`);
    expect([await retry(item), item.orders]).toEqual(["409 answer-not-kept", 1]);
  });

  it("returns 503 to a first request or a retry while the database is down, and runs the handler once", async () => {
    const item = shop.add();
    for (const [orders, afterwards] of [
      [0, "201 1"],
      [1, "201 1 replayed"],
    ]) {
      const mend = breakDatabase();
      expect([await send(item), item.orders]).toEqual(["503 unavailable", orders]);
      mend();
      expect(await retry(item)).toBe(afterwards);
    }
  });

  it("sends the response if the database goes down mid-request, and stores it after recovery", async () => {
    const { item, finish } = slowItem();
    const first = send(item);
    await item.ordered;
    const mend = breakDatabase();
    finish();
    expect(await first).toBe("201 1");
    mend();
    expect([await retry(item), item.orders]).toEqual(["201 1 replayed", 1]);
  });

  it.each([
    ["claims the key", 0],
    ["stores the response", 1],
  ])("runs the handler once if the database's reply to the command that %s is lost", async (_, replies) => {
    const item = shop.add();
    database.repliesBeforeLoss = replies;
    expect([await send(item), await retry(item), item.orders]).toEqual(["201 1", "201 1 replayed", 1]);
    expect(database.repliesBeforeLoss).toBeLessThan(0);
  });

  it("places one order and shows the confirmation page when a form is double-clicked in Chromium", async () => {
    const { item, finish } = slowItem();
    const { page, posts } = await openForm(`${shop.url}/form?action=${url}/checkout&item=${item.name}`);
    await doubleClick(page, item);
    await expect.poll(() => posts.length, PATIENCE).toBe(2);
    finish();
    await page.waitForURL(`${shop.url}/thanks/1`);
    expect(item.orders).toBe(1);
  });

  if (form === "Next.js")
    it("places one order when a Server Action's button is double-clicked in Chromium", async () => {
      const { item, finish } = slowItem();
      const { page, posts } = await openForm(`${url}/buy?item=${item.name}`);
      let answered = 0;
      page.on("response", (response) => response.request().method() === "POST" && answered++);
      await doubleClick(page, item);
      finish();
      await expect.poll(() => [posts.length, answered], PATIENCE).toEqual([2, 2]);
      await page.getByText("Thank you for order 1.").waitFor();
      expect(item.orders).toBe(1);
    });

  if (form === "Next.js")
    it("places one order when a Server Action is retried after a lost response in Chromium", async () => {
      const item = shop.add();
      const { page } = await openForm(`${url}/buy`);
      const buy = async () => {
        await page.getByRole("textbox").fill(item.name);
        await page.getByRole("button", { name: "Buy" }).click();
      };
      await page.route(page.url(), (route) => route.fetch().then(() => route.abort()), { times: 1 });
      await buy();
      // Next.js's default error page offers Reload, which would generate a new key.
      await page.getByRole("button", { name: /Try again|Reload/ }).click();
      // A default item would let the customer order something else by accident.
      expect([item.orders, await page.getByRole("textbox").inputValue()]).toEqual([1, ""]);
      await buy();
      await page.getByText("Thank you").waitFor();
      expect(item.orders).toBe(1);
    });

  if (form === "Next.js")
    it("places a new order when a Server Action's form is changed after going back in Chromium", async () => {
      const [book, lamp] = [shop.add(), shop.add()];
      const { page } = await openForm(`${url}/buy?item=${book.name}`);
      await page.getByRole("button").click();
      await page.getByText("Thank you").waitFor();
      await page.goBack();
      await page.getByRole("textbox").fill(lamp.name);
      await page.getByRole("button").click();
      await page.getByText("Thank you").waitFor();
      expect([book.orders, lamp.orders]).toEqual([1, 1]);
    });
});
