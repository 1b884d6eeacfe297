import { checkEachLock, formatTime, type HistoryCheck } from "../check-types-and-reporter.ts";
import type { Fault, Operation } from "../event-types.ts";
import { availableAt } from "../server-hold-periods.ts";

export const livenessCheck: HistoryCheck = (history, checkOptions, report) => {
  checkAcquiresFinish(history, checkOptions, report);
  checkWaitTimeouts(history, checkOptions, report);
};

/** After the last fault, each call ends, unless its client is dead. */
const checkAcquiresFinish: HistoryCheck = (history, { livenessMs = Number.POSITIVE_INFINITY }, report) => {
  const { quietAt, operations, faults, end, lastAt } = history;
  if (quietAt === undefined) return;
  for (const { op, client, invoked, granted, ended } of operations.values()) {
    const startedAt = Math.max(quietAt, invoked.at);
    const deadline = Math.min(startedAt + livenessMs, end?.at ?? Number.POSITIVE_INFINITY);
    const endedAt = granted?.at ?? ended?.at ?? Number.POSITIVE_INFINITY;
    if (deadline > lastAt || endedAt <= deadline || faults.downtime(client).overlap(startedAt, deadline))
      continue;
    const endText = Number.isFinite(endedAt) ? `did not end until ${formatTime(endedAt)}` : "never ended";
    report`${deadline}: ${{ op }} was invoked at ${{ at: invoked.at }} and ${endText}, though there were no faults after ${{ at: quietAt }}`;
  }
};

/** The client's clock may be slower by this factor. */
const SLOW_CLOCK_FACTOR = 1.02;

/**
 * Checks that a wait for a single lock ends after `waitMs`, provided that its requests get responses. If the client is
 * frozen when the time runs out, the wait must end as soon as the client resumes. The client may start counting
 * `waitMs` at the first response, because a Worker can't know the time before then.
 */
const checkWaitTimeouts: HistoryCheck = ({ operations, faults }, { promptMs, aftermathMs = 0 }, report) => {
  if (promptMs === undefined) return;
  for (const opRecord of operations.values()) {
    const { op, client, names, invoked, granted, ended } = opRecord;
    const endedAt = (granted ?? ended)?.at;
    if (invoked.waitMs === undefined || endedAt === undefined || names.length > 1) continue;
    const responseDeadline = invoked.at + promptMs;
    const downtime = faults.downtime(client);
    const waitDeadline = responseDeadline + invoked.waitMs * SLOW_CLOCK_FACTOR;
    if (endedAt <= waitDeadline + promptMs || downtime.overlap(endedAt - promptMs, endedAt)) continue;
    if (downtime.startsBetween(invoked.at, responseDeadline)) continue;
    if (!faults.during(opRecord, invoked.at - aftermathMs, endedAt).every(preservesWaitTimeout)) continue;
    report`${endedAt}: ${{ op }} was invoked at ${{ at: invoked.at }} with a maximum wait of ${invoked.waitMs} ms, but did not end until ${{ at: endedAt }}`;
  }
};

/**
 * Whether a wait should still end on time despite this fault. It should if requests still get responses, and if timers
 * fire on time once the client is running again.
 */
function preservesWaitTimeout({ breaks, only, clockStopped }: Fault): boolean {
  return only === "notifications" || (breaks === "client" && !clockStopped);
}

/**
 * Checks that a lock doesn't stay free while the first waiter could acquire it. After the last fault, the lock may stay
 * free for at most `idleMs`. If the history records all faults, the lock may stay free for at most `promptMs`, unless a
 * fault affects that waiter.
 */
export const idleLockCheck: HistoryCheck = (history, checkOptions, report) => {
  checkIdleAfterFaults(history, checkOptions, report);
  checkIdleWithoutFaults(history, checkOptions, report);
};

const checkIdleAfterFaults = checkEachLock(({ history, name, states }, { idleMs }, report) => {
  const { quietAt, operations, faults, lastAt } = history;
  if (quietAt === undefined || idleMs === undefined) return;
  let idlePeriod: { first: Operation; at: number } | undefined;
  states.forEach((serverState, i) => {
    const nextStateAt = states[i + 1]?.at ?? lastAt;
    const firstWaiter = serverState.queue[0] && operations.get(serverState.queue[0].op);
    const freeAt = firstWaiter
      ? Math.max(availableAt(serverState, firstWaiter.weight), quietAt)
      : Number.POSITIVE_INFINITY;
    if (!firstWaiter || freeAt >= nextStateAt) {
      idlePeriod = undefined;
      return;
    }
    if (idlePeriod?.first !== firstWaiter.op) idlePeriod = { first: firstWaiter.op, at: freeAt };
    const idleStartAt = idlePeriod.at;
    // The lock may stay free if no waiter is polling. A waiter doesn't poll if it's dead, or if it already acquired the
    // lock and its queue entry came from a late duplicate request.
    const hasLiveWaiter = serverState.queue.some(({ op }) => {
      const opRecord = operations.get(op);
      if (!opRecord || opRecord.ended || (opRecord.granted && opRecord.granted.at <= idleStartAt))
        return false;
      return !faults.downtime(opRecord.client).overlap(idleStartAt, nextStateAt);
    });
    if (!hasLiveWaiter || nextStateAt <= idleStartAt + idleMs) return;
    report`${idleStartAt + idleMs}: ${{ name }} was free from ${{ at: idleStartAt }} until ${{ at: nextStateAt }} while ${{ op: firstWaiter.op }} waited for it`;
  });
});

const checkIdleWithoutFaults = checkEachLock(
  ({ history, name, states }, { promptMs, aftermathMs }, report) => {
    if (promptMs === undefined || aftermathMs === undefined) return;
    const { operations, faults, lastAt } = history;
    let firstWaiter: { readonly op: Operation; readonly since: number; free: number } | undefined;
    states.forEach((serverState, i) => {
      const opRecord = serverState.queue[0] && operations.get(serverState.queue[0].op);
      if (!opRecord) {
        firstWaiter = undefined;
        return;
      }
      const { op, client, weight, ended, granted } = opRecord;
      const nextStateAt = states[i + 1]?.at ?? lastAt;
      const freeAt = availableAt(serverState, weight);
      if (firstWaiter?.op !== op) firstWaiter = { op, since: serverState.at, free: freeAt };
      // If the lock was already free and nobody jumped the queue, keep the earlier time.
      else if (firstWaiter.free > serverState.at || freeAt > serverState.at) firstWaiter.free = freeAt;
      const deadline = firstWaiter.free + promptMs;
      if (deadline >= nextStateAt || (ended && ended.at <= deadline) || (granted && granted.at <= deadline))
        return;
      if (
        faults.wasAffected(client, firstWaiter.since, deadline, aftermathMs) ||
        faults.missingMessages(client).overlap(firstWaiter.since, deadline)
      )
        return;
      report`${deadline}: ${{ name }} was free from ${{ at: firstWaiter.free }} until ${{ at: nextStateAt }}, and op ${op}, the first waiter, did not notice${{ besides: [op] }}`;
      firstWaiter = { op, since: nextStateAt, free: Number.POSITIVE_INFINITY };
    });
  },
);
