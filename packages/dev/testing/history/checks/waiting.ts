import { type Check, perName, type Report } from "../check.ts";
import type { Operation, ServerState, ServerWaiter } from "../events.ts";
import type { NameHistory } from "../history.ts";
import { findFence } from "../operation-record.ts";
import { encodeKey, freeFrom, type Serve } from "../server-holds.ts";

/** An unconfirmed reservation lasts one claim window, which limits how long a dead waiter delays others. */
export const claims: Check = perName(({ history, name, served, states }, measures, report) => {
  for (const serve of served.all) {
    const { op, from } = serve;
    const record = history.operations.get(op);
    const claimMs = record?.invoked.claimMs ?? measures.claimMs;
    // Skip `fair: false` calls. Even while queued, they can acquire a free lock directly, so their grant may not be a
    // reservation.
    if (!serve.fromQueue || !record?.fair || claimMs === undefined) continue;
    if (serve.begunIn.requestedBy?.includes(op)) continue;
    // Skip the grant if the server lost data at any time since the client first got the lock. The server may then have
    // granted the lock again to a client that still holds and renews it.
    const knownSince = Math.min(record.granted?.at ?? from, from);
    if (history.faults.exclusion.overlap(knownSince, serve.to)) continue;
    const limit = from + claimMs + measures.toleranceMs;
    // Assume the client claimed the lock if the history can't tell: the call has multiple locks or an unknown outcome.
    const claimed =
      record.names.length > 1 ||
      record.ended?.type === "unknown" ||
      // The client may have sent its request before it died.
      history.faults.down(record.client).overlap(from, limit) ||
      (record.granted !== undefined && (findFence(record, name) ?? serve.fence) === serve.fence);
    if (serve.firstUntil > limit && (serve.begunIn.requestedBy || !byOwnRequest(states, from, op)))
      report`${from}: ${{ op }} was granted ${{ name }} from the queue at ${{ at: from }} until ${{ at: serve.firstUntil }}, longer than the claim window of ${claimMs} ms`;
    else if (!claimed && serve.to > limit && !wasConfirmed(states, op, from, limit))
      report`${limit}: ${{ op }} was granted ${{ name }} from the queue at ${{ at: from }} and kept it until ${{ at: serve.to }}, longer than the claim window of ${claimMs} ms, though its client never claimed it`;
  }
});

/** Whether a request from the operation arrived in that period, even if the response was lost. */
function wasConfirmed(states: readonly ServerState[], op: Operation, from: number, to: number): boolean {
  return states.some(({ at, requestedBy }) => at >= from && at <= to && requestedBy?.includes(op));
}

/**
 * Whether the operation may have acquired the lock with its own request, and so for the full TTL. This is needed only
 * for states that don't record `requestedBy`.
 */
function byOwnRequest(states: readonly ServerState[], at: number, op: Operation): boolean {
  const before = states.filter((state) => state.at < at).at(-1);
  // If the lock was free and this operation was first in the queue, only its own request can have acquired the lock.
  const wasFree = before?.holders.every(({ until }) => until < at) === true;
  if (wasFree && before?.queue[0]?.op === op) return true;
  // If the first waiter polls, it acquires the lock with its own request. The server waits for that request, but
  // eventually lets a later waiter go ahead.
  return before?.queue[0]?.polls === true || before?.aside?.some((waiter) => waiter.op === op) === true;
}

/**
 * Checks that a release atomically grants the lock to the next waiter. Only a `fair: false` client's release may leave
 * the lock free, and only until `passedMs` after that waiter was first bypassed.
 */
export const handOn: Check = perName(({ history, name, states, served }, measures, report) => {
  const { handsOn, passedMs = 0, toleranceMs } = measures;
  if (!handsOn) return;
  const taken = new Set(served.all.map(({ takenAt }) => takenAt));
  let before: ServerState | undefined;
  let passed: { readonly op: string; readonly since: number } | undefined;
  for (const state of states) {
    const { at } = state;
    const [holder] = before?.holders ?? [];
    // A script may serve only a limited number of waiters. The `stalls` check covers those still queued.
    const hasServedSeveral = (before?.queue.length ?? 0) - state.queue.length > 1;
    before = state;
    const first = state.queue[0] && history.operations.get(state.queue[0].op);
    if (passed && passed.op !== first?.op) passed = undefined;
    if (state.queue[0]?.polls || hasServedSeveral) continue;
    if (!first || !taken.has(at) || freeFrom(state, first.weight) > at) continue;
    if (history.faults.exclusion.overlap(at, at)) continue;
    if (holder && history.operations.get(holder.op)?.fair === false) {
      passed ??= { op: first.op, since: at };
      if (at - passed.since < passedMs + (passedMs && toleranceMs)) continue;
    }
    report`${at}: ${{ name }} was released at ${{ at }} and not granted to the first waiter, ${{ op: first.op }}`;
  }
});

/** The client's clock may be slower by this factor. */
const LONGEST = 1.02;

/** A queue entry is valid only while its operation waits, and respects the operation's `maxWaiters`. */
export const places: Check = perName((name, measures, report) => {
  const { toleranceMs, placesEnd, remembered = Number.POSITIVE_INFINITY } = measures;
  const { history, served } = name;
  const since = joinTimes(name, report);
  for (const serve of placesEnd ? served.all : []) {
    const { waitMs, claimMs, ttlMs = 0 } = history.operations.get(serve.op)?.invoked ?? {};
    const at = since.get(encodeKey(serve));
    if (!serve.fromQueue || waitMs === undefined || claimMs === undefined || at === undefined) continue;
    // Check only grants that are clearly reservations. Any other grant may have come from the waiter's own request,
    // which can acquire a free lock at the very end of the wait.
    if (ttlMs <= claimMs || serve.firstUntil > serve.from + claimMs + toleranceMs) continue;
    if (serve.from <= at + waitMs * LONGEST + toleranceMs || history.faults.order.overlap(at, serve.from))
      continue;
    // After `remembered` later grants, the server treats a duplicate of an old request as a new one.
    const [first] = served.of(serve.op);
    if (first && served.endedIn(first.to, serve.from) > remembered) continue;
    if (
      isByOwnLateRequest(name, serve) ||
      hasRejoined(name, serve, serve.from - waitMs * LONGEST - toleranceMs)
    )
      continue;
    report`${serve.from}: ${{ op: serve.op }} was granted ${{ name: name.name }} at ${{ at: serve.from }} though it had joined the queue at ${{ at }} with a maximum wait of ${waitMs} ms`;
  }
});

/** Whether a request sent during the wait arrived after the call ended and acquired the lock. */
function isByOwnLateRequest({ history }: NameHistory, { op, from, begunIn }: Serve): boolean {
  const endedAt = history.operations.get(op)?.ended?.at ?? Number.POSITIVE_INFINITY;
  return endedAt <= from && begunIn.requestedBy?.includes(op) === true;
}

/** Whether the expired entry was dropped and a late duplicate request rejoined the queue after `since`. */
function hasRejoined({ states }: NameHistory, serve: Serve, since: number): boolean {
  const isWaiting = ({ queue, aside = [] }: ServerState) =>
    [...queue, ...aside].some((waiter) => encodeKey(waiter) === encodeKey(serve));
  // Find earlier states by index rather than by time, because a server resuming from a freeze runs many requests at the
  // same timestamp.
  const earlier = states.slice(0, states.indexOf(serve.begunIn));
  const rejoined = earlier[earlier.findLastIndex((state) => !isWaiting(state)) + 1];
  return rejoined !== undefined && rejoined.at >= since;
}

function joinTimes({ history, name, states }: NameHistory, report: Report): Map<string, number> {
  const since = new Map<string, number>();
  // New waiters are at the end.
  for (const { at, queue } of states)
    for (let place = queue.length - 1; place >= 0; place--) {
      const waiter = queue[place] as ServerWaiter;
      if (since.has(encodeKey(waiter))) break;
      since.set(encodeKey(waiter), at);
      const most = history.operations.get(waiter.op)?.invoked.maxWaiters;
      if (most === undefined || place < most) continue;
      report`${at}: ${{ op: waiter.op }} joined the queue for ${{ name }} behind ${place} others, though its maxWaiters allows at most ${most - 1} ahead of it`;
    }
  return since;
}

/** Without a fault, a waiting client learns of its grant before its claim window ends. */
export const wakeUps: Check = perName(({ history, name, served }, measures, report) => {
  const { promptMs, aftermathMs = 0, claimMs: usual, toleranceMs } = measures;
  if (promptMs === undefined) return;
  for (const { op, fence, from, to, fromQueue, seenIn } of served.all) {
    const record = history.operations.get(op);
    const { claimMs = usual, ttlMs = claimMs } = record?.invoked ?? {};
    if (!fromQueue || !record || claimMs === undefined || ttlMs === undefined) continue;
    const windowMs = Math.min(claimMs, ttlMs);
    if (windowMs < promptMs) continue;
    const by = from + windowMs + toleranceMs;
    const { client, granted, ended } = record;
    // The client already acquired the lock. A late duplicate created this queue entry.
    if (granted && granted.at < from) continue;
    // Count a lease as confirmed if it was ever extended past `by`, even if it ended before `by`. It can end that early
    // because a call for multiple locks may release it immediately after losing another lock.
    const isConfirmed = to > by || seenIn.holders.some((holder) => holder.op === op && holder.until > by);
    const knows =
      isConfirmed || (granted && granted.at <= by && (findFence(record, name) ?? fence) === fence);
    // Locks acquired together get a common token, so the client may report a greater token than this grant's.
    const isRaised = served.of(op).some(({ continues }) => continues?.from === from);
    if (knows || isRaised || by > history.lastAt || (ended && ended.at <= by)) continue;
    if (history.faults.felt(client, from, by, aftermathMs) || history.faults.deaf(client).overlap(from, by))
      continue;
    report`${by}: ${{ op }} was granted ${{ name }} from the queue at ${{ at: from }} but had not found out by ${{ at: by }}`;
  }
});
