import type { CronRunOptions } from "../../job/options.ts";
import type { Origin } from "../../job/origin.ts";
import { occurrenceByHand } from "../../schedule/occurrence.ts";
import { fitTrigger } from "../trigger.ts";
import type { WebRequest } from "./exchange.ts";
import { findLongestDelayMs, fromVercel, readScheduleName } from "./occurrence.ts";

// Which run of which job a request to a route stands for.

/** Returns the text of a variable, or "" if it is not set. */
export type ReadVariable = (name: string) => string;

/** @param schedule - The option of that name. */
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

/** What a request needs besides if it does not say its scheduled time. */
function withoutTime(
  fired: ReturnType<typeof fromVercel>,
  schedule: string | undefined,
): Partial<CronRunOptions> {
  if (fired.occurrence !== undefined) return {};
  // A backup trigger, or one of the older cron jobs: it counts for the latest time of its expression.
  if (fired.firedBy !== undefined)
    return { timeZone: "UTC", missedAfterMs: findLongestDelayMs(fired.firedBy) };
  // If this is the job's first run, the next one would otherwise be `missed` for being as late as usual.
  return { occurrence: occurrenceByHand(Date.now()), missedAfterMs: findLongestDelayMs(schedule) };
}

/** Schedules with the same expression differ in their name; the older cron jobs, in their path and query. */
function nameTrigger({ url, headers }: WebRequest, secrets: readonly string[]): Promise<string> {
  const { pathname, search } = new URL(url);
  return fitTrigger(readScheduleName(headers) ?? pathname + withoutSecret(search, secrets));
}

/** Many routes also take the secret in their query. It says who calls, not what has fired, and must not reach a log. */
function withoutSecret(search: string, secrets: readonly string[]): string {
  const endings = secrets
    .flatMap((secret) => [secret, encodeURIComponent(secret)])
    .map((written) => asInQuery(`=${written}`));
  const parameters = search.slice(1).split("&");
  const query = parameters.filter((one) => !endings.some((ending) => one.endsWith(ending))).join("&");
  return query && `?${query}`;
}

/** A URL escapes some characters of its query by itself, quotes among them. */
function asInQuery(text: string): string {
  const url = new URL("https://app.example");
  url.search = text;
  return url.search.slice(1);
}

/** Previews run schedules too. With production's database and the same name, they would take its runs. */
function nameJob(job: string, read: ReadVariable): string {
  const environment = read("VERCEL_TARGET_ENV") || read("VERCEL_ENV") || "production";
  if (environment === "production") return job;
  const branch = read("VERCEL_GIT_COMMIT_REF");
  return branch ? `${job}@${environment}/${branch}` : `${job}@${environment}`;
}
