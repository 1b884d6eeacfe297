import { checkEachLock, type HistoryCheck } from "../check-types-and-reporter.ts";
import type { ServerState } from "../event-types.ts";
import type { History } from "../history.ts";
import type { OperationRecord } from "../operation-record.ts";
import { availableAt } from "../server-hold-periods.ts";

/**
 * Without faults, a non-waiting call is rejected only if someone blocks it. A lease that the same client already
 * released doesn't count, even if the release is still in flight.
 */
export const rejectionsCheck: HistoryCheck = checkEachLock((lock, { promptMs, aftermathMs = 0 }, report) => {
  if (promptMs === undefined) return;
  const { history, name, states } = lock;
  for (const opRecord of lock.asked) {
    const { op, client, invoked, ended, waits, names } = opRecord;
    if (waits || names.length > 1 || ended?.type !== "failed") continue;
    const initialState = lock.stateAt(invoked.at);
    if (!initialState || isBlocked(history, initialState, opRecord)) continue;
    const laterStates = states.filter(({ at }) => at > invoked.at && at <= ended.at);
    if (laterStates.some((serverState) => isBlocked(history, serverState, opRecord))) continue;
    if (history.faults.wasAffected(client, invoked.at - promptMs, ended.at, aftermathMs)) continue;
    report`${ended.at}: ${{ op }} was denied ${{ name }} at ${{ at: ended.at }}, with no other holders or waiters`;
  }
});

function isBlocked({ operations }: History, serverState: ServerState, rejectedOp: OperationRecord): boolean {
  const blockingHolders = serverState.holders.filter(({ op }) => {
    const { client, released, lost, handed } = operations.get(op) ?? {};
    return (
      client !== rejectedOp.client || !released || released.index > rejectedOp.invoked.index || lost || handed
    );
  });
  const checkedAt = Math.max(serverState.at, rejectedOp.invoked.at);
  return (
    serverState.queue.length > 0 ||
    availableAt({ ...serverState, holders: blockingHolders }, rejectedOp.weight) > checkedAt
  );
}
