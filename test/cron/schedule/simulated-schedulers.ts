import type { CronRunOptions } from "../../../packages/sdk/cron/index.ts";
import { fromCloudflare, fromVercel } from "../../../packages/sdk/cron/platforms/index.ts";
import { MINUTE_MS } from "../../../packages/sdk/runs/limits-and-validation.ts";

// Models of schedules and schedulers, independent of the code under test.

export interface KnownSchedule {
  readonly expression: string;
  /** Whether a run is due in this UTC minute. */
  isDue(time: Date): boolean;
  readonly isAtMostDaily: boolean;
}

const isAt = (time: Date, hours: readonly number[], minute = 0) =>
  hours.includes(time.getUTCHours()) && time.getUTCMinutes() === minute;
const isWeekday = (time: Date) => time.getUTCDay() % 6 !== 0;

export const SCHEDULES: readonly KnownSchedule[] = [
  { expression: "*/5 * * * *", isDue: (time) => time.getUTCMinutes() % 5 === 0, isAtMostDaily: false },
  { expression: "0 9-12 * * *", isDue: (time) => isAt(time, [9, 10, 11, 12]), isAtMostDaily: false },
  { expression: "30 2,15 * * *", isDue: (time) => isAt(time, [2, 15], 30), isAtMostDaily: false },
  { expression: "0 2 * * *", isDue: (time) => isAt(time, [2]), isAtMostDaily: true },
  { expression: "0 9 * * MON-FRI", isDue: (time) => isAt(time, [9]) && isWeekday(time), isAtMostDaily: true },
  {
    expression: "0 0 * * SUN",
    isDue: (time) => isAt(time, [0]) && time.getUTCDay() === 0,
    isAtMostDaily: true,
  },
  {
    expression: "0 0 1 * *",
    isDue: (time) => isAt(time, [0]) && time.getUTCDate() === 1,
    isAtMostDaily: true,
  },
];

export interface Scheduler {
  /** Earliest and latest start, relative to the scheduled time. */
  readonly delayMs: readonly [number, number];
  /** The delay after which a run should be considered missed. */
  readonly missedAfterMs: number;
  /** Only use this scheduler with schedules that run at most daily. */
  readonly atMostDaily?: true;
  /** The options that a delivery passes to `cron.run`. */
  options(expression: string, scheduledAt: number): Partial<CronRunOptions>;
}

const vercelOptions = (headers: Record<string, string>) => fromVercel({ headers: new Headers(headers) });

export const SCHEDULERS: Readonly<Record<string, Scheduler>> = {
  Cloudflare: {
    delayMs: [0, 40_000],
    missedAfterMs: 2 * MINUTE_MS,
    options: (cron) => fromCloudflare({ cron, scheduledTime: Date.now() }),
  },
  "Vercel's cron jobs on the free plan": {
    delayMs: [0, 59 * MINUTE_MS],
    missedAfterMs: 62 * MINUTE_MS,
    atMostDaily: true,
    options: (expression) => vercelOptions({ "x-vercel-cron-schedule": expression }),
  },
  "Vercel Schedules": {
    delayMs: [0, 15 * MINUTE_MS],
    missedAfterMs: 17 * MINUTE_MS,
    atMostDaily: true,
    options: (expression, scheduledAt) =>
      vercelOptions({
        "x-vercel-cron-schedule": expression,
        "x-vercel-schedule-name": "job",
        "x-vercel-schedule-scheduled-at": new Date(scheduledAt).toISOString(),
      }),
  },
  "GitHub Actions, without a setting": {
    delayMs: [30 * MINUTE_MS, 50 * MINUTE_MS],
    missedAfterMs: 101 * MINUTE_MS,
    atMostDaily: true,
    options: (schedule) => ({ schedule, timeZone: "UTC" }),
  },
  "a scheduler whose clock is ahead": {
    delayMs: [-20_000, 0],
    missedAfterMs: 2 * MINUTE_MS,
    atMostDaily: true,
    options: (schedule) => ({ schedule, timeZone: "UTC" }),
  },
  crontab: {
    delayMs: [0, 3000],
    missedAfterMs: 2 * MINUTE_MS,
    options: (schedule) => ({ schedule, timeZone: "UTC" }),
  },
  QStash: {
    delayMs: [0, 3000],
    missedAfterMs: 2 * MINUTE_MS,
    options: (schedule, scheduledAt) => ({ schedule, occurrence: `msg_${scheduledAt}` }),
  },
};
