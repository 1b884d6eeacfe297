import { EXTRA_RUN_HEADER, findPublicUrl, formatCurl, headerArgument } from "../curl-command.ts";
import type { ManualCommands } from "../extra-run.ts";
import { type DescribeResend, describeOlderRun } from "../failed-run-advice.ts";
import { type ReadVariable, readEnvironment } from "./describe-source.ts";
import type { WebRequest } from "./request-adapter.ts";

/** The headers that say which scheduled run a request is for. */
export const SCHEDULER_HEADERS = [
  "x-vercel-cron-schedule",
  "x-vercel-schedule-name",
  "x-vercel-schedule-namespace",
  "x-vercel-schedule-expression",
  "x-vercel-schedule-scheduled-at",
];

/** Formats a command that calls the route with these headers. */
type FormatCommand = (headers: readonly (readonly [name: string, value: string])[]) => string;

export function createCommandFormatter(
  request: WebRequest,
  readEnv: ReadVariable,
  secrets: readonly string[],
): FormatCommand {
  return (headers) =>
    formatCurl(
      { url: findRouteUrl(request, readEnv), method: request.method, headers: request.headers },
      secrets,
      headers.map(([name, value]) => headerArgument(name, value)),
    );
}

/** Vercel calls a deployment's own URL, which would still run the failing code after a fix is deployed. */
function findRouteUrl(request: WebRequest, readEnv: ReadVariable): string {
  const domain = readEnvironment(readEnv) === "production" && readEnv("VERCEL_PROJECT_PRODUCTION_URL");
  if (!domain) return findPublicUrl(request);
  const headers = new Headers({ host: domain, "x-forwarded-proto": "https" });
  return findPublicUrl({ url: request.url, headers });
}

/** @param schedule - The `schedule` option. */
export function listManualCommands(format: FormatCommand, schedule = "<cron expression>"): ManualCommands {
  return {
    finishScheduledRun:
      "send the request in its log, or the schedule header to the scheduler's exact path and query, as an outside " +
      'scheduler must too. For an entry under "schedules", send x-vercel-schedule-name and ' +
      `x-vercel-schedule-expression instead:${format([["x-vercel-cron-schedule", schedule]])}`,
    startExtraRun: `name an extra run, and send no schedule headers:${format([[EXTRA_RUN_HEADER, "<name>"]])}`,
  };
}

/** @param hasTime - Whether the headers include the scheduled time. */
export function describeScheduledResend(
  format: FormatCommand,
  headers: Headers,
  hasTime: boolean,
): DescribeResend {
  return (task) => {
    const sentHeaders = SCHEDULER_HEADERS.map((name) => [name, headers.get(name) ?? ""] as const);
    const command = format(sentHeaders.filter(([, value]) => value));
    return `send its request again:${command}${hasTime ? "" : `\n${describeOlderRun(task)}`}`;
  };
}
