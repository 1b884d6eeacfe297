import { type Check, perName, type Report } from "../check.ts";
import type { Operation, ServerState, ServerWaiter } from "../events.ts";
import type { NameHistory } from "../history.ts";
import { findFence } from "../operation-record.ts";
import { encodeKey, freeFrom, type Serve } from "../served.ts";

/** A grant to a waiter lasts one claim window until it is claimed, so that a dead waiter delays others no longer. */
export const claims: Check = perName(({ history, name, served, states }, measures, report) => {
  for (const serve of served.all) {
    const { op, from } = serve;
    const record = history.operations.get(op);
    const claimMs = record?.invoked.claimMs ?? measures.claimMs;
    // An unfair request can acquire a free name ahead of the queue, even if it is queued itself.
    if (!serve.fromQueue || !record?.fair || claimMs === undefined) continue;
    if (serve.begunIn.requestedBy?.includes(op)) continue;
    // After a loss of data, the server may grant the name again to a client that has it, and renews it.
    const knownSince = Math.min(record.granted?.at ?? from, from);
    if (history.faults.exclusion.overlap(knownSince, serve.to)) continue;
    const limit = from + claimMs + measures.toleranceMs;
    // No grant event is recorded for one name of several, or if the client does not know what it got.
    const claimed =
      record.names.length > 1 ||
      record.ended?.type === "unknown" ||
      // The client may have sent its request before it died.
      history.faults.down(record.client).overlap(from, limit) ||
      (record.granted !== undefined && (findFence(record, name) ?? serve.fence) === serve.fence);
    if (serve.firstUntil > limit && (serve.begunIn.requestedBy || !byOwnRequest(states, from, op)))
      report`${from}: ${{ op }} was granted ${{ name }} from the queue at ${{ at: from }} until ${{ at: serve.firstUntil }}, longer than the claim window of ${claimMs}`;
    else if (!claimed && serve.to > limit && !wasConfirmed(states, op, from, limit))
      report`${limit}: ${{ op }} was granted ${{ name }} from the queue at ${{ at: from }} and kept until ${{ at: serve.to }}, longer than the claim window of ${claimMs}, though its client never claimed it`;
  }
});

/** Whether a request of the operation arrived in that time, even if its caller never got the answer. */
function wasConfirmed(states: readonly ServerState[], op: Operation, from: number, to: number): boolean {
  return states.some(({ at, requestedBy }) => at >= from && at <= to && requestedBy?.includes(op));
}

/** Whether its own request may have been granted the name, for the whole TTL, if the states do not say so. */
function byOwnRequest(states: readonly ServerState[], at: number, op: Operation): boolean {
  const before = states.filter((state) => state.at < at).at(-1);
  // The name was free, so only a request of the first waiter can have acquired it.
  const wasFree = before?.holders.every(({ until }) => until < at) === true;
  if (wasFree && before?.queue[0]?.op === op) return true;
  // The server waits for the request of a first waiter that polls, until a later waiter may overtake it.
  return before?.queue[0]?.polls === true || before?.aside?.some((waiter) => waiter.op === op) === true;
}

/**
 * A release grants the lock to the next waiter in the same step: the name is not free in between. Only a client with
 * `fair: false` may leave it free, for at most `passedMs` after it first does so to a waiter.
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
    // A step may serve a limited number of waiters. The check `stalls` covers the others.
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

/** The client's clock may be slower by this factor, and its last request find the lock free. */
const LONGEST = 1.02;

/** A queue entry is valid while its operation waits, and has no more others before it than it allows. */
export const places: Check = perName((name, measures, report) => {
  const { toleranceMs, placesEnd, remembered = Number.POSITIVE_INFINITY } = measures;
  const { history, served } = name;
  const since = joinTimes(name, report);
  for (const serve of placesEnd ? served.all : []) {
    const { waitMs, claimMs, ttlMs = 0 } = history.operations.get(serve.op)?.invoked ?? {};
    const at = since.get(encodeKey(serve));
    if (!serve.fromQueue || waitMs === undefined || claimMs === undefined || at === undefined) continue;
    // A request at the very end of the wait may find the lock free.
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
    report`${serve.from}: ${{ op: serve.op }} was granted ${{ name: name.name }} at ${{ at: serve.from }} though it had joined the queue at ${{ at }} for at most ${waitMs}`;
  }
});

/** Whether a request that the call had sent while it waited arrived after its end, and took the lock. */
function isByOwnLateRequest({ history }: NameHistory, { op, from, begunIn }: Serve): boolean {
  const endedAt = history.operations.get(op)?.ended?.at ?? Number.POSITIVE_INFINITY;
  return endedAt <= from && begunIn.requestedBy?.includes(op) === true;
}

/** Whether its expired entry was dropped, and a late copy of its request has joined again after `since`. */
function hasRejoined({ states }: NameHistory, serve: Serve, since: number): boolean {
  const isWaiting = ({ queue, aside = [] }: ServerState) =>
    [...queue, ...aside].some((waiter) => encodeKey(waiter) === encodeKey(serve));
  // By their order, since a server that was frozen executes many requests at the same time.
  const earlier = states.slice(0, states.indexOf(serve.begunIn));
  const rejoined = earlier[earlier.findLastIndex((state) => !isWaiting(state)) + 1];
  return rejoined !== undefined && rejoined.at >= since;
}

/** When each waiter joined the queue. */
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
      report`${at}: ${{ op: waiter.op }} joined the queue of ${{ name }} behind ${place} others, and allowed no more than ${most - 1}`;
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
    // It was served already: a late duplicate created this queue entry.
    if (granted && granted.at < from) continue;
    // A confirmed lease may be released again at once, if it is one of several names and another was lost.
    const isConfirmed = to > by || seenIn.holders.some((holder) => holder.op === op && holder.until > by);
    const knows =
      isConfirmed || (granted && granted.at <= by && (findFence(record, name) ?? fence) === fence);
    // One of several names is handed out with a common token, which may be greater.
    const isRaised = served.of(op).some(({ continues }) => continues?.from === from);
    if (knows || isRaised || by > history.lastAt || (ended && ended.at <= by)) continue;
    if (history.faults.felt(client, from, by, aftermathMs) || history.faults.deaf(client).overlap(from, by))
      continue;
    report`${by}: ${{ op }} was granted ${{ name }} from the queue at ${{ at: from }} and did not learn of it by ${{ at: by }}`;
  }
});
