import { getRequestListener } from "@hono/node-server";
import { Hono } from "hono";
import { proxy as forward } from "hono/proxy";
import { expect } from "vitest";
import { serve } from "../../../support/http-server.ts";
import { test } from "../browser-and-worker-fixture.ts";

// Tests the dashboard behind proxies and in browsers that translate pages.

test("the dashboard works under a reverse proxy's path prefix and disables browser translation", async ({
  scene,
  visit,
  page,
}) => {
  await using site = await startProxy(scene.url, (url) =>
    url.startsWith("/ops/locks/") ? url.slice("/ops/locks".length) : undefined,
  );
  await scene.acquire("below-a-path");
  // Browser translation would alter names and freeze displayed times.
  const isTranslatable = () => page.evaluate(() => document.documentElement.translate);
  await visit.signIn({ at: `${site.url}/ops/locks/` });
  expect(await isTranslatable()).toBe(false);
  await page.getByRole("link", { name: "below-a-path", exact: true }).click();
  await page.locator(".facts").getByText("Held", { exact: true }).waitFor();
  await page.getByText("Live", { exact: true }).waitFor();
  await page.getByRole("link", { name: "API" }).click();
  await page.locator("#acquireLock").getByText("Acquire a lock").first().waitFor({ timeout: 60_000 });
  expect(await isTranslatable()).toBe(false);
  await page.getByRole("link", { name: "Holdfast", exact: true }).click();
  await page.getByRole("heading", { name: "Locks" }).waitFor();
});

test("the page explains that the URL must end with a slash if its assets fail to load", async ({
  scene,
  page,
}) => {
  await using site = await startProxy(scene.url, (url) => (url === "/locks" ? "/" : undefined));
  await page.goto(`${site.url}/locks`);
  await page.getByText("the URL must end with a slash").waitFor();
});

test("the dashboard keeps the API key when a proxy's single sign-on session expires", async ({
  scene,
  visit,
  page,
}) => {
  await using site = await startProxy(scene.url, (url, cookie) =>
    cookie.includes("sso=ann") ? url : "sign-on",
  );
  const signOn = () =>
    page.context().addCookies([{ name: "sso", value: "ann", url: site.url, httpOnly: true }]);
  await signOn();
  await visit.signIn({ at: site.url });
  await page.getByRole("heading", { name: "Locks" }).waitFor();
  await page.context().clearCookies({ name: "sso" });
  await page.getByRole("link", { name: "Overview" }).click();
  await page.getByText("The proxy in front of the service requires you to sign in.").first().waitFor();
  await signOn();
  await page.reload();
  await page.getByRole("heading", { name: "Overview" }).waitFor();
});

test("a page reloaded during an outage keeps the API key and recovers when the outage ends", async ({
  scene,
  visit,
  page,
}) => {
  const { key } = await scene.createKey("locks:read");
  await visit.signIn({ key });
  await page.getByRole("heading", { name: "Locks" }).waitFor();
  const json = { code: "unavailable", detail: "The database is not responding.", status: 503 };
  await page.route("**/v1/me", (route) => route.fulfill({ status: 503, json }));
  await page.reload();
  await page.getByText("The database is not responding.").waitFor();
  expect(await page.getByLabel("API key").count()).toBe(0);
  await page.unroute("**/v1/me");
  await page.getByRole("heading", { name: "Locks" }).waitFor();
});

/** A reverse proxy. `pathOf` returns the upstream path, `sign-on` for a redirect, or undefined for a 404. */
function startProxy(target: string, pathOf: (url: string, cookie: string) => string | undefined) {
  const app = new Hono().all("*", (c) => {
    const { pathname, search } = new URL(c.req.url);
    const path = pathOf(pathname + search, c.req.header("cookie") ?? "");
    if (path === undefined) return c.html("<h1>404</h1>", 404);
    if (path === "sign-on") return c.redirect("/oauth2/sign_in");
    // Drop the request's signal, because an abort would be logged as an error.
    return forward(target + path, { raw: c.req.raw, signal: null });
  });
  return serve(getRequestListener(app.fetch));
}
