import { checkEachLock, type HistoryCheck, type ResolvedCheckOptions } from "../check-types-and-reporter.ts";
import type { Operation, ServerState } from "../event-types.ts";
import type { History } from "../history.ts";
import type { OperationRecord } from "../operation-record.ts";

/**
 * Checks that a failed or released operation soon disappears from the server. The deadline for removing a failed
 * operation's lease and queue entry depends on the history:
 *
 * - Normally, it's `graceMs` after the last fault.
 * - If the history records all faults, it's `promptMs` after the operation failed. If a client or server fault
 *   interferes, the deadline moves to soon after that fault.
 */
export const leftoverStateCheck: HistoryCheck = checkEachLock(
  ({ history, name, states, serverHolds }, checkOptions, report) => {
    const { operations, faults, lastAt } = history;
    const removalDeadlines = new Map<OperationRecord, RemovalDeadline | undefined>();
    const reportedOps = new Set<string>();
    states.forEach(({ at, holders, queue }, i) => {
      const nextStateAt = states[i + 1]?.at ?? lastAt;
      const checkHolderOrWaiter = (op: string, until: number, actionText: string) => {
        const opRecord = operations.get(op);
        if (!opRecord || reportedOps.has(op)) return;
        if (!removalDeadlines.has(opRecord))
          removalDeadlines.set(opRecord, findRemovalDeadline(history, opRecord, checkOptions));
        const removalDeadline = removalDeadlines.get(opRecord);
        if (
          !removalDeadline ||
          until <= removalDeadline.deadline ||
          faults.exclusion.overlap(opRecord.invoked.at, at)
        )
          return;
        // The server may forget a released operation after `remembered` later grants. Count those grants from when the
        // server ended the lease, which may be long before the client got the response.
        const endedAt = Math.min(removalDeadline.at, ...serverHolds.of(op).map(({ to }) => to));
        const { remembered = Number.POSITIVE_INFINITY } = checkOptions;
        if (opRecord.released && serverHolds.countEndedBetween(endedAt, at) >= remembered) return;
        if (opRecord.ended?.turnedAway && !wasCreatedByOwnRequest(states, op, opRecord.ended.at)) return;
        reportedOps.add(op);
        report`${Math.max(at, removalDeadline.deadline)}: ${{ op }} ${removalDeadline.outcomeText} at ${{ at: removalDeadline.at }}, but still ${actionText} ${{ name }} until ${{ at: until }}`;
      };
      for (const { op, until } of holders) checkHolderOrWaiter(op, Math.min(until, nextStateAt), "holds");
      for (const { op } of queue) {
        const entryExpiry = checkOptions.placesEnd ? findQueueEntryExpiry(operations.get(op)) : nextStateAt;
        checkHolderOrWaiter(op, Math.min(nextStateAt, entryExpiry), "waits for");
      }
    });
  },
);

/** The server's clock may be slower by this factor. */
const SLOW_CLOCK_FACTOR = 1.02;

/** Returns when a finished call's queue entry expires. The server may still store the entry after that. */
function findQueueEntryExpiry(opRecord: OperationRecord | undefined): number {
  const waitMs = opRecord?.invoked.waitMs;
  return opRecord?.ended && waitMs !== undefined
    ? opRecord.ended.at + waitMs * SLOW_CLOCK_FACTOR
    : Number.POSITIVE_INFINITY;
}

interface RemovalDeadline {
  readonly at: number;
  readonly outcomeText: string;
  readonly deadline: number;
}

function findRemovalDeadline(
  history: History,
  opRecord: OperationRecord,
  checkOptions: ResolvedCheckOptions,
): RemovalDeadline | undefined {
  const { ended, granted, released, handed } = opRecord;
  const client = handed?.to ?? opRecord.client;
  if (ended && !granted) {
    const outcomeText = `ended with the outcome ${ended.type}`;
    return { at: ended.at, outcomeText, deadline: cleanupDeadline(history, client, ended.at, checkOptions) };
  }
  // A release has a deadline only if the history records all faults, because a fault could have dropped the request.
  if (!released || checkOptions.promptMs === undefined) return undefined;
  const outcomeText = `finished releasing (outcome: ${released.outcome})`;
  const deadline =
    released.outcome === "released"
      ? released.at
      : cleanupDeadline(history, client, released.at, checkOptions);
  return { at: released.at, outcomeText, deadline };
}

/**
 * Whether the operation had a lease or queue entry when its call ended. Returns false if a network duplicate created
 * it, because the client doesn't know about duplicates. A duplicate can run while the original request's rejection is
 * still on its way to the client.
 */
function wasCreatedByOwnRequest(
  serverStates: readonly ServerState[],
  op: Operation,
  endedAt: number,
): boolean {
  const earlierStates = serverStates.filter(({ at }) => at <= endedAt);
  const lacksOperation = ({ holders, queue, aside = [] }: ServerState) =>
    [...holders, ...queue, ...aside].every((holderOrWaiter) => holderOrWaiter.op !== op);
  const firstStateWithOp = earlierStates[earlierStates.findLastIndex(lacksOperation) + 1];
  return firstStateWithOp !== undefined && !firstStateWithOp.byDuplicate;
}

function cleanupDeadline(
  { quietAt, faults }: History,
  client: string,
  endedAt: number,
  { graceMs = Number.POSITIVE_INFINITY, promptMs, aftermathMs = 0 }: ResolvedCheckOptions,
): number {
  if (promptMs === undefined)
    return quietAt === undefined ? Number.POSITIVE_INFINITY : Math.max(quietAt, endedAt) + graceMs;
  // Include faults from just before the call ended, because that's when it sent its last requests.
  const sentAt = endedAt - promptMs;
  const clientFaults = faults.affectingClient(client);
  if (!clientFaults.overlap(sentAt, endedAt + promptMs)) {
    // Cleanup may have to wait for an earlier request whose response was lost.
    const lastFaultAt = clientFaults.latestEndAt(endedAt);
    return (Number.isNaN(lastFaultAt) ? endedAt : Math.max(endedAt, lastFaultAt + aftermathMs)) + promptMs;
  }
  // A fault may have disrupted cleanup, so allow extra time after the faults stop. The client may still be waiting for
  // a response that was lost. After many retries, it also backs off for a long time before the next one.
  const faultFreeAt = Math.max(faults.faultFreeFrom(client, sentAt, 2 * aftermathMs + promptMs), endedAt);
  return faultFreeAt + Math.min(faultFreeAt - endedAt, aftermathMs) + aftermathMs + promptMs;
}

/** After all operations have ended and all TTLs have passed, the server stores nothing. */
export const leakedKeysCheck: HistoryCheck = ({ end }, _, report) => {
  if (end && end.keys !== 0)
    report`${end.at}: the server still has ${end.keys} keys after everything ended and expired`;
};
