import { checkKnown } from "../../core/validate-arguments.ts";
import { COMMON_OPTIONS } from "../../runs/attempt/parse-task-options.ts";
import type { Backoff } from "../../runs/attempt/task-plan.ts";
import { checkFunction, MINUTE_MS } from "../../runs/limits-and-validation.ts";
import type { CronOptions } from "../job/create-context.ts";
import { type CronRunOptions, JOB_OPTIONS } from "../job/run-options.ts";
import { missingScheduleError } from "../schedule/periods.ts";

const CLIENT_OPTIONS = ["store", "env", "namespace", "host", "onEvent"] as const;
/** Set by the platform or the wrapper. */
const RESERVED_OPTIONS = ["job", "occurrence", "firedBy", "dialect", "force", "throwOnFailure"] as const;

/** Options for `cloudflareCron`, `withVercelCron`, `vercelCron`, `withEventBridge`, and `withQStash`. */
export type CronHandlerOptions = Omit<
  Pick<CronOptions, (typeof CLIENT_OPTIONS)[number]> & CronRunOptions,
  (typeof RESERVED_OPTIONS)[number] | keyof PlatformOptions
> &
  PlatformOptions;

/** `createCron` and `cron.run` options that have different defaults in a handler. */
interface PlatformOptions {
  /**
   * When the job is due, in the platform's syntax. It decides the job's status and missed runs, whichever trigger fires.
   * Default: the expression that fired, if known.
   */
  readonly schedule?: string;
  /**
   * The IANA time zone in which the platform fires `schedule`. Cloudflare always uses UTC, so `cloudflareCron` rejects
   * other zones. Required for a backup trigger of a Vercel schedule, which sends no scheduled time. Default: UTC.
   */
  readonly timeZone?: string;
  /**
   * What to do while another occurrence is running: skip this one, queue it, or allow both. With `withEventBridge`, an
   * invocation that `skip` skips succeeds, so Lambda doesn't retry it. Default: `queue`. `withQStash` has no default.
   */
  readonly overlap?: "skip" | "queue" | "allow";
  /** What to do if this occurrence is running elsewhere: skip it or wait for its result. Default: `wait`. */
  readonly whenRunning?: "skip" | "wait";
  /**
   * How long `queue` and `wait` can wait. Range: 0 to 2,147,483,647 ms. Default: until the next scheduled time, capped
   * at half the platform's time limit (nearly all of it for limits under 2.5 minutes), or at a minute if you set
   * `lockAtMostForMs`. If you set either option, keep their sum below the platform's limit. By default,
   * `withEventBridge` waits up to half the remaining time, and `withQStash` up to a minute.
   */
  readonly waitMs?: number;
  /**
   * Maximum time a delivery can hold the lock, including retries. After that, `run.signal` aborts and other runs can
   * start. Range: 1,000 to 86,400,000 ms (24 h). Default: 900,000 (15 min) on Cloudflare or Lambda, and 1,800,000 (30
   * min) on Vercel. If the platform reports a later deadline, the default extends to it, as far as `maxRequests` allows
   * with your `ttlMs`. With QStash outside Vercel, the default is 24 hours, and a run is overdue after an hour.
   */
  readonly lockAtMostForMs?: number;
  /**
   * Minimum time between the starts of two occurrences, measured by the server's clock. With `overlap: "queue"`, an
   * occurrence that arrives within this time of another is skipped. To exceed 15 minutes on Cloudflare or 30 on Vercel,
   * also raise `lockAtMostForMs`. Range: 0 to `lockAtMostForMs`. Default: 0.
   */
  readonly lockAtLeastForMs?: number;
  /**
   * How long a crashed run blocks others. The lease is renewed while the function runs. Range: 100 ms to
   * `lockAtMostForMs`. Default: 30,000. Unless you set `maxRequests`, `cloudflareCron` instead uses 1.5 times the
   * interval until the trigger next fires, capped at 5 minutes and a third of `lockAtMostForMs`, but at least 30
   * seconds. Neither default exceeds `lockAtMostForMs`.
   */
  readonly ttlMs?: number;
  /**
   * Maximum number of attempts for an occurrence across all deliveries, including crashes. After that, Holdfast gives
   * up on the occurrence. Range: 1 to 1,000.
   * Default: unlimited, with one attempt per delivery, or three if you set `backoff`.
   */
  readonly attempts?: number;
  /**
   * Retries failures within a delivery. Default: one attempt per delivery or, if you set `attempts`, a retry after one
   * second.
   */
  readonly backoff?: Backoff;
  /**
   * How long after a scheduled time the job is considered missed. Range: 1,000 to 86,400,000 ms. On Cloudflare, it
   * defaults to a minute, or twice the delay of recent runs if they start later. On Vercel, it defaults to 16 minutes
   * for a schedule, 61 for a daily job under `crons`, and 2 for other `crons` jobs.
   */
  readonly missedAfterMs?: number;
  /**
   * The object to read the database's environment variables and `HOLDFAST_NAMESPACE` from. Can't be combined with
   * `store`. Default: the Worker's `env` on Cloudflare, and the process environment elsewhere.
   */
  readonly env?: object;
  /**
   * This client's name in the history, 1 to 128 UTF-16 code units. Default: the platform name, such as `vercel`. If you
   * later add `oncePer`, a run that has only an ID counts as a QStash delivery only if this was `qstash`.
   */
  readonly host?: string;
}

export function defaultsFor({ attempts }: Pick<CronHandlerOptions, "attempts">): Partial<CronRunOptions> {
  const defaults = {
    // Platforms retry a few times at most, so a skipped delivery could be lost.
    overlap: "queue",
    whenRunning: "wait",
    waitMs: MINUTE_MS,
  } as const;
  return attempts === undefined ? defaults : { ...defaults, backoff: { firstMs: 1000 } };
}

/** Returns the options that are meant for `cron.run`. Throws for an unknown option. */
export function pickRunOptions(apiName: string, options: CronHandlerOptions) {
  const runOptions = [...JOB_OPTIONS, ...COMMON_OPTIONS].filter(
    (key) => !RESERVED_OPTIONS.some((reservedName) => reservedName === key),
  );
  const checkedOptions = checkKnown(options, [...CLIENT_OPTIONS, ...runOptions], `${apiName} option`);
  const {
    store: _store,
    env: _env,
    namespace: _namespace,
    host: _host,
    onEvent,
    ...userRunOptions
  } = checkedOptions;
  checkFunction("onEvent", onEvent);
  // Otherwise, each trigger's own expression would pass for the main one.
  if (options.oncePer !== undefined && options.schedule === undefined) throw missingScheduleError();
  // `undefined` values would overwrite the platform's defaults, so `cron.run`'s defaults would apply instead.
  const userOptions: typeof userRunOptions = Object.fromEntries(
    Object.entries(userRunOptions).filter(([, value]) => value !== undefined),
  );
  return userOptions;
}
