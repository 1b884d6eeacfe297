import {
  attemptMs,
  type Clock,
  type Deadline,
  elapsedMs,
  type Instant,
  instant,
  reliableMs,
  remainingOf,
} from "../clock.ts";
import type { AcquireMode, LeaseCommands } from "../commands/lease-commands.ts";
import type { AcquireReply, Busy } from "../commands/replies.ts";
import { type AttemptTerms, type Claim, type Target, token } from "../commands/target.ts";
import {
  attemptEnded,
  HoldfastError,
  MissedLeaseError,
  overTooSoon,
  UnacknowledgedError,
} from "../errors.ts";
import { type Emit, notify } from "../events.ts";
import type { LeaseKeeper } from "../lease/keeper.ts";
import type { ParsedOptions } from "../lease/options.ts";
import { WHOLE } from "../lease/renewal.ts";
import type { RunOptions } from "../store/store.ts";
import type { Slices } from "./slices.ts";
import type { ServerClock, WakeUps } from "./wake-ups.ts";

/** What the calls of one client share. In a Worker, those of one request. */
export interface WaitContext<Commands extends LeaseCommands = LeaseCommands> {
  readonly clock: Clock;
  readonly emit: Emit;
  readonly commands: Commands;
  readonly keeper: LeaseKeeper;
  readonly serverClock: ServerClock;
  /** The names that calls of this client are waiting for. */
  readonly awaited: Set<string>;
  /** `undefined` if the client may be frozen between two requests. */
  readonly slices: Slices | undefined;
  readonly wakeUps: WakeUps;
  /** The channel for this client's notifications; `undefined` if it cannot subscribe. */
  readonly channel: string | undefined;
}

/** A call of `acquire`. */
export interface Call {
  readonly started: Instant;
  /** Whether this client had the mutex just now, and may keep it: see `Slices`. */
  readonly isReturning: boolean;
  /** The requests of all its attempts. */
  requests: number;
  busy?: BusyAnswer;
}

/** A grant. Its lease may end before its TTL: see `Renewer`. */
export interface Grant {
  readonly fence: number;
  readonly owner: string;
  readonly deadline: Deadline;
  /** The server's time of the grant. */
  readonly serverNow: number;
}

/** The latest answer for a busy name, and when it came, in milliseconds since the start of the call. */
export interface BusyAnswer extends Busy {
  readonly position: number;
  readonly retryInMs?: number | undefined;
  readonly atMs: number;
}

/** The share of a lease, or of its claim window, that a new holder must have left, so that no work begins without time. */
export const LEAST_LEFT: number = 1 / 4;

/** How long to try to cancel a wait without an end, whose place does not expire. */
const CANCEL_MS = 60_000;

/** The requests of one attempt. All have the same claim, so that they count as one. */
export class Attempt {
  readonly target: Target;
  readonly options: ParsedOptions;
  readonly claim: Claim;
  readonly terms: AttemptTerms;
  readonly call: Call;
  /** Whether too many others wait. */
  isRefused = false;
  readonly #context: WaitContext;
  /** How long the store may have something of this attempt. */
  readonly #lastsMs: number;
  /** Whether it may have anything: a lease, a place in the queue, or a request on its way. */
  #isOpen = false;
  #isPlaced = false;

  constructor(context: WaitContext, target: Target, options: ParsedOptions, call: Call, given?: Claim) {
    const { clock, channel } = context;
    const { attemptId, purpose, ttlMs, lockDelayMs, claimMs, metadataJson: metadata } = options;
    const both = token(clock, 2);
    const owner = both.slice(both.length / 2);
    this.target = target;
    this.options = options;
    this.claim = given ?? { owner, attempt: attemptId ?? (purpose ? `${purpose}:${owner}` : owner) };
    this.#context = context;
    this.call = call;
    const leftMs = this.leftMs();
    const placeMs = Number.isFinite(leftMs) ? Math.max(Math.ceil(leftMs), 0) : 0;
    this.terms = {
      ttlMs: call.isReturning ? Math.min(ttlMs, claimMs) : ttlMs,
      metadata,
      lockDelayMs,
      claimMs,
      placeMs,
      channel,
      nonce: both.slice(0, both.length / 2),
    };
    this.#lastsMs = Math.max(ttlMs, Number.isFinite(leftMs) ? placeMs : CANCEL_MS);
  }

  /** Milliseconds since the start of the call. */
  waitedMs(): number {
    return elapsedMs(this.#context.clock, this.call.started);
  }

  /** Milliseconds left of `waitMs`. */
  leftMs(): number {
    return this.options.waitMs - this.waitedMs();
  }

  /** Requests left for polling. One is kept for leaving the queue. */
  pollsLeft(): number {
    return this.options.maxRequests - this.call.requests - 1;
  }

  /** Sends one acquire. Returns `undefined` if the name is busy, with the details in `busy`. */
  async ask(acquireMode: AcquireMode, budgetMs: number): Promise<Grant | undefined> {
    const { clock, commands, emit, keeper, serverClock } = this.#context;
    const { claim, options, target } = this;
    const { claimMs, maxWaiters, signal, ttlMs } = options;
    let sent = 0;
    let firstSentAt = this.call.started;
    let sentAt = firstSentAt;
    let reply: AcquireReply;
    const run: RunOptions = {
      signal,
      budgetMs,
      attemptMs: attemptMs(ttlMs),
      // Keeps one request for leaving the queue.
      retryWhile: () => this.pollsLeft() > 0,
      onSend: () => {
        sentAt = instant(clock);
        if (sent++ === 0) firstSentAt = sentAt;
        this.call.requests++;
      },
    };
    try {
      reply = await commands.acquire(target, claim, this.terms, acquireMode, maxWaiters, run);
      if (reply.status !== "ended") serverClock.note(sentAt, reply.serverNow);
      // After an outage, the answer may come when the lease is about to end.
      if (
        reply.status === "granted" &&
        reply.remainingMs < Math.min(claimMs, ttlMs) * LEAST_LEFT &&
        this.pollsLeft() > 0
      ) {
        const lease = { name: target.name, attempt: claim.attempt, owner: reply.owner, ttlMs };
        const [remainingMs = 0] = await commands.extend([lease], run);
        reply = { ...reply, remainingMs };
      }
    } catch (error) {
      this.#failed(error, sent, firstSentAt);
      throw error;
    }
    const isQueued = reply.status === "queued";
    // An earlier try may still be on its way, whatever the last one returned.
    this.#isOpen ||=
      isQueued ||
      sent > 1 ||
      reply.status === "granted" ||
      (reply.status === "held" && reply.unsettled === true);
    if (reply.status === "ended") throw attemptEnded(target.name, options.attemptId);
    keeper.cleanUp.answered();
    if (reply.status === "granted") return this.#grantOf(reply, sentAt);

    if (isQueued && !this.#isPlaced) notify(options.onPlace, "taken");
    this.#isPlaced ||= isQueued;
    const { heldForMs, freeInMs, retryInMs } = reply;
    if (!this.call.busy) emit?.({ type: "contended", name: target.name, heldForMs, freeInMs });
    this.call.busy = {
      heldForMs,
      freeInMs,
      position: isQueued ? reply.place : 0,
      retryInMs,
      atMs: this.waitedMs(),
    };
    this.isRefused = reply.status === "full";
    return undefined;
  }

  #grantOf(
    { fence, owner, remainingMs, serverNow }: Extract<AcquireReply, { status: "granted" }>,
    sentAt: Instant,
  ): Grant {
    const { ttlMs } = this.options;
    const deadline = { from: sentAt, ms: reliableMs(Math.min(remainingMs, ttlMs)) };
    if (remainingOf(this.#context.clock, deadline) <= 0) {
      // A missed claim window, or the rest of a lease, only costs the place in the queue. A whole lease that was too short
      // would be missed again.
      if (remainingMs < ttlMs * WHOLE) throw new MissedLeaseError(this.target.name);
      throw new HoldfastError("unavailable", overTooSoon(this.target.name));
    }
    return { fence, owner, deadline, serverNow };
  }

  /** A request failed after `sent` tries, the first of them at `started`. */
  #failed(error: unknown, sent: number, started: Instant): void {
    const { clock, emit } = this.#context;
    const { signal } = this.options;
    // An abort's reason may be any error, even a HoldfastError.
    const aborted = signal?.aborted && error === signal.reason;
    const code = !aborted && error instanceof HoldfastError ? error.code : "aborted";
    const executed = error instanceof UnacknowledgedError;
    // A single clear refusal did nothing. With several tries, an earlier one may still have been executed.
    this.#isOpen ||= executed || sent > 1 || (sent === 1 && (code === "unavailable" || code === "aborted"));
    if (code === "unavailable" && !executed)
      emit?.({
        type: "unknown",
        name: this.target.name,
        during: "acquire",
        durationMs: elapsedMs(clock, started),
      });
  }

  /** Reports the end of a wait, if there was one. */
  waited(outcome: "granted" | "timeout" | "aborted" | "failed"): void {
    const { emit } = this.#context;
    const { name } = this.target;
    const { busy, requests } = this.call;
    if (busy) emit?.({ type: "waited", name, outcome, durationMs: this.waitedMs(), requests });
  }

  /** Undoes in the background whatever the requests may have done: a grant, a place in the queue. */
  async cancel(): Promise<void> {
    if (!this.#isOpen) return;
    const { commands, keeper } = this.#context;
    const { claim, target } = this;
    const leftover = { name: target.name, claim, asked: { target, terms: this.terms } };
    await keeper.cleanUp.add(this.#lastsMs, [leftover], (run) =>
      commands.takeBack([target], claim, this.terms, run),
    );
    notify(this.options.onPlace, "left");
  }
}
