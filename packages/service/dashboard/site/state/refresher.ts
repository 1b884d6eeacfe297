import { type Signal, signal } from "@preact/signals";
import { useEffect, useMemo } from "preact/hooks";
import { ApiError, type Query } from "../api/client.ts";
import { attention, unusedMsAt } from "./idle.ts";
import { slowDown } from "./poll-interval.ts";
import type { Session } from "./session.ts";

export interface Pace {
  /** Maximum time between requests while the page is in use. */
  readonly everyMs: number;
  /** Minimum time between requests. */
  readonly gapMs: number;
}

/** Polls at a limited rate and pauses while the page is hidden, because the operator pays for each request. */
export class Refresher<T> {
  readonly data: Signal<T | null> = signal(null);
  readonly error: Signal<ApiError | null> = signal(null);
  readonly #ended = new AbortController();
  readonly #pokes = new EventTarget();
  #poked = false;

  constructor(load: (signal: AbortSignal) => Promise<T>, pace: Pace) {
    void this.#run(load, pace);
  }

  /** Reloads as soon as the rate limit allows. */
  poke(): void {
    this.#poked = true;
    this.#pokes.dispatchEvent(new Event("poke"));
  }

  stop(): void {
    this.#ended.abort();
  }

  async #run(load: (signal: AbortSignal) => Promise<T>, { everyMs, gapMs }: Pace): Promise<void> {
    const { signal: ended } = this.#ended;
    for (let failures = 0; ; ) {
      const startedAt = Date.now();
      this.#poked = false;
      let pauseMs = everyMs;
      try {
        const data = await load(ended);
        if (ended.aborted) return;
        this.data.value = data;
        this.error.value = null;
        failures = 0;
      } catch (error) {
        if (ended.aborted) return;
        if (!(error instanceof ApiError)) throw error;
        this.error.value = error;
        failures += 1;
        pauseMs = error.retryAfterMs ?? Math.min(30_000, 1000 * 2 ** failures);
      }
      const endedAt = Date.now();
      for (;;) {
        const dueAt = endedAt + slowDown(pauseMs, unusedMsAt(startedAt));
        const leftMs = (this.#poked ? Math.min(dueAt, startedAt + gapMs) : dueAt) - Date.now();
        if (leftMs <= 0 && !document.hidden) break;
        const ms = leftMs <= 0 ? Number.POSITIVE_INFINITY : leftMs;
        await until(ended, ms, [document, "visibilitychange"], [this.#pokes, "poke"], [attention, "used"]);
        if (ended.aborted) return;
      }
    }
  }
}

export function until(
  ended: AbortSignal,
  ms: number,
  ...events: readonly (readonly [EventTarget, string])[]
): Promise<void> {
  return new Promise((resolve) => {
    const over = new AbortController();
    const end = () => {
      clearTimeout(timer);
      over.abort();
      resolve();
    };
    const timer = Number.isFinite(ms) ? setTimeout(end, ms) : undefined;
    for (const [target, event] of [...events, [ended, "abort"] as const])
      target.addEventListener(event, end, { signal: over.signal });
  });
}

export function useAnswer<T extends object>(
  { api }: Session,
  path: string,
  query: Query,
  pace: Pace,
): Refresher<T> {
  return useRefresher([api, path, JSON.stringify(query)], pace, (signal) => api.get<T>(path, query, signal));
}

export function useRefresher<T>(
  of: readonly unknown[],
  pace: Pace,
  load: (signal: AbortSignal) => Promise<T>,
): Refresher<T> {
  const refresher = useMemo(() => new Refresher<T>(load, pace), of);
  useEffect(() => () => refresher.stop(), [refresher]);
  return refresher;
}
