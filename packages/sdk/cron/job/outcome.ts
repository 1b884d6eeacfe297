import type { Ending } from "../../runs/attempt/plan.ts";
import { MINUTE_MS } from "../../runs/check.ts";
import { decodeResult } from "../../runs/results/result.ts";
import type { ParsedRun } from "./parse-run.ts";

interface Named {
  readonly job: string;
  readonly occurrence: string;
}

/** The outcome of a delivery. A duplicate is an outcome, not an error. */
export type Outcome<T> = Named &
  (
    | /** The function ran, and succeeded. */ {
        readonly outcome: "ran";
        readonly result: T;
        readonly attempt: number;
        readonly fence: number;
        /** False: the success is not stored, so another delivery may run it again. */
        readonly recorded: boolean;
        /** False: the result is too long or not JSON, so later deliveries learn of the success only. */
        readonly remembered: boolean;
        readonly startedAt: Date;
        readonly durationMs: number;
        /** Set if this call fits no time of `schedule`: how long after the latest one it came. */
        readonly lateMs?: number;
      }
    | /** An earlier delivery succeeded. `result` is its result, as a copy, if `remembered`. */ {
        readonly outcome: "skipped";
        readonly why: "succeeded";
        readonly result: T | undefined;
        readonly remembered: boolean;
        readonly attempt: number;
        /** By the server's clock. */
        readonly endedAt: Date;
        /**
         * Set if this call fits no time of `schedule`, and is not a repetition of the call that succeeded: how long
         * after that time it came. Its work may be left undone, so `answerFor` and `requireDone` report an error.
         */
        readonly lateMs?: number;
      }
    | /** `running`: this occurrence runs elsewhere. `overlap`: another one runs. `too-soon`: see `lockAtLeastForMs`. */ {
        readonly outcome: "skipped";
        readonly why: "running" | "overlap" | "too-soon";
        /**
         * When to deliver it again. For `running`: when that run must have ended. For `overlap` and `too-soon`: when it
         * can start, after the others that were refused before it.
         */
        readonly retryAfterMs?: number;
      }
    | /** It ran elsewhere, and succeeded while this call waited. */ {
        readonly outcome: "waited";
        readonly result: T | undefined;
        readonly remembered: boolean;
        readonly attempt: number;
      }
    | /** The function threw; only with `throwOnFailure: false`. */ {
        readonly outcome: "failed";
        readonly error: unknown;
        readonly attempt: number;
        /** `Infinity` without a limit. */
        readonly attemptsLeft: number;
      }
    | /** Every attempt failed. `error` is the error that this call caught, or the text of an earlier one. */ {
        readonly outcome: "gave-up";
        readonly attempts: number;
        readonly error: unknown;
      }
  );

type WithoutNames<T> = T extends unknown ? Omit<T, "job" | "occurrence"> : never;

/** A call within this time of a success repeats it, however late both are. Machines fire one crontab together. */
const REPETITION_MS = 15 * MINUTE_MS;

/** @throws The error of a failed attempt, with `throwOnFailure`. */
export function toOutcome<T>(ending: Ending<T>, run: ParsedRun, wallMs: number): WithoutNames<Outcome<T>> {
  const { throwOnFailure, lateMs } = run;
  switch (ending.state) {
    case "ran": {
      const { result, attempt, fence, recorded, refusal, startedAt, durationMs } = ending;
      const remembered = refusal === undefined;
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
      const { remembered, attempt, endedAt, waited } = ending;
      const result = decodeResult(ending.result, ending.resultTypes) as T | undefined;
      if (waited) return { outcome: "waited", result, remembered, attempt };
      // A call that fits no time but has an occurrence of its own can only have met its own success.
      const isRepetition =
        run.occurrence.scheduledAt === undefined || Math.abs(wallMs - endedAt) < REPETITION_MS;
      return {
        outcome: "skipped",
        why: "succeeded",
        result,
        remembered,
        attempt,
        endedAt: new Date(endedAt),
        ...(lateMs !== undefined && !isRepetition && { lateMs }),
      };
    }
    case "failed": {
      const { error, attempt, attemptsLeft } = ending;
      if (throwOnFailure) throw error;
      if (attemptsLeft === 0) return { outcome: "gave-up", attempts: attempt, error };
      return { outcome: "failed", error, attempt, attemptsLeft };
    }
    case "exhausted":
      return { outcome: "gave-up", attempts: ending.attempts, error: ending.error ?? undefined };
    case "too-soon":
    case "running":
    case "busy": {
      const { state, retryAfterMs } = ending;
      const why = state === "busy" ? "overlap" : state;
      return { outcome: "skipped", why, ...(retryAfterMs !== undefined && { retryAfterMs }) };
    }
  }
}
