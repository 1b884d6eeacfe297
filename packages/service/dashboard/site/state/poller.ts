import { type Signal, signal } from "@preact/signals";
import { useEffect, useMemo } from "preact/hooks";
import { ApiError, type QueryParams } from "../api/client.ts";
import { activityEvents, idleDurationAt } from "./idle-detection.ts";
import { getPollDelay } from "./poll-interval.ts";
import type { Session } from "./session.ts";

export interface PollOptions {
  /** Maximum time between requests while the page is in use. */
  readonly pollIntervalMs: number;
  /** Minimum time between requests. */
  readonly minIntervalMs: number;
}

/** Polls at a limited rate and pauses while the page is hidden, because the operator pays for each request. */
export class Poller<T> {
  readonly data: Signal<T | null> = signal(null);
  readonly error: Signal<ApiError | null> = signal(null);
  readonly #stopController = new AbortController();
  readonly #refreshEvents = new EventTarget();
  #isRefreshRequested = false;

  constructor(loadData: (signal: AbortSignal) => Promise<T>, pollOptions: PollOptions) {
    void this.#pollLoop(loadData, pollOptions);
  }

  /** Reloads as soon as the rate limit allows. */
  poke(): void {
    this.#isRefreshRequested = true;
    this.#refreshEvents.dispatchEvent(new Event("poke"));
  }

  stop(): void {
    this.#stopController.abort();
  }

  async #pollLoop(
    loadData: (signal: AbortSignal) => Promise<T>,
    { pollIntervalMs, minIntervalMs }: PollOptions,
  ): Promise<void> {
    const { signal: stopSignal } = this.#stopController;
    for (let failureCount = 0; ;) {
      const startedAt = Date.now();
      this.#isRefreshRequested = false;
      let delayMs = pollIntervalMs;
      try {
        const data = await loadData(stopSignal);
        if (stopSignal.aborted) return;
        this.data.value = data;
        this.error.value = null;
        failureCount = 0;
      } catch (error) {
        if (stopSignal.aborted) return;
        if (!(error instanceof ApiError)) throw error;
        this.error.value = error;
        failureCount += 1;
        delayMs = error.retryAfterMs ?? Math.min(30_000, 1000 * 2 ** failureCount);
      }
      const endedAt = Date.now();
      for (;;) {
        const nextPollAt = endedAt + getPollDelay(delayMs, idleDurationAt(startedAt));
        const remainingMs =
          (this.#isRefreshRequested ? Math.min(nextPollAt, startedAt + minIntervalMs) : nextPollAt) -
          Date.now();
        if (remainingMs <= 0 && !document.hidden) break;
        const timeoutMs = remainingMs <= 0 ? Number.POSITIVE_INFINITY : remainingMs;
        await waitForTimeoutOrEvent(
          stopSignal,
          timeoutMs,
          [document, "visibilitychange"],
          [this.#refreshEvents, "poke"],
          [activityEvents, "used"],
        );
        if (stopSignal.aborted) return;
      }
    }
  }
}

export function waitForTimeoutOrEvent(
  stopSignal: AbortSignal,
  timeoutMs: number,
  ...events: readonly (readonly [EventTarget, string])[]
): Promise<void> {
  return new Promise((resolve) => {
    const listenerController = new AbortController();
    const finishWait = () => {
      clearTimeout(timer);
      listenerController.abort();
      resolve();
    };
    const timer = Number.isFinite(timeoutMs) ? setTimeout(finishWait, timeoutMs) : undefined;
    for (const [eventTarget, event] of [...events, [stopSignal, "abort"] as const])
      eventTarget.addEventListener(event, finishWait, { signal: listenerController.signal });
  });
}

export function useQuery<T extends object>(
  { api }: Session,
  path: string,
  query: QueryParams,
  pollOptions: PollOptions,
): Poller<T> {
  return usePoller([api, path, JSON.stringify(query)], pollOptions, (signal) =>
    api.get<T>(path, query, signal),
  );
}

export function usePoller<T>(
  deps: readonly unknown[],
  pollOptions: PollOptions,
  loadData: (signal: AbortSignal) => Promise<T>,
): Poller<T> {
  const poller = useMemo(() => new Poller<T>(loadData, pollOptions), deps);
  useEffect(() => () => poller.stop(), [poller]);
  return poller;
}
