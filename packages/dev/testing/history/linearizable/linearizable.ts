import { DEFAULT_TOLERANCE_MS, nameWords, opsWords, timeWords } from "../check.ts";
import type { HistoryEvent, Operation } from "../events.ts";
import { type History, readHistory } from "../history.ts";
import { Budget } from "./budget.ts";
import { findCapacity, type LockModel, listItems } from "./configuration.ts";
import { type Stuck, search } from "./search.ts";

/** Options of {@link linearizable}. */
export interface LinearizableOptions {
  /** Longest search, after which the result is `undecided`. Default: 1,000,000. */
  readonly maxSteps?: number;
  /**
   * For how many milliseconds a call that ended without a lease may leave a queue entry or a lease behind, which
   * explains refusals of others. Default: forever.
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
      /** The first event that cannot be explained. */
      readonly at: number;
      /** The operation that cannot be explained, and those that conflict with it. */
      readonly ops: readonly Operation[];
      readonly text: string;
    };

/**
 * Checks whether a lock that executes one operation at a time, each at a moment between its call and its answer,
 * explains what the clients saw. Needs no server states.
 *
 * A lease without a confirmed release may end at any time after its holder could no longer rely on it. A call with the
 * outcome `unknown` may have been granted. A call that does not wait may be refused if the weight does not fit or
 * another client waits. Each name is checked on its own. A refusal of several names is ignored, since any of them may
 * have been the reason.
 *
 * The time is linear in the number of events as long as refusals have an obvious reason. The worst case is exponential,
 * limited by `maxSteps`.
 */
export function linearizable(
  events: readonly HistoryEvent[],
  model: LockModel = {},
  { maxSteps = 1_000_000, lingerMs = Number.POSITIVE_INFINITY }: LinearizableOptions = {},
): Linearizability {
  const history = readHistory(events, DEFAULT_TOLERANCE_MS);
  const budget = new Budget(maxSteps);
  let undecided = false;
  let first: { name: string; stuck: Stuck } | undefined;
  for (const name of history.names.values()) {
    const items = listItems(name, model, lingerMs);
    const found = search(items, { capacity: findCapacity(model, name.asked), budget });
    if (found === "undecided") undecided = true;
    else if (found !== "linearizable" && (!first || found.item.due < first.stuck.item.due))
      first = { name: name.name, stuck: found };
  }
  const steps = budget.spent;
  if (first) return { verdict: "not linearizable", steps, ...witness(history, first.name, first.stuck) };
  return { verdict: undecided ? "undecided" : "linearizable", steps };
}

function witness(history: History, name: string, { item, inTheWay }: Stuck) {
  const { record, kind } = item;
  const at = history.events[item.due]?.at ?? history.lastAt;
  const others = inTheWay.map(({ record: { op } }) => op);
  const between = `at any moment from ${timeWords(record.invoked.at)} until ${timeWords(at)}`;
  const who = opsWords(history, [record.op]);
  const text =
    kind === "refusal"
      ? `${who} was refused ${nameWords(name)}, though it was available ${between} and no client waited`
      : `${who} cannot have been granted ${nameWords(name)} ${between}` +
        (others.length > 0 ? `: ${opsWords(history, others)} held it` : "");
  return { name, at, ops: [record.op, ...others], text };
}
