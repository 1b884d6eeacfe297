import {
  type CheckOptions,
  createReporter,
  DEFAULT_TOLERANCE_MS,
  type HistoryCheck,
  type Violation,
} from "../check-types-and-reporter.ts";
import type { HistoryEvent } from "../event-types.ts";
import { readHistory } from "../history.ts";
import { canceledAttemptsCheck, once } from "./at-most-once.ts";
import { availabilityCheck, outagesCheck } from "./availability.ts";
import { deadClientsCheck, finalPollCheck } from "./dead-clients.ts";
import { fencedWritesCheck, fencesCheck } from "./fencing-tokens.ts";
import {
  capacityCheck,
  clientMatchesServerCheck,
  leaseDurationCheck,
  leaseRepliesCheck,
  lossDetectionCheck,
} from "./lease-validity.ts";
import { leakedKeysCheck, leftoverStateCheck } from "./leftover-state.ts";
import { idleLockCheck, livenessCheck } from "./liveness.ts";
import { exclusionCheck, renewalCheck } from "./mutual-exclusion.ts";
import { overtakingCheck, queueOrderCheck } from "./queue-order.ts";
import {
  atomicHandoverCheck,
  claimWindowCheck,
  grantNotificationCheck,
  queueEntriesCheck,
} from "./reservations-and-handover.ts";
import { fullTtlCheck, lockDelayCheck, reportedLeaseStateCheck } from "./ttl-and-lock-delay.ts";
import { rejectionsCheck } from "./unjustified-rejections.ts";
import { upgradeDowngradeCheck } from "./upgrades-and-downgrades.ts";

/** Time never goes backward, and each event belongs to a call. The other checks depend on this. */
const wellFormedCheck: HistoryCheck = ({ events, operations }, _, report) => {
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
  "well-formed": wellFormedCheck,
  exclusion: exclusionCheck,
  capacity: capacityCheck,
  agreement: clientMatchesServerCheck,
  views: reportedLeaseStateCheck,
  "whole-lease": fullTtlCheck,
  "lock-delay": lockDelayCheck,
  fences: fencesCheck,
  effects: fencedWritesCheck,
  answers: leaseRepliesCheck,
  conversions: upgradeDowngradeCheck,
  queue: queueOrderCheck,
  places: queueEntriesCheck,
  overtaking: overtakingCheck,
  once,
  withdrawals: canceledAttemptsCheck,
  renewal: renewalCheck,
  claims: claimWindowCheck,
  "wake-ups": grantNotificationCheck,
  "hand-on": atomicHandoverCheck,
  successors: deadClientsCheck,
  "last-look": finalPollCheck,
  lasting: leaseDurationCheck,
  outages: outagesCheck,
  availability: availabilityCheck,
  refusals: rejectionsCheck,
  loss: lossDetectionCheck,
  leftovers: leftoverStateCheck,
  stalls: idleLockCheck,
  liveness: livenessCheck,
  leaks: leakedKeysCheck,
} satisfies Record<string, HistoryCheck>;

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
    const check = (CHECKS_BY_NAME as Record<string, HistoryCheck>)[checkName];
    if (!check)
      throw new RangeError(`unknown check ${JSON.stringify(checkName)}; the checks are ${CHECKS.join(", ")}`);
    check(history, checkOptions, createReporter(history, checkName, violations));
  }
  return violations.sort((a, b) => a.at - b.at);
}
