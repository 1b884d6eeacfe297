import { processVariables } from "../../core/platform.ts";
import { MINUTE_MS } from "../check.ts";
import { answerFor } from "./answers.ts";
import { type CronHandlerOptions, createHandler, type ScheduledRun } from "./handler.ts";
import { carriesSecret, digest } from "./secret.ts";
import { findLongestDelayMs, fromVercel } from "./vercel.ts";

const VERCEL = {
  maker: "vercelCron",
  // Vercel ends a function after five minutes, unless it sets `maxDuration`.
  defaults: { lockAtMostForMs: 5 * MINUTE_MS },
};

/**
 * Creates the route of a Vercel schedule or cron job, which runs the function once for each time of each schedule that
 * calls it. It checks `CRON_SECRET`, finds the database in the usual variables, waits for another run of
 * the job, and tries the function three times. It answers as `answerFor` does, or with 401. A request that names no
 * schedule is a start by hand, and runs. Does no I/O.
 *
 * @throws HoldfastError `invalid-argument` for an invalid name or function, or an unknown option.
 * @example
 * ```ts
 * export const GET = vercelCron("report", async ({ signal }) => {
 *   const { ok, status } = await fetch(url, { signal });
 *   if (!ok) throw new Error(`refused: ${status}`);
 * });
 * ```
 */
export function vercelCron(
  job: string,
  fn: (run: ScheduledRun, request: Request) => unknown,
  options: CronHandlerOptions = {},
): (request: Request) => Promise<Response> {
  const handle = createHandler(VERCEL, job, fn, options);
  return async (request) => {
    const env = processVariables() as Variables;
    if (!(await carriesSecret(request, env.CRON_SECRET))) return refuse(env);
    const expression = request.headers.get("x-vercel-schedule-expression");
    const fired = { ...(expression && { firedBy: expression }), ...fromVercel(request) };
    const isByHand = fired.occurrence === undefined && fired.firedBy === undefined;
    const run = { ...fired, ...(isByHand && startByHand(options)), job: nameJob(job, env) };
    const firing = { client: { host: "vercel" }, run, trigger: await nameTrigger(request, fired.job) };
    const outcome = await handle(firing, (attempt) => fn(attempt, request));
    // The answer does not contain the error.
    if ("error" in outcome)
      console.error(`holdfast: ${outcome.job} ${outcome.occurrence} failed:`, outcome.error);
    return answerFor(outcome);
  };
}

type Variables = Readonly<Record<string, string | undefined>>;

function refuse({ CRON_SECRET }: Variables): Response {
  if (!CRON_SECRET)
    console.error(
      "holdfast: vercelCron refuses every request, since CRON_SECRET is not set. Set it in the project's environment " +
        "variables to 16 or more random characters; Vercel then sends it with each run.",
    );
  return new Response("unauthorized", { status: 401, headers: { "www-authenticate": "Bearer" } });
}

/** The trigger becomes part of an occurrence's name, whose length is limited. */
const MAX_TRIGGER_LENGTH = 48;

/** Schedules with the same expression differ in their name; the older cron jobs, in their path and query. */
async function nameTrigger(request: Request, scheduleName: string | undefined): Promise<string> {
  const { pathname, search } = new URL(request.url);
  const name = scheduleName ?? pathname + search;
  if (name.length <= MAX_TRIGGER_LENGTH) return name;
  const hex = Array.from(await digest(name), (byte) => byte.toString(16).padStart(2, "0"));
  return hex.join("").slice(0, MAX_TRIGGER_LENGTH);
}

function startByHand({ schedule }: CronHandlerOptions) {
  return {
    // Named after its minute, so that a repeated request does not run twice.
    occurrence: `by hand ${new Date().toISOString().slice(0, "2026-11-21T02:00".length)}Z`,
    // If this is the job's first run, the next one would otherwise be `missed` for being as late as usual.
    missedAfterMs: findLongestDelayMs(schedule),
  };
}

/** Previews run schedules too. With production's database and the same name, they would take its runs. */
function nameJob(job: string, { VERCEL_ENV, VERCEL_TARGET_ENV, VERCEL_GIT_COMMIT_REF }: Variables): string {
  const environment = VERCEL_TARGET_ENV || VERCEL_ENV || "production";
  if (environment === "production") return job;
  return VERCEL_GIT_COMMIT_REF ? `${job}@${environment}/${VERCEL_GIT_COMMIT_REF}` : `${job}@${environment}`;
}
