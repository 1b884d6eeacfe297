import type { Json } from "../../core/index.ts";
import type { CommonOptions } from "../../runs/attempt/options.ts";
import type { Backoff } from "../../runs/attempt/plan.ts";
import type { ScheduleDialect } from "../schedule/expression.ts";
import type { Missed } from "../status/missed.ts";

/** The options of `cron.run`: which occurrence of which job to run, and within which limits. */
export interface CronRunOptions extends CommonOptions {
  /** The job's name: 1 to 256 UTF-16 units. All callers of a job should use the same options. */
  readonly job: string;
  /**
   * Identifies the run: its scheduled time (as a Date or an ISO time, which are equivalent), or the platform's id of
   * the execution (1 to 128 UTF-16 units without control characters). Default: derived from `schedule`. A job on a
   * plain interval has neither, and passes `lockAtLeastForMs`.
   */
  readonly occurrence?: Date | string;
  /** A cron expression in the `dialect`. It determines the default `occurrence`, and the status shows it. */
  readonly schedule?: string;
  /**
   * The expression that fired, as the scheduler reports it, if one job can have several. It takes the place of
   * `schedule`. Two expressions that fire at the same time are two occurrences. `fromCloudflare` and `fromVercel` set it.
   */
  readonly firedBy?: string;
  /**
   * The IANA time zone in which the scheduler fires `schedule`. A delivery then always counts for a time of the schedule
   * in this zone. Default: the prefix of the expression (`CRON_TZ=Europe/Berlin 0 2 * * *`), else UTC. Name it also if
   * it is UTC: a call without a zone that comes when another zone would fire is run, with a warning.
   */
  readonly timeZone?: string;
  /**
   * How to read `schedule`, since services count weekdays from 0 or from 1. Default: `cron`, or `aws` for an
   * expression that only EventBridge uses (`cron(0 12 * * ? *)`). Ambiguous expressions are refused.
   */
  readonly dialect?: ScheduleDialect;
  /**
   * How far this machine's clock may be behind the scheduler's. A delivery up to this long before a scheduled time,
   * and at most a quarter of the interval, counts for that time. 0 to 86,400,000 ms; default: a second for each minute
   * of the interval, from 5 to 60 s.
   */
  readonly skewMs?: number;
  /**
   * How long after a scheduled time the job counts as missed: the usual delay of its scheduler. 1,000 to 86,400,000 ms.
   * Default: a minute, or twice the delay of its recent runs if they start later, up to one interval of the
   * schedule. The job keeps it until a run passes another value.
   */
  readonly missedAfterMs?: number;
  /**
   * Runs the occurrence even if it has succeeded or its attempts are used up: for a start by hand. It never runs beside
   * itself. If this call is skipped, the next delivery runs it. Over the lock service, the key needs `locks:admin`. Default false.
   */
  readonly force?: boolean;
  /**
   * The minimum time between the starts of two occurrences of the job, by the server's clock. It keeps a fast job from
   * running twice on machines with different clocks. With `overlap: "queue"`, an occurrence that arrives within this
   * time of another is skipped. 0 to `lockAtMostForMs`; default 0.
   *
   * A job on a plain interval needs only this option: set it a little shorter than the interval, to at most 24 hours.
   * Each call is then an occurrence of its own, and the default `lockAtMostForMs` is at least this time.
   */
  readonly lockAtLeastForMs?: number;
  /** While another occurrence of the job runs: skip this one, queue it, or allow both. Default `skip`. */
  readonly overlap?: "skip" | "queue" | "allow";
  /** While this occurrence runs elsewhere: skip, or wait for its result. Default `skip`. */
  readonly whenRunning?: "skip" | "wait";
  /** How long `queue` and `wait` wait. 0 to 2,147,483,647 ms; default `lockAtMostForMs`. */
  readonly waitMs?: number;
  /**
   * The maximum number of attempts for an occurrence, over all deliveries and including crashes. Then it is given up.
   * A refusal, such as a returned 429, counts only within its own call. 1 to 1,000. Default: no limit, since the
   * scheduler decides how often it delivers. A call then tries once, or three times if you set `backoff`.
   */
  readonly attempts?: number;
  /** Retries within this call after a failure. Default: one attempt per call; the next delivery is the next attempt. */
  readonly backoff?: Backoff;
  /**
   * How long to remember an occurrence and its result. A later delivery runs again. 60,000 to 31,622,400,000 ms (366
   * days); default: until the fifth time of `schedule` after it, and at least 604,800,000 (7 days).
   */
  readonly keepForMs?: number;
  /**
   * Whether an error of the function is rethrown after it is recorded, so that the scheduler retries. `false` returns
   * the outcome `failed`, or `gave-up` if no attempt is left. Default true.
   */
  readonly throwOnFailure?: boolean;
  /**
   * Called when a run begins, with the scheduled times that have no success: that of the previous run if it failed or
   * crashed, and those since then at which no run started. It gets the first 100, and knows of pauses of up to 400 days
   * (90 between runs with ids). Needs `schedule`. It runs beside the job; its errors are ignored. After a retry or a
   * crash, it may get a time again. If a report is full, crashed runs and the times since the previous run take priority.
   */
  readonly onMissed?: (missed: readonly Missed[]) => unknown;
  /** Shown in the history. At most 1,024 characters of JSON. Not for secrets. */
  readonly metadata?: Json;
}

export const JOB_OPTIONS: readonly (keyof CronRunOptions)[] = [
  "job",
  "occurrence",
  "schedule",
  "firedBy",
  "timeZone",
  "dialect",
  "skewMs",
  "missedAfterMs",
  "force",
  "lockAtLeastForMs",
  "overlap",
  "whenRunning",
  "waitMs",
  "attempts",
  "backoff",
  "keepForMs",
  "throwOnFailure",
  "onMissed",
  "metadata",
];
