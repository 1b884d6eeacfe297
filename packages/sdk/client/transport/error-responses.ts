import { MIN_TTL_MS } from "../../core/argument-limits.ts";
import { HoldfastError, REFUSAL_REASONS, UnacknowledgedError } from "../../core/errors.ts";
import { ttlLimitByError } from "../../core/lease/ttl-limit.ts";
import { describeCloudflareError, isOutageStatus } from "../../core/store/cloudflare-error.ts";
import { safeErrorMessage, withExplanation } from "../../core/store/redact-secrets.ts";
import type { ProblemBody } from "./protocol-types.ts";

/** An error response body (RFC 9457), possibly incomplete. */
export type Problem = Partial<ProblemBody>;

/**
 * Returns "" if the problem didn't come from the lock service, because another server's title might echo the request.
 */
export function serviceTitleSuffix({ type, title }: Problem): string {
  return typeof type === "string" && type.startsWith("urn:holdfast:problem:") && typeof title === "string"
    ? ` (${title})`
    : "";
}

/**
 * The invalid fields and the problem's `detail` are safe to show, because the service never echoes request values in
 * them.
 */
function describeProblem(problem: Problem): string {
  const { errors, detail } = problem;
  if (serviceTitleSuffix(problem) === "") return "";
  if (!Array.isArray(errors)) return typeof detail === "string" ? detail : "";
  return errors.map(({ field, detail }) => `${field} ${detail}`).join("; ");
}

/** Returns the service's explanation for an error response, or Cloudflare's if it responded instead. May be empty. */
export function explanationOf(problem: Problem, responseText: string): string {
  return serviceTitleSuffix(problem) === ""
    ? describeCloudflareError(responseText)
    : describeProblem(problem).replace(/\.$/, "");
}

/**
 * Error codes that aren't retried, even though their status is 503. For `under-replicated`, the service has already
 * released the lease.
 */
const NON_RETRYABLE_CODES: readonly Problem["code"][] = ["refused", "misconfigured", "under-replicated"];

export function isTemporaryFailure(status: number, { code }: Problem): boolean {
  return status === 429 || (status >= 500 && !NON_RETRYABLE_CODES.includes(code));
}

/** Whether the service or its database is down. */
export function isOutage(status: number, problem: Problem): boolean {
  if (serviceTitleSuffix(problem) === "") return isOutageStatus(status);
  return problem.code === "unavailable" || problem.code === "stopping";
}

/** Statuses a proxy uses to reject the caller or request. Retrying wouldn't help. */
const REJECTION_STATUSES = [401, 403, 413];

/** Whether another server responded instead of the service, such as a proxy returning 404 during a deployment. */
export function isFromProxy(status: number, problem: Problem): boolean {
  return serviceTitleSuffix(problem) === "" && !REJECTION_STATUSES.includes(status);
}

/** `name` is the lock name, if any, and `responseText` is the response body. */
export function problemError(
  status: number,
  problem: Problem,
  name: string | undefined,
  responseText: string,
): HoldfastError {
  const nameSuffix = name === undefined ? "" : ` for ${JSON.stringify(name)}`;
  const titleSuffix = serviceTitleSuffix(problem);
  const summary = `the lock service returned HTTP ${status}${titleSuffix}${nameSuffix}`;
  const cloudflareReason = titleSuffix === "" && describeCloudflareError(responseText);
  if (cloudflareReason)
    return new HoldfastError(
      status === 401 || status === 403 ? "unauthorized" : "refused",
      `the request didn't reach the lock service (HTTP ${status}): ${cloudflareReason}. See docs/guides/service/client.md.`,
    );
  if (status === 401 || status === 403)
    return new HoldfastError(
      "unauthorized",
      `${summary}: ${describeProblem(problem) || "check the token and its permissions."}`,
    );
  if (problem.code === "kind-mismatch")
    return new HoldfastError(
      "kind-mismatch",
      `${name === undefined ? "a name" : JSON.stringify(name)} is in use as another kind of lock; choose another name.`,
    );
  if (status === 422) {
    const error = new HoldfastError(
      "invalid-argument",
      `the lock service rejected the request${nameSuffix}: ${describeProblem(problem) || `HTTP 422${titleSuffix}.`}`,
    );
    const { maxTtlMs = 0 } = problem;
    if (Number.isInteger(maxTtlMs) && maxTtlMs >= MIN_TTL_MS) ttlLimitByError.set(error, maxTtlMs);
    return error;
  }
  if (titleSuffix !== "" && problem.code !== "not-found")
    return problem.code === "under-replicated"
      ? new UnacknowledgedError("unavailable", `${summary}.`)
      : refusedError(summary, problem);
  const statusText = status === 0 || (status >= 300 && status < 400) ? "a redirect" : `HTTP ${status}`;
  return new HoldfastError(
    "refused",
    `the lock service returned ${statusText}: check that the URL points to a Holdfast lock service and isn't behind a proxy that requires sign-in.`,
  );
}

function refusedError(summary: string, problem: Problem): HoldfastError {
  const reason = REFUSAL_REASONS.find((candidate) => candidate === problem.reason);
  const details = [reason && `${reason}.`, describeProblem(problem)].filter(Boolean).join(" ");
  return new HoldfastError("refused", details ? `${summary}: ${details}` : `${summary}.`, { reason });
}

export function toHoldfastError(error: unknown): HoldfastError {
  if (error instanceof HoldfastError) return error;
  const message = withExplanation(
    "the call to the lock service failed",
    safeErrorMessage((error as Error | undefined)?.message),
  );
  return new HoldfastError("unavailable", `${message}.`, { cause: error });
}
