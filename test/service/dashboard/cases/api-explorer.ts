import type { Locator, Page } from "playwright-core";
import { expect } from "vitest";
import { OPERATOR_KEY, test, WAIT_OPTIONS } from "../browser-and-worker-fixture.ts";
import { startLossyProxy } from "../lossy-proxy.ts";

// Sending requests from /docs.

async function openForm(page: Page, operationId: string, origin = ""): Promise<Locator> {
  await page.goto(`${origin}/docs#${operationId}`);
  await page.getByLabel("API key for requests").fill(OPERATOR_KEY);
  return page.locator(`#${operationId} form`);
}

const button = (form: Locator, name: string): Locator => form.getByRole("button", { name });

test("a stopped acquire isn't sent again and never takes the lock", async ({ scene, visit, page }) => {
  const { name, owner } = await scene.acquire("explorer-stop");
  const inspect = async () => (await scene.call("GET", `/v1/locks/${name}`)).json;
  const form = await openForm(page, "acquireLock");
  await form.locator("[name='path:name']").fill(name);
  await form.getByLabel("Body").fill('{ "waitMs": 25000 }');
  await button(form, "Send").click();
  await expect.poll(inspect, WAIT_OPTIONS).toMatchObject({ waiting: 1 });
  await button(form, "Stop").click();
  await form.getByText("Stopped.").waitFor();
  await expect.poll(inspect, WAIT_OPTIONS).toMatchObject({ waiting: 0 });
  await scene.call("POST", `/v1/locks/${name}/release`, { owner });
  expect(await inspect()).toMatchObject({ held: false, waiting: 0 });
  expect(visit.requests.filter(({ url }) => url.endsWith("/acquire"))).toHaveLength(1);
});

test("a lease is released if its request is stopped before the response is shown", async ({
  scene,
  page,
}) => {
  const isHeld = async () => (await scene.call("GET", "/v1/locks/explorer-late-stop")).json.held;
  const form = await openForm(page, "acquireLock");
  await form.locator("[name='path:name']").fill("explorer-late-stop");
  await page.route("**/acquire", (route) => route.fetch());
  await button(form, "Send").click();
  await expect.poll(isHeld, WAIT_OPTIONS).toBe(true);
  await button(form, "Stop").click();
  await expect.poll(isHeld, WAIT_OPTIONS).toBe(false);
});

test("the advice after a stopped acquire with the user's own owner frees a quorum's locks", async ({
  scene,
  page,
}) => {
  await using quorum = await scene.startQuorumService();
  const names = ["a", "b"];
  const areHeld = () =>
    Promise.all(names.map(async (name) => (await quorum.call("GET", `/v1/locks/${name}`)).json.held));
  const form = await openForm(page, "acquireLocks", quorum.url);
  await form.getByLabel("Body").fill(JSON.stringify({ names, owner: "chosen-owner", ttlMs: 60_000 }));
  await page.route("**/acquire", (route) => route.fetch());
  await button(form, "Send").click();
  await expect.poll(areHeld, WAIT_OPTIONS).toEqual([true, true]);
  const withdrawal = page.waitForResponse("**/withdraw");
  await button(form, "Stop").click();
  await withdrawal;
  expect(await areHeld()).toEqual([true, true]);
  const [, path = "", body = ""] =
    /POST (\S+) .*\n(.+)/.exec(String(await form.locator("pre").textContent())) ?? [];
  expect((await quorum.call("POST", path, JSON.parse(body))).status).toBe(204);
  expect(await areHeld()).toEqual([false, false]);
});

test("Stop ends an event stream and keeps its output", async ({ scene, visit, page }) => {
  const form = await openForm(page, "streamEvents");
  await button(form, "Send").click();
  await form.getByText("HTTP 200").waitFor();
  await scene.acquire("explorer-stream");
  await form.getByText("explorer-stream").waitFor();
  await button(form, "Stop").click();
  await form.getByText(/explorer-stream.*Stopped\./s).waitFor();
  expect(visit.requests.filter(({ url }) => url.includes("/v1/events"))).toHaveLength(1);
});

test("the lease stays visible if Send is double-clicked, or a later request fails", async ({
  scene,
  visit,
  page,
}) => {
  const form = await openForm(page, "acquireLock");
  await form.locator("[name='path:name']").fill("explorer-double-click");
  await form.getByLabel("Body").fill('{ "waitMs": 0 }');
  // The response arrives between the two clicks of a double click.
  await button(form, "Send").click();
  await form.getByText('"owner"').waitFor();
  await page.mouse.down({ clickCount: 2 });
  await page.mouse.up({ clickCount: 2 });
  await button(form, "Send").click();
  await form.getByText("HTTP 409").waitFor();
  const [, owner] = /"owner": "(.+)"/.exec(String(await form.getByText('"owner"').textContent())) ?? [];
  const { json } = await scene.call("POST", "/v1/locks/explorer-double-click/release", { owner });
  expect(json).toEqual({ outcome: "released" });
  expect(visit.requests.filter(({ url }) => url.endsWith("/acquire"))).toHaveLength(2);
});

test("the explorer creates one key if Chromium resends the request, and leaves none if it's stopped", async ({
  scene,
  page,
}) => {
  using proxy = await startLossyProxy(scene.url);
  const countKeys = async () => (await scene.call("GET", "/v1/keys?contains=explorer")).json.total;
  const form = await openForm(page, "createKey", proxy.url);
  await form.getByLabel("Body").fill('{ "label": "explorer", "scopes": ["locks:read"], "prefixes": ["a:"] }');
  proxy.responsesToLose = 1;
  await button(form, "Send").click();
  await form.getByText("HTTP 201").waitFor();
  expect([proxy.lostCount, await countKeys()]).toEqual([1, 1]);

  await page.route("**/v1/keys", (route) => route.fetch());
  await button(form, "Send").click();
  await expect.poll(countKeys, WAIT_OPTIONS).toBe(2);
  await button(form, "Stop").click();
  await expect.poll(countKeys, WAIT_OPTIONS).toBe(1);
});
