import { abortedBy } from "../../core/abort.ts";
import { checkKnown } from "../../core/check.ts";
import { invalid } from "../../core/errors.ts";
import { DEFAULT_NAMESPACE } from "../../core/store/variables.ts";
import { COMMON } from "../../runs/attempt/options.ts";
import type { Backoff } from "../../runs/attempt/plan.ts";
import { checkFunction, checkJob, MINUTE_MS } from "../../runs/check.ts";
import type { CronEvent } from "../../runs/context.ts";
import { type CronOptions, storeContext } from "../job/context.ts";
import { deliver, type Run } from "../job/deliver.ts";
import { type CronRunOptions, JOB_OPTIONS } from "../job/options.ts";
import type { Origin } from "../job/origin.ts";
import type { Outcome } from "../job/outcome.ts";
import { parseRun } from "../job/parse-run.ts";
import type { JobContext } from "../job/requests.ts";
import { abortBeforeLimit, type Stage, type TimeLimit, waitWithin } from "./time-limit.ts";

// What all platform wrappers share.

const CLIENT_OPTIONS = ["store", "env", "namespace", "host", "onEvent"] as const;
/** The platform or the handler decides these. */
const NOT_OFFERED = ["job", "occurrence", "firedBy", "dialect", "force", "throwOnFailure"] as const;

/** The options of `cloudflareCron`, `withVercelCron`, `vercelCron`, `withEventBridge`, and `withQStash`. */
export type CronHandlerOptions = Omit<
  Pick<CronOptions, (typeof CLIENT_OPTIONS)[number]> & CronRunOptions,
  (typeof NOT_OFFERED)[number] | keyof PlatformOptions
> &
  PlatformOptions;

/** The options of `createCron` and of `cron.run` whose defaults are different in a handler. */
interface PlatformOptions {
  /** The job's cron expression, written as for the platform. Default: the expression that fired, if it is known. */
  readonly schedule?: string;
  /**
   * The IANA time zone in which the platform fires `schedule`. Cloudflare always fires in UTC, so `cloudflareCron`
   * refuses another zone. Default UTC.
   */
  readonly timeZone?: string;
  /** While another occurrence of the job runs: skip this one, queue it, or allow both. Default `queue`. */
  readonly overlap?: "skip" | "queue" | "allow";
  /** While this occurrence runs elsewhere: skip, or wait for its result. Default `wait`. */
  readonly whenRunning?: "skip" | "wait";
  /**
   * How long `queue` and `wait` wait. 0 to 2,147,483,647 ms. Default: until the next time of the schedule, and at most
   * half of the platform's time limit (nearly all of one below 2.5 minutes),
   * or a minute if you set `lockAtMostForMs`. If you set either option, keep their
   * sum below that limit. `withEventBridge` waits up to half of the remaining time by default, and `withQStash` up to
   * a minute.
   */
  readonly waitMs?: number;
  /**
   * The longest that a delivery may hold the lock, retries included. Then `run.signal` aborts, and others may run. 1,000
   * to 86,400,000 ms (24 h); default 900,000 (15 min) on Cloudflare or Lambda, and 1,800,000 (30 min) on Vercel or
   * with QStash.
   */
  readonly lockAtMostForMs?: number;
  /**
   * The minimum time between the starts of two occurrences of the job, by the server's clock. With `overlap: "queue"`, an
   * occurrence that arrives within this time of another is skipped. For more than 15 minutes on Cloudflare, or 30 on
   * Vercel, raise `lockAtMostForMs` too. 0 to `lockAtMostForMs`; default 0.
   */
  readonly lockAtLeastForMs?: number;
  /**
   * How long a crashed run blocks others. The lease is renewed while the function runs. 100 ms to `lockAtMostForMs`;
   * default 30,000. For `cloudflareCron`, without `maxRequests`, it is one and a half times the time until the trigger
   * fires again: at most 5 minutes and a third of `lockAtMostForMs`, but at least 30 seconds. Neither default is longer
   * than `lockAtMostForMs`.
   */
  readonly ttlMs?: number;
  /**
   * The maximum number of attempts for an occurrence, over all deliveries and including crashes. Then it is given up.
   * A refusal, such as a returned 429, counts only within its own delivery. 1 to 1,000. Default: no limit, and each
   * delivery tries once, or three times if you set `backoff`.
   */
  readonly attempts?: number;
  /**
   * Retries within a delivery after a failure. Default: the function is tried once for each delivery, or with
   * `attempts` again after a second.
   */
  readonly backoff?: Backoff;
  /**
   * How long after a scheduled time the job counts as missed. 1,000 to 86,400,000 ms. Default on Cloudflare: a minute,
   * or twice the delay of its recent runs if they start later. On Vercel it is 16 minutes for a schedule, 61 for a daily
   * job under `crons`, and 2 for the others there.
   */
  readonly missedAfterMs?: number;
  /**
   * The object in which to look for the database's variables and for `HOLDFAST_NAMESPACE`. It cannot be combined with
   * `store`. Default: the Worker's `env` on Cloudflare, and the process's environment variables elsewhere.
   */
  readonly env?: object;
  /** This client's name in the history: 1 to 128 UTF-16 units. Default: the platform's name, such as `vercel`. */
  readonly host?: string;
}

/** The argument of a handler's function. */
export interface ScheduledRun extends Run {
  /** The expression that fired, as the platform wrote it. `undefined` if it named none. */
  readonly firedBy: string | undefined;
}

interface Platform {
  /** The public function that was called. */
  readonly maker: string;
  /** The time after which the platform ends a delivery, unless the app has changed that. */
  readonly limitMs: number;
  /** Aborts before a known limit even if the options set their own times, and reports why a handler never started. */
  readonly enforcesLimit?: boolean;
  /** What the platform sets for each scheduled delivery, and on which the limits of other options depend. */
  readonly run: Pick<CronRunOptions, "lockAtMostForMs" | "dialect">;
}

/** Stands for a scheduled delivery while the options are checked. It is never run. */
const ANY_FIRING = { schedule: "0 0 * * *", occurrence: "any" };

/** One delivery, as the platform describes it. The user's options take precedence. */
interface Firing {
  readonly client: CronOptions;
  readonly run: Partial<CronRunOptions>;
  readonly origin: Origin;
  /** Aborts when another attempt would be of no use. */
  readonly giveUp?: AbortSignal;
  /** The time that this delivery has left, if the platform says so. */
  readonly knownLimit?: TimeLimit | undefined;
}

/** Runs one delivery. */
export type Handle = (firing: Firing, work: (run: ScheduledRun) => unknown) => Promise<Outcome<unknown>>;

/**
 * Checks a handler's arguments, and returns the function that runs one delivery.
 *
 * @throws HoldfastError `invalid-argument` for an invalid name, function or option.
 */
export function createHandler(
  { maker, limitMs: usualLimitMs, enforcesLimit, run: usualRun }: Platform,
  name: string,
  fn: unknown,
  options: CronHandlerOptions,
): Handle {
  const job = checkJob(name);
  if (typeof fn !== "function")
    throw invalid(`${maker} needs a name and a function: ${maker}("report", fn).`);
  const given = checkOptions(maker, options);
  // With times of its own, the app has chosen its limit.
  const hasOwnTimes = given.lockAtMostForMs !== undefined || given.waitMs !== undefined;
  const usualLimit = { ms: usualLimitMs, setting: "lockAtMostForMs" };
  const defaults = {
    // Platforms retry a few times at most, so a delivery that was skipped could be lost.
    overlap: "queue",
    whenRunning: "wait",
    waitMs: MINUTE_MS,
    ...(given.attempts !== undefined && { backoff: { firstMs: 1000 } }),
  } as const;
  // A delivery makes the same checks, but it may come at night.
  const { schedule } = parseRun({ job, ...defaults, ...ANY_FIRING, ...usualRun, ...given }, 0, {});
  checkClient(maker, options);

  return async ({ client, run, origin, giveUp, knownLimit }, work) => {
    let stage: Stage = enforcesLimit ? "connecting" : "running";
    const context = createContext(maker, client, options, () => {
      if (stage === "connecting") stage = "waiting";
    });
    const timeLimit = hasOwnTimes ? undefined : (knownLimit ?? usualLimit);
    const abortLimit = (enforcesLimit && knownLimit) || timeLimit;
    const limit = abortBeforeLimit(context.clock, abortLimit, given.signal, () => stage);
    const { signal, stop } = abortedBy(limit.signal, giveUp);
    // A prefix such as `CRON_TZ=` replaces the platform's time zone, as the option `timeZone` does.
    const zone = run.timeZone && schedule?.hasOwnZone ? { timeZone: schedule.timeZone } : {};
    const call: CronRunOptions = {
      job,
      ...defaults,
      ...(timeLimit && { waitMs: waitWithin(timeLimit, usualLimitMs) }),
      ...run,
      ...zone,
      ...given,
      signal,
      throwOnFailure: false,
    };
    // A start by hand may have no schedule, which these need.
    const { onMissed: _onMissed, timeZone: _timeZone, ...unscheduled } = call;
    const { firedBy } = run;
    const start = (attempt: Run) => {
      stage = "running";
      return work({ ...attempt, firedBy });
    };
    try {
      const checked = (call.schedule ?? firedBy) ? call : unscheduled;
      const outcome = await deliver(context, checked, start, {
        ...origin,
        waitsUntilNextTime: given.waitMs === undefined,
      });
      logDuplicate(outcome);
      return outcome;
    } finally {
      limit.stop();
      stop();
    }
  };
}

/** Returns the options that are for `cron.run`. */
function checkOptions(maker: string, options: CronHandlerOptions) {
  const runOptions = [...JOB_OPTIONS, ...COMMON].filter((key) => !NOT_OFFERED.some((one) => one === key));
  const known = checkKnown(options, [...CLIENT_OPTIONS, ...runOptions], `${maker} option`);
  const { store: _store, env: _env, namespace: _namespace, host: _host, onEvent, ...named } = known;
  checkFunction("onEvent", onEvent);
  // `undefined` would replace the platform's default with that of `cron.run`.
  const given: typeof named = Object.fromEntries(
    Object.entries(named).filter(([, value]) => value !== undefined),
  );
  return given;
}

/** Leaves out what depends on variables, which a build may lack: the default namespace, and the store. */
function checkClient(maker: string, options: CronHandlerOptions): void {
  const { store: _store, namespace = DEFAULT_NAMESPACE, ...others } = options;
  createContext(maker, {}, { ...others, namespace });
}

function createContext(
  maker: string,
  platform: CronOptions,
  options: CronHandlerOptions,
  onWait?: () => void,
): JobContext {
  const { env: platformEnv, ...client } = platform;
  const { store, env = platformEnv, namespace, host, onEvent } = options;
  let hasLoggedWait = false;
  return storeContext(maker, {
    ...client,
    // `store: undefined` is passed on, so that it is refused.
    ...("store" in options ? { store: store as NonNullable<typeof store> } : env && { env }),
    ...(namespace !== undefined && { namespace }),
    ...(host !== undefined && { host }),
    onEvent(event) {
      if (event.type === "contended" && !hasLoggedWait) {
        hasLoggedWait = true;
        logWait(event);
        onWait?.();
      }
      return onEvent?.(event);
    },
  });
}

/** A run that has crashed cannot say so. Without this line, nothing in the log would explain why the job is late. */
function logWait(event: Extract<CronEvent, { type: "contended" }>): void {
  console.info(
    `holdfast: another run holds the lock ${JSON.stringify(event.name)}. If that run has crashed, the lock is free ` +
      `in ${Math.ceil(event.freeInMs / 1000)} s.`,
  );
}

/** The platform's log would show a duplicate like any other success. */
function logDuplicate(outcome: Outcome<unknown>): void {
  if (outcome.outcome === "waited" || (outcome.outcome === "skipped" && outcome.why === "succeeded"))
    console.info(`holdfast: skipped ${outcome.job} ${outcome.occurrence}: it has already succeeded.`);
}
