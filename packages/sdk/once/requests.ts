import type { StartedAttempt } from "../runs/attempt/attempt.ts";
import type { Failed, Succeeded } from "./commands/once-commands.ts";

/** Another call holds the key's lock. */
export interface Busy {
  readonly state: "busy";
  /** The number of the attempt that it runs, or is about to start. */
  readonly attempt: number;
  /** False if its attempt has not started yet, or may have ended: the lock is then about to change. */
  readonly isRunning: boolean;
  /** When its lease ends unless it is renewed, and how long ago it was granted. */
  readonly freeInMs: number;
  readonly heldForMs: number;
}

export type Start =
  | (StartedAttempt & { readonly state: "began" })
  | Succeeded
  | Busy
  /** The awaited attempt, or a later one, has failed. */
  | Failed
  | { readonly state: "mismatch" | "stale" };

/**
 * Starts an attempt at the key, or returns why not. Does not wait.
 *
 * @param awaitedAttempt - The attempt that the call has waited for, or 0 for none. See `OncePlan.shares`.
 */
export type TryStart = (awaitedAttempt: number) => Promise<Start>;
