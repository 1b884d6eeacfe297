import type { TaskPlan } from "../../../runs/attempt/task-plan.ts";
import type { RunRecord } from "../../../runs/commands/task-commands.ts";
import type { PastRun } from "../../status/period-runs.ts";

/**
 * Whether a duplicate ran and failed while this delivery waited. Without the wait, the delivery would have found that
 * run in progress, and wouldn't have retried it. An `abandoned` run doesn't count, because no other trigger may come.
 *
 * @param runsOnArrival - Compared by ID, because a server's clock can stand still or be set back.
 */
export function hasFailedSince(
  runsOnArrival: readonly RunRecord[],
  { latest, attempts }: PastRun,
  { backoff, maxCallAttempts, budget }: TaskPlan,
): boolean {
  if (latest.state !== "failed") return false;
  if (runsOnArrival.some(({ id, state }) => id === latest.id && state === "failed")) return false;
  // A crash or `close()` between a call's attempts also leaves a failure, but with retries that the call never made.
  const callAttempts = attempts.filter(({ fence }) => fence === latest.fence).length;
  return !backoff || callAttempts >= Math.min(maxCallAttempts, budget.maxCallAttempts);
}
