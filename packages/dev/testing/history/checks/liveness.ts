import { formatTime, type HistoryCheck, perLock } from "../check-types-and-reporter.ts";
import type { Fault, Operation } from "../event-types.ts";
import { availableAt } from "../server-hold-periods.ts";

export const livenessCheck: HistoryCheck = (history, checkOptions, report) => {
  checkCallsEnd(history, checkOptions, report);
  checkWaitTimeouts(history, checkOptions, report);
};

/** After the last fault, each call ends, unless its client is dead. */
const checkCallsEnd: HistoryCheck = (history, { livenessMs = Number.POSITIVE_INFINITY }, report) => {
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
  for (const record of operations.values()) {
    const { op, client, names, invoked, granted, ended } = record;
    const endedAt = (granted ?? ended)?.at;
    if (invoked.waitMs === undefined || endedAt === undefined || names.length > 1) continue;
    const responseDeadline = invoked.at + promptMs;
    const downtime = faults.downtime(client);
    const waitDeadline = responseDeadline + invoked.waitMs * SLOW_CLOCK_FACTOR;
    if (endedAt <= waitDeadline + promptMs || downtime.overlap(endedAt - promptMs, endedAt)) continue;
    if (downtime.startsBetween(invoked.at, responseDeadline)) continue;
    if (!faults.during(record, invoked.at - aftermathMs, endedAt).every(preservesWaitTimeout)) continue;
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
export const stallsCheck: HistoryCheck = (history, checkOptions, report) => {
  checkIdleAfterFaults(history, checkOptions, report);
  checkFaultFreeStalls(history, checkOptions, report);
};

const checkIdleAfterFaults = perLock(({ history, name, states }, { idleMs }, report) => {
  const { quietAt, operations, faults, lastAt } = history;
  if (quietAt === undefined || idleMs === undefined) return;
  let freeSince: { first: Operation; at: number } | undefined;
  states.forEach((state, i) => {
    const nextAt = states[i + 1]?.at ?? lastAt;
    const firstWaiter = state.queue[0] && operations.get(state.queue[0].op);
    const freeAt = firstWaiter
      ? Math.max(availableAt(state, firstWaiter.weight), quietAt)
      : Number.POSITIVE_INFINITY;
    if (!firstWaiter || freeAt >= nextAt) {
      freeSince = undefined;
      return;
    }
    if (freeSince?.first !== firstWaiter.op) freeSince = { first: firstWaiter.op, at: freeAt };
    const from = freeSince.at;
    // The lock may stay free if no waiter is polling. A waiter doesn't poll if it's dead, or if it already acquired the
    // lock and its queue entry came from a late duplicate request.
    const hasLiveWaiter = state.queue.some(({ op }) => {
      const record = operations.get(op);
      if (!record || record.ended || (record.granted && record.granted.at <= from)) return false;
      return !faults.downtime(record.client).overlap(from, nextAt);
    });
    if (!hasLiveWaiter || nextAt <= from + idleMs) return;
    report`${from + idleMs}: ${{ name }} was free from ${{ at: from }} until ${{ at: nextAt }} while ${{ op: firstWaiter.op }} waited for it`;
  });
});

const checkFaultFreeStalls = perLock(({ history, name, states }, { promptMs, aftermathMs }, report) => {
  if (promptMs === undefined || aftermathMs === undefined) return;
  const { operations, faults, lastAt } = history;
  let firstWaiter: { readonly op: Operation; readonly since: number; free: number } | undefined;
  states.forEach((state, i) => {
    const record = state.queue[0] && operations.get(state.queue[0].op);
    if (!record) {
      firstWaiter = undefined;
      return;
    }
    const { op, client, weight, ended, granted } = record;
    const nextAt = states[i + 1]?.at ?? lastAt;
    const freeAt = availableAt(state, weight);
    if (firstWaiter?.op !== op) firstWaiter = { op, since: state.at, free: freeAt };
    // If the lock was already free and nobody jumped the queue, keep the earlier time.
    else if (firstWaiter.free > state.at || freeAt > state.at) firstWaiter.free = freeAt;
    const deadline = firstWaiter.free + promptMs;
    if (deadline >= nextAt || (ended && ended.at <= deadline) || (granted && granted.at <= deadline)) return;
    if (
      faults.wasAffected(client, firstWaiter.since, deadline, aftermathMs) ||
      faults.missingMessages(client).overlap(firstWaiter.since, deadline)
    )
      return;
    report`${deadline}: ${{ name }} was free from ${{ at: firstWaiter.free }} until ${{ at: nextAt }}, and op ${op}, the first waiter, did not notice${{ besides: [op] }}`;
    firstWaiter = { op, since: nextAt, free: Number.POSITIVE_INFINITY };
  });
});
