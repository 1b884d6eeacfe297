import { expect } from "vitest";
import { OPERATOR_KEY, test, WAIT_OPTIONS } from "../browser-and-worker-fixture.ts";

const VIEWS = ["#/", "#/locks/look%3A1", "#/overview", "#/keys", "#/audit"];

// Accessibility: keyboard, small and large screens, light and dark, screen readers.

test("signing in, opening a lock, and using the force release dialog work with only the keyboard", async ({
  scene,
  page,
}) => {
  await scene.acquire("keyboard:1");
  const focusedText = () => page.evaluate(() => document.activeElement?.textContent?.trim() ?? "");
  const tabTo = async (text: string | RegExp) => {
    for (let steps = 0; steps < 60; steps++) {
      await page.keyboard.press("Tab");
      const current = await focusedText();
      if (typeof text === "string" ? current === text : text.test(current)) return;
    }
    throw new Error(`The Tab key does not lead to ${text}`);
  };
  await page.goto("/");
  await page.keyboard.type(OPERATOR_KEY);
  await page.keyboard.press("Enter");
  await page.getByRole("heading", { name: "Locks" }).waitFor();
  await page.keyboard.press("Tab");
  expect(await focusedText()).toBe("Skip to content");
  await page.keyboard.press("Enter");
  expect(await page.evaluate(() => document.activeElement?.id)).toBe("main");
  await page.keyboard.press("Tab");
  await page.keyboard.type("keyboard:");
  await page.getByText("1 lock in use.").waitFor();
  await tabTo("keyboard:1");
  const outline = await page.evaluate(
    () => getComputedStyle(document.activeElement as Element, "::after").outlineStyle,
  );
  expect(outline).toBe("solid");
  await page.keyboard.press("Enter");
  await page.locator(".facts").getByText("Held", { exact: true }).waitFor();

  await tabTo(/^Force release/);
  await page.keyboard.press("Enter");
  await page.getByRole("dialog").waitFor();
  const isFocusInDialog = () => page.evaluate(() => document.activeElement?.closest("dialog") !== null);
  expect(await isFocusInDialog()).toBe(true);
  for (let steps = 0; steps < 3; steps++) {
    await page.keyboard.press("Tab");
    // Between the last and the first element, the browser's own toolbar has the focus.
    expect(
      (await isFocusInDialog()) || (await page.evaluate(() => document.activeElement === document.body)),
    ).toBe(true);
  }
  await page.keyboard.press("Escape");
  await page.getByRole("dialog").waitFor({ state: "detached" });
  await expect.poll(focusedText, WAIT_OPTIONS).toMatch(/^Force release/);
});

test("the main views fit small and large windows and pass axe accessibility checks", async ({
  scene,
  visit,
  page,
}) => {
  await scene.acquire("look:1", { metadata: { host: "worker-1", job: 42 } });
  const pendingLease = scene.directLocks().acquire("look:1", { waitMs: 60_000, metadata: "next" });
  pendingLease.catch(() => {});
  // Otherwise, colors would be checked mid-transition.
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("/");
  await visit.checkViewAtSizes("sign-in");
  await visit.signIn();
  // Reduced motion disables all animations.
  const liveIndicator = page.locator(".live[data-tone=good] .mark");
  expect(await liveIndicator.evaluate((element) => getComputedStyle(element).animationName)).toBe("none");
  const button = page.getByRole("button").first();
  expect(await button.evaluate((element) => getComputedStyle(element).transitionProperty)).toBe("none");
  for (const view of VIEWS) {
    await visit.goto(view);
    await page.locator("table, .facts, .empty").first().waitFor();
    await page.locator(".loading").waitFor({ state: "detached" });
    await visit.checkViewAtSizes(view.replaceAll(/[#/]|%3A1/g, "") || "locks-table");
  }
  await visit.goto("#/locks/look%3A1");
  await page.getByRole("button", { name: "Force release…" }).click();
  await visit.checkViewAtSizes("dialog");
  await page.getByRole("button", { name: "Force release", exact: true }).click();
  await pendingLease;
});

test("/docs shows every API operation and loads no third-party files", async ({ scene, visit, page }) => {
  const { requests } = visit;
  await page.goto("/docs");
  await page.locator(".operation").first().waitFor();
  const { json } = await scene.call("GET", "/openapi.json");
  const operations = Object.values<object>(json.paths).flatMap((path) =>
    Object.keys(path).filter((key) => ["get", "post", "put", "delete", "patch"].includes(key)),
  );
  expect(await page.locator(".operation").count()).toBe(operations.length);
  const health = page.locator("#getHealth");
  await health.locator("summary").first().click();
  await health.getByRole("button", { name: "Send" }).click();
  await health.getByText("HTTP 200").waitFor();
  const colorOf = (selector: string) =>
    page
      .locator(selector)
      .first()
      .evaluate((element) => getComputedStyle(element).color);
  expect(await colorOf(".method")).not.toBe(await colorOf("body"));
  await page.emulateMedia({ reducedMotion: "reduce" });
  await visit.checkViewAtSizes("docs");
  for (const { url } of requests)
    expect(url.startsWith(scene.url) || url.startsWith("data:"), url).toBe(true);
});
