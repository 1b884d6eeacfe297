import { expect } from "vitest";
import { test, WAIT_OPTIONS } from "../browser-and-worker-fixture.ts";
import { mockIncident, STUCK_LOCK } from "../mock-incident-responses.ts";

const WIDTHS = [1440, 1024, 390];

// What an on-call engineer sees and does.

test.for(WIDTHS)(
  "the lock and job pages show an incident's stuck locks and failed jobs at a width of %i px",
  async (width, { visit, page }) => {
    await page.setViewportSize({ width, height: 900 });
    await page.emulateMedia({ reducedMotion: "reduce", colorScheme: width === 1024 ? "dark" : "light" });
    await mockIncident(page);
    await visit.signIn();

    // All navigation links fit in the viewport.
    const links = page.getByRole("navigation", { name: "Main" }).getByRole("link");
    for (const link of await links.all()) {
      const box = await link.boundingBox();
      expect((box?.x ?? -1) >= 0 && (box?.x ?? 0) + (box?.width ?? 0) <= width).toBe(true);
    }
    // No card is alone in its row, unless all are.
    const cards = page.locator(".stuck .card");
    await cards.nth(3).waitFor();
    const rows = Map.groupBy(
      await Promise.all((await cards.all()).map((card) => card.boundingBox())),
      (box) => box?.y,
    );
    expect(new Set([...rows.values()].map((row) => row.length)).size).toBe(1);
    await cards.getByRole("link", { name: /^backup.*no space left on device/ }).waitFor();
    await cards.getByRole("link", { name: /^payments:settle 186 waiting.*plus 60 stale/ }).waitFor();
    await cards.getByRole("link", { name: /^payments:settle .* ago expired \(settlement\)/ }).waitFor();
    await visit.checkView(`night-locks-${width}`);

    await visit.goto(`#/locks/${encodeURIComponent(STUCK_LOCK)}`);
    const headingTop = async (name: string) =>
      (await page.getByRole("heading", { name, exact: true }).boundingBox())?.y ?? 0;
    await page.getByRole("heading", { name: "Queue" }).waitFor();
    expect(await headingTop("Timeline")).toBeLessThan(await headingTop("Queue"));
    expect(await page.locator(".waiters > li").count()).toBe(5);
    // Dead waiters aren't counted and don't hide live ones.
    await page.getByText("186 waiters, plus 60 stale").waitFor();
    expect(await page.locator(".waiters .queue").allTextContents()).toEqual(["61", "62", "63", "64", "65"]);
    // Hundreds of waiters collapse into one row, so the latest holds stay visible. They're from yesterday, so they
    // include the date.
    const events = page.locator(".events tbody tr");
    expect(await events.nth(0).textContent()).toContain("246 queued");
    expect(await events.nth(1).textContent()).toContain("acquired");
    await page.getByRole("row").filter({ hasText: "expired" }).waitFor();
    const times = await page
      .locator(".events time")
      .evaluateAll((elements) => elements.map((time) => time.getAttribute("datetime")));
    expect(times).toEqual([...times].sort().reverse());
    // It's immediately clear that the holder is alive.
    await page
      .locator(".people")
      .getByText(/^renewed \d+ s ago$/)
      .waitFor();
    await visit.checkView(`night-lock-${width}`);

    await visit.goto("#/jobs");
    const job = (name: string) => page.getByRole("row").filter({ hasText: name });
    await job("backup").getByText("no space left on device").waitFor();
    expect(await job("report").textContent()).toMatch(/missed.*check the scheduler.*4\d h/);
    expect(await job("report").getByText("succeeded", { exact: true }).count()).toBe(0);
    expect(await job("import").textContent()).toMatch(/abandoned.*a run was interrupted/);
    await visit.checkView(`night-jobs-${width}`);
    // The calendar shows the night's missed runs instead of a gap.
    await visit.goto("#/jobs/report");
    const slots = page.getByRole("group", { name: /^Runs by hours/ });
    await slots
      .getByRole("button", { name: /: 1 attempt succeeded$/ })
      .last()
      .waitFor();
    expect(await slots.getByRole("button", { name: /: 1 missed$/ }).count()).toBeGreaterThan(40);
    await visit.checkView(`night-job-${width}`);
  },
);

test("force release doesn't end a newer lease than the one shown in the dialog", async ({
  scene,
  visit,
  page,
}) => {
  const name = "shown-holder";
  const inspect = async () => (await scene.call("GET", `/v1/locks/${name}`)).json;
  const handOver = async (from: { owner: string }, host: string) => {
    await scene.call("POST", `/v1/locks/${name}/release`, { owner: from.owner });
    return scene.acquire(name, { metadata: { host } });
  };
  const first = await scene.acquire(name, { metadata: { host: "build-1" } });
  await visit.signIn({ at: `/#/locks/${name}` });
  const dialog = page.getByRole("dialog");
  const openDialog = async (host: string) => {
    await page.locator(".people").getByText(host).waitFor();
    await page.getByRole("button", { name: "Force release…" }).click();
    await dialog.getByText(host).waitFor();
  };

  // The page has noticed that the lease has ended.
  await openDialog("build-1");
  const second = await handOver(first, "build-2");
  await dialog.getByText("This lease has already ended").waitFor();
  expect(await dialog.getByRole("button", { name: "Force release" }).isDisabled()).toBe(true);
  await page.keyboard.press("Escape");

  // The page has not noticed it yet.
  await openDialog("build-2");
  const staleInspection = await inspect();
  await page.route(`**/v1/locks/${name}`, (route) =>
    route.request().method() === "GET" ? route.fulfill({ json: staleInspection }) : route.fallback(),
  );
  const third = await handOver(second, "build-3");
  await dialog.getByRole("button", { name: "Force release" }).click();
  await page.getByText("Nothing was released because the selected lease had already ended.").waitFor();
  expect((await inspect()).holders).toMatchObject([{ fence: third.fence }]);
});

test("searching by holder shows the locks it holds now and the locks it held before", async ({
  scene,
  visit,
  page,
}) => {
  const metadata = { host: "build-9" };
  const releasedLease = await scene.acquire("by-holder:done", { metadata });
  await scene.call("POST", `/v1/locks/${releasedLease.name}/release`, {
    owner: releasedLease.owner,
    fence: releasedLease.fence,
  });
  await scene.acquire("by-holder:now", { metadata });
  await scene.acquire("by-holder:other", { metadata: { host: "build-8" } });
  await visit.signIn();
  await page.getByLabel("Held by").fill("build-9");
  const listedNames = () => page.locator(".row-link").allTextContents();
  await expect.poll(listedNames, WAIT_OPTIONS).toEqual(["by-holder:now"]);
  const heldRows = page.getByRole("region", { name: "Locks that build-9 has held" }).locator("tbody tr");
  await expect.poll(() => heldRows.count(), WAIT_OPTIONS).toBe(2);
  expect(await heldRows.last().textContent()).toMatch(/by-holder:done.*released/);
  expect(new URL(page.url()).hash).toBe("#/?holder=build-9");
});

test("an operator can allow a successful job to run again from the job's page", async ({
  scene,
  visit,
  page,
}) => {
  const deliver = () => scene.cron("worker-1").run({ job: "bad-data", occurrence: "1" }, () => {});
  await deliver();
  await visit.signIn({ at: "/#/jobs/bad-data" });
  await page.getByRole("button", { name: "Run again" }).click();
  await page.getByText("the job will run a second time").waitFor();
  await page
    .getByText('await cron.run({ job: "bad-data", occurrence: "1" }, (run) => work(env, run));')
    .waitFor();
  await page.getByRole("button", { name: "Allow rerun" }).click();
  await page.getByText("is allowed to run again").waitFor();
  expect((await deliver()).outcome).toBe("ran");
});

test("an operator can allow failed jobs to run again, in bulk or from a job's page", async ({
  scene,
  visit,
  page,
}) => {
  const cron = scene.cron("worker-1");
  const names = ["many:a", "many:b", "many:c"];
  const deliver = (job: string, fn: () => void) =>
    cron.run({ job, occurrence: "1", attempts: 1, throwOnFailure: false }, fn);
  for (const name of names)
    await deliver(name, () => {
      throw new Error("no space left");
    });
  await visit.signIn({ at: "/#/jobs" });
  await page.getByLabel("Job name starts with").fill("many:");
  await page.getByRole("button", { name: "Run 3 failed jobs again" }).click();
  const dialog = page.getByRole("dialog");
  await dialog.getByLabel("many:b").uncheck();
  await dialog.getByRole("button", { name: "Allow reruns" }).click();
  await expect.poll(() => dialog.getByText("is allowed to run again").count(), WAIT_OPTIONS).toBe(2);
  const outcomes = await Promise.all(names.map(async (name) => (await deliver(name, () => {})).outcome));
  expect(outcomes).toEqual(["ran", "gave-up", "ran"]);

  await page.keyboard.press("Escape");
  await visit.goto("#/jobs/many%3Ab");
  await page.getByRole("button", { name: "Run again" }).first().click();
  await page.getByRole("button", { name: "Allow rerun" }).click();
  await page.getByText("is allowed to run again").waitFor();
  expect((await deliver("many:b", () => {})).outcome).toBe("ran");
});
