import { Hono } from "hono";
import { expect, it } from "vitest";
import { idempotent } from "../../../packages/sdk/http/index.ts";
import { memoryStore } from "../../../packages/sdk/stores/memory/index.ts";
import { read } from "../../docs/fault-injection/code-samples.ts";
import { startChromium } from "../../support/chromium.ts";
import { gate } from "../../support/event-order.ts";
import { serveApp } from "../payment-app.ts";

const script = read("examples/recipes/src/forms/submit-with-fetch.js");

it("the double-click guide's fetch script places one order per double click and hides the form until reload", async () => {
  const html = `<form><input name="item"><button>Buy</button></form><output></output><script>${script}</script>`;
  const bothArrived = gate();
  const counts = { requests: 0, answers: 0, orders: 0 };
  async function placeOrder(_: Request): Promise<Response> {
    const order = ++counts.orders;
    await bothArrived.opened;
    return Response.json({ order });
  }
  const orders = idempotent(placeOrder, { store: memoryStore(), scope: () => "guests", waitMs: 30_000 });
  const app = new Hono().get("/", (c) => c.html(html));
  app.post("/orders", (c) => {
    if (++counts.requests === 2) bothArrived.open();
    return orders(c.req.raw);
  });
  await using server = await serveApp(app);
  await using browser = await startChromium();
  const page = await browser.newPage();
  await page.goto(server.url);
  page.on(
    "response",
    (response) => response.request().method() === "POST" && response.ok() && counts.answers++,
  );

  await page.getByRole("button").dblclick();
  await expect.poll(() => counts, { timeout: 15_000 }).toEqual({ requests: 2, answers: 2, orders: 1 });
  await page.getByText("Thank you for order 1.").waitFor();
  expect(await page.locator("form").isHidden()).toBe(true);
  await page.reload();
  await page.getByRole("button").click();
  await page.getByText("Thank you for order 2.").waitFor();
});
