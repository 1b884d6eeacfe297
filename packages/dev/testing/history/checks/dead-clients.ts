import { type HistoryCheck, perLock, type ResolvedCheckOptions } from "../check-types-and-reporter.ts";
import type { ServerState } from "../event-types.ts";
import type { LockHistory } from "../history.ts";
import type { OperationRecord } from "../operation-record.ts";
import { availableAt } from "../server-hold-periods.ts";

/**
 * Checks that dead clients don't block the lock for long. If the holders die together with any number of waiters at the
 * front of the queue, a live client must acquire the lock within two claim windows after the leases expire. If multiple
 * clients died, that deadline is extended by one `ttlMs`.
 */
export const successorsCheck: HistoryCheck = perLock((lock, checkOptions, report) => {
  const { history, name, serverHolds } = lock;
  const { skipsDead, promptMs, aftermathMs = 0 } = checkOptions;
  if (!skipsDead || promptMs === undefined) return;
  const { faults, operations, lastAt } = history;
  for (const deathFault of faults.all) {
    if (deathFault.breaks !== "client" || deathFault.until !== Number.POSITIVE_INFINITY) continue;
    // Look at the server state `promptMs` after the client died, when its last requests have arrived.
    const at = deathFault.at + promptMs;
    const successor = successorAt(lock, at, checkOptions);
    if (!successor) continue;
    const { waiter, deadCalls, endsAt, deadline } = successor;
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

function successorAt(
  lock: LockHistory,
  at: number,
  { promptMs = 0, claimMs: defaultClaimMs = 0 }: ResolvedCheckOptions,
) {
  const state = lock.stateAt(at);
  const toRecords = (entries: readonly { op: string }[]) =>
    entries.flatMap(({ op }) => lock.history.operations.get(op) ?? []);
  const isAlive = ({ client }: OperationRecord) => !isDead(lock, client, at);
  const leases = state?.holders.filter(({ until }) => until > at) ?? [];
  const queue = toRecords(state?.queue ?? []);
  const waiter = queue.find(isAlive);
  if (!state || !waiter || leases.length === 0 || toRecords(leases).some(isAlive)) return undefined;
  // This client isn't really waiting. It already acquired the lock, and a late duplicate request created its queue
  // entry.
  if (waiter.granted && waiter.granted.at <= at) return undefined;

  const deadCalls = [...toRecords(leases), ...queue.slice(0, queue.indexOf(waiter))];
  const longestOption = (option: "claimMs" | "ttlMs" | "lockDelayMs", fallback = 0) =>
    Math.max(...[waiter, ...deadCalls].map(({ invoked }) => invoked[option] ?? fallback));
  const endsAt = Math.max(state.closedUntil ?? at, ...leases.map(({ until }) => until));
  const hasMultipleDeadClients = new Set(deadCalls.map(({ client }) => client)).size > 1;
  const claimWindowMs = longestOption("claimMs", defaultClaimMs) + longestOption("lockDelayMs");
  const deadline =
    endsAt +
    longestOption("lockDelayMs") +
    2 * claimWindowMs +
    (hasMultipleDeadClients ? longestOption("ttlMs") : 0) +
    promptMs;
  return { waiter, deadCalls, endsAt, deadline };
}

function isDead({ history }: LockHistory, client: string, at: number): boolean {
  return history.faults.downtime(client).latestEndAt(at) === Number.POSITIVE_INFINITY;
}

/** Checks that a missed notification alone never causes a timeout. A waiter must poll once more before giving up. */
export const finalPollCheck: HistoryCheck = perLock(
  (lock, { promptMs, travelMs, aftermathMs = 0 }, report) => {
    if (promptMs === undefined || travelMs === undefined) return;
    const { history, name } = lock;
    for (const record of lock.asked) {
      const { op, invoked, ended, names } = record;
      const { waitMs = 0, ttlMs = promptMs } = invoked;
      if (ended?.type !== "failed" || ended.turnedAway || names.length > 1) continue;
      if (Math.min(waitMs, ttlMs) < promptMs) continue;
      const from = ended.at - travelMs;
      const state = lock.stateAt(from);
      if (!state || state !== lock.stateAt(ended.at) || !isAvailableTo(state, record, from, ended.at))
        continue;
      const faults = history.faults.during(record, from - aftermathMs, ended.at);
      if (faults.some(({ only }) => only !== "notifications")) continue;
      report`${ended.at}: ${{ op }} timed out at ${{ at: ended.at }}, though ${{ name }} had been available to it since at least ${{ at: from }}`;
    }
  },
);

/** Whether, for the whole period, the lock was reserved for the waiter or free with nobody ahead. */
function isAvailableTo(
  state: ServerState,
  { op, weight }: OperationRecord,
  from: number,
  to: number,
): boolean {
  if (state.holders.some((holder) => holder.op === op && holder.until > to)) return true;
  return state.queue[0]?.op === op && availableAt(state, weight) <= from;
}
