import { expect, it, vi } from "vitest";
import { manualClock } from "../../packages/dev/testing/index.ts";
import { createCron } from "../../packages/sdk/cron/index.ts";
import { HOUR_MS, MINUTE_MS } from "../../packages/sdk/runs/limits-and-validation.ts";
import { memoryStore } from "../../packages/sdk/stores/memory/index.ts";
import { onEveryEngine } from "../support/fixture.ts";
import { cronClient, isBeginRequest, startRun } from "./client-helpers.ts";

onEveryEngine("two schedules of a job that fire together", (f) => {
  function newRuns() {
    const task = { job: f.name(), occurrence: new Date(Date.now() - (Date.now() % HOUR_MS)) };
    const hour = task.occurrence.getUTCHours();
    return { first: { ...task, firedBy: "0 * * * *" }, second: { ...task, firedBy: `0 ${hour} * * *` } };
  }

  it("the second waits for the first by default", async () => {
    const { first, second } = newRuns();
    const run = await startRun(cronClient(f).cron, first);
    const { cron, events } = cronClient(f);
    const waiting = cron.run(second, () => "second");
    await vi.waitFor(() => expect(events).toContainEqual(expect.objectContaining({ type: "contended" })));
    run.end();
    expect(await waiting).toMatchObject({ outcome: "ran", result: "second" });
    await run.outcome;
  });

  // With one attempt, the lock is acquired before the occurrence is recorded.
  it("both run if the second arrives before the first has recorded its start", async () => {
    const { first, second } = newRuns();
    const outcomes = await Promise.all(
      [first, second].map((options) => {
        const { cron, network } = cronClient(f);
        network.fail({ action: "delay-request", delayMs: 500, when: isBeginRequest });
        return cron.run({ ...options, attempts: 1 }, () => {});
      }),
    );
    expect(outcomes).toMatchObject([{ outcome: "ran" }, { outcome: "ran" }]);
  });

  it("the second is skipped with overlap: skip, and so is a duplicate of the first by default", async () => {
    const { first, second } = newRuns();
    const run = await startRun(cronClient(f).cron, first);
    const { cron } = cronClient(f);
    expect(await cron.run({ ...second, overlap: "skip" }, () => {})).toMatchObject({ why: "overlap" });
    expect(await cron.run(first, () => {})).toMatchObject({ why: "running" });
    run.end();
    await run.outcome;
  });
});

it("a delivery with firedBy stops waiting at its next scheduled time, so no backlog builds up", async () => {
  const clock = manualClock(Date.UTC(2026, 10, 24, 9));
  const cron = createCron({ store: memoryStore({ clock }), clock });
  const options = { job: "sync", timeZone: "UTC" };
  const run = await startRun(cron, { ...options, firedBy: "0 * * * *" });
  const onOutcome = vi.fn();
  const waiting = cron.run({ ...options, firedBy: "*/5 * * * *" }, () => {}).then(onOutcome);
  await clock.advance(4 * MINUTE_MS);
  expect(onOutcome).not.toHaveBeenCalled();
  await clock.advance(2 * MINUTE_MS);
  expect(onOutcome).toHaveBeenCalledWith(expect.objectContaining({ why: "overlap" }));
  run.end();
  await Promise.all([waiting, run.outcome]);
});
