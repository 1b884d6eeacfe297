import * as fc from "fast-check";
import { expect, it } from "vitest";
import { systemClock } from "../../../packages/sdk/core/index.ts";
import type { Missed } from "../../../packages/sdk/cron/index.ts";
import { answerFor } from "../../../packages/sdk/cron/platforms/index.ts";
import { DAY_MS, HOUR_MS, MINUTE_MS } from "../../../packages/sdk/runs/limits-and-validation.ts";
import { onEveryEngine } from "../../support/fixture.ts";
import { cronClient } from "../client-helpers.ts";
import { type KnownSchedule, SCHEDULERS, SCHEDULES, type Scheduler } from "./simulated-schedulers.ts";
import { nextMinute, sleepUntil } from "./virtual-time-helpers.ts";

const firing = fc.record({
  /** How many scheduled runs are skipped before this delivery. */
  gap: fc.oneof(
    { weight: 2, arbitrary: fc.constant(0) },
    { weight: 1, arbitrary: fc.integer({ min: 1, max: 60 }) },
  ),
  /** Position within the scheduler's delay range. */
  percentLate: fc.nat(100),
  fails: fc.oneof({ weight: 3, arbitrary: fc.constant(false) }, { weight: 1, arbitrary: fc.constant(true) }),
});
type Firing = typeof firing extends fc.Arbitrary<infer T> ? T : never;

/** Short enough that even a monthly job resumes within the 90 days during which it's listed as missed. */
const MAX_GAP_MS = 58 * DAY_MS;

onEveryEngine("cron schedules over simulated time", (f) => {
  /** Creates a job and tracks its expected state. */
  function watch(schedule: KnownSchedule, scheduler: Scheduler, keep: { keepForMs?: number }) {
    const job = f.name();
    const background: Promise<unknown>[] = [];
    const { cron } = cronClient(f, { waitUntil: (work) => void background.push(work) });
    const next = (after: number) => nextMinute(after, schedule.isDue);
    const status = async () => (await cron.status({ prefix: job })).jobs.find((one) => one.job === job);
    const withoutSuccess: [number, Missed["state"]][] = [];
    let first: number | undefined;
    let latest = Date.now() + HOUR_MS;
    let state: "succeeded" | "failed" | undefined;

    async function expectMissedList() {
      const listed = await cron.missed(job, {
        schedule: schedule.expression,
        since: new Date(first ?? latest),
      });
      expect(listed.map((one) => [one.scheduledAt.getTime(), one.state])).toEqual(withoutSuccess);
    }

    /** Skips scheduled deliveries and returns their times. */
    async function pause(count: number): Promise<number[]> {
      const times: number[] = [];
      const until = next(latest) + MAX_GAP_MS;
      while (times.length < count && next(latest) < until) {
        latest = next(latest);
        times.push(latest);
        withoutSuccess.push([latest, "never"]);
        // Check the missed status only after the first and last skipped runs.
        if (times.length > 1 && times.length < count && next(latest) < until) continue;
        await sleepUntil(latest + scheduler.missedAfterMs);
        expect(await status()).toMatchObject({ state: "missed", overdue: true });
        await expectMissedList();
      }
      return times;
    }

    async function fire({ gap, percentLate, fails }: Firing): Promise<void> {
      const failed = state === "failed" ? [latest] : [];
      const skipped = await pause(state === undefined ? 0 : gap);
      latest = next(latest);
      first ??= latest;
      const [earliest, last] = scheduler.delayMs;
      await sleepUntil(latest + earliest + Math.round(((last - earliest) * percentLate) / 100));
      // A typical delay must not mark the job as overdue.
      if (state !== undefined && skipped.length === 0)
        expect(await status()).toMatchObject({ state, overdue: state === "failed" });

      let runs = 0;
      const reported: number[] = [];
      const onMissed = (missed: readonly Missed[]) => reported.push(...missed.map((one) => +one.scheduledAt));
      const options = { ...scheduler.options(schedule.expression, latest), ...keep, job, onMissed };
      const deliver = async () => {
        const outcome = await cron.run({ ...options, throwOnFailure: false }, () => {
          if (fails) throw new Error("down");
          runs++;
        });
        return answerFor(outcome).status;
      };
      const answers = fails ? [await deliver()] : [await deliver(), await deliver()];
      expect({ runs, answers }).toEqual(
        fails ? { runs: 0, answers: [500] } : { runs: 1, answers: [200, 200] },
      );
      await Promise.all(background.splice(0));
      expect(reported).toEqual([...failed, ...skipped]);

      state = fails ? "failed" : "succeeded";
      if (fails) withoutSuccess.push([latest, "failed"]);
      await sleepUntil(latest + scheduler.missedAfterMs);
      expect(await status()).toMatchObject({ state, overdue: fails });
      await expectMissedList();
    }
    return fire;
  }

  it.each(Object.entries(SCHEDULERS))(
    "each trigger from %s runs once or gets a 500, and status, missed, and onMissed report it accurately",
    async (_, scheduler) => {
      const schedules = SCHEDULES.filter(({ isAtMostDaily }) => isAtMostDaily || !scheduler.atMostDaily);
      const keep = fc.record({ keepForMs: fc.constantFrom(MINUTE_MS, DAY_MS) }, { requiredKeys: [] });
      const firings = fc.array(firing, { minLength: 3, maxLength: 8 });
      await fc.assert(
        fc.property(fc.constantFrom(...schedules), keep, firings, async (schedule, kept, drawn) => {
          const fire = watch(schedule, scheduler, kept);
          for (const one of drawn) await fire(one);
        }),
        { numRuns: 6 },
      );
    },
  );

  it("every occurrence runs exactly once in any time zone if the scheduler delivers twice", async () => {
    // These zones have no daylight saving time. Offsets are in quarters of an hour.
    const zones = fc.constantFrom<readonly [string, number]>(
      ["Etc/GMT+12", -48],
      ["Pacific/Marquesas", -38],
      ["UTC", 0],
      ["Asia/Kathmandu", 23],
      ["Pacific/Kiritimati", 56],
    );
    await fc.assert(
      fc.property(fc.constantFrom(...SCHEDULES), zones, async ({ expression, isDue }, [timeZone, offset]) => {
        const { cron } = cronClient(f);
        const options = { job: f.name(), schedule: expression, timeZone };
        for (let i = 0; i < 9; i++) {
          const offsetMs = offset * 15 * MINUTE_MS;
          await sleepUntil(nextMinute(Date.now() + offsetMs, isDue) - offsetMs + 1000);
          const outcomes = [await cron.run(options, () => {}), await cron.run(options, () => {})];
          expect(outcomes.map((one) => [one.outcome, answerFor(one).status])).toEqual([
            ["ran", 200],
            ["skipped", 200],
          ]);
        }
      }),
      { numRuns: 25 },
    );
  });

  it.each([1, 5, 10])(
    "every occurrence of a %i-second schedule runs across a minute boundary",
    async (seconds) => {
      const options = { job: f.name(), schedule: `*/${seconds} * * * * *`, timeZone: "UTC" };
      const minute = (Math.ceil(Date.now() / MINUTE_MS) + 1) * MINUTE_MS;
      for (let step = -6; step <= 1; step++) {
        const time = minute + step * seconds * 1000;
        const { cron } = cronClient(f, { clock: { ...systemClock, wall: () => time + seconds * 740 } });
        const outcome = await cron.run(options, () => {});
        expect(outcome).toMatchObject({ outcome: "ran", occurrence: new Date(time).toISOString() });
      }
    },
  );

  it.each([
    { schedule: "0,5 * * * * *", seconds: [0, 5, 60, 65] },
    { schedule: "0-3 * * * * *", seconds: [0, 1, 2, 3, 60] },
    { schedule: "0,58 * * * * *", seconds: [0, 58, 60] },
    { schedule: "0,5 * 3 * * *", timeZone: "Europe/Moscow", seconds: [0, 5, 60, 65] },
    { schedule: "*/10 * * * * *", skewMs: 0, seconds: [9, 11] },
    { schedule: "* * * * *", skewMs: 0, seconds: [57, 62] },
  ])("a trigger for $schedule is never mistaken for the next occurrence", async ({ seconds, ...options }) => {
    const job = f.name();
    const midnight = Math.ceil(Date.now() / DAY_MS) * DAY_MS;
    for (const second of seconds) {
      const { cron } = cronClient(f, {
        clock: { ...systemClock, wall: () => midnight + second * 1000 + 30 },
      });
      const { outcome, occurrence } = await cron.run({ job, timeZone: "UTC", ...options }, () => {});
      expect(outcome).toBe("ran");
      expect(Date.parse(occurrence)).toBeLessThanOrEqual(midnight + second * 1000);
    }
  });

  it("every explicit occurrence of a schedule with seconds runs, even just outside the scheduled hour", async () => {
    const { cron } = cronClient(f);
    const options = { job: f.name(), schedule: "*/10 * 23 * * *" };
    const midnight = Math.floor(Date.now() / DAY_MS) * DAY_MS - DAY_MS;
    for (let time = midnight - 10_000; time <= midnight + MINUTE_MS; time += 10_000)
      expect(await cron.run({ ...options, occurrence: new Date(time) }, () => {})).toMatchObject({
        outcome: "ran",
        occurrence: new Date(time).toISOString(),
      });
  });

  it("onMissed reports each missed time only once if a run with a custom occurrence ID is retried", async () => {
    const background: Promise<unknown>[] = [];
    const { cron } = cronClient(f, { waitUntil: (work) => void background.push(work) });
    const start = Math.ceil(Date.now() / HOUR_MS) * HOUR_MS;
    const reports: number[][] = [];
    const onMissed = (missed: readonly Missed[]) =>
      reports.push(missed.map((one) => (+one.scheduledAt - start) / HOUR_MS));
    const options = { job: f.name(), schedule: "0 * * * *", onMissed, throwOnFailure: false };
    const deliveries = [
      { hours: 0, occurrence: "first", fails: false },
      { hours: 2, occurrence: "retried", fails: true },
      { hours: 2.5, occurrence: "retried", fails: true },
      { hours: 6.5, occurrence: "retried", fails: false },
      { hours: 7, occurrence: "last", fails: false },
    ];
    for (const { hours, occurrence, fails } of deliveries) {
      await sleepUntil(start + hours * HOUR_MS + 1000);
      await cron.run({ ...options, occurrence }, () => {
        if (fails) throw new Error("down");
      });
      await Promise.all(background.splice(0));
    }
    expect(reports).toEqual([[1], [2, 3, 4, 5]]);
  });

  it("missed runs are still detected after one run from a machine whose clock is a year ahead", async () => {
    const start = Math.ceil(Date.now() / DAY_MS) * DAY_MS;
    const reported = Promise.withResolvers<readonly Missed[]>();
    const options = { job: f.name(), schedule: "0 0 * * *", timeZone: "UTC", onMissed: reported.resolve };
    const { cron } = cronClient(f);
    await sleepUntil(start);
    const ahead = cronClient(f, { clock: { ...systemClock, wall: () => Date.now() + 365 * DAY_MS } });
    await ahead.cron.run(options, () => {});
    await sleepUntil(start + 2 * DAY_MS + HOUR_MS);
    const { jobs } = await cron.status({ prefix: options.job });
    expect(jobs).toMatchObject([{ state: "missed", overdueSince: new Date(start + DAY_MS) }]);
    await cron.run(options, () => {});
    expect(await reported.promise).toMatchObject([{ scheduledAt: new Date(start + DAY_MS) }]);
  });

  it("a stopped job shows as missed until it expires from the status list, and onMissed fires when it resumes", async () => {
    const job = f.name();
    const { cron } = cronClient(f);
    const start = Math.ceil(Date.now() / DAY_MS) * DAY_MS;
    const reported = Promise.withResolvers<readonly Missed[]>();
    const run = () =>
      cron.run({ job, schedule: "0 0 * * 0-6", timeZone: "UTC", onMissed: reported.resolve }, () => {});
    await sleepUntil(start);
    await run();
    const states = new Set<unknown>();
    for (let minutes = -5; minutes <= 20; minutes++) {
      await sleepUntil(start + 91 * DAY_MS + minutes * MINUTE_MS + 500);
      states.add((await cron.status({ prefix: job })).jobs.find((one) => one.job === job)?.state);
    }
    expect([...states]).toEqual(["missed", undefined]);
    await sleepUntil(start + 300 * DAY_MS);
    await run();
    expect(await reported.promise).toHaveLength(100);
  });
});
