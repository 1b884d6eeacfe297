import { type HoldfastError, invalid } from "../../core/errors.ts";
import type { RunsClientContext } from "../../runs/client-context.ts";
import { checkJob, TASK_LIMITS } from "../../runs/limits-and-validation.ts";
import { parseTime } from "../schedule/iso-time.ts";
import { extraRunOccurrence } from "../schedule/occurrence.ts";
import { readTaskRecord } from "../status/read-run-history.ts";
import { formatRunCall } from "./failed-run-advice.ts";

// A request that isn't the scheduler's must name its run. If a wrapper chose an occurrence for it, an operator who
// meant to finish a failed run would repeat all of that run's finished steps.

/** A platform's two commands, with placeholders, each introduced by words that follow "To …, ". */
export interface ManualCommands {
  readonly finishScheduledRun: string;
  readonly startExtraRun: string;
}

export interface ExtraRun {
  readonly name: string;
  readonly occurrence: string;
  /**
   * Someone who copies a name from the history means to finish that run. This takes one read.
   *
   * @throws HoldfastError `invalid-argument` if the name is one of the job's recorded occurrences.
   */
  rejectIfRecorded(context: RunsClientContext, signal: AbortSignal | undefined): Promise<void>;
}

const OCCURRENCE_PREFIX = /* @__PURE__ */ extraRunOccurrence("");

const rejectedRequests = new WeakSet<Error>();

/** Whether the request is at fault, rather than the route's options or database. */
export function isRejectedRequest(error: Error): boolean {
  return rejectedRequests.has(error);
}

/**
 * Logs why a request is rejected, and returns the error to throw. A scheduler may discard the response, and Lambda's own
 * log line would escape the commands' quotes.
 *
 * @param cause - Follows "because", and ends with a period.
 */
export function logRejection(job: string, cause: string, commands: ManualCommands): HoldfastError {
  const error = invalid(
    `the job ${JSON.stringify(job)} didn't run, because ${cause}\n` +
      `To finish a scheduled run, ${commands.finishScheduledRun}\n` +
      `To run everything again, including finished steps, ${commands.startExtraRun}`,
  );
  rejectedRequests.add(error);
  console.error(`holdfast: ${error.message}`);
  return error;
}

/** @throws HoldfastError `invalid-argument` if the name is malformed or is a time. */
export function parseExtraRun(job: string, givenName: unknown, commands: ManualCommands): ExtraRun {
  const name = typeof givenName === "string" ? givenName.normalize("NFC").trim() : "";
  const maxLength = TASK_LIMITS.occurrenceLength - OCCURRENCE_PREFIX.length;
  if (name.length > maxLength || !/^[^\p{Cc}\p{Cs}]+$/u.test(name))
    throw logRejection(
      job,
      `an extra run's name must be a string of 1 to ${maxLength} UTF-16 code units without control characters.`,
      commands,
    );
  // Otherwise, the command in a rejection would repeat every step if it were pasted unchanged.
  if (/^<.*>$/.test(name))
    throw logRejection(job, `${name} is a placeholder. Replace it with a name.`, commands);
  if (isMeantAsTime(name))
    throw logRejection(
      job,
      `the extra run's name, ${JSON.stringify(name)}, is a time. An extra run never finishes a scheduled run, so ` +
        "name it after its purpose.",
      commands,
    );
  return {
    name,
    occurrence: extraRunOccurrence(name),
    rejectIfRecorded: (context, signal) => rejectRecordedName(context, job, name, commands, signal),
  };
}

function isMeantAsTime(name: string): boolean {
  try {
    return parseTime(name) !== undefined || /^\d{4}-\d\d-\d\d$/.test(name);
  } catch {
    // It's a time with a mistake, such as a missing zone.
    return true;
  }
}

async function rejectRecordedName(
  context: RunsClientContext,
  job: string,
  name: string,
  commands: ManualCommands,
  signal: AbortSignal | undefined,
): Promise<void> {
  const task = { job: checkJob(job), occurrence: name };
  if (!(await readTaskRecord(context, task, { signal }))) return;
  const remedy = name.startsWith(OCCURRENCE_PREFIX)
    ? `send only its name, ${JSON.stringify(name.slice(OCCURRENCE_PREFIX.length))}`
    : `send its request again, or call ${formatRunCall(task)}`;
  throw logRejection(
    job,
    `the extra run's name, ${JSON.stringify(name)}, is the occurrence of a recorded run. To finish that run, ${remedy}.`,
    commands,
  );
}
