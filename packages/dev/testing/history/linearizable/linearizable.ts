import { DEFAULT_TOLERANCE_MS, formatName, formatOps, formatTime } from "../check-types-and-reporter.ts";
import type { HistoryEvent, Operation } from "../event-types.ts";
import { type History, readHistory } from "../history.ts";
import { type SearchFailure, searchForLinearization } from "./backtracking-search.ts";
import { findCapacity, type LockModel, listSearchItems } from "./candidate-state.ts";
import { StepBudget } from "./step-budget.ts";

/** Options for {@link linearizable}. */
export interface LinearizableOptions {
  /** Maximum search steps before the result is `undecided`. Default: 1,000,000. */
  readonly maxSteps?: number;
  /**
   * How long, in milliseconds, an unsuccessful call may leave behind a queue entry or lease that explains other
   * rejections. Default: forever.
   */
  readonly lingerMs?: number;
}

/** The result of {@link linearizable}. */
export type Linearizability =
  | { readonly verdict: "linearizable" | "undecided"; readonly steps: number }
  | {
      readonly verdict: "not linearizable";
      readonly steps: number;
      readonly name: string;
      /** The time of the first event that can't be explained. */
      readonly at: number;
      /** The operation that cannot be explained, and those that conflict with it. */
      readonly ops: readonly Operation[];
      readonly text: string;
    };

/**
 * Checks whether the clients' observations match a lock that runs operations one at a time, each at some point between
 * its call and response. Doesn't need server states.
 *
 * A lease without a confirmed release may end at any time after its holder could no longer rely on it. A call with the
 * outcome `unknown` may have been granted. A non-waiting call may be rejected if its weight doesn't fit or another
 * client is waiting. Each lock is checked independently. Rejected calls for multiple locks are ignored, since any of
 * the locks could be the cause.
 *
 * Runs in time linear in the number of events as long as rejections have an obvious cause. The worst case is
 * exponential, limited by `maxSteps`.
 */
export function linearizable(
  events: readonly HistoryEvent[],
  model: LockModel = {},
  { maxSteps = 1_000_000, lingerMs = Number.POSITIVE_INFINITY }: LinearizableOptions = {},
): Linearizability {
  const history = readHistory(events, DEFAULT_TOLERANCE_MS);
  const budget = new StepBudget(maxSteps);
  let hasUndecidedLock = false;
  let firstFailure: { name: string; stuck: SearchFailure } | undefined;
  for (const lock of history.names.values()) {
    const searchOperations = listSearchItems(lock, model, lingerMs);
    const result = searchForLinearization(searchOperations, {
      capacity: findCapacity(model, lock.asked),
      budget,
    });
    if (result === "undecided") hasUndecidedLock = true;
    else if (result !== "linearizable" && (!firstFailure || result.item.due < firstFailure.stuck.item.due))
      firstFailure = { name: lock.name, stuck: result };
  }
  const steps = budget.spent;
  if (firstFailure)
    return {
      verdict: "not linearizable",
      steps,
      ...describeFailure(history, firstFailure.name, firstFailure.stuck),
    };
  return { verdict: hasUndecidedLock ? "undecided" : "linearizable", steps };
}

function describeFailure(history: History, name: string, { item, blockers }: SearchFailure) {
  const { record, kind } = item;
  const at = history.events[item.due]?.at ?? history.lastAt;
  const blockingOps = blockers.map(({ record: { op } }) => op);
  const periodText = `at any moment from ${formatTime(record.invoked.at)} until ${formatTime(at)}`;
  const opLabel = formatOps(history, [record.op]);
  const text =
    kind === "refusal"
      ? `${opLabel} was denied ${formatName(name)}, though it was available ${periodText} and no client was waiting`
      : `${opLabel} cannot have been granted ${formatName(name)} ${periodText}` +
        (blockingOps.length > 0 ? `: ${formatOps(history, blockingOps)} held it` : "");
  return { name, at, ops: [record.op, ...blockingOps], text };
}
