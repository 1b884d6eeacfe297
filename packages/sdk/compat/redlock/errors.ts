import { type ErrorCode, HoldfastError } from "../../core/errors.ts";
import type { ExecutionStats } from "./holding.ts";

export type Attempts = Promise<ExecutionStats>[];

/** The original has no `code`, so programs recognize a busy lock by comparing this whole sentence. */
const BUSY = "The operation was unable to achieve a quorum during its retry window.";

/** A server did not vote for the lock because a resource is busy. The `code` is `timeout`. */
export class ResourceLockedError extends HoldfastError {
  constructor(message: string, options?: ErrorOptions) {
    super("timeout", message, options);
    this.name = "ResourceLockedError";
  }
}

/**
 * No majority of the servers agreed. Unlike the original, it has a `code`: `timeout` if the resources were busy, `lost`
 * if the lock has ended, `unavailable` if servers did not answer. For busy resources the message is the original's, and
 * `cause` says which lock was busy.
 */
export class ExecutionError extends HoldfastError {
  /** The servers' votes in each try. */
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
 * Creates the error for a lost vote, with the code that most of the servers' errors have, otherwise `unavailable`.
 *
 * @throws the error from outside this library, if most servers failed with one.
 */
export function lostVoteError(reasons: readonly Error[], attempts: Attempts): ExecutionError {
  const codes = reasons.map((error) => (error instanceof HoldfastError ? error.code : "foreign"));
  const isMajority = (code: unknown) => 2 * codes.filter((other) => other === code).length > codes.length;
  if (isMajority("foreign")) throw reasons[codes.indexOf("foreign")];
  const code = codes.find(isMajority) as ErrorCode | undefined;
  const [cause] = reasons;
  const message = code === "timeout" ? BUSY : `no majority of the servers: ${cause?.message ?? "too slow."}`;
  return new ExecutionError(code ?? "unavailable", message, attempts, { cause });
}
