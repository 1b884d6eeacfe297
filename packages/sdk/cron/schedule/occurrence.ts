import { invalid } from "../../core/errors.ts";
import { TASK_LIMITS } from "../../runs/limits-and-validation.ts";
import { parseTime } from "./iso-time.ts";

/** Identifies a run of a job. All deliveries of the run have the same occurrence. */
export interface Occurrence {
  readonly id: string;
  readonly scheduledAt: number | undefined;
}

/** An occurrence of a job, with the names used in the database. */
export interface JobTask {
  readonly job: string;
  readonly occurrence: string;
}

/**
 * The same time in any format is the same occurrence.
 *
 * @throws HoldfastError `invalid-argument` if it's invalid or in the future.
 */
export function parseOccurrence(input: Date | string, maxTimestamp: number): Occurrence {
  const scheduledAt = readScheduledTime(input);
  if (scheduledAt === undefined) return { id: checkOccurrenceId(input as string), scheduledAt };
  const id = new Date(scheduledAt).toISOString();
  if (scheduledAt > maxTimestamp)
    throw invalid(
      `occurrence ${id} is in the future according to this machine's clock; pass the run's scheduled time.`,
    );
  return { id, scheduledAt };
}

/** Returns the time in milliseconds, or `undefined` for an ID. */
function readScheduledTime(input: unknown): number | undefined {
  if (input instanceof Date) {
    const timestamp = input.getTime();
    if (!Number.isSafeInteger(timestamp) || timestamp < 0)
      throw invalid("occurrence must be a valid Date after 1970.");
    return timestamp;
  }
  if (typeof input !== "string" || input.length > TASK_LIMITS.occurrenceLength)
    throw invalidOccurrenceError();
  return parseTime(input);
}

function checkOccurrenceId(input: string): string {
  const id = input.normalize("NFC").trim();
  if (!/^[^\p{Cc}\p{Cs}]+$/u.test(id)) throw invalidOccurrenceError();
  return id;
}

function invalidOccurrenceError(): Error {
  return invalid(
    `occurrence must be a Date, an ISO time, or an ID of 1 to ${TASK_LIMITS.occurrenceLength} UTF-16 code units without control characters.`,
  );
}

export function occurrenceAt(scheduledAt: number): Occurrence {
  return { id: new Date(scheduledAt).toISOString(), scheduledAt };
}

/** Processes tick at different times, so only `lockAtLeastForMs` catches duplicates. */
export function intervalJobOccurrence(wallTimestamp: number): Occurrence {
  return { id: `tick ${new Date(wallTimestamp).toISOString()}`, scheduledAt: undefined };
}

/** The occurrence is named after the minute, so a retried request doesn't run twice. */
export function manualOccurrence(wallTimestamp: number): string {
  return `by hand ${new Date(wallTimestamp).toISOString().slice(0, "2026-11-21T02:00".length)}Z`;
}

/** The prefix keeps an extra run from ever being a scheduled occurrence. */
export function extraRunOccurrence(name: string): string {
  return `extra run: ${name}`;
}

/** Whether an operator started this occurrence in addition to the scheduled ones. */
export function isExtraRun(occurrence: string): boolean {
  return /^(extra run:|by hand) /.test(occurrence);
}
