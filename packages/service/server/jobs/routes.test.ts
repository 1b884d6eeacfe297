import { restStore } from "@holdfast/sdk";
import { createCron } from "@holdfast/sdk/cron";
import { expect, test, vi } from "vitest";
import type {
  AuditEntry,
  JobHistoryBody,
  JobPageBody,
  RunAgainAnswer,
  StuckBody,
} from "../../protocol/index.ts";
import { createTestLockApp, recordingClient, testService } from "../test-service.ts";

const service = testService();

test("POST /v1/jobs/{job}/again reopens an occurrence that ran out of attempts, but not one that succeeded", async () => {
  const options = service.options();
  const app = createTestLockApp(options);
  const cron = createCron({ store: restStore(options.redis), namespace: options.namespace });
  let isBroken = true;
  const deliver = () =>
    cron.run({ job: "nightly", occurrence: "2026-11-21", attempts: 2, throwOnFailure: false }, () => {
      if (isBroken) throw new Error("no rows");
      return "done";
    });
  const again = async (occurrence: string) =>
    (
      await app.call<RunAgainAnswer>("POST", "/v1/jobs/nightly/again", {
        occurrence,
        reason: "rows are back",
      })
    ).state;

  expect(await again("2026-11-21")).toBe("unknown");
  for (const outcome of ["failed", "gave-up"]) expect((await deliver()).outcome).toBe(outcome);
  isBroken = false;
  expect((await deliver()).outcome).toBe("gave-up");
  expect(await again("2026-11-21")).toBe("reopened");
  expect(await deliver()).toMatchObject({ outcome: "ran", result: "done", attempt: 1 });
  expect(await again("2026-11-21")).toBe("succeeded");
  expect((await deliver()).outcome).toBe("skipped");
  expect((await cron.history("nightly")).map(({ state }) => state)).toContain("succeeded");

  const { entries } = await app.call<{ entries: AuditEntry[] }>("GET", "/v1/audit");
  expect(entries).toMatchObject([
    { action: "job-reopened", target: "cron:nightly@2026-11-21", reason: "rows are back" },
  ]);
});

const HOUR = 3_600_000;

test("the job history lists missed runs, and agrees with /v1/jobs and /v1/stuck on state and error", async () => {
  const options = service.options();
  const app = createTestLockApp(options);
  const cron = createCron({ store: restStore(options.redis), namespace: options.namespace });
  const latest = Math.floor((Date.now() - 60_000) / HOUR) * HOUR;
  const run = (back: number, work: () => void) => {
    const occurrence = new Date(latest - back * HOUR);
    const schedule = { schedule: "0 * * * *", timeZone: "UTC" };
    return cron.run({ job: "backup", occurrence, ...schedule, throwOnFailure: false }, work);
  };
  await run(4, () => {});
  await run(1, () => {
    throw new Error("no space left");
  });
  // Pretend the job has had this schedule for a day.
  await service.gateway.command("HSET", `${options.namespace}:{cron:backup}:job`, "since", "0");

  const history = await app.call<JobHistoryBody>("GET", "/v1/jobs/backup");
  const error = expect.stringContaining("no space left");
  expect(history).toMatchObject({ error, lastError: error, scheduledSince: 0 });
  expect(history.missed).toEqual([0, 2, 3].map((back) => latest - back * HOUR));
  const { jobs } = await app.call<JobPageBody>("GET", "/v1/jobs");
  expect(jobs).toMatchObject([{ job: "backup", state: history.state, error: history.error }]);
  // The first time, jobs are read in the background.
  await vi.waitFor(async () => {
    const stuck = await app.call<StuckBody>("GET", "/v1/stuck");
    expect(stuck.jobs.worst).toMatchObject([{ job: "backup", state: history.state, error: history.error }]);
  }, 10_000);
});

test("GET /v1/jobs?problems=true pages through the failing jobs that the caller can access", async () => {
  const options = service.options();
  const caller = recordingClient(options);
  const cron = createCron({ store: restStore(options.redis), namespace: options.namespace });
  const run = (job: string, occurrence: string, fails: boolean) =>
    cron.run({ job, occurrence, throwOnFailure: false }, () => {
      if (fails) throw new Error("no rows");
    });
  const failing = Array.from({ length: 102 }, (_, i) => `ours:${100 + i}`);
  await Promise.all([...failing, "theirs"].map((job) => run(job, "1", true)));
  await run("ours:healthy", "1", false);
  const { key: token } = await caller.newKey({ scopes: ["locks:read"], prefixes: ["cron:ours:"] });
  const list = async (query = "") => {
    const page: JobPageBody = (await caller.call("GET", `/v1/jobs?problems=true${query}`, { token })).json;
    return { ...page, jobs: page.jobs.map(({ job }) => job) };
  };
  const firstPage = await list();
  expect(firstPage).toMatchObject({ jobs: failing.slice(0, 100), remaining: 2, complete: true });
  await run("ours:200", "2", false);
  expect(await list(`&cursor=${firstPage.cursor}`)).toEqual({
    jobs: ["ours:201"],
    remaining: 0,
    complete: true,
  });
});
