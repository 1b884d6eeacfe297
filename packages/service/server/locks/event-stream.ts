import { streamSSE } from "hono/streaming";
import { msUntilExpiry } from "../accounts/permissions.ts";
import { endOnDisconnect } from "../disconnect.ts";
import type { ServiceContext } from "../instance/context.ts";
import { pause } from "../timing.ts";

/** Interval between keep-alives, because proxies close idle streams. */
const ALIVE_EVERY_MS = 15_000;
/** Maximum events buffered for a client that isn't reading. */
const MAX_UNSENT = 2000;

/** Server-sent events for one request. The stream never outlives the caller's token. */
export interface EventStream {
  /** Aborts when the stream ends or the client disconnects. */
  readonly ending: AbortSignal;
  end(): void;
  /** Events are buffered until `respond` is called, so the request can still fail until then. */
  send(event: string, data: string): void;
  /** @param work - The stream ends when this settles. */
  respond(work: () => Promise<unknown>): Response;
}

export function createEventStream(c: ServiceContext): EventStream {
  const controller = new AbortController();
  const end = () => controller.abort();
  const ending = controller.signal;
  endOnDisconnect(c.req.raw, controller);
  const early: [event: string, data: string][] = [];
  let send: EventStream["send"] = (event, data) => void early.push([event, data]);
  return {
    ending,
    end,
    send: (event, data) => send(event, data),
    respond(work) {
      // Otherwise nginx buffers the events.
      c.header("x-accel-buffering", "no");
      return streamSSE(c, async (stream) => {
        stream.onAbort(end);
        let unsent = 0;
        send = (event, data) => {
          if (++unsent > MAX_UNSENT) end();
          void stream.writeSSE({ event, data }).then(() => unsent--, end);
        };
        for (const [event, data] of early.splice(0)) send(event, data);
        const alive = setInterval(() => void stream.write(": alive\n\n").catch(end), ALIVE_EVERY_MS);
        void pause(msUntilExpiry(c.var.principal), ending).then(end);
        await work().finally(() => {
          clearInterval(alive);
          end();
        });
      });
    },
  };
}
