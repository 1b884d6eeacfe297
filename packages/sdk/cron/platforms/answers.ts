import { HoldfastError } from "../../core/index.ts";
import type { Outcome } from "../job/outcome.ts";

const REASONS = {
  running: "it is running elsewhere, and may still fail. Deliver it again, or set whenRunning to wait.",
  overlap:
    "another occurrence of the job is running. Deliver it again, set overlap to queue, or raise waitMs.",
  "too-soon": "another occurrence started less than lockAtLeastForMs ago. Deliver it again later.",
  succeeded:
    "this delivery fits no time of the schedule, and the latest one has already succeeded. Check that schedule and " +
    "timeZone are those of the scheduler. To run it again by hand, pass force.",
};

/** Used if it is unknown when to return. */
const UNKNOWN_MS = 30_000;

/**
 * Converts an outcome to a response, for schedulers that call a URL and deliver again after an error, such as QStash or
 * Cloud Scheduler. Where a function is called instead, use `requireDone`.
 *
 * - 200: the occurrence has succeeded, so nothing is left to do.
 * - 503: this delivery was skipped, but its occurrence has not succeeded: it is running elsewhere and may still fail, or
 * another one runs. `Retry-After` is when this one can start for certain, since schedulers deliver only a few times.
 * It depends on `lockAtMostForMs`.
 * - 409: this delivery fits no time of its schedule, and was skipped because the latest one has succeeded.
 * - 500: `failed` or `gave-up`.
 *
 * The body does not contain the result.
 */
export function answerFor(outcome: Outcome<unknown>): Response {
  const { job, occurrence } = outcome;
  const why = outcome.outcome === "skipped" ? outcome.why : undefined;
  const body = { job, occurrence, outcome: outcome.outcome, ...(why && { why }) };
  const headers = { "cache-control": "no-store" };
  if (isDone(outcome)) return Response.json(body, { headers });
  if (outcome.outcome !== "skipped") return Response.json(body, { status: 500, headers });
  if (outcome.why === "succeeded")
    return Response.json(
      { ...body, lateMs: outcome.lateMs, detail: REASONS.succeeded },
      { status: 409, headers },
    );
  const seconds = Math.ceil((outcome.retryAfterMs ?? UNKNOWN_MS) / 1000) + 1;
  return Response.json(body, { status: 503, headers: { ...headers, "retry-after": String(seconds) } });
}

/**
 * Returns the outcome if the occurrence has succeeded, and throws otherwise. For platforms that call a function: they
 * take a return for success and never deliver that run again. AWS Lambda and `Deno.cron` repeat a function that threw.
 *
 * @throws HoldfastError `timeout` if the run was skipped without a success.
 * @throws HoldfastError `refused` if it was skipped and fits no time of its schedule.
 * @throws The error of the last attempt if the run failed or was given up.
 * @example
 * ```ts
 * export const handler = async (event) => requireDone(await cron.run(fromEventBridge(event), work));
 * ```
 */
export function requireDone<O extends Outcome<unknown>>(outcome: O): O {
  if (isDone(outcome)) return outcome;
  const which = `the run ${outcome.occurrence} of the job ${JSON.stringify(outcome.job)}`;
  if (outcome.outcome === "skipped")
    throw new HoldfastError(
      outcome.why === "succeeded" ? "refused" : "timeout",
      `${which} is not done: ${REASONS[outcome.why]}`,
    );
  const error = "error" in outcome ? outcome.error : undefined;
  if (error instanceof Error) throw error;
  throw new HoldfastError("refused", `${which} failed: ${String(error ?? "no attempt is left")}`);
}

/** Whether the work of this delivery is done, so that the scheduler need not deliver it again. */
function isDone(outcome: Outcome<unknown>): boolean {
  if (outcome.outcome === "skipped") return outcome.why === "succeeded" && outcome.lateMs === undefined;
  return outcome.outcome === "ran" || outcome.outcome === "waited";
}
