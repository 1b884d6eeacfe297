import { streamSSE } from "hono/streaming";
import { sleepUnlessAborted } from "../abortable-sleep.ts";
import { msUntilExpiry } from "../accounts/permissions.ts";
import { endOnDisconnect } from "../client-disconnect.ts";
import type { ServiceContext } from "../instance/handler-types.ts";

/** Interval between keep-alives, because proxies close idle streams. */
const KEEP_ALIVE_INTERVAL_MS = 15_000;
/** Streams end after this long so revoked keys lose access. Clients then reconnect. */
const STREAM_LIFETIME_MS = 600_000;
/** Maximum events buffered for a client that isn't reading. */
const MAX_UNSENT_EVENTS = 2000;

/** Server-sent events for one request. The stream never outlives the caller's token. */
export interface EventStream {
  /** Aborts when the stream ends or the client disconnects. */
  readonly stopSignal: AbortSignal;
  end(): void;
  /** Events are buffered until `respond` is called, so the request can still fail until then. */
  send(event: string, data: string): void;
  /** @param produceEvents - The stream ends when this settles. */
  respond(produceEvents: () => Promise<unknown>): Response;
}

export function createEventStream(c: ServiceContext): EventStream {
  const controller = new AbortController();
  const end = () => controller.abort();
  const stopSignal = controller.signal;
  endOnDisconnect(c.req.raw, controller);
  const bufferedEvents: [event: string, data: string][] = [];
  let send: EventStream["send"] = (event, data) => void bufferedEvents.push([event, data]);
  return {
    stopSignal,
    end,
    send: (event, data) => send(event, data),
    respond(produceEvents) {
      // Otherwise nginx buffers the events.
      c.header("x-accel-buffering", "no");
      return streamSSE(c, async (stream) => {
        stream.onAbort(end);
        let unsentCount = 0;
        send = (event, data) => {
          if (++unsentCount > MAX_UNSENT_EVENTS) end();
          void stream.writeSSE({ event, data }).then(() => unsentCount--, end);
        };
        for (const [event, data] of bufferedEvents.splice(0)) send(event, data);
        const keepAliveTimer = setInterval(
          () => void stream.write(": alive\n\n").catch(end),
          KEEP_ALIVE_INTERVAL_MS,
        );
        const lifetimeMs = Math.min(STREAM_LIFETIME_MS, msUntilExpiry(c.var.principal));
        void sleepUnlessAborted(lifetimeMs, stopSignal).then(end);
        await produceEvents().finally(() => {
          clearInterval(keepAliveTimer);
          end();
        });
      });
    },
  };
}
