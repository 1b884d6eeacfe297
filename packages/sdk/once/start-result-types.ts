import type { StartedAttempt } from "../runs/attempt/run-attempt.ts";
import type { FailedReply, SucceededReply } from "./commands/piggyback-on-lock-requests.ts";

/** Another call holds the key's lock. */
export interface Busy {
  readonly state: "busy";
  /** The attempt number that the holder is running or about to start. */
  readonly attempt: number;
  /** False if the attempt hasn't started or may have ended. In either case, the lock's state is about to change. */
  readonly isRunning: boolean;
  /** `freeInMs` is the time until the lease expires unless renewed. `heldForMs` is the time since it was acquired. */
  readonly freeInMs: number;
  readonly heldForMs: number;
}

export type StartResult =
  | (StartedAttempt & { readonly state: "began" })
  | SucceededReply
  | Busy
  /** The awaited attempt, or a later one, failed. */
  | FailedReply
  | { readonly state: "mismatch" | "stale" };

/**
 * Starts an attempt for the key, or returns why it can't. Doesn't wait.
 *
 * @param awaitedAttemptNumber - The attempt this call waited for, or 0 for none. See `OncePlan.acceptsSharedOutcome`.
 */
export type TryStartAttempt = (awaitedAttemptNumber: number) => Promise<StartResult>;
