import { expect } from "vitest";
import { OPERATOR_KEY, test, WAIT_OPTIONS } from "../browser-and-worker-fixture.ts";

// Signing in, and what each kind of key can use.

test("signing in with an invalid API key shows an error and doesn't store the key", async ({
  visit,
  page,
}) => {
  await visit.signIn({ key: "hf_not-a-key-of-this-service" });
  await page.getByText("This API key or token isn't valid for this service.").waitFor();
  expect(await page.evaluate(() => sessionStorage.length + localStorage.length)).toBe(0);
});

test("the API key is sent only in the Authorization header and is stored until sign-out", async ({
  visit,
  page,
}) => {
  await visit.signIn();
  const { requests } = visit;
  await page.getByRole("heading", { name: "Locks" }).waitFor();
  await page.reload();
  await page.getByRole("heading", { name: "Locks" }).waitFor();
  await expect.poll(() => requests.some(({ url }) => url.includes("/v1/events")), WAIT_OPTIONS).toBe(true);
  expect(requests.filter(({ url }) => url.includes(OPERATOR_KEY))).toEqual([]);
  for (const { url, authorization } of requests)
    expect(authorization, url).toBe(url.includes("/v1/") ? `Bearer ${OPERATOR_KEY}` : undefined);
  expect(await page.content()).not.toContain(OPERATOR_KEY);
  expect(page.url()).not.toContain(OPERATOR_KEY);

  await page.getByRole("button", { name: "Sign out" }).click();
  await page.getByLabel("API key").waitFor();
  expect(await page.evaluate(() => sessionStorage.length + localStorage.length)).toBe(0);
  await page.reload();
  await page.getByLabel("API key").waitFor();
});

test("the dashboard shows only what the API key's scopes allow and names the missing scope", async ({
  scene,
  visit,
  page,
}) => {
  const lease = await scene.acquire("read-only");
  await visit.signIn(await scene.createKey("locks:acquire"));
  await page.getByText("Your key doesn't have permission to read locks.").waitFor();
  expect(await page.getByText("locks:read").count()).toBe(1);
  await page.getByRole("button", { name: "Sign out" }).click();

  await visit.signIn(await scene.createKey("locks:read"));
  await page.locator(".top").getByText("locks:read").waitFor(); // the key's label
  await page.getByRole("link", { name: lease.name, exact: true }).click();
  await page.getByRole("heading", { name: "Holder" }).waitFor();
  expect(await page.getByRole("button", { name: /Force release/ }).count()).toBe(0);
  expect(await page.getByRole("link", { name: "Keys" }).count()).toBe(0);
  await visit.goto("#/keys");
  await page.getByText("Your key doesn't have permission to manage keys").waitFor();
});

test("the user is signed out if the service rejects the API key with a 401", async ({
  scene,
  visit,
  page,
}) => {
  await visit.signIn();
  await page.getByRole("heading", { name: "Locks" }).waitFor();
  const { json } = await scene.call("GET", "/v1/me", undefined, "hf_revoked-meanwhile-by-somebody");
  await page.route("**/v1/overview*", (route) => route.fulfill({ status: 401, json }));
  await page.getByRole("link", { name: "Overview" }).click();
  await page.getByText("Your API key or token has expired or been revoked.").waitFor();
  expect(await page.evaluate(() => sessionStorage.length)).toBe(0);
});

test("an operator can create an API key, see it once, revoke it, and find the revocation in the audit log", async ({
  scene,
  visit,
  page,
}) => {
  await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  await visit.signIn();
  await page.getByRole("link", { name: "Keys" }).click();
  await page.getByRole("button", { name: "New key" }).click();
  await page.getByLabel("Label").fill("<b>checkout</b>");
  await page.getByLabel("Lock name prefixes").fill("cart:\ninvoice:");
  await page.getByLabel("Max lease (seconds)").fill("60");
  await page.getByRole("button", { name: "Create key" }).click();
  const key = await page.getByLabel("API key", { exact: true }).inputValue();
  expect(await scene.call("GET", "/v1/me", undefined, key)).toMatchObject({
    status: 200,
    json: { scopes: ["locks:acquire"], prefixes: ["cart:", "invoice:"], maxTtlMs: 60_000 },
  });
  await page.getByRole("button", { name: "Copy" }).click();
  await page.getByText("Copied.").waitFor();
  expect(await page.evaluate(() => navigator.clipboard.readText())).toBe(key);
  await page.getByRole("button", { name: "Done" }).click();
  const row = page.getByRole("row").filter({ hasText: "<b>checkout</b>" });
  await row.waitFor();
  expect(await page.content()).not.toContain(key);

  await row.getByRole("button", { name: "Revoke" }).click();
  await page.getByRole("button", { name: "Revoke", exact: true }).click();
  await row.waitFor({ state: "detached" });
  await page.getByRole("link", { name: "Audit" }).click();
  await page.getByRole("row").filter({ hasText: "key revoked" }).first().waitFor();
});
