import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { range } from "../../cron/steps/resume-helpers.ts";
import { gate } from "../../support/event-order.ts";
import {
  createStoreForVersion,
  forEachVersionPair,
  type PackageVersion,
} from "../../support/mixed-versions.ts";
import { CHARGES, createBilling, decline, remainingCalls } from "../billing-job.ts";

const OPTIONS = { occurrence: "2026-01-01T02:00:00.000Z", throwOnFailure: false };

// The job's unstorable result logs a warning.
beforeEach(() => void vi.spyOn(console, "warn").mockImplementation(() => {}));
afterEach(() => void vi.restoreAllMocks());

forEachVersionPair("a job whose steps another Holdfast version started", (f, { first, second }) => {
  const cronOf = (version: PackageVersion) =>
    version.cron.createCron({ store: createStoreForVersion(version, f) });

  it("resumes at the failed step, with the same idempotency key", async () => {
    const run = { ...OPTIONS, job: f.name() };
    const [before, after] = [createBilling(first.cron.step, decline), createBilling(second.cron.step)];
    expect(await cronOf(first).run(run, before.job)).toMatchObject({ outcome: "failed" });
    expect(await cronOf(second).run(run, after.job)).toMatchObject({
      outcome: "ran",
      attempt: 2,
      result: CHARGES,
    });
    expect(after.calls).toMatchObject(remainingCalls(before.calls));
  });

  it("resumes in the first version again if the step also failed in the second", async () => {
    const run = { ...OPTIONS, job: f.name() };
    const [before, between] = [
      createBilling(first.cron.step, decline),
      createBilling(second.cron.step, decline),
    ];
    await cronOf(first).run(run, before.job);
    await cronOf(second).run(run, between.job);
    expect(between.calls).toEqual(before.calls.slice(-1));
    const after = createBilling(first.cron.step);
    expect(await cronOf(first).run(run, after.job)).toMatchObject({
      outcome: "ran",
      attempt: 3,
      result: CHARGES,
    });
    expect(after.calls).toMatchObject(remainingCalls(before.calls));
  });

  it("repeats no step if the versions alternate, each finishing a few more", async () => {
    const [run, ran] = [{ ...OPTIONS, job: f.name(), attempts: 10 }, [] as number[]];
    for (const [round, version] of [first, second, first, second, second, first].entries())
      await cronOf(version).run(run, async (jobRun) => {
        for (const id of range(3 * (round + 1)))
          await version.cron.step(jobRun, `charge:${id}`, () => ran.push(id));
        await decline();
      });
    expect(ran).toEqual(range(18));
  });

  it("resumes at the step that a shutdown cut short, with the same idempotency key", async () => {
    const run = { ...OPTIONS, job: f.name() };
    const started = gate();
    const before = createBilling(first.cron.step, () => new Promise(() => started.open()));
    const stoppingCron = cronOf(first);
    void stoppingCron.run(run, before.job).catch(() => {});
    await started.opened;
    await stoppingCron.close({ until: AbortSignal.abort() });
    const after = createBilling(second.cron.step);
    expect(await cronOf(second).run({ ...run, whenRunning: "wait" }, after.job)).toMatchObject({
      outcome: "ran",
      result: CHARGES,
    });
    expect(after.calls).toMatchObject(remainingCalls(before.calls, true));
  });
});
