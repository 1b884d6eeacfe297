import type { DeliveryOrigin } from "../../job/delivery-origin.ts";
import type { CronRunOptions } from "../../job/run-options.ts";
import { EXTRA_RUN_HEADER, readExtraRunHeader } from "../curl-command.ts";
import { type ExtraRun, logRejection, parseExtraRun } from "../extra-run.ts";
import type { DescribeResend } from "../failed-run-advice.ts";
import { shortenTriggerName } from "../shorten-trigger-name.ts";
import { withoutSecret } from "../verify-cron-secret.ts";
import { describeSource, type ReadVariable, readEnvironment } from "./describe-source.ts";
import { findLongestDelayMs, fromVercel, readScheduleName } from "./identify-occurrence.ts";
import {
  createCommandFormatter,
  describeScheduledResend,
  listManualCommands,
  SCHEDULER_HEADERS,
} from "./manual-commands.ts";
import type { WebRequest } from "./request-adapter.ts";

interface Invocation {
  readonly run: Partial<CronRunOptions>;
  readonly origin: DeliveryOrigin;
  readonly extraRun?: ExtraRun;
  readonly describeResend: DescribeResend;
}

/**
 * @param schedule - The `schedule` option.
 * @throws HoldfastError `invalid-argument` unless the request has a schedule or names an extra run.
 */
export async function describeInvocation(
  request: WebRequest,
  unqualifiedJob: string,
  schedule: string | undefined,
  readEnv: ReadVariable,
  secrets: readonly string[],
): Promise<Invocation> {
  const { headers } = request;
  const job = qualifyJobName(unqualifiedJob, readEnv);
  const source = describeSource(readEnv);
  const formatCommand = createCommandFormatter(request, readEnv, secrets);
  const expression = headers.get("x-vercel-schedule-expression");
  const triggerOptions = { ...(expression && { firedBy: expression }), ...fromVercel(request) };
  const hasTime = triggerOptions.occurrence !== undefined;
  if (hasTime || triggerOptions.firedBy !== undefined)
    return {
      // A request with only an expression is from a backup trigger or an older cron job, and belongs to that
      // expression's latest scheduled time. A schedule can have its own time zone, so only the app can provide that.
      run: { missedAfterMs: findLongestDelayMs(triggerOptions.firedBy), ...triggerOptions, job },
      origin: { trigger: await getTriggerName(request, secrets), source },
      describeResend: describeScheduledResend(formatCommand, headers, hasTime),
    };

  const commands = listManualCommands(formatCommand, schedule);
  if (SCHEDULER_HEADERS.some((header) => headers.get(header)))
    throw logRejection(job, "the request's schedule headers are incomplete.", commands);
  const name = readExtraRunHeader(headers);
  if (name === undefined)
    throw logRejection(job, "the request has no schedule header and doesn't name an extra run.", commands);
  const extraRun = parseExtraRun(job, name, commands);
  return {
    // This may be the job's first run. Without `missedAfterMs`, Vercel's normal delay would mark the next scheduled
    // run as `missed`.
    run: { job, occurrence: extraRun.occurrence, missedAfterMs: findLongestDelayMs(schedule) },
    // There's no trigger, because the name is the same run at any path and query.
    origin: { source },
    extraRun,
    describeResend: () => `send its name again:${formatCommand([[EXTRA_RUN_HEADER, extraRun.name]])}`,
  };
}

/** Schedules that share an expression are distinguished by name, and older cron jobs by path and query. */
function getTriggerName({ url, headers }: WebRequest, secrets: readonly string[]): Promise<string> {
  const { pathname, search } = new URL(url);
  return shortenTriggerName(readScheduleName(headers) ?? pathname + withoutSecret(search, secrets));
}

/** Previews run schedules too, and with the same database and job name, they would claim production's runs. */
function qualifyJobName(job: string, readEnv: ReadVariable): string {
  const environment = readEnvironment(readEnv) || "production";
  if (environment === "production") return job;
  const branch = readEnv("VERCEL_GIT_COMMIT_REF");
  return branch ? `${job}@${environment}/${branch}` : `${job}@${environment}`;
}
