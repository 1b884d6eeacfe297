import type { Page } from "playwright-core";
import { expect } from "vitest";
import type { AuditEntry, KeyInfo } from "../../../../packages/service/protocol/index.ts";
import { type DashboardFixture, test, WAIT_OPTIONS } from "../browser-and-worker-fixture.ts";
import { startLossyProxy } from "../lossy-proxy.ts";

// Admin actions that reach the service, but whose responses don't reach the browser.

const keysLabeled = async (scene: DashboardFixture, label: string): Promise<KeyInfo[]> =>
  (await scene.call("GET", `/v1/keys?contains=${label}`)).json.keys;

async function auditedActions(scene: DashboardFixture, target: string): Promise<string[]> {
  const entries: AuditEntry[] = (await scene.call("GET", "/v1/audit")).json.entries;
  return entries.filter((entry) => entry.target === target).map(({ action }) => action);
}

async function submitKeyForm(page: Page, label: string): Promise<void> {
  await page.getByRole("link", { name: "Keys" }).click();
  await page.getByRole("button", { name: "New key" }).click();
  await page.getByLabel("Label").fill(label);
  await page.getByLabel("Lock name prefixes").fill("invoice:");
  await page.getByLabel("Expires in").fill("30");
  await page.getByRole("button", { name: "Create key" }).click();
}

test("a key is created and revoked once if Chromium resends each request", async ({ scene, visit, page }) => {
  using proxy = await startLossyProxy(scene.url);
  await visit.signIn({ at: proxy.url });
  proxy.responsesToLose = 1;
  await submitKeyForm(page, "resent");
  const key = await page.getByLabel("API key", { exact: true }).inputValue();
  const { id } = (await scene.call("GET", "/v1/me", undefined, key)).json;
  expect(await keysLabeled(scene, "resent")).toMatchObject([{ id }]);
  await page.getByRole("button", { name: "Done" }).click();

  proxy.responsesToLose = 2;
  await page.getByRole("button", { name: `Revoke hf_${id}` }).click();
  await page.getByRole("button", { name: "Revoke", exact: true }).click();
  await page.getByRole("dialog").waitFor({ state: "detached" });
  expect(proxy.lostCount).toBe(2);
  await expect.poll(() => auditedActions(scene, id), WAIT_OPTIONS).toEqual(["key-created", "key-revoked"]);
});

test.for([
  ["unchanged", "retried-a", true],
  ["edited", "retried-b", false],
] as const)(
  "only the key that's shown exists if the form is submitted again %s after every response was lost",
  async ([, label, isSameKey], { scene, visit, page }) => {
    using proxy = await startLossyProxy(scene.url);
    await visit.signIn({ at: proxy.url });
    proxy.responsesToLose = Number.POSITIVE_INFINITY;
    await submitKeyForm(page, label);
    await page.getByRole("dialog").getByRole("alert").waitFor();
    const [unseenKey] = await keysLabeled(scene, label);
    proxy.responsesToLose = 0;
    if (!isSameKey) await page.getByLabel("Lock name prefixes").fill("cart:");
    await page.getByRole("button", { name: "Create key" }).click();
    const key = await page.getByLabel("API key", { exact: true }).inputValue();
    const { id } = (await scene.call("GET", "/v1/me", undefined, key)).json;
    expect(id === unseenKey?.id).toBe(isSameKey);
    await expect.poll(() => keysLabeled(scene, label), WAIT_OPTIONS).toMatchObject([{ id }]);
  },
);

test.for([
  ["cancels", (page: Page) => page.getByRole("button", { name: "Cancel" }).click()],
  ["reloads", (page: Page) => page.reload()],
] as const)(
  "a key that was never shown is revoked if the user %s",
  async ([label, leave], { scene, visit, page }) => {
    using proxy = await startLossyProxy(scene.url);
    await visit.signIn({ at: proxy.url });
    proxy.responsesToLose = Number.POSITIVE_INFINITY;
    await submitKeyForm(page, label);
    await page.getByRole("dialog").getByRole("alert").waitFor();
    expect(await keysLabeled(scene, label)).toHaveLength(1);
    await leave(page);
    await expect.poll(() => keysLabeled(scene, label), WAIT_OPTIONS).toEqual([]);
  },
);

test("a force release is audited once if Chromium resends it", async ({ scene, visit, page }) => {
  using proxy = await startLossyProxy(scene.url);
  const { name } = await scene.acquire("released-once");
  await visit.signIn({ at: `${proxy.url}/#/locks/${name}` });
  await page.getByRole("button", { name: /Force release/ }).click();
  proxy.responsesToLose = 1;
  await page.getByRole("dialog").getByRole("button", { name: "Force release" }).click();
  await page.getByText("Lock released.").waitFor();
  expect(proxy.lostCount).toBe(1);
  // Entries are written in the background, so wait for a later one.
  await scene.acquire(name);
  await scene.acquire(name, { steal: true });
  await expect.poll(() => auditedActions(scene, name), WAIT_OPTIONS).toEqual(["lock-broken", "lock-stolen"]);
});
