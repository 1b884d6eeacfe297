import { type Signal, signal } from "@preact/signals";
import { createParser } from "eventsource-parser";
import type { LockEventBody } from "../../../protocol/index.ts";
import { type Api, ApiError } from "../api/client.ts";
import { attention, isUnused } from "./idle.ts";
import { until } from "./refresher.ts";

const FIRST_RETRY_MS = 500;
const LAST_RETRY_MS = 15_000;
/** The service sends keepalive comments more often than this, so a longer silence means the stream is dead. */
const SILENCE_MS = 45_000;
/** The stream closes after the tab has been hidden for this long. */
const HIDDEN_MS = 20_000;
/**
 * A stream that closes sooner than this counts as a failure. Closing later is normal, because edge platforms routinely
 * close long streams.
 */
const STEADY_MS = 5000;

export type LiveState = "connecting" | "live" | "reconnecting" | "offline" | "paused" | "off";

export const liveState: Signal<LiveState> = signal("connecting");

export interface Watching {
  readonly api: Api;
  readonly only: { readonly name?: string; readonly prefix?: string };
  onEvent(event: LockEventBody): void;
  /** Called when the stream opens. Load existing data here, because the stream delivers every event from now on. */
  onOpen(): void;
}

/** Returns a function that closes the stream. */
export function watch(watching: Watching): () => void {
  const ended = new AbortController();
  void run(watching, ended.signal);
  return () => ended.abort();
}

async function run(watching: Watching, ended: AbortSignal): Promise<void> {
  let lastEventId = "";
  let failures = 0;
  liveState.value = "connecting";
  while (!ended.aborted) {
    if (document.hidden || isUnused.peek()) {
      liveState.value = "paused";
      await until(ended, Number.POSITIVE_INFINITY, [document, "visibilitychange"], [attention, "used"]);
      continue;
    }
    const cut = new AbortController();
    const unwatch = cutWhen(cut, ended);
    let serviceWaitMs = 0;
    try {
      const answer = await watching.api.open("/v1/events", watching.only, lastEventId, cut.signal);
      const openedAt = Date.now();
      liveState.value = "live";
      watching.onOpen();
      await read(answer, cut, watching, (id) => {
        lastEventId = id;
        failures = 0;
      });
      if (Date.now() - openedAt > STEADY_MS) {
        failures = 0;
        continue; // Resume after the last event.
      }
    } catch (error) {
      if (ended.aborted) return;
      if (isUnused.peek()) continue;
      if (error instanceof ApiError) serviceWaitMs = error.retryAfterMs ?? 0;
      if (error instanceof ApiError && (error.status === 403 || error.status === 404)) {
        liveState.value = "off";
        return;
      }
    } finally {
      unwatch();
      cut.abort();
    }
    liveState.value = navigator.onLine ? "reconnecting" : "offline";
    const backoffMs = Math.min(LAST_RETRY_MS, FIRST_RETRY_MS * 2 ** failures) * (0.5 + Math.random() / 2);
    await until(ended, Math.max(backoffMs, serviceWaitMs), [window, "online"]);
    failures += 1;
  }
}

async function read(
  answer: Response,
  cut: AbortController,
  { onEvent, onOpen }: Watching,
  heard: (id: string) => void,
): Promise<void> {
  const parser = createParser({
    onEvent: ({ event, data }) => {
      // `gap` means the last event we received is no longer in the history, so we may have missed some. Reload the
      // data.
      if (event === "gap") onOpen();
      if (event !== "lock") return;
      const happened = JSON.parse(data) as LockEventBody;
      heard(happened.id);
      onEvent(happened);
    },
  });
  const reader = (answer.body as ReadableStream<Uint8Array>).getReader();
  const decoder = new TextDecoder();
  for (;;) {
    const silence = setTimeout(() => cut.abort(), SILENCE_MS);
    const { done, value } = await reader.read().finally(() => clearTimeout(silence));
    if (done) return;
    parser.feed(decoder.decode(value, { stream: true }));
  }
}

function cutWhen(cut: AbortController, ended: AbortSignal): () => void {
  const over = new AbortController();
  const { signal } = over;
  const now = () => cut.abort();
  let hidden: ReturnType<typeof setTimeout> | undefined;
  ended.addEventListener("abort", now, { signal });
  addEventListener("offline", now, { signal });
  attention.addEventListener("unused", now, { signal });
  document.addEventListener(
    "visibilitychange",
    () => {
      clearTimeout(hidden);
      if (document.hidden) hidden = setTimeout(now, HIDDEN_MS);
    },
    { signal },
  );
  return () => {
    clearTimeout(hidden);
    over.abort();
  };
}
