import type { TaskPlan } from "../../runs/attempt/task-plan.ts";
import { HOUR_MS } from "../../runs/limits-and-validation.ts";

// The store's retry delays assume that every run takes its whole time limit. With the default limit, a scheduler would
// then wait a day to retry, so these functions assume the expected run time instead.

/** `storeDelayMs` is a known delay, plus the time limit for each run that goes first. */
export function delayUntilTurn({ params, expectedRunMs }: TaskPlan, storeDelayMs: number): number {
  const runsAhead = Math.floor(storeDelayMs / params.lockAtMostForMs);
  return runsAhead * expectedRunMs + (storeDelayMs % params.lockAtMostForMs);
}

/** The running attempt may have a different time limit from this call's. */
export function delayUntilRunEnds({ params, expectedRunMs }: TaskPlan, untilDeadlineMs: number): number {
  const untilExpectedEndMs = untilDeadlineMs - (params.lockAtMostForMs - expectedRunMs);
  const delayMs = untilExpectedEndMs > 0 ? untilExpectedEndMs : Math.max(untilDeadlineMs, 0);
  return Math.min(delayMs, Math.max(expectedRunMs, HOUR_MS));
}
