import type { Random } from "../../../../packages/dev/testing/simulation/index.ts";
import type { CronRunOptions } from "../../../../packages/sdk/cron/index.ts";
import { MINUTE_MS, type Scene, sleep } from "../fixture.ts";
import { DELAY_MS, type Period, type Subject, type Trouble } from "./model.ts";

const TTL_MS = 4 * MINUTE_MS;
const EVERY_MS = 10 * MINUTE_MS;
const OUTCOMES = ["success", "failure", "crash"] as const;
type Outcome = (typeof OUTCOMES)[number];

/** Runs a job and records what an observer would see. */
function watchJob(scene: Scene, job: string) {
  const successes: Period[] = [];
  const problems: { from: number; delayMs: number; isEndedBy: (success: Period) => boolean }[] = [];
  /** Scheduled runs missed since the latest run. */
  const missed: typeof problems = [];
  const endsAfter = (at: number) => (success: Period) => success.to > at;
  const note = (from: number, delayMs: number, isEndedBy = endsAfter(from)) =>
    problems.push({ from, delayMs, isEndedBy });
  return {
    noteMissed(at: number): void {
      const problem = { from: at + MINUTE_MS, delayMs: DELAY_MS.job, isEndedBy: endsAfter(at) };
      problems.push(problem);
      missed.push(problem);
    },
    /** Resolves once the run's lock is free. Calls `meanwhile` while the lock is held. */
    async run(
      options: Omit<CronRunOptions, "job">,
      outcome: Outcome,
      workMs: number,
      meanwhile = async () => {},
    ): Promise<void> {
      const all = { job, ttlMs: TTL_MS, throwOnFailure: false, ...options };
      const startedAt = Date.now();
      // A running job isn't overdue. Unless an alert was already due, this run's outcome determines whether one fires.
      for (const problem of missed.splice(0))
        if (problem.from + problem.delayMs > startedAt) problem.delayMs = Infinity;
      if (outcome === "crash") {
        await scene.crash(all);
        note(startedAt + TTL_MS, DELAY_MS.job, (success) => success.from > startedAt);
        await Promise.all([meanwhile(), sleep(TTL_MS + 1000)]);
        return;
      }
      await scene.cron().run(all, async () => {
        await Promise.all([meanwhile(), sleep(workMs)]);
        if (outcome === "success") return void successes.push({ from: startedAt, to: Date.now() });
        note(Date.now(), DELAY_MS.failure);
        throw new Error("no space left");
      });
    },
    toSubject(removedAt?: number): Subject {
      const troubles = problems.map(({ from, delayMs, isEndedBy }): Trouble => {
        const to = successes.find(isEndedBy)?.to ?? Infinity;
        return { from, to, reportedBy: from + delayMs };
      });
      const lasting = troubles.filter(({ from, to }) => from < to);
      return { name: `job ${job}`, troubles: lasting, delayMs: DELAY_MS.job, removedAt };
    },
  };
}

/** Generates outcomes in streaks, so a job keeps crashing or stays healthy long enough to resolve its alert. */
function drawOutcomes(random: Random): () => Outcome {
  let outcome = random.pick(OUTCOMES);
  return () => {
    if (random.chance(0.3)) outcome = random.pick(["success", ...OUTCOMES] as const);
    return outcome;
  };
}

/** Simulates sequential runs with retries and skipped deliveries. The job may run nonstop and may be removed. */
export async function playSerialJob(scene: Scene, job: string, random: Random, until: number) {
  const watched = watchJob(scene, job);
  const nextOutcome = drawOutcomes(random);
  const isAlwaysRunning = random.chance(0.6);
  const removeAt = random.chance(0.3) ? until - 40 * MINUTE_MS : Infinity;
  let occurrences = 0;
  let floods = random.chance(0.3) ? 1 : 0;
  let previous: Outcome = "success";
  while (Date.now() < Math.min(until, removeAt)) {
    const outcome = nextOutcome();
    const isRetry = previous !== "success" && random.chance(0.3);
    if (!isRetry) occurrences++;
    // A flood of skipped deliveries pushes the crash out of the history while the next run outlasts the alert deadline.
    const isFlood = previous === "crash" && outcome !== "crash" && floods-- > 0;
    const skips = isFlood ? 205 : random.pick([0, 0, 0, 13]);
    const workMs = (isFlood ? 25 : random.pick([0, 2, 7, 25])) * MINUTE_MS;
    await watched.run({ occurrence: `run-${occurrences}` }, outcome, workMs, async () => {
      for (let i = 0; i < skips; i++) await scene.cron().run({ job, occurrence: `skipped-${i}` }, () => {});
    });
    previous = outcome;
    if (!isAlwaysRunning) await sleep(random.pick([0, 1, 5, 20]) * MINUTE_MS);
  }
  if (removeAt === Infinity) return watched.toSubject();
  const removedAt = Date.now();
  await scene.cron().remove(job);
  return watched.toSubject(removedAt);
}

/** Simulates overlapping runs that finish out of order. */
export async function playOverlappingJob(scene: Scene, job: string, random: Random, until: number) {
  const watched = watchJob(scene, job);
  const nextOutcome = drawOutcomes(random);
  const runs: Promise<void>[] = [];
  while (Date.now() < until - 20 * MINUTE_MS) {
    const options = { occurrence: `run-${runs.length}`, overlap: "allow" } as const;
    runs.push(watched.run(options, nextOutcome(), random.between(0, 20) * MINUTE_MS));
    await sleep(random.between(1, 15) * MINUTE_MS);
  }
  await Promise.all(runs);
  return watched.toSubject();
}

/** Simulates a job whose scheduler occasionally stops. Must be called at a scheduled time. */
export async function playScheduledJob(scene: Scene, job: string, random: Random, until: number) {
  const watched = watchJob(scene, job);
  const nextOutcome = drawOutcomes(random);
  let isStopped = false;
  for (let at = Date.now(); at <= until + EVERY_MS; at += EVERY_MS) {
    await sleep(at - Date.now());
    if (isStopped) watched.noteMissed(at);
    else await watched.run({ occurrence: new Date(at), schedule: "*/10 * * * *" }, nextOutcome(), 1000);
    if (random.chance(0.25)) isStopped = !isStopped;
  }
  return watched.toSubject();
}
