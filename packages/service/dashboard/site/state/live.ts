import { type Signal, signal } from "@preact/signals";
import { createParser } from "eventsource-parser";
import type { LockEventBody } from "../../../protocol/index.ts";
import { type Api, ApiError } from "../api/client.ts";
import { activityEvents, isIdle } from "./idle.ts";
import { waitForTimeoutOrEvent } from "./refresher.ts";

const MIN_RETRY_MS = 500;
const MAX_RETRY_MS = 15_000;
/** The service sends keepalive comments more often than this, so a longer silence means the stream is dead. */
const READ_TIMEOUT_MS = 45_000;
/** The stream closes after the tab has been hidden for this long. */
const HIDDEN_TIMEOUT_MS = 20_000;
/**
 * A stream that closes sooner than this counts as a failure. Closing later is normal, because edge platforms routinely
 * close long streams.
 */
const MIN_HEALTHY_STREAM_MS = 5000;

export type LiveState = "connecting" | "live" | "reconnecting" | "offline" | "paused" | "off";

export const liveState: Signal<LiveState> = signal("connecting");

export interface WatchOptions {
  readonly api: Api;
  readonly only: { readonly name?: string; readonly prefix?: string };
  onEvent(event: LockEventBody): void;
  /** Called when the stream opens. Load existing data here, because the stream delivers every event from now on. */
  onOpen(): void;
}

/** Returns a function that closes the stream. */
export function watch(options: WatchOptions): () => void {
  const controller = new AbortController();
  void run(options, controller.signal);
  return () => controller.abort();
}

async function run(options: WatchOptions, stopSignal: AbortSignal): Promise<void> {
  let lastEventId = "";
  let failures = 0;
  liveState.value = "connecting";
  while (!stopSignal.aborted) {
    if (document.hidden || isIdle.peek()) {
      liveState.value = "paused";
      await waitForTimeoutOrEvent(
        stopSignal,
        Number.POSITIVE_INFINITY,
        [document, "visibilitychange"],
        [activityEvents, "used"],
      );
      continue;
    }
    const connection = new AbortController();
    const removeListeners = disconnectWhenInactive(connection, stopSignal);
    let retryAfterMs = 0;
    try {
      const response = await options.api.open("/v1/events", options.only, lastEventId, connection.signal);
      const openedAt = Date.now();
      liveState.value = "live";
      options.onOpen();
      await readEvents(response, connection, options, (id) => {
        lastEventId = id;
        failures = 0;
      });
      if (Date.now() - openedAt > MIN_HEALTHY_STREAM_MS) {
        failures = 0;
        continue; // Resume after the last event.
      }
    } catch (error) {
      if (stopSignal.aborted) return;
      if (isIdle.peek()) continue;
      if (error instanceof ApiError) retryAfterMs = error.retryAfterMs ?? 0;
      if (error instanceof ApiError && (error.status === 403 || error.status === 404)) {
        liveState.value = "off";
        return;
      }
    } finally {
      removeListeners();
      connection.abort();
    }
    liveState.value = navigator.onLine ? "reconnecting" : "offline";
    const backoffMs = Math.min(MAX_RETRY_MS, MIN_RETRY_MS * 2 ** failures) * (0.5 + Math.random() / 2);
    await waitForTimeoutOrEvent(stopSignal, Math.max(backoffMs, retryAfterMs), [window, "online"]);
    failures += 1;
  }
}

async function readEvents(
  response: Response,
  connection: AbortController,
  { onEvent, onOpen }: WatchOptions,
  onEventId: (id: string) => void,
): Promise<void> {
  const parser = createParser({
    onEvent: ({ event, data }) => {
      // `gap` means the last event we received is no longer in the history, so we may have missed some. Reload the
      // data.
      if (event === "gap") onOpen();
      if (event !== "lock") return;
      const lockEvent = JSON.parse(data) as LockEventBody;
      onEventId(lockEvent.id);
      onEvent(lockEvent);
    },
  });
  const reader = (response.body as ReadableStream<Uint8Array>).getReader();
  const decoder = new TextDecoder();
  for (;;) {
    const readTimer = setTimeout(() => connection.abort(), READ_TIMEOUT_MS);
    const { done, value } = await reader.read().finally(() => clearTimeout(readTimer));
    if (done) return;
    parser.feed(decoder.decode(value, { stream: true }));
  }
}

function disconnectWhenInactive(connection: AbortController, stopSignal: AbortSignal): () => void {
  const cleanup = new AbortController();
  const { signal } = cleanup;
  const disconnect = () => connection.abort();
  let hiddenTimer: ReturnType<typeof setTimeout> | undefined;
  stopSignal.addEventListener("abort", disconnect, { signal });
  addEventListener("offline", disconnect, { signal });
  activityEvents.addEventListener("unused", disconnect, { signal });
  document.addEventListener(
    "visibilitychange",
    () => {
      clearTimeout(hiddenTimer);
      if (document.hidden) hiddenTimer = setTimeout(disconnect, HIDDEN_TIMEOUT_MS);
    },
    { signal },
  );
  return () => {
    clearTimeout(hiddenTimer);
    cleanup.abort();
  };
}
