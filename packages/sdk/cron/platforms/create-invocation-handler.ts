import { combineSignals } from "../../core/abort-signals.ts";
import { invalid } from "../../core/errors.ts";
import { withNamespaceCheck } from "../../core/store/check-namespace-variable.ts";
import { DEFAULT_NAMESPACE } from "../../core/store/env-vars.ts";
import { checkKnown } from "../../core/validate-arguments.ts";
import { COMMON_OPTIONS } from "../../runs/attempt/parse-task-options.ts";
import type { Backoff } from "../../runs/attempt/task-plan.ts";
import type { CronEvent } from "../../runs/client-context.ts";
import { checkFunction, checkJob, MINUTE_MS } from "../../runs/limits-and-validation.ts";
import { type CronOptions, createJobContext } from "../job/create-context.ts";
import type { DeliveryOrigin } from "../job/delivery-origin.ts";
import type { Outcome } from "../job/delivery-outcome.ts";
import { handleDelivery, type Run } from "../job/handle-delivery.ts";
import type { JobContext } from "../job/lock-and-start-separately.ts";
import { parseRunOptions } from "../job/parse-run-options.ts";
import { type CronRunOptions, JOB_OPTIONS } from "../job/run-options.ts";
import { type AwaitStream, createStreamWaiter } from "./await-returned-stream.ts";
import {
  abortBeforeLimit,
  type DeliveryStage,
  maxHoldMsForLimit,
  type TimeLimit,
  waitMsForLimit,
} from "./invocation-time-limit.ts";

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
  /** The job's cron expression, in the platform's syntax. Default: the expression that fired, if known. */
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
  /** This client's name in the history, 1 to 128 UTF-16 code units. Default: the platform name, such as `vercel`. */
  readonly host?: string;
}

/** The run passed to a handler's function. */
export interface ScheduledRun extends Run {
  /** The expression that fired, as the platform sent it, or `undefined` if it sent none. */
  readonly firedBy: string | undefined;
}

interface PlatformSettings {
  /** The public function that was called. */
  readonly maker: string;
  /** The platform's time limit per delivery, if it has one and the app doesn't override it. */
  readonly limitMs?: number;
  /**
   * If true, a delivery aborts before its `reportedTimeLimit` even if the app set `lockAtMostForMs` or `waitMs`. If the
   * handler hasn't started by then, the error also says whether the delivery was still connecting or waiting.
   */
  readonly enforcesTimeLimit?: boolean;
  /** Options that the platform sets for every scheduled delivery. They affect which values other options accept. */
  readonly run: Pick<CronRunOptions, "dialect"> & { readonly lockAtMostForMs: number };
}

/** A placeholder delivery for validating options. It never runs. */
const PLACEHOLDER_RUN_OPTIONS = { schedule: "0 0 * * *", occurrence: "any" };

/** One delivery, as the platform describes it. The user's options take precedence. */
interface Invocation {
  readonly client: CronOptions;
  readonly run: Partial<CronRunOptions>;
  readonly origin: DeliveryOrigin;
  /** Aborts when retrying would be pointless. */
  readonly stopRetryingSignal?: AbortSignal;
  /** The delivery's remaining time, if the platform reports it. */
  readonly reportedTimeLimit?: TimeLimit | undefined;
}

export type InvocationHandler = (
  invocation: Invocation,
  callback: (run: ScheduledRun, awaitStream: AwaitStream) => unknown,
) => Promise<Outcome<unknown>>;

/** @throws HoldfastError `invalid-argument` for an invalid name, function, or option. */
export function createInvocationHandler(
  { maker: apiName, limitMs: defaultLimitMs, enforcesTimeLimit, run: defaultRunOptions }: PlatformSettings,
  name: string,
  fn: unknown,
  options: CronHandlerOptions,
): InvocationHandler {
  const job = checkJob(name);
  if (typeof fn !== "function")
    throw invalid(`${apiName} needs a name and a function: ${apiName}("report", fn).`);
  const userOptions = checkOptions(apiName, options);
  // An app that sets either option has chosen its own time limit.
  const hasCustomLimits = userOptions.lockAtMostForMs !== undefined || userOptions.waitMs !== undefined;
  const defaultLimit = defaultLimitMs ? { ms: defaultLimitMs, settingName: "lockAtMostForMs" } : undefined;
  const defaults = {
    // Platforms retry a few times at most, so a skipped delivery could be lost.
    overlap: "queue",
    whenRunning: "wait",
    waitMs: MINUTE_MS,
    ...(userOptions.attempts !== undefined && { backoff: { firstMs: 1000 } }),
  } as const;
  // Validate now, so mistakes don't first surface in an overnight delivery.
  const { schedule } = parseRunOptions(
    { job, ...defaults, ...PLACEHOLDER_RUN_OPTIONS, ...defaultRunOptions, ...userOptions },
    0,
    {},
  );
  checkClientOptions(apiName, options);

  return async ({ client, run, origin, stopRetryingSignal, reportedTimeLimit }, callback) => {
    let deliveryStage: DeliveryStage = enforcesTimeLimit ? "connecting" : "running";
    const jobContext = createContext(apiName, client, options, () => {
      if (deliveryStage === "connecting") deliveryStage = "waiting";
    });
    const timeLimit = hasCustomLimits ? undefined : (reportedTimeLimit ?? defaultLimit);
    const enforcedTimeLimit = (enforcesTimeLimit && reportedTimeLimit) || timeLimit;
    const timeLimitAbort = abortBeforeLimit(
      jobContext.clock,
      enforcedTimeLimit,
      userOptions.signal,
      () => deliveryStage,
    );
    const { signal, stop } = combineSignals(timeLimitAbort.signal, stopRetryingSignal);
    // Like the `timeZone` option, a prefix such as `CRON_TZ=` overrides the platform's time zone.
    const timeZoneOverride = run.timeZone && schedule?.hasOwnZone ? { timeZone: schedule.timeZone } : {};
    const callOptions: CronRunOptions = {
      job,
      ...defaults,
      ...(timeLimit && defaultLimitMs && { waitMs: waitMsForLimit(timeLimit, defaultLimitMs) }),
      ...run,
      ...(reportedTimeLimit && {
        lockAtMostForMs: maxHoldMsForLimit(reportedTimeLimit, defaultRunOptions.lockAtMostForMs, userOptions),
      }),
      ...timeZoneOverride,
      ...userOptions,
      signal,
      throwOnFailure: false,
    };
    // `onMissed` and `timeZone` require a schedule, so they're dropped if there isn't one, as may happen in a manual
    // run.
    const { onMissed: _onMissed, timeZone: _timeZone, ...optionsWithoutSchedule } = callOptions;
    const { firedBy } = run;
    const deliveryEnd = new AbortController();
    const startCallback = (jobRun: Run) => {
      deliveryStage = "running";
      return callback({ ...jobRun, firedBy }, createStreamWaiter(jobRun.signal, deliveryEnd.signal));
    };
    try {
      const effectiveOptions = (callOptions.schedule ?? firedBy) ? callOptions : optionsWithoutSchedule;
      const outcome = await handleDelivery(jobContext, effectiveOptions, startCallback, {
        ...origin,
        waitsUntilNextTime: userOptions.waitMs === undefined,
      });
      logDuplicate(outcome);
      return outcome;
    } finally {
      deliveryEnd.abort();
      timeLimitAbort.stop();
      stop();
    }
  };
}

function checkOptions(apiName: string, options: CronHandlerOptions) {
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
  // `undefined` values would overwrite the platform's defaults, so `cron.run`'s defaults would apply instead.
  const userOptions: typeof userRunOptions = Object.fromEntries(
    Object.entries(userRunOptions).filter(([, value]) => value !== undefined),
  );
  return userOptions;
}

/**
 * Validates the client options, except the default namespace and the store, whose environment variables may be missing
 * at build time.
 */
function checkClientOptions(apiName: string, options: CronHandlerOptions): void {
  const { store: _store, namespace = DEFAULT_NAMESPACE, ...otherOptions } = options;
  createContext(apiName, {}, { ...otherOptions, namespace });
}

function createContext(
  apiName: string,
  platformOptions: CronOptions,
  options: CronHandlerOptions,
  onWait?: () => void,
): JobContext {
  const { env: platformEnv, ...clientOptions } = platformOptions;
  const defaultEnv = "store" in platformOptions ? undefined : platformEnv;
  const { store = platformOptions.store, env = defaultEnv, namespace, host, onEvent } = options;
  let hasLoggedWait = false;
  return createJobContext(apiName, {
    ...clientOptions,
    // Forward `store: undefined` so that it's rejected.
    ...("store" in options ? { store: store as NonNullable<typeof store> } : env && { env }),
    // An invalid store stays unwrapped, so that it's rejected too.
    ...(typeof store?.run === "function" && {
      store: withNamespaceCheck(apiName, store, namespace, platformEnv),
    }),
    ...(namespace !== undefined && { namespace }),
    ...(host !== undefined && { host }),
    onEvent(event) {
      if (event.type === "contended" && !hasLoggedWait) {
        hasLoggedWait = true;
        logLockWait(event);
        onWait?.();
      }
      return onEvent?.(event);
    },
  });
}

/** If the holder crashed, it logged nothing, so this line is the only explanation of why the job is late. */
function logLockWait(event: Extract<CronEvent, { type: "contended" }>): void {
  console.info(
    `holdfast: another run holds the lock ${JSON.stringify(event.name)}. If that run crashed, the lock expires ` +
      `in ${Math.ceil(event.freeInMs / 1000)} s.`,
  );
}

/** Logs a duplicate, which would otherwise look like any other success in the platform's log. */
function logDuplicate(outcome: Outcome<unknown>): void {
  if (outcome.outcome === "waited" || (outcome.outcome === "skipped" && outcome.why === "succeeded"))
    console.info(`holdfast: skipped ${outcome.job} ${outcome.occurrence}: it has already succeeded.`);
}
