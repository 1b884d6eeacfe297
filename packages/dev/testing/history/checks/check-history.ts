import {
  type Check,
  type CheckOptions,
  createReporter,
  DEFAULT_TOLERANCE_MS,
  type Violation,
} from "../check.ts";
import type { HistoryEvent } from "../events.ts";
import { readHistory } from "../history.ts";
import { once, withdrawals } from "./at-most-once.ts";
import { availability, outages } from "./availability.ts";
import { conversions } from "./conversions.ts";
import { finalPoll, successors } from "./dead-clients.ts";
import { exclusion, renewal } from "./exclusion.ts";
import { effects, fences } from "./fences.ts";
import { capacity, leaseDuration, leaseReplies, lossDetection, serverAgreement } from "./leases.ts";
import { leaks, leftovers } from "./leftover-state.ts";
import { liveness, stalls } from "./liveness.ts";
import { overtaking, queue } from "./queue.ts";
import { rejections } from "./rejections.ts";
import { fullTtl, leaseViews, lockDelay } from "./requested-options.ts";
import { atomicHandover, claims, queueEntries, wakeUps } from "./waiting.ts";

/** Time never goes backward, and each event belongs to a call. The other checks depend on this. */
const wellFormed: Check = ({ events, operations }, _, report) => {
  let lastAt = Number.NEGATIVE_INFINITY;
  for (const [index, event] of events.entries()) {
    const besides = "op" in event ? [event.op] : [];
    const reportInvalid = (text: string) => report`${event.at}: invalid history: ${text}${{ besides }}`;
    if (!(event.at >= lastAt)) reportInvalid(`"${event.type}" at ${event.at} comes after ${lastAt}`);
    else lastAt = event.at;
    if (!("op" in event)) continue;

    const record = operations.get(event.op);
    if (!record || record.invoked.index > index)
      reportInvalid(`op ${event.op} has the event "${event.type}" but was not invoked first`);
    else if (event.type === "invoked" && record.invoked.index !== index)
      reportInvalid(`op ${event.op} was invoked twice`);
    else if (event.type === "granted" && ![0, record.names.length].includes(event.fences.length))
      reportInvalid(
        `op ${event.op} has ${event.fences.length} fencing tokens for ${record.names.length} locks`,
      );
  }
};

const CHECKS_BY_NAME = {
  "well-formed": wellFormed,
  exclusion,
  capacity,
  agreement: serverAgreement,
  views: leaseViews,
  "whole-lease": fullTtl,
  "lock-delay": lockDelay,
  fences,
  effects,
  answers: leaseReplies,
  conversions,
  queue,
  places: queueEntries,
  overtaking,
  once,
  withdrawals,
  renewal,
  claims,
  "wake-ups": wakeUps,
  "hand-on": atomicHandover,
  successors,
  "last-look": finalPoll,
  lasting: leaseDuration,
  outages,
  availability,
  refusals: rejections,
  loss: lossDetection,
  leftovers,
  stalls,
  liveness,
  leaks,
} satisfies Record<string, Check>;

/** The names of all checks. */
export const CHECKS: readonly string[] = Object.keys(CHECKS_BY_NAME);

/**
 * Returns the violations in a lock's history, or an empty array if there are none.
 *
 * @param events in chronological order.
 * @throws RangeError for an unknown check.
 */
export function checkHistory(events: readonly HistoryEvent[], options: CheckOptions = {}): Violation[] {
  const { checks = CHECKS, toleranceMs = DEFAULT_TOLERANCE_MS, ...rest } = options;
  const history = readHistory(events, toleranceMs);
  const checkOptions = { ...rest, toleranceMs };
  const violations: Violation[] = [];
  for (const checkName of checks) {
    const check = (CHECKS_BY_NAME as Record<string, Check>)[checkName];
    if (!check)
      throw new RangeError(`unknown check ${JSON.stringify(checkName)}; the checks are ${CHECKS.join(", ")}`);
    check(history, checkOptions, createReporter(history, checkName, violations));
  }
  return violations.sort((a, b) => a.at - b.at);
}
