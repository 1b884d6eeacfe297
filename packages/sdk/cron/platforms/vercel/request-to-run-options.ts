import type { DeliveryOrigin } from "../../job/delivery-origin.ts";
import type { CronRunOptions } from "../../job/run-options.ts";
import { manualOccurrence } from "../../schedule/occurrence.ts";
import { shortenTriggerName } from "../shorten-trigger-name.ts";
import { describeSource, type ReadVariable, readEnvironment } from "./describe-source.ts";
import { findLongestDelayMs, fromVercel, readScheduleName } from "./identify-occurrence.ts";
import type { WebRequest } from "./request-adapter.ts";

/** @param schedule - The `schedule` option. */
export async function describeInvocation(
  request: WebRequest,
  job: string,
  schedule: string | undefined,
  readEnv: ReadVariable,
  secrets: readonly string[],
): Promise<{ readonly run: Partial<CronRunOptions>; readonly origin: DeliveryOrigin }> {
  const expression = request.headers.get("x-vercel-schedule-expression");
  const triggerOptions = { ...(expression && { firedBy: expression }), ...fromVercel(request) };
  const run = {
    ...runOptionsIfNoOccurrence(triggerOptions, schedule),
    ...triggerOptions,
    job: qualifyJobName(job, readEnv),
  };
  return {
    run,
    origin: { trigger: await getTriggerName(request, secrets), source: describeSource(readEnv) },
  };
}

function runOptionsIfNoOccurrence(
  triggerOptions: ReturnType<typeof fromVercel>,
  schedule: string | undefined,
): Partial<CronRunOptions> {
  if (triggerOptions.occurrence !== undefined) return {};
  // The request has only an expression, so it's from a backup trigger or an older cron job. It will be attributed to
  // that expression's latest scheduled time. A schedule can have its own time zone, so only the app can provide that.
  if (triggerOptions.firedBy !== undefined)
    return { missedAfterMs: findLongestDelayMs(triggerOptions.firedBy) };
  // This is a manual run. Set `missedAfterMs` anyway, in case it's the job's first run. Otherwise, Vercel's normal
  // delay would mark the next scheduled run as `missed`.
  return { occurrence: manualOccurrence(Date.now()), missedAfterMs: findLongestDelayMs(schedule) };
}

/** Schedules that share an expression are distinguished by name, and older cron jobs by path and query. */
function getTriggerName({ url, headers }: WebRequest, secrets: readonly string[]): Promise<string> {
  const { pathname, search } = new URL(url);
  return shortenTriggerName(readScheduleName(headers) ?? pathname + withoutSecret(search, secrets));
}

/**
 * Removes the secret from the query string, where many routes also accept it. The query becomes part of the trigger's
 * name, and the secret doesn't belong there: it identifies the caller and must not be logged.
 */
function withoutSecret(search: string, secrets: readonly string[]): string {
  const secretSuffixes = secrets
    .flatMap((secret) => [secret, encodeURIComponent(secret)])
    .map((secretVariant) => encodeQueryText(`=${secretVariant}`));
  const parameters = search.slice(1).split("&");
  const query = parameters
    .filter((parameter) => !secretSuffixes.some((suffix) => parameter.endsWith(suffix)))
    .join("&");
  return query && `?${query}`;
}

/** `URL` automatically escapes some query characters, including quotes. */
function encodeQueryText(text: string): string {
  const url = new URL("https://app.example");
  url.search = text;
  return url.search.slice(1);
}

/** Previews run schedules too, and with the same database and job name, they would claim production's runs. */
function qualifyJobName(job: string, readEnv: ReadVariable): string {
  const environment = readEnvironment(readEnv) || "production";
  if (environment === "production") return job;
  const branch = readEnv("VERCEL_GIT_COMMIT_REF");
  return branch ? `${job}@${environment}/${branch}` : `${job}@${environment}`;
}
