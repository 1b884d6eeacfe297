import { type Signal, signal } from "@preact/signals";
import { createParser } from "eventsource-parser";
import type { LockEventBody } from "../../../protocol/index.ts";
import { type Api, ApiError } from "../api/client.ts";
import { activityEvents, isIdle } from "./idle-detection.ts";
import { waitForTimeoutOrEvent } from "./poller.ts";

const MIN_RETRY_DELAY_MS = 500;
const MAX_RETRY_DELAY_MS = 15_000;
/** The service sends keepalive comments more often than this, so a longer silence means the stream is dead. */
const READ_TIMEOUT_MS = 45_000;
/** The stream closes after the tab has been hidden for this long. */
const HIDDEN_TAB_TIMEOUT_MS = 20_000;
/**
 * A stream that closes sooner than this counts as a failure. Closing later is normal, because edge platforms routinely
 * close long streams.
 */
const MIN_HEALTHY_STREAM_MS = 5000;

export type EventStreamState = "connecting" | "live" | "reconnecting" | "offline" | "paused" | "off";

export const eventStreamState: Signal<EventStreamState> = signal("connecting");

export interface WatchOptions {
  readonly api: Api;
  readonly only: { readonly name?: string; readonly prefix?: string };
  onEvent(event: LockEventBody): void;
  /** Called when the stream opens. Load existing data here, because the stream delivers every event from now on. */
  onOpen(): void;
}

/** Returns a function that closes the stream. */
export function watchLockEvents(options: WatchOptions): () => void {
  const controller = new AbortController();
  void streamEvents(options, controller.signal);
  return () => controller.abort();
}

async function streamEvents(options: WatchOptions, stopSignal: AbortSignal): Promise<void> {
  let lastEventId = "";
  let failureCount = 0;
  eventStreamState.value = "connecting";
  while (!stopSignal.aborted) {
    if (document.hidden || isIdle.peek()) {
      eventStreamState.value = "paused";
      await waitForTimeoutOrEvent(
        stopSignal,
        Number.POSITIVE_INFINITY,
        [document, "visibilitychange"],
        [activityEvents, "used"],
      );
      continue;
    }
    const connectionController = new AbortController();
    const removeListeners = disconnectWhenInactive(connectionController, stopSignal);
    let retryAfterMs = 0;
    try {
      const response = await options.api.open(
        "/v1/events",
        options.only,
        lastEventId,
        connectionController.signal,
      );
      const openedAt = Date.now();
      eventStreamState.value = "live";
      options.onOpen();
      await readEvents(response, connectionController, options, (id) => {
        lastEventId = id;
        failureCount = 0;
      });
      if (Date.now() - openedAt > MIN_HEALTHY_STREAM_MS) {
        failureCount = 0;
        continue; // Resume after the last event.
      }
    } catch (error) {
      if (stopSignal.aborted) return;
      if (isIdle.peek()) continue;
      if (error instanceof ApiError) retryAfterMs = error.retryAfterMs ?? 0;
      if (error instanceof ApiError && (error.status === 403 || error.status === 404)) {
        eventStreamState.value = "off";
        return;
      }
    } finally {
      removeListeners();
      connectionController.abort();
    }
    eventStreamState.value = navigator.onLine ? "reconnecting" : "offline";
    const backoffMs =
      Math.min(MAX_RETRY_DELAY_MS, MIN_RETRY_DELAY_MS * 2 ** failureCount) * (0.5 + Math.random() / 2);
    await waitForTimeoutOrEvent(stopSignal, Math.max(backoffMs, retryAfterMs), [window, "online"]);
    failureCount += 1;
  }
}

async function readEvents(
  response: Response,
  connectionController: AbortController,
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
    const readTimer = setTimeout(() => connectionController.abort(), READ_TIMEOUT_MS);
    const { done, value } = await reader.read().finally(() => clearTimeout(readTimer));
    if (done) return;
    parser.feed(decoder.decode(value, { stream: true }));
  }
}

function disconnectWhenInactive(connectionController: AbortController, stopSignal: AbortSignal): () => void {
  const listenerController = new AbortController();
  const { signal } = listenerController;
  const disconnect = () => connectionController.abort();
  let hiddenTabTimer: ReturnType<typeof setTimeout> | undefined;
  stopSignal.addEventListener("abort", disconnect, { signal });
  addEventListener("offline", disconnect, { signal });
  activityEvents.addEventListener("unused", disconnect, { signal });
  document.addEventListener(
    "visibilitychange",
    () => {
      clearTimeout(hiddenTabTimer);
      if (document.hidden) hiddenTabTimer = setTimeout(disconnect, HIDDEN_TAB_TIMEOUT_MS);
    },
    { signal },
  );
  return () => {
    clearTimeout(hiddenTabTimer);
    listenerController.abort();
  };
}
