import { backgroundTimer, type Clock, elapsedMs, type Instant, instant } from "../clock.ts";
import type { RunInAsyncContext } from "../request-scope.ts";
import type { Subscribe } from "../store/store.ts";
import { createInbox, type WakeUpInbox } from "./wake-up-inbox.ts";
import { decodeWakeUp, POLL_NOW_MESSAGE } from "./wake-up-message.ts";

/**
 * How long the stream stays open with no waiters. It must close eventually, or it would keep a Node process alive. A
 * client that holds a lock is likely to wait again, so it gets `MAX_IDLE_MS`.
 */
const MIN_IDLE_MS = 50;
const MAX_IDLE_MS = 500;
/** Interval of the freeze-detection tick while the stream has waiters. */
const FREEZE_CHECK_INTERVAL_MS = 1000;
/**
 * If this much time passes between ticks, the process was frozen. The stream is then closed, because platforms silently
 * drop a frozen process's connections.
 */
const FREEZE_THRESHOLD_MS = 2500;
/** How long to fall back to polling after a subscription fails. */
const RESUBSCRIBE_DELAY_MS = 30_000;
/** Streams that disconnect sooner than this reconnect with backoff. */
const MIN_STABLE_UPTIME_MS = 5000;
const MIN_RECONNECT_DELAY_MS = 250;

export interface WakeUpOptions {
  readonly isHoldingLock?: () => boolean;
  /** Async context to run the stream in, so the stream isn't tied to the first waiter's context. */
  readonly shared?: RunInAsyncContext;
}

/** One event stream shared by all waiters on a channel. */
export class WakeUpStream {
  readonly #clock: Clock;
  readonly #subscribe: Subscribe | undefined;
  readonly #channel: string;
  readonly #options: WakeUpOptions;
  readonly #inboxByNonce = new Map<string, WakeUpInbox>();
  /** Aborts the stream, whether open or still connecting. */
  #streamController: AbortController | undefined;
  #connectPromise: Promise<void> | undefined;
  #isOpen = false;
  #resubscribeAt = Number.NEGATIVE_INFINITY;
  #reconnectDelayMs = 0;
  #idleCheckTimer: unknown;
  #lastFreezeCheckAt: Instant | undefined;

  constructor(clock: Clock, subscribe: Subscribe | undefined, channel: string, options: WakeUpOptions = {}) {
    this.#clock = clock;
    this.#subscribe = subscribe;
    this.#channel = channel;
    this.#options = options;
  }

  get open(): boolean {
    this.#closeIfProcessFroze();
    return this.#isOpen;
  }

  get supported(): boolean {
    return this.#subscribe !== undefined && this.#clock.now() >= this.#resubscribeAt;
  }

  /** Opens the subscription if needed. Never rejects; check `open` afterward. */
  async ready(): Promise<void> {
    if (this.open) return;
    this.#connectPromise ??= this.#startConnecting();
    await this.#connectPromise;
  }

  listen(nonce: string): WakeUpInbox {
    this.#closeIfProcessFroze();
    const inbox = createInbox(this.#clock, () => {
      this.#inboxByNonce.delete(nonce);
      this.#checkIdleOrFrozen();
    });
    this.#inboxByNonce.set(nonce, inbox);
    this.#checkIdleOrFrozen();
    return inbox;
  }

  #startConnecting(): Promise<void> {
    const { shared: inSharedContext = (fn) => void fn() } = this.#options;
    const controller = new AbortController();
    this.#streamController = controller;
    this.#checkIdleOrFrozen();
    return new Promise<void>((resolve) => inSharedContext(() => resolve(this.#connect(controller)))).finally(
      () => {
        if (this.#streamController === controller) this.#connectPromise = undefined;
      },
    );
  }

  async #connect({ signal }: AbortController): Promise<void> {
    try {
      const subscription = await this.#subscribe?.(
        this.#channel,
        (message) => this.#handleMessage(message),
        signal,
      );
      if (!subscription || signal.aborted) return;
      this.#isOpen = true;
      const openedAt = this.#clock.now();
      void subscription.closed.then(() => {
        if (!signal.aborted) this.#onDisconnect(this.#clock.now() - openedAt);
      });
    } catch {
      // Closing the stream ourselves mid-connect isn't a store failure.
      if (!signal.aborted) this.#resubscribeAt = this.#clock.now() + RESUBSCRIBE_DELAY_MS;
    }
  }

  #handleMessage(message: string): void {
    // "ask" tells every waiter on the channel to poll. For example, `once.lua` publishes it when an attempt ends.
    if (message === "ask") this.#wakeAllWaiters();
    const { nonce, wakeUp } = decodeWakeUp(message);
    if (wakeUp) this.#inboxByNonce.get(nonce)?.put(wakeUp);
  }

  #onDisconnect(uptimeMs: number): void {
    this.#reconnectDelayMs =
      uptimeMs > MIN_STABLE_UPTIME_MS
        ? 0
        : Math.min(Math.max(this.#reconnectDelayMs * 2, MIN_RECONNECT_DELAY_MS), RESUBSCRIBE_DELAY_MS);
    this.#resubscribeAt = this.#clock.now() + this.#reconnectDelayMs;
    this.#close();
    this.#wakeAllWaiters();
  }

  #checkIdleOrFrozen(idleMs = 0): void {
    const clock = this.#clock;
    this.#closeIfProcessFroze();
    clock.clearTimeout(this.#idleCheckTimer);
    if (!this.#streamController) return;
    this.#lastFreezeCheckAt = instant(clock);
    const maxIdleMs = this.#options.isHoldingLock?.() ? MAX_IDLE_MS : MIN_IDLE_MS;
    if (this.#inboxByNonce.size > 0)
      this.#idleCheckTimer = backgroundTimer(
        clock,
        () => this.#checkIdleOrFrozen(),
        FREEZE_CHECK_INTERVAL_MS,
      );
    else if (idleMs < maxIdleMs)
      this.#idleCheckTimer = backgroundTimer(
        clock,
        () => this.#checkIdleOrFrozen(idleMs + MIN_IDLE_MS),
        MIN_IDLE_MS,
      );
    else this.#close();
  }

  #closeIfProcessFroze(): void {
    if (!this.#lastFreezeCheckAt || elapsedMs(this.#clock, this.#lastFreezeCheckAt) < FREEZE_THRESHOLD_MS)
      return;
    this.#close();
    this.#wakeAllWaiters();
  }

  #close(): void {
    const controller = this.#streamController;
    this.#clock.clearTimeout(this.#idleCheckTimer);
    this.#streamController = undefined;
    this.#connectPromise = undefined;
    this.#lastFreezeCheckAt = undefined;
    this.#isOpen = false;
    controller?.abort();
  }

  #wakeAllWaiters(): void {
    for (const inbox of this.#inboxByNonce.values()) inbox.put(POLL_NOW_MESSAGE);
  }
}
