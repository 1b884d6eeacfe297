import {
  type Clock,
  type Deadline,
  elapsedMs,
  type Instant,
  instant,
  msUntil,
  reliableMs,
} from "../clock.ts";
import { invalid, LockLostError, type LossReason } from "../errors.ts";
import type { Emit } from "../events.ts";
import type { LeaseMode } from "../values.ts";
import { LeaseTimer } from "./lease-timer.ts";
import type { LeaseTerms } from "./terms.ts";

/** Where a lease comes from: a reply of the store, or the JSON of another process. */
export type LeaseOrigin = "granted" | "adopted";

const CLOSED = "its client was closed";
const REVOKED = "its client was closed, or has released all of its leases";

/** The reasons of the signals that a `close()` has aborted. Signals that follow such a signal have the same reason. */
const closeReasons = /* @__PURE__ */ new WeakMap<object, LeaseState>();

/** Whether the `close()` of any client has aborted this signal, itself or through a signal that it follows. */
export function isAbortedByClose(signal: AbortSignal | undefined): boolean {
  return closeReasons.has(signal?.reason);
}

/** The lease whose `close()` has aborted this signal, if there is one. */
export function closedLeaseOf(signal: AbortSignal): LeaseState | undefined {
  return closeReasons.get(signal.reason);
}

/**
 * What a client knows about one lease. There is one of these for each lease; the objects that callers get are views of
 * it. It sends nothing: `extend.ts`, `convert.ts` and `release.ts` do, and record here what the store answered.
 */
export class LeaseState {
  /** Set once its JSON was taken. Another process may rely on the lease from then on. */
  isHandedOver = false;
  /** False for an adopted lease of a read/write lock until the store has answered: it may have been converted since. */
  isModeKnown: boolean;
  /** The mode of a conversion that got no answer. The store may have carried it out, or may still do so. */
  unansweredConversion: LeaseMode | undefined;
  /** Set while a release is on its way that has not ended the lease here. */
  isReleasing = false;
  /** The end of a write that goes on in the background, and that the release must not overtake. */
  lastWrite: Promise<void> | undefined;
  /** Above 0 while a function runs under the lease, or its result is being stored. `close()` waits for that. */
  openWork = 0;
  /** Set while that function is one whose result is stored. `close()` lets it finish before it aborts the signal. */
  storesResult = false;
  /** Each aborts a run of `once` or a job that was given its signal, and may finish although `close()` has aborted that. */
  readonly followers: Set<() => void> = new Set();
  /** The limit of a renewed lease. `isReached`: the latest extension lasts until the limit. */
  maxHold: { readonly deadline: Deadline; isReached: boolean } | undefined;

  readonly #clock: Clock;
  readonly #emit: Emit;
  readonly #origin: LeaseOrigin;
  readonly #since: Instant;
  readonly #timer: LeaseTimer;
  readonly #endListeners: (() => void)[] = [];
  readonly #stopListeners: (() => void)[] = [];
  /** Why the lease's own client gives it up. */
  #stopCause: string | undefined;
  #terms: LeaseTerms;
  #deadline: Deadline;
  #isConfirmed: boolean;
  #end: LossReason | "released" | undefined;
  #latestOperation: Promise<unknown> = Promise.resolve();

  constructor(clock: Clock, emit: Emit, terms: LeaseTerms, deadline: Deadline, origin: LeaseOrigin) {
    this.#clock = clock;
    this.#emit = emit;
    this.#origin = origin;
    this.#since = instant(clock);
    this.#terms = terms;
    this.#deadline = deadline;
    this.#isConfirmed = origin === "granted";
    this.isModeKnown = origin === "granted" || terms.kind !== "readwrite";
    this.#timer = new LeaseTimer(clock, { dueInMs: () => this.leftMs(), onTimer: () => this.expireIfDue() });
    this.#timer.set();
  }

  get terms(): LeaseTerms {
    return this.#terms;
  }

  /** The first of its names. */
  get name(): string {
    return this.#terms.names[0] ?? "";
  }

  get fence(): number {
    return Math.max(...this.#terms.fences);
  }

  /** The end of the lease, from the request that granted or last extended it. */
  get deadline(): Deadline {
    return this.#deadline;
  }

  /** False for an adopted lease until the store has extended it, since its expiry is by another process's clock. */
  get isConfirmed(): boolean {
    return this.#isConfirmed;
  }

  /** Legacy builds wrote no kind into the JSON of a lease, so it is adopted as a mutex. */
  get mayBeReadWrite(): boolean {
    const { kind } = this.#terms;
    return kind === "readwrite" || (kind === "mutex" && this.#origin === "adopted");
  }

  /** Whether to ask the store for the mode. Another process that has this write lease too may have downgraded it. */
  get needsModeCheck(): boolean {
    if (!this.isModeKnown) return true;
    const isInOtherProcess = this.isHandedOver || this.#origin === "adopted";
    return isInOtherProcess && this.#terms.kind === "readwrite" && this.#terms.mode === "exclusive";
  }

  get hasEnded(): boolean {
    this.expireIfDue();
    return this.#end !== undefined;
  }

  /** Why the lease ended, if that was not by a release. */
  get loss(): LossReason | undefined {
    this.expireIfDue();
    return this.#end === "released" ? undefined : this.#end;
  }

  /** Why the holder must stop: the lease is lost, or its client is about to give it up. */
  get stopReason(): LossReason | undefined {
    return this.loss ?? (this.#stopCause === undefined ? undefined : "taken");
  }

  /** Whether `close()` has aborted the signal. A function may have stopped halfway then, so its result does not count. */
  get isGivenUp(): boolean {
    return this.#stopCause === CLOSED;
  }

  lostError(reason: LossReason): LockLostError {
    const cause = reason === "taken" ? this.#stopCause : undefined;
    const error = new LockLostError(this.name, this.fence, reason, cause);
    if (this.isGivenUp) closeReasons.set(error, this);
    return error;
  }

  /** The time until the deadline, even if the holder may not rely on it. */
  leftMs(): number {
    return msUntil(this.#clock, this.#deadline);
  }

  /** The time limit of a request about this lease: its own remaining time. */
  budgetMs(): number {
    return this.#isConfirmed ? Math.max(this.leftMs(), 0) : this.#terms.ttlMs;
  }

  heldMs(): number {
    return elapsedMs(this.#clock, this.#since);
  }

  /** Shortens an extension that would outlast `maxHoldMs`. */
  allowedTtlMs(ttlMs: number): number {
    if (!this.maxHold) return ttlMs;
    return Math.max(Math.min(ttlMs, Math.floor(msUntil(this.#clock, this.maxHold.deadline))), 1);
  }

  /** Runs an operation after the earlier ones have settled, so that a late reply cannot undo a later change. */
  inTurn<T>(operation: () => Promise<T>): Promise<T> {
    const result = this.#latestOperation.then(operation);
    this.#latestOperation = result.catch(() => {});
    return result;
  }

  /** Records the remaining time from the reply to a request that was sent at `sentAt`. 0: the store has no such lease. */
  recordRemaining(sentAt: Instant, remainingMs: number): void {
    // After a suspension, the lease may have expired by the local clocks before any timer fired. It stays lost then.
    if (this.#isConfirmed) this.expireIfDue();
    if (this.#end) return;
    if (remainingMs === 0) {
      if (!this.isReleasing) this.lose(this.leftMs() > 0 ? "taken" : "expired");
      return;
    }
    this.recordRenewal(sentAt, remainingMs);
  }

  /**
   * Records that the store has extended the lease. Another thread may have done that while this one was blocked: the
   * lease has then been held all the time, and goes on unless its holder has already been told of its end.
   */
  recordRenewal(sentAt: Instant, remainingMs: number): void {
    if (this.#end) return;
    const deadline = { from: sentAt, ms: reliableMs(remainingMs) };
    if (!this.#isConfirmed || msUntil(this.#clock, deadline) > this.leftMs()) this.#deadline = deadline;
    this.#isConfirmed = true;
    this.#timer.set();
  }

  /** Records the mode of a lease of a read/write lock, with its weight and fencing token. */
  recordMode(mode: LeaseMode, weight: number, fence: number): void {
    this.#terms = { ...this.#terms, mode, weight, fences: [fence] };
  }

  /** Called before each access, since timers fire late after a process was frozen. */
  expireIfDue(): void {
    if (this.#end || this.leftMs() > 0) return;
    this.lose(this.maxHold?.isReached ? "max-hold" : "expired");
  }

  lose(reason: LossReason): void {
    if (this.#end) return;
    this.#end = reason;
    this.#emit?.({ type: "lost", name: this.name, fence: this.fence, reason, heldMs: this.heldMs() });
    this.#notifyEnd();
  }

  /** Aborts the signal of a lease that `close()` is going to give up. The lease is still held and renewed. */
  askToStop(): void {
    if (this.hasEnded) return;
    this.#stopCause ??= CLOSED;
    callOnce(this.#stopListeners);
  }

  abortFollowers(): void {
    for (const abort of this.followers) abort();
    this.followers.clear();
  }

  /** Records that only its followers still need the lease. `close()` releases it after them. */
  leaveToClose(): void {
    this.openWork = 0;
    this.isHandedOver = false;
  }

  /** Ends the lease for its holder, since its client gives it up. The client must then release it. */
  revoke({ isClosing }: { readonly isClosing: boolean }): void {
    this.#stopCause ??= isClosing ? CLOSED : REVOKED;
    this.lose("taken");
  }

  /** Ends the lease without a loss: it is released, or something else continues it. */
  finish(): void {
    if (this.#end) return;
    this.#end = "released";
    this.#notifyEnd();
  }

  /** Calls `listener` once, when the lease is released or lost; at once if it has ended. */
  onEnd(listener: () => void): void {
    if (this.#end) listener();
    else this.#endListeners.push(listener);
  }

  /** Calls `listener` once, when the holder is asked to stop or the lease ends. */
  onStop(listener: () => void): void {
    this.#stopListeners.push(listener);
  }

  /** Keeps a Node process alive until the lease ends, or the returned function is called. */
  keepAlive(): () => void {
    return this.#timer.keepAlive();
  }

  /** @throws LockLostError if the lease is lost, HoldfastError `invalid-argument` if it was released. */
  checkHeld(): void {
    const { loss } = this;
    if (loss) throw this.lostError(loss);
    if (this.#end) throw invalid(`the lease on ${JSON.stringify(this.name)} was released; acquire again.`);
  }

  #notifyEnd(): void {
    this.#timer.clear();
    this.abortFollowers();
    callOnce(this.#endListeners);
    callOnce(this.#stopListeners);
  }
}

function callOnce(listeners: (() => void)[]): void {
  for (const listener of listeners.splice(0)) listener();
}
