import { createParser } from "eventsource-parser";
import { backgroundTimer } from "../core/clock.ts";
import type { Clock } from "../core/index.ts";
import { readTextChunks } from "../core/store/rest-protocol.ts";
import type { ClientSession } from "./http-lock-commands.ts";
import { withStreamSlot } from "./page/cross-tab-stream-limit.ts";
import type { ServiceCall, Transport } from "./transport/transport.ts";

/** The service sends keep-alive comments more often than this, so longer silence means the stream is dead. */
const IDLE_TIMEOUT_MS = 40_000;

export type OnEvent = (type: string, data: string) => void;

/** Resolves when the stream ends or fails to open. Never rejects. */
export type ReadStream = (serviceCall: ServiceCall, onEvent: OnEvent, signal: AbortSignal) => Promise<void>;

export function createStreamReader(
  transport: Transport,
  session: ClientSession,
  clock: Clock,
  timeoutMs: number,
): ReadStream {
  return async (serviceCall, onEvent, signal) => {
    const stopController = new AbortController();
    const stop = () => stopController.abort();
    const combinedAbort = session.watchCurrent(signal, stopController.signal);
    let idleTimer: unknown;
    const resetIdleTimer = () => {
      clock.clearTimeout(idleTimer);
      idleTimer = backgroundTimer(clock, stop, IDLE_TIMEOUT_MS);
    };
    const readStream = async () => {
      // Behind a buffering proxy, no data ever arrives. Wait only `timeoutMs` for the first bytes, so the caller can
      // fall back to polling early.
      idleTimer = backgroundTimer(clock, stop, timeoutMs);
      const { ok, body } = await transport.open(serviceCall, combinedAbort.signal);
      if (ok && body) await readEvents(body, onEvent, resetIdleTimer, combinedAbort.signal);
      else await body?.cancel();
    };
    // Ignore errors. Without a stream, waiters and watchers poll, and those requests surface any error.
    await withStreamSlot(transport.url, readStream, stop).catch(() => {});
    clock.clearTimeout(idleTimer);
    combinedAbort.stop();
  };
}

/** Far longer than any event that the service sends. */
const MAX_EVENT_LENGTH = 262_144;

/**
 * Reads Server-Sent Events. `resetIdleTimer` is called for all data, comments included. The standard drops an event
 * that has no `data` line, so the service sends one even if it's empty.
 */
export function readEvents(
  body: ReadableStream<Uint8Array>,
  onEvent: OnEvent,
  resetIdleTimer: () => void,
  signal: AbortSignal,
): Promise<void> {
  const parser = createParser({
    maxBufferSize: MAX_EVENT_LENGTH,
    onEvent: ({ event = "", data }) => onEvent(event, data),
    onError(error) {
      // The other errors are for unknown fields and invalid `retry` values, which the standard says to ignore.
      if (error.type === "max-buffer-size-exceeded") throw error;
    },
  });
  const onText = (text: string) => {
    resetIdleTimer();
    parser.feed(text);
  };
  return readTextChunks(body, onText, signal);
}
