import { atMost, type Clock, elapsedMs, instant, reliableMs, remainingOf } from "../clock.ts";
import {
  adviceOf,
  hasCode,
  LockTimeoutError,
  MissedLeaseError,
  UnacknowledgedError,
  withCaller,
} from "../errors.ts";
import type { LeaseKeeper } from "../lease/keeper.ts";
import type { ParsedOptions } from "../lease/options.ts";
import { type Attempt, type BusyAnswer, type Grant, LEAST_LEFT, type WaitContext } from "./attempt.ts";
import { pollingPace, type QueueState, unanswered, unheardMs, wokenPace } from "./pace.ts";

/** How long to wait for the event stream to open. After that, the waiter polls meanwhile. */
const STREAM_GRACE_MS = 500;
/** The requests of a wait that queues before it listens: queue, stream, check, leave. */
const PLACE_LOOK_AND_LEAVE = 4;
/** Same as `QUEUE_MS` in `queue.lua`. */
const QUEUE_KEPT_MS = 120_000;

/** Takes the lock if it is free; otherwise joins the queue and waits for the grant. */
export async function takeTurn(context: WaitContext, attempt: Attempt): Promise<Grant> {
  const { awaited, clock, wakeUps } = context;
  const { options, target } = attempt;
  const { signal, claimMs } = options;
  const acquireMode = options.fair ? "wait" : "barge";
  let patienceMs = STREAM_GRACE_MS;
  let answeredAt = instant(clock);
  const openStream = async (mostMs: number) => {
    if (wakeUps.open || !wakeUps.supported) return;
    await atMost(clock, Math.min(attempt.leftMs(), patienceMs, mostMs), wakeUps.ready(), signal);
    signal?.throwIfAborted();
    patienceMs = 0;
  };

  // Queue first and listen only if the name is busy: a free name then costs one request, and the place counts from the
  // first. Listen first if another call of this client waits for the name already, or if it may not send another request.
  const listensFirst = awaited.has(target.name) || wakeUps.open || options.maxRequests < PLACE_LOOK_AND_LEAVE;
  awaited.add(target.name);
  let inbox = listensFirst ? wakeUps.listen(attempt.terms.nonce) : undefined;
  try {
    if (inbox) await openStream(STREAM_GRACE_MS);
    let pace: ReturnType<typeof paceOf> | undefined;
    for (;;) {
      const listened = inbox !== undefined && wakeUps.open;
      let answered = true;
      try {
        const grant = await attempt.ask(acquireMode, Math.min(attempt.leftMs(), options.ttlMs));
        if (grant) return grant;
        if (attempt.isRefused) throw timeout(context, attempt);
        answeredAt = instant(clock);
      } catch (error) {
        if (!staysInQueue(attempt, error, elapsedMs(clock, answeredAt))) throw error;
        answered = false;
      }

      const busy = attempt.call.busy as BusyAnswer;
      pace ??= paceOf(clock, attempt);
      const deafSince = clock.now();
      inbox ??= wakeUps.listen(attempt.terms.nonce);
      await openStream(claimMs / 2);
      let pauseMs =
        wakeUps.open && !listened && attempt.pollsLeft() > 0
          ? unheardMs(claimMs, target.weight === target.capacity ? busy.position : 1, clock.now() - deafSince)
          : pace(answered ? busy : unanswered(busy), wakeUps.open, busy.retryInMs);
      for (;;) {
        const wakeUp = await inbox.next(Math.min(pauseMs, attempt.leftMs()), signal);
        if (wakeUp?.type === "granted") {
          // Never trust a notification for longer than was requested: the confirmation reveals a forged one.
          const leaseMs = Math.min(wakeUp.leaseMs, options.ttlMs, options.claimMs);
          const deadline = context.serverClock.deadline(wakeUp.serverNow, leaseMs);
          // A grant looks older than it is by the time that the latest request took. If little is left, ask.
          if (deadline && remainingOf(clock, deadline) > leaseMs * LEAST_LEFT)
            return { ...wakeUp, owner: attempt.claim.owner, deadline };
          break;
        }
        // Without requests left, the waiter would never learn that its turn has passed.
        if (attempt.leftMs() <= 0 || (wakeUp?.type !== "first" && attempt.pollsLeft() <= 0))
          throw timeout(context, attempt);
        if (wakeUp?.type !== "first") break;
        const atMs = attempt.waitedMs();
        const heldForMs = busy.heldForMs + atMs - busy.atMs;
        attempt.call.busy = { heldForMs, freeInMs: wakeUp.freeInMs, position: 1, atMs };
        pauseMs = pace(attempt.call.busy, true);
      }
    }
  } finally {
    inbox?.close();
    awaited.delete(target.name);
  }
}

/**
 * Whether to continue waiting after a poll without an answer. The waiter has a place, and the server keeps an
 * unattended queue for a while.
 */
function staysInQueue(attempt: Attempt, error: unknown, silentMs: number): boolean {
  return (
    attempt.call.busy !== undefined &&
    hasCode(error, "unavailable") &&
    !(error instanceof MissedLeaseError) &&
    !(error instanceof UnacknowledgedError) &&
    attempt.leftMs() > 0 &&
    attempt.pollsLeft() > 0 &&
    silentMs < QUEUE_KEPT_MS
  );
}

/** Returns the pause before the next poll. `retryInMs`: what the store asked for instead. */
function paceOf(clock: Clock, attempt: Attempt) {
  const polling = pollingPace(clock, attempt.options.claimMs, true);
  const woken = wokenPace(clock);
  const rationed = rationing(attempt);
  return (state: QueueState, isNotified: boolean, retryInMs?: number): number =>
    rationed(retryInMs ?? (isNotified ? woken : polling).next(state));
}

/** Two answers about the same expiry differ by less than this. */
const SAME_END_MS = 100;

/**
 * With `maxRequests`, stretches pauses so that the remaining polls last for the whole wait. The first waiter still polls
 * once at each known expiry, in case the holder is gone.
 */
function rationing(attempt: Attempt): (pauseMs: number) => number {
  const { maxRequests, waitMs } = attempt.options;
  /** The latest expiry that was polled for, in milliseconds since the start of the wait. */
  let polledForMs = 0;
  return (pauseMs) => {
    if (!Number.isFinite(maxRequests)) return pauseMs;
    const polls = attempt.pollsLeft();
    const stretchedMs = !Number.isFinite(waitMs)
      ? pauseMs
      : polls > 0
        ? Math.max(pauseMs, attempt.leftMs() / (polls + 1))
        : Number.POSITIVE_INFINITY;
    const { position = 0, freeInMs = 0 } = attempt.call.busy ?? {};
    const endsAtMs = attempt.waitedMs() + freeInMs;
    if (polls <= 0 || position !== 1 || freeInMs >= stretchedMs || endsAtMs <= polledForMs + SAME_END_MS)
      return stretchedMs;
    polledForMs = endsAtMs;
    // Not early, even if the server's clock is slower: there is only one poll for this expiry.
    return freeInMs + (freeInMs - reliableMs(freeInMs)) + 1;
  };
}

export function timeout({ keeper }: WaitContext, attempt: Attempt): LockTimeoutError {
  return timeoutOf(keeper, attempt.target.name, attempt.call.busy, attempt.waitedMs(), attempt.options);
}

/** The error of a wait that was too short, with current numbers. */
export function timeoutOf(
  { leases }: Pick<LeaseKeeper, "leases">,
  name: string,
  busy: Omit<BusyAnswer, "retryInMs"> | undefined,
  waitedMs: number,
  { waitMs }: Pick<ParsedOptions, "waitMs">,
): LockTimeoutError {
  const own = [...leases].some(({ names }) => names.includes(name));
  const { atMs = waitedMs, heldForMs = 0, freeInMs = 0, position = 0 } = busy ?? {};
  const agoMs = waitedMs - atMs;
  const now = {
    waitedMs,
    heldForMs: heldForMs + agoMs,
    freeInMs: Math.max(freeInMs - agoMs, 0),
    position,
  };
  return withCaller(new LockTimeoutError(name, now, adviceOf(own, waitMs, waitedMs)), {}) as LockTimeoutError;
}
