import { expect, it, vi } from "vitest";
import { createCron, step, storeCommands } from "../../../packages/sdk/cron/index.ts";
import { withEventBridge, withQStash } from "../../../packages/sdk/cron/platforms/index.ts";
import { KEYS, signedRequest } from "../../cron/platforms/qstash/signed-request.ts";
import { CHARGES, createBilling, remainingCalls } from "../billing-job.ts";
import {
  atHour,
  HOUR_MS,
  HOURLY,
  LAMBDA_EVENTS,
  lambdaContext,
  NEW_YORK_RUN,
  RERUN,
  UNNORMALIZED_RUNS,
  UTC_RUN,
} from "./inputs.ts";
import { forEachFixture, skipTime } from "./open-fixture.ts";

forEachFixture("jobs", "jobs", (f) => {
  const cron = () => createCron({ store: f.store });
  const run = { ...HOURLY, occurrence: atHour(0) };

  it("a successful occurrence doesn't run again, and keeps its result and history", async () => {
    const work = vi.fn();
    expect(await cron().history("report")).toMatchObject([{ state: "succeeded", metadata: { by: "ada" } }]);
    const outcome = await cron().run({ ...run, job: "report" }, work);
    expect(outcome).toMatchObject({ outcome: "skipped", why: "succeeded", result: { sent: 3 } });
    expect(work).not.toHaveBeenCalled();
  });

  it("a failed attempt counts toward the limit", async () => {
    const outcome = await cron().run({ ...run, job: "flaky", attempts: 2 }, () =>
      Promise.reject(new Error()),
    );
    expect(outcome).toMatchObject({ outcome: "gave-up", attempts: 2 });
  });

  it("a running occurrence doesn't start again", async () => {
    expect(await cron().run({ ...run, job: "slow" }, vi.fn())).toMatchObject({ why: "running" });
  });

  it("status reports every job, even if the job list lacks it", async () => {
    const { jobs } = await cron().status();
    expect(jobs.toSorted((a, b) => a.job.localeCompare(b.job))).toMatchObject([
      { job: "flaky", schedule: HOURLY.schedule, state: "failed", error: "Error: no network" },
      { job: "report", schedule: HOURLY.schedule, state: "succeeded", error: null },
      { job: "slow", schedule: HOURLY.schedule, state: "running" },
    ]);
  });
});

forEachFixture("unnormalizedJobs", "jobs and occurrences with unnormalized names", (f) => {
  const cron = () => createCron({ store: f.store });

  it("run doesn't repeat them", async () => {
    for (const run of UNNORMALIZED_RUNS)
      expect(await cron().run(run, vi.fn()), run.job).toMatchObject({ why: "succeeded", result: "done" });
  });

  it("look finds them", async () => {
    // Only a schedule drops the seconds, and `look` takes none.
    for (const { job, occurrence } of UNNORMALIZED_RUNS.filter((run) => !("schedule" in run)))
      expect(await cron().look(job, occurrence), job).toMatchObject({ state: "succeeded" });
  });

  it("history finds them", async () => {
    for (const { job } of UNNORMALIZED_RUNS)
      expect(await cron().history(job), job).toMatchObject([{ state: "succeeded" }]);
  });
});

forEachFixture("overdueJobs", "overdue jobs", (f) => {
  async function readStatus(name: string) {
    return (await createCron({ store: f.store }).status()).jobs.find(({ job }) => job === name);
  }

  it("a late success covers only its own scheduled time", async () => {
    expect(await readStatus("backfilled")).toMatchObject({ overdueSince: new Date(atHour(2)) });
  });

  it("a success still counts after many failures have followed it", async () => {
    expect(await readStatus("failing")).toMatchObject({ overdueSince: new Date(atHour(1)) });
  });
});

forEachFixture("oncePerRuns", "runs with oncePer, before and after a change of time zone", (f) => {
  const cron = () => createCron({ store: f.store });

  it("a finished day doesn't run again at another time", async () => {
    const moved = { ...NEW_YORK_RUN, schedule: "0 22 * * *", occurrence: atHour(3) };
    expect(await cron().run(moved, vi.fn())).toMatchObject({ why: "succeeded", result: "done" });
  });

  it("a half-done day resumes at another time, with the same idempotency key", async () => {
    skipTime(3 * HOUR_MS);
    const { job, calls } = createBilling(step);
    const outcome = await cron().run({ ...UTC_RUN, schedule: "0 9 * * *", occurrence: atHour(9) }, job);
    expect(outcome).toMatchObject({ outcome: "ran", attempt: 2, result: CHARGES });
    expect(calls).toMatchObject(remainingCalls(f.expected.calls));
  });

  it("the next day gets its own run", async () => {
    skipTime(24 * HOUR_MS);
    const outcome = await cron().run({ ...UTC_RUN, occurrence: atHour(30) }, () => {});
    expect(outcome).toMatchObject({ outcome: "ran", attempt: 1 });
  });

  it("the history has both runs and the skipped duplicate", async () => {
    const states = (await cron().history(UTC_RUN.job)).map(({ state }) => state);
    expect(states.toSorted()).toEqual(["failed", "skipped", "succeeded"]);
  });
});

forEachFixture(
  "storedOncePer",
  "a job's oncePer, after a finished day, a missed day, and an extra run",
  (f) => {
    const cron = () => createCron({ store: f.store });
    const { job } = UTC_RUN;

    it("a call that omits the option is refused, unless it's for the day's own run", async () => {
      const work = vi.fn();
      await expect(cron().run({ job, occurrence: atHour(33) }, work)).rejects.toMatchObject({
        code: "refused",
        message: expect.stringContaining("it has oncePer"),
      });
      expect(work).not.toHaveBeenCalled();
      expect(await cron().run({ job, occurrence: atHour(30) }, work)).toMatchObject({ outcome: "ran" });
    });

    it("missed doesn't list the finished day under another schedule", async () => {
      const moved = { schedule: "0 2 * * *", timeZone: "UTC", since: new Date(atHour(0)) };
      expect(await cron().missed(job, moved)).toMatchObject([{ scheduledAt: new Date(atHour(26)) }]);
    });

    it("the extra run doesn't run again, and doesn't cover the missed day", async () => {
      expect(await cron().run({ job, occurrence: "extra run: test" }, vi.fn())).toMatchObject({
        why: "succeeded",
        result: "extra",
      });
      expect((await cron().status()).jobs).toMatchObject([{ job, overdueSince: new Date(atHour(30)) }]);
    });
  },
);

forEachFixture("rerun", "an occurrence that has been rerun", (f) => {
  it.each([
    ["doesn't run again if the call that allowed it is resent", RERUN.id, "second"],
    ["runs again after a new call", "another-call", "third"],
  ])("%s", async (_, id, result) => {
    const { job, occurrence } = RERUN;
    expect(await storeCommands(f.store).reopen?.({ ...RERUN, id }, {})).toBe("reopened");
    expect(await createCron({ store: f.store }).run({ job, occurrence }, () => "third")).toMatchObject({
      result,
    });
  });
});

forEachFixture("platformJobs", "platform deliveries", (f) => {
  it("withQStash runs only a new message", async () => {
    const work = vi.fn();
    const route = withQStash("message", work, { store: f.store, env: KEYS, overlap: "skip" });
    expect((await route(await signedRequest("msg_1"))).status).toBe(200);
    expect(work).not.toHaveBeenCalled();
    await route(await signedRequest("msg_2"));
    expect(work).toHaveBeenCalledOnce();
  });

  it("withEventBridge doesn't repeat a scheduled invocation", async () => {
    const handler = withEventBridge("scheduled", async (_: object) => "again", { store: f.store });
    expect(await handler(LAMBDA_EVENTS.scheduled, lambdaContext())).toBe("done");
  });

  it("cron.run doesn't repeat a run that an operator started on Lambda", async () => {
    const cron = createCron({ store: f.store });
    const [{ occurrence = "" } = {}] = await cron.history("manual");
    expect(await cron.run({ job: "manual", occurrence }, vi.fn())).toMatchObject({
      why: "succeeded",
      result: "done",
    });
  });
});
