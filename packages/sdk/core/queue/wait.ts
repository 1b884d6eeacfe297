import { atMost, elapsedMs, type Instant, instant, msUntil } from "../clock.ts";
import type { LeaseCommandsOfStore } from "../commands/lease-commands.ts";
import { hasCode, MissedLeaseError, UnacknowledgedError } from "../errors.ts";
import { WHOLE_SHARE } from "../lease/terms.ts";
import type { Attempt } from "./attempt.ts";
import type { BusyAnswer, Call } from "./call.ts";
import type { WaitContext } from "./context.ts";
import type { Grant } from "./grant.ts";
import type { Inbox } from "./inbox.ts";
import { unanswered, unheardMs } from "./pace.ts";
import { PollPlan } from "./poll-plan.ts";
import type { Reservation } from "./wake-up.ts";

/** How long to wait for the event stream to open. After that, the waiter polls meanwhile. */
const STREAM_GRACE_MS = 500;
/** The requests of a wait that queues before it listens: queue, stream, poll, and confirm or leave. */
const QUEUE_FIRST_REQUESTS = 4;
/** The store keeps a queue that nobody polls for at least this long. */
const QUEUE_KEPT_MS = 120_000;

/** One attempt's way through the queue. `run` lists the steps. */
export class Wait {
  readonly #context: WaitContext;
  readonly #attempt: Attempt;
  readonly #call: Call;
  /** Made once the name is found busy. */
  #polls: PollPlan | undefined;
  #inbox: Inbox | undefined;
  #hasWaitedForStream = false;
  /** When the store last answered. */
  #answeredAt: Instant;
  /** The latest request: whether it was answered, whether the stream was open before it, and when it ended. */
  #latest = { wasAnswered: true, wasListening: false, endedAt: 0 };

  constructor(context: WaitContext, attempt: Attempt) {
    this.#context = context;
    this.#attempt = attempt;
    this.#call = attempt.call;
    this.#answeredAt = instant(context.clock);
  }

  /** Takes the lock if it is free; otherwise joins the queue and waits for its turn. The caller cancels a failed attempt. */
  async run(): Promise<Grant> {
    const { awaited, wakeUps } = this.#context;
    const { name } = this.#attempt.target;
    const listensFirst = this.#listensFirst();
    awaited.add(name);
    try {
      if (listensFirst) await this.#listen(STREAM_GRACE_MS);
      // A place is of use only if the waiter would learn of its turn: by its stream, or by a later poll.
      let grant = await this.#ask(wakeUps.open || this.#call.pollsLeft() > 1);
      while (!grant) {
        await this.#listen(this.#call.options.claimMs / 2);
        const reservation = await this.#pause();
        if (reservation) grant = await this.#confirm(reservation);
        else grant = await this.#ask(true);
      }
      return grant;
    } finally {
      this.#inbox?.close();
      awaited.delete(name);
    }
  }

  /**
   * Usually a wait queues first, and listens only if the name is busy: a free name then costs one request, and the order
   * does not depend on how fast streams open. Listening first saves a poll, where the stream is needed anyway.
   */
  #listensFirst(): boolean {
    const { awaited, wakeUps } = this.#context;
    if (awaited.has(this.#attempt.target.name) || wakeUps.open) return true;
    return this.#call.options.maxRequests < QUEUE_FIRST_REQUESTS;
  }

  /** Collects this attempt's notifications, and opens the client's stream unless it is open. */
  async #listen(maxMs: number): Promise<void> {
    const { clock, wakeUps } = this.#context;
    const { signal } = this.#call.options;
    this.#inbox ??= wakeUps.listen(this.#attempt.terms.nonce);
    if (wakeUps.open || !wakeUps.supported) return;
    const graceMs = this.#hasWaitedForStream ? 0 : Math.min(STREAM_GRACE_MS, maxMs, this.#call.leftMs());
    this.#hasWaitedForStream = true;
    await atMost(clock, graceMs, wakeUps.ready(), signal);
    signal?.throwIfAborted();
  }

  /** Sends the attempt's request. Returns `undefined` if the wait goes on. */
  async #ask(waits: boolean, reservedMs?: number): Promise<Grant | undefined> {
    const { clock, wakeUps } = this.#context;
    const wasListening = this.#inbox !== undefined && wakeUps.open;
    try {
      const grant = await this.#attempt.ask(waits, reservedMs);
      this.#answeredAt = instant(clock);
      this.#latest = { wasAnswered: true, wasListening, endedAt: clock.now() };
      return grant;
    } catch (error) {
      if (!this.#staysInQueue(error)) throw error;
      this.#latest = { wasAnswered: false, wasListening, endedAt: clock.now() };
      return undefined;
    }
  }

  /** Whether to go on after a request without an answer. The waiter has its position, and the store keeps it for a while. */
  #staysInQueue(error: unknown): boolean {
    const call = this.#call;
    if (!call.busy || !hasCode(error, "unavailable")) return false;
    if (error instanceof MissedLeaseError || error instanceof UnacknowledgedError) return false;
    const silentMs = elapsedMs(this.#context.clock, this.#answeredAt);
    return call.leftMs() > 0 && call.pollsLeft() > 0 && silentMs < QUEUE_KEPT_MS;
  }

  /**
   * Waits until the lock is reserved for this attempt, or until it is time to poll.
   *
   * @throws LockTimeoutError when the wait is over.
   */
  async #pause(): Promise<Reservation | undefined> {
    const call = this.#call;
    this.#polls ??= new PollPlan(this.#context.clock, this.#attempt);
    const polls = this.#polls;
    let pauseMs = this.#pauseAfterRequest(polls);
    for (;;) {
      const wakeUp = await this.#inbox?.next(polls.withinWait(pauseMs), call.options.signal);
      if (wakeUp?.type === "granted") return wakeUp;
      if (call.leftMs() <= 0) throw this.#timeoutError();
      if (wakeUp?.type !== "first") break;
      // This waiter watches the holder now.
      const busy = call.busy as BusyAnswer;
      call.noteBusy({ ...busy, freeInMs: wakeUp.freeInMs, position: wakeUp.isDeputy ? busy.position : 1 });
      pauseMs = polls.nextMs({ position: 1, freeInMs: wakeUp.freeInMs }, true);
    }
    // Without requests left, the waiter would never learn that its turn has passed.
    if (call.pollsLeft() <= 0) throw this.#timeoutError();
    return undefined;
  }

  #pauseAfterRequest(polls: PollPlan): number {
    const { clock, wakeUps } = this.#context;
    const { weight, capacity } = this.#attempt.target;
    const { wasAnswered, wasListening, endedAt } = this.#latest;
    const busy = this.#call.busy as BusyAnswer;
    // The lock may have been reserved before the stream was open.
    if (wakeUps.open && !wasListening && this.#call.pollsLeft() > 0) {
      const position = weight === capacity ? busy.position : 1;
      return unheardMs(this.#call.pollWindowMs, position, clock.now() - endedAt);
    }
    return polls.nextMs(wasAnswered ? busy : unanswered(busy), wakeUps.open);
  }

  /** Turns a reservation into a lease of the whole TTL. Returns `undefined` if the wait goes on. */
  async #confirm(reservation: Reservation): Promise<Grant | undefined> {
    const grant = this.#wholeLease(reservation);
    if (grant) return grant;
    // Forged or stale notifications must not cause more requests than the call may send.
    if (this.#call.leftMs() <= 0 || this.#call.pollsLeft() < 0) throw this.#timeoutError();
    // If the confirmation fails, the next poll must not wait for the end of the previous lease.
    this.#call.noteBusy({ ...(this.#call.busy as BusyAnswer), position: 1, freeInMs: 0 });
    const { claimMs, ttlMs } = this.#call.options;
    return this.#ask(true, Math.min(claimMs, ttlMs));
  }

  /** A reservation that lasts for the whole TTL needs no confirmation, unless its notification was held up. */
  #wholeLease({ fence, leaseMs, serverNow }: Reservation): Grant | undefined {
    const { clock, commands } = this.#context;
    const { claimMs, sendAcquire, ttlMs } = this.#call.options;
    const needsReply = sendAcquire !== undefined || (commands as LeaseCommandsOfStore).confirmsEveryGrant;
    if (ttlMs > claimMs || leaseMs < ttlMs || needsReply) return undefined;
    const deadline = this.#attempt.serverClock.deadline(serverNow, ttlMs);
    if (!deadline) return undefined;
    const leftMs = msUntil(clock, deadline);
    // A confirmed lease would lack a round trip, too.
    const minLeftMs = Math.max(ttlMs * WHOLE_SHARE - this.#attempt.roundTripMs, ttlMs / 2);
    return leftMs >= minLeftMs ? { fence, owner: this.#attempt.claim.owner, deadline } : undefined;
  }

  #timeoutError(): Error {
    return this.#call.timeoutError(this.#attempt.target.name);
  }
}
