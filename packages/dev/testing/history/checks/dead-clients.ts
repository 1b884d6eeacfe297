import { checkEachLock, type HistoryCheck, type ResolvedCheckOptions } from "../check-types-and-reporter.ts";
import type { ServerState } from "../event-types.ts";
import type { LockHistory } from "../history.ts";
import type { OperationRecord } from "../operation-record.ts";
import { availableAt } from "../server-hold-periods.ts";

/**
 * Checks that dead clients don't block the lock for long. If the holders die together with any number of waiters at the
 * front of the queue, a live client must acquire the lock within two claim windows after the leases expire. If multiple
 * clients died, that deadline is extended by one `ttlMs`.
 */
export const deadClientsCheck: HistoryCheck = checkEachLock((lock, checkOptions, report) => {
  const { history, name, serverHolds } = lock;
  const { skipsDead, promptMs, aftermathMs = 0 } = checkOptions;
  if (!skipsDead || promptMs === undefined) return;
  const { faults, operations, lastAt } = history;
  for (const deathFault of faults.all) {
    if (deathFault.breaks !== "client" || deathFault.until !== Number.POSITIVE_INFINITY) continue;
    // Look at the server state `promptMs` after the client died, when its last requests have arrived.
    const at = deathFault.at + promptMs;
    const liveWaiterDeadline = findLiveWaiterDeadline(lock, at, checkOptions);
    if (!liveWaiterDeadline) continue;
    const { waiter, deadCalls, endsAt, deadline } = liveWaiterDeadline;
    if (deadline > lastAt || (waiter.ended && waiter.ended.at <= deadline)) continue;
    const hadFault = ({ client }: OperationRecord) =>
      faults.all.some(
        (fault) =>
          fault.client === client && fault.until !== Number.POSITIVE_INFINITY && fault.at > at - aftermathMs,
      );
    if (deadCalls.some(hadFault) || faults.wasAffected(waiter.client, deathFault.at, deadline, aftermathMs))
      continue;
    if (faults.missingMessages(waiter.client).overlap(deathFault.at, deadline)) continue;
    const nextLiveHold = serverHolds.all.find(
      ({ op, from }) => from > at && !isDead(lock, operations.get(op)?.client ?? "", at),
    );
    if (nextLiveHold && nextLiveHold.from <= deadline) continue;
    report`${deadline}: dead clients' leases on ${{ name }} ended at ${{ at: endsAt }}, but ${{ op: waiter.op }} was still waiting behind ${deadCalls.length} calls from dead clients at ${{ at: deadline }}`;
  }
});

function findLiveWaiterDeadline(
  lock: LockHistory,
  timestamp: number,
  { promptMs = 0, claimMs: defaultClaimMs = 0 }: ResolvedCheckOptions,
) {
  const serverState = lock.stateAt(timestamp);
  const toOpRecords = (holdersOrWaiters: readonly { op: string }[]) =>
    holdersOrWaiters.flatMap(({ op }) => lock.history.operations.get(op) ?? []);
  const isAlive = ({ client }: OperationRecord) => !isDead(lock, client, timestamp);
  const leases = serverState?.holders.filter(({ until }) => until > timestamp) ?? [];
  const queue = toOpRecords(serverState?.queue ?? []);
  const waiter = queue.find(isAlive);
  if (!serverState || !waiter || leases.length === 0 || toOpRecords(leases).some(isAlive)) return undefined;
  // This client isn't really waiting. It already acquired the lock, and a late duplicate request created its queue
  // entry.
  if (waiter.granted && waiter.granted.at <= timestamp) return undefined;

  const deadCalls = [...toOpRecords(leases), ...queue.slice(0, queue.indexOf(waiter))];
  const maxOptionMs = (option: "claimMs" | "ttlMs" | "lockDelayMs", fallback = 0) =>
    Math.max(...[waiter, ...deadCalls].map(({ invoked }) => invoked[option] ?? fallback));
  const endsAt = Math.max(serverState.closedUntil ?? timestamp, ...leases.map(({ until }) => until));
  const hasMultipleDeadClients = new Set(deadCalls.map(({ client }) => client)).size > 1;
  const claimWindowMs = maxOptionMs("claimMs", defaultClaimMs) + maxOptionMs("lockDelayMs");
  const deadline =
    endsAt +
    maxOptionMs("lockDelayMs") +
    2 * claimWindowMs +
    (hasMultipleDeadClients ? maxOptionMs("ttlMs") : 0) +
    promptMs;
  return { waiter, deadCalls, endsAt, deadline };
}

function isDead({ history }: LockHistory, client: string, timestamp: number): boolean {
  return history.faults.downtime(client).latestEndAt(timestamp) === Number.POSITIVE_INFINITY;
}

/** Checks that a missed notification alone never causes a timeout. A waiter must poll once more before giving up. */
export const finalPollCheck: HistoryCheck = checkEachLock(
  (lock, { promptMs, travelMs, aftermathMs = 0 }, report) => {
    if (promptMs === undefined || travelMs === undefined) return;
    const { history, name } = lock;
    for (const opRecord of lock.asked) {
      const { op, invoked, ended, names } = opRecord;
      const { waitMs = 0, ttlMs = promptMs } = invoked;
      if (ended?.type !== "failed" || ended.turnedAway || names.length > 1) continue;
      if (Math.min(waitMs, ttlMs) < promptMs) continue;
      const availableSince = ended.at - travelMs;
      const serverState = lock.stateAt(availableSince);
      if (
        !serverState ||
        serverState !== lock.stateAt(ended.at) ||
        !isAvailableTo(serverState, opRecord, availableSince, ended.at)
      )
        continue;
      const faults = history.faults.during(opRecord, availableSince - aftermathMs, ended.at);
      if (faults.some(({ only }) => only !== "notifications")) continue;
      report`${ended.at}: ${{ op }} timed out at ${{ at: ended.at }}, though ${{ name }} had been available to it since at least ${{ at: availableSince }}`;
    }
  },
);

/** Whether, for the whole period, the lock was reserved for the waiter or free with nobody ahead. */
function isAvailableTo(
  serverState: ServerState,
  { op, weight }: OperationRecord,
  periodStart: number,
  periodEnd: number,
): boolean {
  if (serverState.holders.some((holder) => holder.op === op && holder.until > periodEnd)) return true;
  return serverState.queue[0]?.op === op && availableAt(serverState, weight) <= periodStart;
}
