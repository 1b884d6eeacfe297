import type { Outcome } from "@holdfast/sdk/cron";
import type { CommandResult } from "../child/supervise-under-lease.ts";
import { EXIT, Failure } from "../failures-and-exit-codes.ts";

export interface ExitCodeOptions {
  readonly skippedExitCode?: number;
  readonly conflictExitCode?: number;
  readonly force?: boolean;
}

/** The error's message is recorded in the job's history. */
export function assertSucceeded({ exitCode, wasInterrupted, description }: CommandResult): void {
  if (exitCode !== 0) throw new Failure(exitCode, `${description}.`);
  if (wasInterrupted)
    throw new Failure(
      EXIT.notDone,
      `${description}. It may not have finished, so the next invocation will rerun it.`,
    );
}

/**
 * If this invocation was skipped and the occurrence hasn't succeeded yet, the exit code is nonzero by default, because
 * schedulers treat 0 as "done" and wouldn't retry. A nonzero code doesn't make cron(8) send email, since cron only
 * emails a command's output.
 */
export function chooseExitCode(
  outcome: Outcome<void>,
  { skippedExitCode, conflictExitCode, force }: ExitCodeOptions,
): number {
  if (outcome.outcome === "skipped") {
    if (outcome.why !== "succeeded") return conflictExitCode ?? skippedExitCode ?? EXIT.notDone;
    return skippedExitCode ?? (outcome.lateMs === undefined ? 0 : EXIT.offSchedule);
  }
  if (outcome.outcome !== "gave-up") return 0;
  // A forced call only gets here if another process was making the last attempt.
  const remedy = force ? "repeat this command" : "use --force or raise --attempts";
  throw new Failure(
    EXIT.gaveUp,
    `${outcome.job} ${outcome.occurrence}: the attempt limit (${outcome.attempts}) was reached; to try again, ${remedy}.`,
  );
}
