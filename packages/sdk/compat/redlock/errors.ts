import { type ErrorCode, HoldfastError } from "../../core/errors.ts";
import type { ExecutionStats } from "./held-lock.ts";

export type AttemptStats = Promise<ExecutionStats>[];

/** Callers detect contention by matching this exact message, because the original library's errors have no `code`. */
const BUSY_MESSAGE = "The operation was unable to achieve a quorum during its retry window.";

/** A server voted against the lock because a resource is already held. The `code` is `timeout`. */
export class ResourceLockedError extends HoldfastError {
  constructor(message: string, options?: ErrorOptions) {
    super("timeout", message, options);
    this.name = "ResourceLockedError";
  }
}

/**
 * The operation didn't reach a quorum. Unlike the original, this error has a `code`: `timeout` if the resources were
 * held, `lost` if the lock has ended, or `unavailable` if servers didn't respond. For held resources, the message
 * matches the original's and `cause` identifies the lock.
 */
export class ExecutionError extends HoldfastError {
  /** The servers' votes for each attempt. */
  readonly attempts: ReadonlyArray<Promise<ExecutionStats>>;

  constructor(
    code: ErrorCode,
    message: string,
    attempts: ReadonlyArray<Promise<ExecutionStats>>,
    options?: ErrorOptions,
  ) {
    super(code, message, options);
    this.name = "ExecutionError";
    this.attempts = attempts;
  }
}

/**
 * If most failures share an error code, the returned error has that code. Otherwise, its code is `unavailable`.
 *
 * @throws the underlying error if most failures came from outside this library.
 */
export function failedVoteError(voteErrors: readonly Error[], attempts: AttemptStats): ExecutionError {
  const codes = voteErrors.map((error) => (error instanceof HoldfastError ? error.code : "foreign"));
  const isMajority = (code: unknown) =>
    2 * codes.filter((otherCode) => otherCode === code).length > codes.length;
  if (isMajority("foreign")) throw voteErrors[codes.indexOf("foreign")];
  const code = codes.find(isMajority) as ErrorCode | undefined;
  const [cause] = voteErrors;
  const message =
    code === "timeout" ? BUSY_MESSAGE : `failed to reach a quorum: ${cause?.message ?? "timed out."}`;
  return new ExecutionError(code ?? "unavailable", message, attempts, { cause });
}
