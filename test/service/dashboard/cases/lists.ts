import { expect } from "vitest";
import { SOON, test } from "../fixture.ts";

const MANY = 5000;
const AT_ONCE = 100;

const HOSTILE = [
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
  await visit.look("empty");
  await visit.goto("#/jobs");
  await page.getByText("No jobs have run yet.").waitFor();
  await page.getByText(/createCron\(.*cron\.run\(/s).waitFor();
  await visit.look("jobs-empty");
});

test("an idle tab polls less often and shows a notice until the user is active again", async ({
  visit,
  page,
}) => {
  await page.clock.install();
  await visit.signIn({ tenant: "unused" });
  await page.getByText("Live", { exact: true }).waitFor();
  const looks = () => visit.requests.filter(({ url }) => url.includes("/v1/locks?")).length;
  await page.getByText("No locks are in use.").waitFor();
  await page.clock.fastForward(130_000);
  await page.getByText(/This tab is idle/).waitFor();
  await page.getByText("Paused", { exact: true }).waitFor();
  await visit.look("unused");

  const before = visit.requests.length;
  for (let minute = 0; minute < 30; minute++) await page.clock.fastForward(60_000);
  // At most five requests each for the lock list and the stuck items.
  expect(visit.requests.length - before).toBeLessThanOrEqual(10);

  const slowed = looks();
  await page.mouse.move(200, 200);
  await page.getByText("Live", { exact: true }).waitFor();
  await page.clock.runFor(2000);
  await expect.poll(looks, SOON).toBeGreaterThan(slowed);
  expect(await page.getByText(/This tab is idle/).count()).toBe(0);
});

test("an alert's link opens the lock's page in the correct tenant", async ({ scene, visit, page }) => {
  await scene.beside("linked").acquire("report", { ttlMs: 600_000 });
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
  const locks = scene.beside("crowd");
  for (let from = 0; from < MANY; from += AT_ONCE) {
    const some = Array.from(
      { length: AT_ONCE },
      (_, index) => `job:${String(from + index).padStart(4, "0")}`,
    );
    await locks.acquireAll(some, { ttlMs: 600_000 });
  }
  const { requests } = visit;
  await page.clock.install();
  const looks = () => requests.filter(({ url }) => /\/v1\/locks(\?|$|\/)/.test(url)).length;
  await visit.signIn({ tenant: "crowd" });
  const rows = page.locator(".row-link");
  await rows.first().waitFor();
  await page.getByText("Live", { exact: true }).waitFor();
  const first = await rows.allTextContents();
  // The service returns roughly the requested number of rows per page.
  expect(first.length).toBeLessThanOrEqual(2 * AT_ONCE);

  // Expect one request every 10 seconds.
  const before = looks();
  await page.clock.runFor(30_000);
  await expect.poll(looks, SOON).toBeGreaterThan(before);
  expect(looks() - before).toBeLessThanOrEqual(5);

  // A hidden tab sends no requests.
  await hide(true);
  const hidden = looks();
  await page.clock.runFor(120_000);
  expect(looks()).toBe(hidden);
  await hide(false);
  await expect.poll(looks, SOON).toBe(hidden + 1);

  await page.getByRole("button", { name: "Next" }).click();
  await page.getByText(/^Page 2:/).waitFor();
  const second = await rows.allTextContents();
  expect(second.filter((name) => first.includes(name))).toEqual([]);
  await page.getByRole("button", { name: "Previous" }).click();
  await page.getByText(/^Page 1:/).waitFor();

  await page.getByLabel("Name starts with").fill("job:12");
  await page.clock.runFor(300);
  await expect
    .poll(async () => (await rows.allTextContents()).every((name) => name.startsWith("job:12")), SOON)
    .toBe(true);
  await page.getByLabel("Name starts with").fill("");
  await page.getByLabel("Name contains").fill("77");
  await page.clock.runFor(300);
  await page.getByText(/matches among/).waitFor();
  expect((await rows.allTextContents()).every((name) => name.includes("77"))).toBe(true);

  async function hide(hidden: boolean): Promise<void> {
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
  for (const [name] of HOSTILE) await scene.acquire(name, { metadata });
  // URLs cannot contain an unpaired surrogate, so only the SDK can lock this name, and it has no page.
  await scene.beside().acquire("hostile:\ud800", { ttlMs: 60_000 });
  await visit.signIn();
  await page.getByLabel("Name starts with").fill("hostile:");
  // The list is read again after a pause in typing.
  await page.waitForURL(/begins=hostile/);
  const links = page.locator(".row-link");
  await expect
    .poll(async () => (await links.allTextContents()).toSorted(), SOON)
    .toEqual([...HOSTILE.map(([, text]) => text), "hostile:U+D800"].toSorted());
  const shown = await links.allTextContents();
  expect(await page.locator(".row-link:not([href])").allTextContents()).toEqual(["hostile:U+D800"]);
  await visit.look("hostile-names");

  const addresses = await page
    .locator(".row-link")
    .evaluateAll((links) => links.map((link) => link.getAttribute("href")));
  for (const [name, text] of HOSTILE) {
    const address = addresses[shown.indexOf(text)] ?? "";
    expect(address).toBe(`#/locks/${encodeURIComponent(name)}`);
    await visit.goto(address);
    await page.locator("h1").filter({ hasText: text }).waitFor();
    await page.locator(".facts").getByText("Held", { exact: true }).waitFor();
    expect(await page.locator("h1").textContent()).toBe(text);
    const metadataShown = await page.locator(".metadata").textContent();
    expect(metadataShown).toContain('"<img src=x onerror=alert(4)>"');
    expect(metadataShown).toContain("U+202Eabc");
    await visit.look("hostile-name");
  }
  expect(await page.locator("img:not(.brand img)").count()).toBe(0);
});
