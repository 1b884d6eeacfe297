import { expect } from "vitest";
import { test, WAIT_OPTIONS } from "../browser-and-worker-fixture.ts";

const LOCK_COUNT = 5000;
const BATCH_SIZE = 100;

const MALICIOUS_NAMES = [
  ["hostile:<img src=x onerror=alert(1)>", "hostile:<img src=x onerror=alert(1)>"],
  ["hostile:</script><script>alert(2)</script>", "hostile:</script><script>alert(2)</script>"],
  ["hostile:\u202egnp.exe\u202c", "hostile:U+202Egnp.exeU+202C"],
  ["hostile:a\u0000b\nc\td", "hostile:aU+0000bU+000AcU+0009d"],
  ["hostile:שלום", "hostile:שלום"],
  ["hostile:a/../b?c#d%2F", "hostile:a/../b?c#d%2F"],
  ["hostile:javascript:alert(3)//", "hostile:javascript:alert(3)//"],
  [`hostile:${"w".repeat(504)}`, `hostile:${"w".repeat(504)}`],
  ["hostile: trailing  ", "hostile: trailingU+0020U+0020"],
] as const;

// Lists that are empty or very long, and names that try to inject markup.

test("a tenant with no locks or jobs sees empty states, with sample code for creating a job", async ({
  visit,
  page,
}) => {
  await visit.signIn({ tenant: "nobody" });
  await page.getByText("No locks are in use.").waitFor();
  await page.getByText("Tenant nobody").waitFor();
  await visit.checkView("empty");
  await page.getByRole("link", { name: "Jobs" }).click();
  await page.getByText("No jobs have run yet.").waitFor();
  await page.getByText(/createCron\(.*cron\.run\(/s).waitFor();
  await visit.checkView("jobs-empty");
});

test("an idle tab polls less often and shows a notice until the user is active again", async ({
  visit,
  page,
}) => {
  await page.clock.install();
  await visit.signIn({ tenant: "unused" });
  await page.getByText("Live", { exact: true }).waitFor();
  const countListRequests = () => visit.requests.filter(({ url }) => url.includes("/v1/locks?")).length;
  await page.getByText("No locks are in use.").waitFor();
  await page.clock.fastForward(130_000);
  await page.getByText(/This tab is idle/).waitFor();
  await page.getByText("Paused", { exact: true }).waitFor();
  await visit.checkView("unused");

  const before = visit.requests.length;
  for (let minute = 0; minute < 30; minute++) await page.clock.fastForward(60_000);
  // At most five requests each for the lock list and the stuck items.
  expect(visit.requests.length - before).toBeLessThanOrEqual(10);

  const countWhileIdle = countListRequests();
  await page.mouse.move(200, 200);
  await page.getByText("Live", { exact: true }).waitFor();
  await page.clock.runFor(2000);
  await expect.poll(countListRequests, WAIT_OPTIONS).toBeGreaterThan(countWhileIdle);
  expect(await page.getByText(/This tab is idle/).count()).toBe(0);
});

test("an alert's link opens the lock's page in the correct tenant", async ({ scene, visit, page }) => {
  await scene.directLocks("linked").acquire("report", { ttlMs: 600_000 });
  await visit.signIn();
  await visit.goto("#/locks/report?tenant=linked");
  await page.getByText("Tenant linked").waitFor();
  await page.getByText("Held", { exact: true }).first().waitFor();
});

test("the lock list loads 5,000 locks one page at a time, and doesn't poll while the tab is hidden", async ({
  scene,
  visit,
  page,
}) => {
  const locks = scene.directLocks("crowd");
  for (let from = 0; from < LOCK_COUNT; from += BATCH_SIZE) {
    const batch = Array.from(
      { length: BATCH_SIZE },
      (_, index) => `job:${String(from + index).padStart(4, "0")}`,
    );
    await locks.acquireAll(batch, { ttlMs: 600_000 });
  }
  const { requests } = visit;
  await page.clock.install();
  const countListRequests = () => requests.filter(({ url }) => /\/v1\/locks(\?|$|\/)/.test(url)).length;
  await visit.signIn({ tenant: "crowd" });
  const rows = page.locator(".row-link");
  await rows.first().waitFor();
  await page.getByText("Live", { exact: true }).waitFor();
  const firstPage = await rows.allTextContents();
  // The service returns roughly the requested number of rows per page.
  expect(firstPage.length).toBeLessThanOrEqual(2 * BATCH_SIZE);

  // Expect one request every 10 seconds.
  const before = countListRequests();
  await page.clock.runFor(30_000);
  await expect.poll(countListRequests, WAIT_OPTIONS).toBeGreaterThan(before);
  expect(countListRequests() - before).toBeLessThanOrEqual(5);

  // A hidden tab sends no requests.
  await setHidden(true);
  const countWhenHidden = countListRequests();
  await page.clock.runFor(120_000);
  expect(countListRequests()).toBe(countWhenHidden);
  await setHidden(false);
  await expect.poll(countListRequests, WAIT_OPTIONS).toBe(countWhenHidden + 1);

  await page.getByRole("button", { name: "Next" }).click();
  await page.getByText(/^Page 2:/).waitFor();
  const secondPage = await rows.allTextContents();
  expect(secondPage.filter((name) => firstPage.includes(name))).toEqual([]);
  await page.getByRole("button", { name: "Previous" }).click();
  await page.getByText(/^Page 1:/).waitFor();

  await page.getByLabel("Name starts with").fill("job:12");
  await page.clock.runFor(300);
  await expect
    .poll(async () => (await rows.allTextContents()).every((name) => name.startsWith("job:12")), WAIT_OPTIONS)
    .toBe(true);
  await page.getByLabel("Name starts with").fill("");
  await page.getByLabel("Name contains").fill("77");
  await page.clock.runFor(300);
  await page.getByText(/matches among/).waitFor();
  expect((await rows.allTextContents()).every((name) => name.includes("77"))).toBe(true);

  async function setHidden(hidden: boolean): Promise<void> {
    await page.evaluate((value) => {
      Object.defineProperty(document, "hidden", { configurable: true, value });
      document.dispatchEvent(new Event("visibilitychange"));
    }, hidden);
  }
});

test("lock names with HTML or control characters are shown as plain text in the list and on the lock's page", async ({
  scene,
  visit,
  page,
}) => {
  const metadata = { html: "<img src=x onerror=alert(4)>", bidi: "\u202eabc", long: "m".repeat(900) };
  for (const [name] of MALICIOUS_NAMES) await scene.acquire(name, { metadata });
  // URLs cannot contain an unpaired surrogate, so only the SDK can lock this name, and it has no page.
  await scene.directLocks().acquire("hostile:\ud800", { ttlMs: 60_000 });
  await visit.signIn();
  await page.getByLabel("Name starts with").fill("hostile:");
  // The list is read again after a pause in typing.
  await page.waitForURL(/begins=hostile/);
  const links = page.locator(".row-link");
  await expect
    .poll(async () => (await links.allTextContents()).toSorted(), WAIT_OPTIONS)
    .toEqual([...MALICIOUS_NAMES.map(([, text]) => text), "hostile:U+D800"].toSorted());
  const displayedNames = await links.allTextContents();
  expect(await page.locator(".row-link:not([href])").allTextContents()).toEqual(["hostile:U+D800"]);
  await visit.checkView("hostile-names");

  const addresses = await page
    .locator(".row-link")
    .evaluateAll((links) => links.map((link) => link.getAttribute("href")));
  for (const [name, text] of MALICIOUS_NAMES) {
    const address = addresses[displayedNames.indexOf(text)] ?? "";
    expect(address).toBe(`#/locks/${encodeURIComponent(name)}`);
    await visit.goto(address);
    await page.locator("h1").filter({ hasText: text }).waitFor();
    await page.locator(".facts").getByText("Held", { exact: true }).waitFor();
    expect(await page.locator("h1").textContent()).toBe(text);
    const metadataText = await page.locator(".metadata").textContent();
    expect(metadataText).toContain('"<img src=x onerror=alert(4)>"');
    expect(metadataText).toContain("U+202Eabc");
    await visit.checkView("hostile-name");
  }
  expect(await page.locator("img:not(.brand img)").count()).toBe(0);
});
