import { HoldfastError } from "../../core/index.ts";
import { FailedResponse, isResponse } from "../../runs/results/response-rule.ts";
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

const NO_STORE = { "cache-control": "no-store" };

/** Used if it is unknown when to return. */
const UNKNOWN_MS = 30_000;

/**
 * Converts an outcome to a response, for schedulers that call a URL and deliver again after an error, such as QStash or
 * Cloud Scheduler. Where a function is called instead, use `requireDone`.
 *
 * If the function returned a `Response`, that is the answer. Otherwise the answer is JSON with the job, the occurrence,
 * the outcome and the function's `result`, so check the caller first. Its status is:
 *
 * - 200: the occurrence has succeeded, so nothing is left to do.
 * - 503: this delivery was skipped, but its occurrence has not succeeded: it is running elsewhere and may still fail, or
 * another one runs. `Retry-After` is when this one can start for certain, since schedulers deliver only a few times.
 * It depends on `lockAtMostForMs`.
 * - 409: this delivery fits no time of its schedule, and was skipped because the latest one has succeeded.
 * - 500: `failed` or `gave-up`. The body does not contain the error, which may quote secrets.
 */
export function answerFor(outcome: Outcome<unknown>): Response {
  return answerWithAdvice(outcome, REASONS.succeeded);
}

/** `answerFor`, with the text that explains a 409. How to run a job by hand depends on what has started it. */
export function answerWithAdvice(outcome: Outcome<unknown>, advice: string): Response {
  if (outcome.outcome === "ran" && isResponse(outcome.result)) return outcome.result;
  if ("error" in outcome && outcome.error instanceof FailedResponse) return outcome.error.response;
  const { job, occurrence } = outcome;
  const why = outcome.outcome === "skipped" ? outcome.why : undefined;
  const body = { job, occurrence, outcome: outcome.outcome, ...(why && { why }) };
  if (isDone(outcome))
    return answerJson(200, { ...body, ...("result" in outcome && asJson(outcome.result)) });
  if (outcome.outcome !== "skipped") return answerJson(500, body);
  if (outcome.why === "succeeded")
    return answerJson(409, { ...body, lateMs: outcome.lateMs, detail: advice });
  const seconds = Math.ceil((outcome.retryAfterMs ?? UNKNOWN_MS) / 1000) + 1;
  return answerJson(503, body, { "retry-after": String(seconds) });
}

export function answerJson(status: number, body: object, headers: Record<string, string> = {}): Response {
  return Response.json(body, { status, headers: { ...NO_STORE, ...headers } });
}

/** Frameworks answer a rejection with an empty 500. Other errors, such as a redirect, are meant for the framework. */
export function answerOwnError(job: string, error: unknown): Response {
  if (!(error instanceof HoldfastError)) throw error;
  console.error(`holdfast: ${job} failed:`, error);
  const { code, message } = error;
  return answerJson(code === "unavailable" ? 503 : 500, { job, outcome: "error", code, detail: message });
}

/** The work is done, so a result that JSON cannot express must not turn the answer into an error. */
function asJson(result: unknown): object {
  try {
    return JSON.parse(
      JSON.stringify({ result }, (_, value) => (typeof value === "bigint" ? String(value) : value)),
    );
  } catch {
    return { detail: "the function's result is left out, since it cannot be written as JSON." };
  }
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
 * Deno.cron("report", schedule, async () => {
 *   requireDone(await cron.run(fromDeno("report", schedule), work));
 * });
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
