import type { Origin } from "../../job/delivery-origin.ts";
import type { CronRunOptions } from "../../job/options.ts";
import { occurrenceByHand } from "../../schedule/occurrence.ts";
import { fitTrigger } from "../trigger-name.ts";
import { findLongestDelayMs, fromVercel, readScheduleName } from "./occurrence.ts";
import type { WebRequest } from "./request-adapter.ts";

/** Returns an environment variable, or "" if it isn't set. */
export type ReadVariable = (name: string) => string;

/** @param schedule - The `schedule` option. */
export async function describeFiring(
  request: WebRequest,
  job: string,
  schedule: string | undefined,
  read: ReadVariable,
  secrets: readonly string[],
): Promise<{ readonly run: Partial<CronRunOptions>; readonly origin: Origin }> {
  const expression = request.headers.get("x-vercel-schedule-expression");
  const fired = { ...(expression && { firedBy: expression }), ...fromVercel(request) };
  const run = { ...withoutTime(fired, schedule), ...fired, job: nameJob(job, read) };
  return { run, origin: { trigger: await nameTrigger(request, secrets) } };
}

function withoutTime(
  fired: ReturnType<typeof fromVercel>,
  schedule: string | undefined,
): Partial<CronRunOptions> {
  if (fired.occurrence !== undefined) return {};
  // The request has only an expression, so it's from a backup trigger or an older cron job. It will be attributed to
  // that expression's latest scheduled time.
  if (fired.firedBy !== undefined)
    return { timeZone: "UTC", missedAfterMs: findLongestDelayMs(fired.firedBy) };
  // This is a manual run. Set `missedAfterMs` anyway, in case it's the job's first run. Otherwise, Vercel's normal
  // delay would mark the next scheduled run as `missed`.
  return { occurrence: occurrenceByHand(Date.now()), missedAfterMs: findLongestDelayMs(schedule) };
}

/** Schedules that share an expression are distinguished by name, and older cron jobs by path and query. */
function nameTrigger({ url, headers }: WebRequest, secrets: readonly string[]): Promise<string> {
  const { pathname, search } = new URL(url);
  return fitTrigger(readScheduleName(headers) ?? pathname + withoutSecret(search, secrets));
}

/**
 * Removes the secret from the query string, where many routes also accept it. The query becomes part of the trigger's
 * name, and the secret doesn't belong there: it identifies the caller and must not be logged.
 */
function withoutSecret(search: string, secrets: readonly string[]): string {
  const endings = secrets
    .flatMap((secret) => [secret, encodeURIComponent(secret)])
    .map((written) => asInQuery(`=${written}`));
  const parameters = search.slice(1).split("&");
  const query = parameters.filter((one) => !endings.some((ending) => one.endsWith(ending))).join("&");
  return query && `?${query}`;
}

/** `URL` automatically escapes some query characters, including quotes. */
function asInQuery(text: string): string {
  const url = new URL("https://app.example");
  url.search = text;
  return url.search.slice(1);
}

/** Previews run schedules too, and with the same database and job name, they would claim production's runs. */
function nameJob(job: string, read: ReadVariable): string {
  const environment = read("VERCEL_TARGET_ENV") || read("VERCEL_ENV") || "production";
  if (environment === "production") return job;
  const branch = read("VERCEL_GIT_COMMIT_REF");
  return branch ? `${job}@${environment}/${branch}` : `${job}@${environment}`;
}
