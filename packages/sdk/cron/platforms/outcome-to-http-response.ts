import { HoldfastError } from "../../core/index.ts";
import { stringifyWithin } from "../../core/stringify-within.ts";
import { isResponse } from "../../runs/results/classify-response.ts";
import { FailedResponse } from "../../runs/results/detect-failure.ts";
import type { Outcome } from "../job/delivery-outcome.ts";
import { isRejectedRequest } from "./extra-run.ts";
import { describeForce } from "./failed-run-advice.ts";

// An outcome doesn't say which options the call had, so these don't tell the caller to set one.
const SKIP_MESSAGES = {
  running:
    "it's running elsewhere and may still fail. Retry later. A delivery waits up to waitMs for that run, unless " +
    "whenRunning is 'skip'.",
  overlap:
    "another occurrence of the job is running. Retry later. A delivery waits up to waitMs for its turn, unless " +
    "overlap is 'skip'.",
  "too-soon": "another occurrence started less than lockAtLeastForMs ago. Retry later.",
  succeeded:
    "this call doesn't match a scheduled time, and the latest scheduled run already succeeded. Check that the " +
    '"schedule" and "timeZone" options match your scheduler. To rerun the job manually, pass "force".',
};

const NO_STORE_HEADERS = { "cache-control": "no-store" };

const DEFAULT_RETRY_AFTER_MS = 30_000;
/** In estimated characters. Serializing much more would block the thread for seconds. */
const MAX_RESPONSE_RESULT_LENGTH = 5_000_000;

/**
 * Converts an outcome to a response for schedulers that call a URL and retry on errors, such as QStash or Cloud
 * Scheduler. If the platform calls a function instead, use `requireDone`.
 *
 * If your function returned a `Response`, it's used as is. Otherwise, the response is JSON containing the job,
 * occurrence, outcome, and your function's `result`, so verify the caller first. A result is omitted if it isn't
 * JSON-serializable or is very large (roughly 5 MB of JSON). The status is:
 *
 * - 200: The occurrence succeeded.
 * - 503: This delivery was skipped, but its occurrence hasn't succeeded. Either it's running elsewhere and may still
 *   fail, or another occurrence is running. Because schedulers retry only a few times, `Retry-After` is long enough
 *   that the run should be able to start. It allows each run its `lockAtMostForMs`, or an hour if that isn't set.
 * - 409: This delivery doesn't match a scheduled time, and was skipped because the latest scheduled run succeeded.
 * - 500: `failed` or `gave-up`. The body omits the error, which may contain secrets.
 */
export function answerFor(outcome: Outcome<unknown>): Response {
  return responseForOutcome(outcome, SKIP_MESSAGES.succeeded);
}

/** `answerFor` with a custom 409 message, because the way to run a job manually depends on the platform. */
export function responseForOutcome(outcome: Outcome<unknown>, rerunAdvice: string): Response {
  const returnedResponse = findReturnedResponse(outcome);
  if (returnedResponse) return returnedResponse;
  const { job, occurrence } = outcome;
  const why = outcome.outcome === "skipped" ? outcome.why : undefined;
  const body = { job, occurrence, outcome: outcome.outcome, ...(why && { why }) };
  if (hasSucceeded(outcome)) return jsonResponse(200, { ...body, ...toJsonSafeResult(resultIfAny(outcome)) });
  if (outcome.outcome === "gave-up") return jsonResponse(500, { ...body, detail: describeForce(outcome) });
  if (outcome.outcome !== "skipped") return jsonResponse(500, body);
  if (outcome.why === "succeeded")
    return jsonResponse(409, { ...body, lateMs: outcome.lateMs, detail: rerunAdvice });
  const retryAfterSeconds = Math.ceil((outcome.retryAfterMs ?? DEFAULT_RETRY_AFTER_MS) / 1000) + 1;
  return jsonResponse(503, body, { "retry-after": String(retryAfterSeconds) });
}

/** Returns the `Response` that this delivery's function returned, whether it succeeded or failed. */
export function findReturnedResponse(outcome: Outcome<unknown>): Response | undefined {
  const failure = "error" in outcome && outcome.error instanceof FailedResponse && outcome.error.response;
  const returnValue = outcome.outcome === "ran" ? outcome.result : failure;
  return isResponse(returnValue) ? returnValue : undefined;
}

/** A duplicate must succeed even if the result that it would repeat wasn't stored. */
export function resultIfAny(outcome: Outcome<unknown>): unknown {
  return "result" in outcome && (outcome.outcome === "ran" || outcome.remembered)
    ? outcome.result
    : undefined;
}

export function jsonResponse(status: number, body: object, headers: Record<string, string> = {}): Response {
  return Response.json(body, { status, headers: { ...NO_STORE_HEADERS, ...headers } });
}

/**
 * Converts a `HoldfastError` to a response, because frameworks would turn it into an empty 500. Other errors, such as
 * redirects, are meant for the framework.
 */
export function holdfastErrorResponse(job: string, error: unknown): Response {
  if (!(error instanceof HoldfastError)) throw error;
  const { code, message } = error;
  const body = { job, outcome: "error", code, detail: message };
  if (isRejectedRequest(error)) return jsonResponse(400, body);
  console.error(`holdfast: ${job} failed:`, error);
  return jsonResponse(code === "unavailable" ? 503 : 500, body);
}

/** The work is done, so an unserializable or oversized result must not cause an error response. */
function toJsonSafeResult(result: unknown): object {
  const { json } = stringifyWithin({ result }, MAX_RESPONSE_RESULT_LENGTH, (value) =>
    typeof value === "bigint" ? String(value) : value,
  );
  return json === undefined
    ? { detail: "the function's result was omitted because it's too large or isn't JSON-serializable." }
    : JSON.parse(json);
}

/**
 * Returns the outcome if the occurrence succeeded, and throws otherwise. Use it on platforms that call a function. They
 * treat a normal return as success and never redeliver the run. AWS Lambda and `Deno.cron` retry a function that
 * throws.
 *
 * @throws HoldfastError `timeout` if the run was skipped and hasn't succeeded.
 * @throws HoldfastError `refused` if the run was skipped and doesn't match a scheduled time.
 * @throws HoldfastError `refused` if earlier deliveries used up the run's attempts. Rerun it with `force`.
 * @throws The last attempt's error if this delivery ran the job and it failed.
 * @example
 * ```ts
 * Deno.cron("report", schedule, async () => {
 *   requireDone(await cron.run(fromDeno("report", schedule), work));
 * });
 * ```
 */
export function requireDone<O extends Outcome<unknown>>(outcome: O): O {
  if (hasSucceeded(outcome)) return outcome;
  const runDescription = `run ${outcome.occurrence} of job ${JSON.stringify(outcome.job)}`;
  if (outcome.outcome === "skipped")
    throw new HoldfastError(
      outcome.why === "succeeded" ? "refused" : "timeout",
      `${runDescription} is not done: ${SKIP_MESSAGES[outcome.why]}`,
    );
  const error = "error" in outcome ? outcome.error : undefined;
  if (error instanceof Error) throw error;
  const advice = outcome.outcome === "gave-up" ? ` (no attempts left). ${describeForce(outcome)}` : "";
  throw new HoldfastError(
    "refused",
    `${runDescription} failed: ${String(error ?? "unknown error")}${advice}`,
  );
}

function hasSucceeded(outcome: Outcome<unknown>): boolean {
  if (outcome.outcome === "skipped") return outcome.why === "succeeded" && outcome.lateMs === undefined;
  return outcome.outcome === "ran" || outcome.outcome === "waited";
}
