import { type Check, type CheckOptions, DEFAULT_TOLERANCE_MS, reporter, type Violation } from "../check.ts";
import type { HistoryEvent } from "../events.ts";
import { readHistory } from "../history.ts";
import { once, withdrawals } from "./at-most-once.ts";
import { availability, outages } from "./availability.ts";
import { conversions } from "./conversions.ts";
import { lastLook, successors } from "./dead-clients.ts";
import { exclusion, renewal } from "./exclusion.ts";
import { effects, fences } from "./fences.ts";
import { agreement, answers, capacity, lasting, loss } from "./leases.ts";
import { leaks, leftovers } from "./leftover-state.ts";
import { liveness, stalls } from "./liveness.ts";
import { overtaking, queue } from "./queue.ts";
import { refusals } from "./rejections.ts";
import { lockDelay, views, wholeLease } from "./requested-options.ts";
import { claims, handOn, places, wakeUps } from "./waiting.ts";

/** Time never goes backward, and each event belongs to a call. The other checks depend on this. */
const wellFormed: Check = ({ events, operations }, _, report) => {
  let last = Number.NEGATIVE_INFINITY;
  for (const [index, event] of events.entries()) {
    const besides = "op" in event ? [event.op] : [];
    const wrong = (text: string) => report`${event.at}: invalid history: ${text}${{ besides }}`;
    if (!(event.at >= last)) wrong(`"${event.type}" at ${event.at} comes after ${last}`);
    else last = event.at;
    if (!("op" in event)) continue;

    const record = operations.get(event.op);
    if (!record || record.invoked.index > index)
      wrong(`op ${event.op} has the event "${event.type}" but was not invoked first`);
    else if (event.type === "invoked" && record.invoked.index !== index)
      wrong(`op ${event.op} was invoked twice`);
    else if (event.type === "granted" && ![0, record.names.length].includes(event.fences.length))
      wrong(`op ${event.op} has ${event.fences.length} fencing tokens for ${record.names.length} locks`);
  }
};

const CHECKED = {
  "well-formed": wellFormed,
  exclusion,
  capacity,
  agreement,
  views,
  "whole-lease": wholeLease,
  "lock-delay": lockDelay,
  fences,
  effects,
  answers,
  conversions,
  queue,
  places,
  overtaking,
  once,
  withdrawals,
  renewal,
  claims,
  "wake-ups": wakeUps,
  "hand-on": handOn,
  successors,
  "last-look": lastLook,
  lasting,
  outages,
  availability,
  refusals,
  loss,
  leftovers,
  stalls,
  liveness,
  leaks,
} satisfies Record<string, Check>;

/** The names of all checks. */
export const CHECKS: readonly string[] = Object.keys(CHECKED);

/**
 * Returns the violations in a lock's history, or an empty array if there are none.
 *
 * @param events in chronological order.
 * @throws RangeError for an unknown check.
 */
export function checkHistory(events: readonly HistoryEvent[], options: CheckOptions = {}): Violation[] {
  const { checks = CHECKS, toleranceMs = DEFAULT_TOLERANCE_MS, ...rest } = options;
  const history = readHistory(events, toleranceMs);
  const measures = { ...rest, toleranceMs };
  const violations: Violation[] = [];
  for (const promise of checks) {
    const check = (CHECKED as Record<string, Check>)[promise];
    if (!check)
      throw new RangeError(`unknown check ${JSON.stringify(promise)}; the checks are ${CHECKS.join(", ")}`);
    check(history, measures, reporter(history, promise, violations));
  }
  return violations.sort((a, b) => a.at - b.at);
}
