import { backgroundTimer, type Clock, elapsedMs, type Instant, instant } from "../clock.ts";
import type { InContext } from "../request-scope.ts";
import type { Subscribe } from "../store/store.ts";
import { createInbox, type Inbox } from "./inbox.ts";
import { decodeWakeUp, POLL } from "./wake-up.ts";

/**
 * An unused stream is closed after this time, since it keeps a Node process alive. A client that holds a lock is likely
 * to wait again, so its stream stays open slightly longer.
 */
const IDLE_MS = 50;
const MAX_IDLE_MS = 500;
/** How often to note that the process runs, while waiters use the stream. */
const TICK_MS = 1000;
/** Without a tick for so long, the process was frozen. Platforms drop its connections meanwhile, and do not tell it. */
const FROZEN_MS = 2500;
/** How long to poll only after the store has refused a subscription. */
const RETRY_MS = 30_000;
/** A stream that broke after less than this is reopened after a pause. */
const STEADY_MS = 5000;
const MIN_PAUSE_MS = 250;

export interface WakeUpOptions {
  /** Whether the client has a lease. */
  readonly isHolding?: () => boolean;
  /** The context of the stream, which must not belong to the first of its waiters. */
  readonly shared?: InContext;
}

/** One event stream for all waiters on a channel. */
export class WakeUps {
  readonly #clock: Clock;
  readonly #subscribe: Subscribe | undefined;
  readonly #channel: string;
  readonly #options: WakeUpOptions;
  readonly #inboxes = new Map<string, Inbox>();
  /** Closes the stream that is open or opening. */
  #stream: AbortController | undefined;
  #opening: Promise<void> | undefined;
  #isOpen = false;
  #retryAt = Number.NEGATIVE_INFINITY;
  #pauseMs = 0;
  #timer: unknown;
  #tickedAt: Instant | undefined;

  constructor(clock: Clock, subscribe: Subscribe | undefined, channel: string, options: WakeUpOptions = {}) {
    this.#clock = clock;
    this.#subscribe = subscribe;
    this.#channel = channel;
    this.#options = options;
  }

  /** Whether the subscription is open. */
  get open(): boolean {
    this.#closeIfFrozen();
    return this.#isOpen;
  }

  /** Whether to try to open it: the store supports subscriptions and has not failed recently. */
  get supported(): boolean {
    return this.#subscribe !== undefined && this.#clock.now() >= this.#retryAt;
  }

  /** Opens the subscription unless it is open. Never rejects; check `open` afterwards. */
  async ready(): Promise<void> {
    if (this.open) return;
    this.#opening ??= this.#startConnecting();
    await this.#opening;
  }

  /** Collects the notifications with this nonce. */
  listen(nonce: string): Inbox {
    this.#closeIfFrozen();
    const inbox = createInbox(this.#clock, () => {
      this.#inboxes.delete(nonce);
      this.#tick();
    });
    this.#inboxes.set(nonce, inbox);
    this.#tick();
    return inbox;
  }

  #startConnecting(): Promise<void> {
    const { shared = (work) => void work() } = this.#options;
    const stream = new AbortController();
    this.#stream = stream;
    this.#tick();
    return new Promise<void>((resolve) => shared(() => resolve(this.#connect(stream)))).finally(() => {
      if (this.#stream === stream) this.#opening = undefined;
    });
  }

  async #connect({ signal }: AbortController): Promise<void> {
    try {
      const subscription = await this.#subscribe?.(
        this.#channel,
        (message) => this.#receive(message),
        signal,
      );
      if (!subscription || signal.aborted) return;
      this.#isOpen = true;
      const openedAt = this.#clock.now();
      void subscription.closed.then(() => {
        if (!signal.aborted) this.#onBroken(this.#clock.now() - openedAt);
      });
    } catch {
      // If this client closed the stream while it was opening, the store has not failed.
      if (!signal.aborted) this.#retryAt = this.#clock.now() + RETRY_MS;
    }
  }

  #receive(message: string): void {
    if (message === "ask") this.#wakeAll();
    const { nonce, wakeUp } = decodeWakeUp(message);
    if (wakeUp) this.#inboxes.get(nonce)?.put(wakeUp);
  }

  /** A stable stream is reopened at once, others after growing pauses. */
  #onBroken(lastedMs: number): void {
    this.#pauseMs = lastedMs > STEADY_MS ? 0 : Math.min(Math.max(this.#pauseMs * 2, MIN_PAUSE_MS), RETRY_MS);
    this.#retryAt = this.#clock.now() + this.#pauseMs;
    this.#close();
    this.#wakeAll();
  }

  /** Notes that the process runs, and closes the stream once it has been unused for long enough. */
  #tick(idleMs = 0): void {
    const clock = this.#clock;
    this.#closeIfFrozen();
    clock.clearTimeout(this.#timer);
    if (!this.#stream) return;
    this.#tickedAt = instant(clock);
    const maxIdleMs = this.#options.isHolding?.() ? MAX_IDLE_MS : IDLE_MS;
    if (this.#inboxes.size > 0) this.#timer = backgroundTimer(clock, () => this.#tick(), TICK_MS);
    else if (idleMs < maxIdleMs)
      this.#timer = backgroundTimer(clock, () => this.#tick(idleMs + IDLE_MS), IDLE_MS);
    else this.#close();
  }

  #closeIfFrozen(): void {
    if (!this.#tickedAt || elapsedMs(this.#clock, this.#tickedAt) < FROZEN_MS) return;
    this.#close();
    this.#wakeAll();
  }

  #close(): void {
    const stream = this.#stream;
    this.#clock.clearTimeout(this.#timer);
    this.#stream = undefined;
    this.#opening = undefined;
    this.#tickedAt = undefined;
    this.#isOpen = false;
    stream?.abort();
  }

  #wakeAll(): void {
    for (const inbox of this.#inboxes.values()) inbox.put(POLL);
  }
}
