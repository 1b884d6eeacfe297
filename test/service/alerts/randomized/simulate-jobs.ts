import type { Random } from "../../../../packages/dev/testing/simulation/index.ts";
import type { CronRunOptions } from "../../../../packages/sdk/cron/index.ts";
import { sleep } from "../../../support/virtual-time/sleep.ts";
import { type AlertsFixture, MINUTE_MS } from "../service-with-webhook-fixture.ts";
import { type AlertSubject, DELAY_MS, type Period, type ProblemPeriod } from "./expected-alerts-model.ts";

const TTL_MS = 4 * MINUTE_MS;
const SCHEDULE_INTERVAL_MS = 10 * MINUTE_MS;
const OUTCOMES = ["success", "failure", "crash"] as const;
type Outcome = (typeof OUTCOMES)[number];

/** Runs a job and records what an observer would see. */
function trackJob(fixture: AlertsFixture, job: string) {
  const successes: Period[] = [];
  const problems: { from: number; delayMs: number; isEndedBy: (success: Period) => boolean }[] = [];
  /** Scheduled runs missed since the latest run. */
  const missed: typeof problems = [];
  const endsAfter = (at: number) => (success: Period) => success.to > at;
  const recordProblem = (from: number, delayMs: number, isEndedBy = endsAfter(from)) =>
    problems.push({ from, delayMs, isEndedBy });
  return {
    recordMissed(at: number): void {
      const problem = { from: at + MINUTE_MS, delayMs: DELAY_MS.job, isEndedBy: endsAfter(at) };
      problems.push(problem);
      missed.push(problem);
    },
    /** Resolves once the run's lock is free. Calls `whileLocked` while the lock is held. */
    async run(
      options: Omit<CronRunOptions, "job">,
      outcome: Outcome,
      workMs: number,
      whileLocked = async () => {},
    ): Promise<void> {
      const runOptions = { job, ttlMs: TTL_MS, throwOnFailure: false, ...options };
      const startedAt = Date.now();
      // A running job isn't overdue. Unless an alert was already due, this run's outcome determines whether one fires.
      for (const problem of missed.splice(0))
        if (problem.from + problem.delayMs > startedAt) problem.delayMs = Infinity;
      if (outcome === "crash") {
        await fixture.crash(runOptions);
        recordProblem(startedAt + TTL_MS, DELAY_MS.job, (success) => success.from > startedAt);
        await Promise.all([whileLocked(), sleep(TTL_MS + 1000)]);
        return;
      }
      await fixture.cron().run(runOptions, async () => {
        await Promise.all([whileLocked(), sleep(workMs)]);
        if (outcome === "success") return void successes.push({ from: startedAt, to: Date.now() });
        recordProblem(Date.now(), DELAY_MS.failure);
        throw new Error("no space left");
      });
    },
    toSubject(removedAt?: number): AlertSubject {
      const troubles = problems.map(({ from, delayMs, isEndedBy }): ProblemPeriod => {
        const to = successes.find(isEndedBy)?.to ?? Infinity;
        return { from, to, reportedBy: from + delayMs };
      });
      const nonEmptyPeriods = troubles.filter(({ from, to }) => from < to);
      return { name: `job ${job}`, troubles: nonEmptyPeriods, delayMs: DELAY_MS.job, removedAt };
    },
  };
}

/** Generates outcomes in streaks, so a job keeps crashing or stays healthy long enough to resolve its alert. */
function outcomeGenerator(random: Random): () => Outcome {
  let outcome = random.pick(OUTCOMES);
  return () => {
    if (random.chance(0.3)) outcome = random.pick(["success", ...OUTCOMES] as const);
    return outcome;
  };
}

/** Simulates sequential runs with retries and skipped deliveries. The job may run nonstop and may be removed. */
export async function simulateSerialJob(fixture: AlertsFixture, job: string, random: Random, until: number) {
  const tracker = trackJob(fixture, job);
  const nextOutcome = outcomeGenerator(random);
  const isAlwaysRunning = random.chance(0.6);
  const removeAt = random.chance(0.3) ? until - 40 * MINUTE_MS : Infinity;
  let occurrences = 0;
  let floodsLeft = random.chance(0.3) ? 1 : 0;
  let previous: Outcome = "success";
  while (Date.now() < Math.min(until, removeAt)) {
    const outcome = nextOutcome();
    const isRetry = previous !== "success" && random.chance(0.3);
    if (!isRetry) occurrences++;
    // A flood of skipped deliveries pushes the crash out of the history while the next run outlasts the alert deadline.
    const isFlood = previous === "crash" && outcome !== "crash" && floodsLeft-- > 0;
    const skips = isFlood ? 205 : random.pick([0, 0, 0, 13]);
    const workMs = (isFlood ? 25 : random.pick([0, 2, 7, 25])) * MINUTE_MS;
    await tracker.run({ occurrence: `run-${occurrences}` }, outcome, workMs, async () => {
      for (let i = 0; i < skips; i++) await fixture.cron().run({ job, occurrence: `skipped-${i}` }, () => {});
    });
    previous = outcome;
    if (!isAlwaysRunning) await sleep(random.pick([0, 1, 5, 20]) * MINUTE_MS);
  }
  if (removeAt === Infinity) return tracker.toSubject();
  const removedAt = Date.now();
  await fixture.cron().remove(job);
  return tracker.toSubject(removedAt);
}

/** Simulates overlapping runs that finish out of order. */
export async function simulateOverlappingJob(
  fixture: AlertsFixture,
  job: string,
  random: Random,
  until: number,
) {
  const tracker = trackJob(fixture, job);
  const nextOutcome = outcomeGenerator(random);
  const runs: Promise<void>[] = [];
  while (Date.now() < until - 20 * MINUTE_MS) {
    const options = { occurrence: `run-${runs.length}`, overlap: "allow" } as const;
    runs.push(tracker.run(options, nextOutcome(), random.between(0, 20) * MINUTE_MS));
    await sleep(random.between(1, 15) * MINUTE_MS);
  }
  await Promise.all(runs);
  return tracker.toSubject();
}

/** Simulates a job whose scheduler occasionally stops. Must be called at a scheduled time. */
export async function simulateScheduledJob(
  fixture: AlertsFixture,
  job: string,
  random: Random,
  until: number,
) {
  const tracker = trackJob(fixture, job);
  const nextOutcome = outcomeGenerator(random);
  let isStopped = false;
  for (let at = Date.now(); at <= until + SCHEDULE_INTERVAL_MS; at += SCHEDULE_INTERVAL_MS) {
    await sleep(at - Date.now());
    if (isStopped) tracker.recordMissed(at);
    else await tracker.run({ occurrence: new Date(at), schedule: "*/10 * * * *" }, nextOutcome(), 1000);
    if (random.chance(0.25)) isStopped = !isStopped;
  }
  return tracker.toSubject();
}
