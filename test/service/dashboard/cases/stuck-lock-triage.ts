import { expect } from "vitest";
import { test, WAIT_OPTIONS } from "../browser-and-worker-fixture.ts";

// What an operator sees first after an alert, and the possible actions.

test("the lock list's sort order and filters are stored in the URL and survive a reload", async ({
  scene,
  visit,
  page,
}) => {
  for (const name of ["order:a", "order:b"]) await scene.acquire(name);
  await scene.acquire("order:pool", { kind: "semaphore", permits: 2 });
  await visit.signIn();
  await page.getByLabel("Name starts with").fill("order:");
  await page.getByText("3 locks in use.").waitFor();
  await page.getByRole("button", { name: "Held for", exact: true }).click();
  await page.getByLabel("Kind").selectOption("mutex");
  await page.getByText("2 locks in use.").waitFor();
  const params = new URLSearchParams(new URL(page.url()).hash.replace("#/?", ""));
  expect(Object.fromEntries(params)).toEqual({ begins: "order:", sort: "held", kind: "mutex" });
  const names = () => page.locator(".row-link").allTextContents();
  await page.reload();
  await expect.poll(names, WAIT_OPTIONS).toEqual(["order:a", "order:b"]);
  expect(await page.getByLabel("Name starts with").inputValue()).toBe("order:");
  await page.locator("th[aria-sort=descending]").filter({ hasText: "Held for" }).waitFor();
  // The header link shows all locks, so it must also clear the filters.
  await page.getByRole("link", { name: "Locks", exact: true }).click();
  await page.getByRole("link", { name: "order:pool" }).first().waitFor();
  expect(await page.getByLabel("Name starts with").inputValue()).toBe("");
});

test("an operator can release one semaphore holder without releasing the others", async ({
  scene,
  visit,
  page,
}) => {
  const permit = { kind: "semaphore", permits: 3 };
  for (const worker of ["one", "two"])
    await scene.acquire("release-one", { ...permit, metadata: { worker } });
  await visit.signIn({ at: "/#/locks/release-one" });
  const holders = page.locator(".people > li");
  await holders.filter({ hasText: "one" }).getByRole("button", { name: "Release" }).click();
  await page.getByRole("button", { name: "Release lease" }).click();
  await expect.poll(() => holders.count(), WAIT_OPTIONS).toBe(1);
  expect(await holders.textContent()).toContain("two");
});
