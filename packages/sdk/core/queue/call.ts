import { elapsedMs, type Instant, instant } from "../clock.ts";
import type { Busy } from "../commands/replies.ts";
import { adviseOnTimeout, LockTimeoutError, withCaller } from "../errors.ts";
import type { ParsedOptions } from "../lease/options.ts";
import { MIN_CLAIM_MS } from "../limits.ts";
import type { RunOptions } from "../store/store.ts";
import type { WaitContext } from "./context.ts";

/** What the store last said about a busy name. */
export interface BusyAnswer extends Busy {
  readonly name: string;
  /** From 1; 0 if the caller is not in the queue. */
  readonly position: number;
  /** When to ask again, from a store that has no queue. */
  readonly retryInMs?: number | undefined;
}

/** One call of `acquire`: its time, its requests and what it knows about the lock. It may take several attempts. */
export class Call {
  readonly options: ParsedOptions;
  readonly started: Instant;
  /** The requests that it has sent. */
  requests = 0;
  readonly #context: WaitContext;
  #busy: BusyAnswer | undefined;
  /** When that was answered, in milliseconds since the start of the call. */
  #busyAtMs = 0;

  constructor(context: WaitContext, options: ParsedOptions) {
    this.#context = context;
    this.options = options;
    this.started = instant(context.clock);
  }

  /** The latest answer for a busy name, with its times counted to now. */
  get busy(): BusyAnswer | undefined {
    if (!this.#busy) return undefined;
    const agoMs = this.waitedMs() - this.#busyAtMs;
    const { heldForMs, freeInMs } = this.#busy;
    return { ...this.#busy, heldForMs: heldForMs + agoMs, freeInMs: Math.max(freeInMs - agoMs, 0) };
  }

  noteBusy(busy: BusyAnswer): void {
    this.#busy = busy;
    this.#busyAtMs = this.waitedMs();
  }

  /** The time in which a poll must find a reservation. That of a short lease ends before the claim window does. */
  get pollWindowMs(): number {
    const { claimMs, ttlMs } = this.options;
    return Math.max(Math.min(claimMs, ttlMs), MIN_CLAIM_MS);
  }

  waitedMs(): number {
    return elapsedMs(this.#context.clock, this.started);
  }

  /** Milliseconds left of `waitMs`. */
  leftMs(): number {
    return this.options.waitMs - this.waitedMs();
  }

  /**
   * The time limits of a request that may wait. Until the name is found busy, the request gets as long for its answer as
   * that of a call which does not wait, however short the wait is. After that, the end of the wait is a timeout.
   */
  waitingLimits(): RunOptions {
    const { ttlMs } = this.options;
    const leftMs = Math.min(this.leftMs(), ttlMs);
    if (this.#busy) return { budgetMs: leftMs, patienceMs: Number.POSITIVE_INFINITY };
    return { budgetMs: ttlMs, patienceMs: Math.max(leftMs, 0) };
  }

  /** Requests left for polling. One is kept for the end of the wait: to confirm, to leave the queue, or for a last try. */
  pollsLeft(): number {
    return this.options.maxRequests - this.requests - 1;
  }

  /** The error of a wait that was too short. `name`: the lock to report if none was found busy. */
  timeoutError(name: string): LockTimeoutError {
    const busy = this.busy ?? { name, heldForMs: 0, freeInMs: 0, position: 0 };
    const waitedMs = this.waitedMs();
    const isOwn = [...this.#context.keeper.leases].some(({ terms }) => terms.names.includes(busy.name));
    const advice = adviseOnTimeout(isOwn, this.options.waitMs, waitedMs);
    return withCaller(new LockTimeoutError(busy.name, { ...busy, waitedMs }, advice), {}) as LockTimeoutError;
  }

  /** Reports the end of a wait, if there was one. */
  reportWait(outcome: "granted" | "timeout" | "aborted" | "failed"): void {
    if (!this.#busy) return;
    const { name } = this.#busy;
    this.#context.emit?.({
      type: "waited",
      name,
      outcome,
      durationMs: this.waitedMs(),
      requests: this.requests,
    });
  }
}
