import { expect } from "vitest";
import { waitPastHourBoundary } from "../../../support/timing-tolerance.ts";
import { type DashboardFixture, test, WAIT_OPTIONS } from "../browser-and-worker-fixture.ts";

const HOUR = 3_600_000;
const MALICIOUS_MESSAGE = "<img src=x onerror=alert(5)>\u202egnp\n    at nightly (job.ts:1:2)";

// Tests `holdfast/cron` jobs that share the service's database.

test("the job list shows each job's outcome, and a job's page shows its runs", async ({
  scene,
  visit,
  page,
}) => {
  await waitPastHourBoundary(45_000);
  const finishSlowJob = await seedJobHistory(scene);
  await page.emulateMedia({ reducedMotion: "reduce" });
  await visit.signIn();
  await page.getByRole("link", { name: "Jobs", exact: true }).click();
  const row = (name: string) => page.getByRole("row").filter({ hasText: name });
  await row("jobs:nightly").getByText("succeeded", { exact: true }).waitFor();
  await row("jobs:nightly").getByRole("img", { name: "succeeded, failed, succeeded, skipped" }).waitFor();
  await row("jobs:nightly").getByText("Europe/Berlin").last().waitFor();
  await row("jobs:slow").getByText("running", { exact: true }).waitFor();
  // The scheduler delivered this job, so it isn't marked overdue.
  await row("jobs:late").getByText("failed", { exact: true }).waitFor();
  await row("jobs:late").getByText("Error: no report; caused by Error: its database is gone").waitFor();
  expect(await page.getByText("Overdue").count()).toBe(0);
  // Jobs with problems come first.
  expect(await page.locator(".row-link").first().textContent()).toBe("jobs:late");
  expect(await page.locator(".row-link").allTextContents()).toContain("jobs:<b>bU+202Eold</b>");
  await visit.checkViewAtSizes("jobs");

  await page.getByLabel("Job name starts with").fill("jobs:n");
  await page.getByText("1 job.", { exact: true }).waitFor();
  await page.keyboard.press("Tab");
  await page.keyboard.press("Enter");
  await page.locator("h1").filter({ hasText: "jobs:nightly" }).waitFor();
  const runs = page.locator(".runs tbody tr");
  await expect.poll(() => runs.count(), WAIT_OPTIONS).toBe(4);
  expect(await page.locator(".facts").textContent()).toMatch(/Next runin \d+ (min|s)Schedule0 \* \* \* \*/);
  expect(await runs.first().textContent()).toMatch(/skipped: already succeeded.*second-host/);
  const failed = runs.filter({ hasText: "failed" });
  expect(await failed.textContent()).toContain("Error: <img src=x onerror=alert(5)>U+202Egnp");
  await failed.getByText("Full error").click();
  expect(await failed.locator(".metadata").first().textContent()).toContain("\n    at nightly");
  await page.getByRole("img", { name: /^Durations of 3 runs: / }).waitFor();
  await visit.checkViewAtSizes("job");

  // The Tab key stops at the calendar once, and arrow keys move within it.
  const slots = page.getByRole("group", { name: /^Runs by hours/ }).getByRole("button");
  expect(await slots.count()).toBe(2);
  expect(
    await slots.evaluateAll((elements) => elements.map((slot) => slot.getAttribute("tabindex"))),
  ).toEqual(["-1", "0"]);
  await slots.last().focus();
  await page.keyboard.press("ArrowUp");
  const focused = () => page.evaluate(() => document.activeElement?.getAttribute("data-from"));
  expect(await focused()).toBe(await slots.first().getAttribute("data-from"));
  await page.keyboard.press("ArrowRight");
  expect(await focused()).toBe(await slots.last().getAttribute("data-from"));
  await page.keyboard.press("Home");
  await page.keyboard.press("Enter");
  await page.getByRole("heading", { name: /^Runs for / }).waitFor();
  expect(await runs.count()).toBe(1);
  await page.getByRole("button", { name: "Show all 4" }).click();
  expect(await runs.count()).toBe(4);

  await page.clock.install();
  await visit.goto("#/jobs/jobs%3Aslow");
  await page.getByText("so far").waitFor();
  await finishSlowJob();
  await page.clock.runFor(10_000);
  await page.locator(".facts").getByText("succeeded").waitFor();
  await visit.goto(`#/jobs/${encodeURIComponent("jobs:<b>b\u202eold</b>")}`);
  await page.locator("h1").filter({ hasText: "jobs:<b>bU+202Eold</b>" }).waitFor();
  expect(await page.locator("h1 b, img:not(.brand img)").count()).toBe(0);
  await visit.goto("#/jobs/jobs%3Alate");
  await page.locator(".facts").getByText("failed", { exact: true }).waitFor();
  await visit.goto("#/jobs/unheard-of");
  await page.getByText("This job has no history.").waitFor();
});

/**
 * Creates four jobs: one with successes, a failure, and a duplicate delivery; one still running; one that failed long
 * ago; and one with a hostile name.
 *
 * @returns A function that finishes the running job.
 */
async function seedJobHistory(scene: DashboardFixture): Promise<() => Promise<void>> {
  const firstHost = scene.cron("first-host");
  const secondHost = scene.cron("second-host");
  const secondTime = Math.floor(Date.now() / HOUR) * HOUR;
  const firstTime = secondTime - 24 * HOUR;
  const nightly = { job: "jobs:nightly", schedule: "0 * * * *", timeZone: "Europe/Berlin" };
  await firstHost.run({ ...nightly, occurrence: new Date(firstTime) }, () => "fine");
  const secondOccurrence = { ...nightly, occurrence: new Date(secondTime), throwOnFailure: false };
  await firstHost.run({ ...secondOccurrence, metadata: { region: "eu" } }, () => {
    throw new Error(MALICIOUS_MESSAGE);
  });
  await secondHost.run(secondOccurrence, () => "fine");
  const skipped = await secondHost.run(secondOccurrence, () => "never");
  expect(skipped).toMatchObject({ outcome: "skipped", why: "succeeded" });

  // A job is only due from its first recorded scheduled time onward, so use a time long ago.
  const longAgo = new Date(Date.UTC(new Date().getUTCFullYear(), new Date().getUTCMonth() - 3, 1));
  const lateJob = {
    job: "jobs:late",
    schedule: `0 0 1 ${longAgo.getUTCMonth() + 1} *`,
    throwOnFailure: false,
  };
  await firstHost.run({ ...lateJob, occurrence: longAgo }, () => {
    throw new Error("no report", { cause: new Error("its database is gone") });
  });
  await firstHost.run({ job: "jobs:<b>b\u202eold</b>", occurrence: "by hand" }, () => {});

  const { promise: mayFinish, resolve: finish } = Promise.withResolvers<void>();
  const { promise: started, resolve: markStarted } = Promise.withResolvers<void>();
  const slowRun = firstHost.run({ job: "jobs:slow", occurrence: "1" }, async () => {
    markStarted();
    await mayFinish;
  });
  await started;
  return async () => {
    finish();
    await slowRun;
  };
}
