import type { TaskRunResult } from "../../runs/attempt/task-plan.ts";
import { MINUTE_MS } from "../../runs/limits-and-validation.ts";
import { decodeResult } from "../../runs/results/serialize-result.ts";
import type { ParsedRunOptions } from "./parse-run-options.ts";

interface OccurrenceIdentity {
  readonly job: string;
  readonly occurrence: string;
}

/** The outcome of a delivery. Duplicates are reported as outcomes, not errors. */
export type Outcome<T> = OccurrenceIdentity &
  (
    | /** The function ran and succeeded. */ {
        readonly outcome: "ran";
        readonly result: T;
        readonly attempt: number;
        readonly fence: number;
        /** False if the success wasn't stored, so another delivery may rerun the job. */
        readonly recorded: boolean;
        /** False if the result is too long or isn't JSON, so later deliveries only see that it succeeded. */
        readonly remembered: boolean;
        readonly startedAt: Date;
        readonly durationMs: number;
        /** Time since the latest scheduled time. Set only if this call doesn't match `schedule`. */
        readonly lateMs?: number;
      }
    | /** An earlier delivery succeeded. `result` is a copy of its result, and throws if `remembered` is false. */ {
        readonly outcome: "skipped";
        readonly why: "succeeded";
        readonly result: T | undefined;
        readonly remembered: boolean;
        readonly attempt: number;
        /** When the run ended, by the server's clock. */
        readonly endedAt: Date;
        /**
         * Time since the scheduled time. Set only if this call doesn't match `schedule` and isn't a duplicate of the
         * successful call. This call's work may not be done, so `answerFor` and `requireDone` report an error.
         */
        readonly lateMs?: number;
      }
    | /** `running`: this occurrence is running elsewhere or, with `oncePer`, failed while this call waited. `overlap`: another one is running. `too-soon`: see `lockAtLeastForMs`. */ {
        readonly outcome: "skipped";
        readonly why: "running" | "overlap" | "too-soon";
        /**
         * How long to wait before redelivering. For `running`, the time until that run should have ended. For
         * `overlap` and `too-soon`, the time until this occurrence's turn. Earlier skipped ones go first. Each run is
         * assumed to take `lockAtMostForMs`, or an hour if that isn't set.
         */
        readonly retryAfterMs?: number;
      }
    | /** The occurrence succeeded elsewhere while this call waited. `result` throws if `remembered` is false. */ {
        readonly outcome: "waited";
        readonly result: T | undefined;
        readonly remembered: boolean;
        readonly attempt: number;
      }
    | /** The function threw or returned a failure. Only returned with `throwOnFailure: false`. */ {
        readonly outcome: "failed";
        readonly error: unknown;
        readonly attempt: number;
        /** `Infinity` if attempts are unlimited. */
        readonly attemptsLeft: number;
      }
    | /** Every attempt failed. `error` is the error that this call caught, or an earlier error's message. */ {
        readonly outcome: "gave-up";
        readonly attempts: number;
        readonly error: unknown;
      }
  );

type OmitJobAndOccurrence<T> = T extends unknown ? Omit<T, "job" | "occurrence"> : never;

/**
 * A call within this time of a successful run counts as a duplicate of that run, even if both are far behind schedule.
 * This covers machines that share a crontab, which all fire at about the same time.
 */
const DUPLICATE_WINDOW_MS = 15 * MINUTE_MS;

/** @throws The failed attempt's error, if `throwOnFailure` is set. */
export function toDeliveryOutcome<T>(
  runResult: TaskRunResult<T>,
  parsedRun: ParsedRunOptions,
  nowEpochMs: number,
): OmitJobAndOccurrence<Outcome<T>> {
  const { throwOnFailure, lateMs } = parsedRun;
  switch (runResult.state) {
    case "ran": {
      const { result, attempt, fence, recorded, dropReason, startedAt, durationMs } = runResult;
      const remembered = dropReason === undefined;
      return {
        outcome: "ran",
        result,
        attempt,
        fence,
        recorded,
        remembered,
        startedAt,
        durationMs,
        ...(lateMs !== undefined && { lateMs }),
      };
    }
    case "succeeded": {
      const { remembered, attempt, endedAt, waited } = runResult;
      const result = decodeResult(runResult.result, runResult.resultTypes) as T | undefined;
      if (waited) return { outcome: "waited", result, remembered, attempt };
      // An off-schedule call can match an unrelated scheduled run that succeeded. Without `scheduledAt`, a call can
      // only match a duplicate of itself.
      const isDuplicate =
        parsedRun.occurrence.scheduledAt === undefined ||
        Math.abs(nowEpochMs - endedAt) < DUPLICATE_WINDOW_MS;
      return {
        outcome: "skipped",
        why: "succeeded",
        result,
        remembered,
        attempt,
        endedAt: new Date(endedAt),
        ...(lateMs !== undefined && !isDuplicate && { lateMs }),
      };
    }
    case "failed": {
      const { error, attempt, attemptsLeft } = runResult;
      if (throwOnFailure) throw error;
      if (attemptsLeft === 0) return { outcome: "gave-up", attempts: attempt, error };
      return { outcome: "failed", error, attempt, attemptsLeft };
    }
    case "exhausted":
      return { outcome: "gave-up", attempts: runResult.attempts, error: runResult.error ?? undefined };
    case "too-soon":
    case "running":
    case "busy": {
      const { state, retryAfterMs } = runResult;
      const why = state === "busy" ? "overlap" : state;
      return { outcome: "skipped", why, ...(retryAfterMs !== undefined && { retryAfterMs }) };
    }
  }
}
