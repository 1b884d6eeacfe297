import { checkKnown, checkSignal } from "../../core/check.ts";
import { invalid } from "../../core/errors.ts";
import { checkJob, MINUTE_MS } from "../check.ts";
import { type CronOptions, storeContext } from "../context.ts";
import { deliver, type Run } from "../job/deliver.ts";
import { type CronRunOptions, JOB_OPTIONS } from "../job/options.ts";
import type { Outcome } from "../job/outcome.ts";
import { COMMON } from "../run/options.ts";
import { abortBeforeLimit } from "./time-limit.ts";

// What `cloudflareCron` and `vercelCron` share.

const CLIENT_OPTIONS = ["store", "namespace", "host", "onEvent"] as const;
/** The platform or the handler decides these. */
const NOT_OFFERED = ["job", "occurrence", "firedBy", "dialect", "force", "throwOnFailure"] as const;

/** Options of `createCron` and of `cron.run`. They replace the platform's defaults. */
export type CronHandlerOptions = Pick<CronOptions, (typeof CLIENT_OPTIONS)[number]> &
  Omit<CronRunOptions, (typeof NOT_OFFERED)[number]>;

/** The argument of a handler's function. */
export interface ScheduledRun extends Run {
  /** The expression that fired, as the platform wrote it. `undefined` if it named none. */
  readonly firedBy: string | undefined;
}

/** What a platform contributes to each delivery. */
interface Platform {
  /** The public function that was called. */
  readonly maker: string;
  /** `lockAtMostForMs` is the time after which the platform ends a delivery. */
  readonly defaults: Pick<CronRunOptions, "maxRequests"> & { readonly lockAtMostForMs: number };
}

/** One delivery, as the platform describes it. */
interface Firing {
  readonly client: CronOptions;
  readonly run: Partial<CronRunOptions>;
  /** What fired, if the expression does not tell it from other triggers. */
  readonly trigger?: string;
}

/**
 * Checks a handler's arguments, and returns the function that runs one delivery. Neither platform can be relied on to
 * deliver again, so a delivery waits for other runs and retries by itself.
 *
 * @throws HoldfastError `invalid-argument` for an invalid name or function, or an unknown option.
 */
export function createHandler(
  { maker, defaults }: Platform,
  name: string,
  fn: unknown,
  options: CronHandlerOptions,
) {
  const job = checkJob(name);
  if (typeof fn !== "function")
    throw invalid(`${maker} needs a name and a function: ${maker}("report", fn).`);
  const runOptions = [...JOB_OPTIONS, ...COMMON].filter((key) => !NOT_OFFERED.some((one) => one === key));
  checkKnown(options, [...CLIENT_OPTIONS, ...runOptions], `${maker} option`);
  const { store, namespace, host, onEvent, ...named } = options;
  // `undefined` would replace the platform's default with that of `cron.run`.
  const given: typeof named = Object.fromEntries(
    Object.entries(named).filter(([, value]) => value !== undefined),
  );
  checkSignal(given.signal);
  // With times of its own, the app may have another limit.
  const hasOwnTimes = given.lockAtMostForMs !== undefined || given.waitMs !== undefined;
  const limitMs = hasOwnTimes ? undefined : defaults.lockAtMostForMs;
  const settings = {
    overlap: "queue",
    whenRunning: "wait",
    // After a longer wait, a run that takes as long as the one before it would not end within the limit.
    waitMs: limitMs === undefined ? MINUTE_MS : limitMs / 2,
    backoff: { firstMs: 1000 },
    ...defaults,
  } as const;

  return async (firing: Firing, work: (run: ScheduledRun) => unknown): Promise<Outcome<unknown>> => {
    const { env, ...client } = firing.client;
    const context = storeContext(maker, {
      ...client,
      // `store: undefined` is passed on, so that it is refused.
      ...("store" in options ? { store: store as NonNullable<typeof store> } : env && { env }),
      ...(namespace !== undefined && { namespace }),
      ...(host !== undefined && { host }),
      ...(onEvent !== undefined && { onEvent }),
    });
    const { signal, stop } = abortBeforeLimit(context.clock, limitMs, given.signal);
    const call: CronRunOptions = { job, ...settings, ...firing.run, ...given, signal, throwOnFailure: false };
    // A start by hand may have no schedule, which these need.
    const { onMissed: _onMissed, timeZone: _timeZone, ...unscheduled } = call;
    const { firedBy } = firing.run;
    const outcome = await deliver(
      context,
      (call.schedule ?? firedBy) ? call : unscheduled,
      (run) => work({ ...run, firedBy }),
      firing.trigger,
    ).finally(stop);
    // The platform's log would show a duplicate like any other success.
    if (outcome.outcome === "waited" || (outcome.outcome === "skipped" && outcome.why === "succeeded"))
      console.info(`holdfast: skipped ${outcome.job} ${outcome.occurrence}: it has already succeeded.`);
    return outcome;
  };
}
