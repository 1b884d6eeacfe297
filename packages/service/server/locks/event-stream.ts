import { streamSSE } from "hono/streaming";
import { msUntilExpiry } from "../accounts/rights.ts";
import { endOnDisconnect } from "../disconnect.ts";
import type { ServiceContext } from "../instance/context.ts";
import { pause } from "../timing.ts";

/** Proxies close streams that are silent for too long. */
const ALIVE_EVERY_MS = 15_000;
/** The most events to buffer for a client that does not read. */
const MAX_UNSENT = 2000;

/** Server-sent events for one request. The stream ends with the caller's token at the latest. */
export interface EventStream {
  /** Aborts when the stream has ended, or the client has disconnected. */
  readonly ending: AbortSignal;
  end(): void;
  /** Events that are sent before `respond` wait for it. Until then the request can still fail with a problem. */
  send(event: string, data: string): void;
  /** @param work - What the stream is for. The stream ends when that has settled. */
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
      // Otherwise nginx collects events until its buffer is full.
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
