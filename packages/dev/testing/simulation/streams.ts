import type { Random } from "../random.ts";
import type { Injector } from "./faults.ts";
import type { Machine } from "./machine.ts";
import type { SimulatedServer } from "./server.ts";
import type { VirtualTime } from "./virtual-time.ts";

export interface Ends {
  readonly client: string;
  /** Prefix for this connection's fault IDs. Stable across runs. */
  readonly link: string;
  readonly machine: Machine;
  readonly server: SimulatedServer;
  readonly time: VirtualTime;
  readonly random: Random;
  /** Decides where scripts are stopped. It's separate from `random` so that other random choices aren't affected. */
  readonly stops: Random;
  readonly injector: Injector;
  /** Whether the client is in the server's data center, where round trips are much faster. */
  readonly near: boolean;
}

export interface Streams {
  open(channel: string, signal: AbortSignal | null): Promise<Response>;
  /** Breaks the open streams; the client sees an error. */
  cut(): void;
  /** Keeps the streams open but stops delivering messages. */
  stall(): void;
  /** Like `stall`, but the server detects the disconnect. */
  drop(): void;
}

export interface EventStream {
  readonly response: Response;
  line(data: string): void;
  fail(error: unknown): void;
}

/** @param onCancel - Called if the client stops reading. */
export function openEventStream(channel: string, onCancel: () => void = () => {}): EventStream {
  const encoder = new TextEncoder();
  let out: ReadableStreamDefaultController<Uint8Array> | undefined;
  const body = new ReadableStream<Uint8Array>({
    start: (controller) => {
      out = controller;
    },
    cancel: onCancel,
  });
  const line = (data: string) => out?.enqueue(encoder.encode(`data: ${data}\n\n`));
  line(`subscribe,${channel},1`);
  const response = new Response(body, { headers: { "content-type": "text/event-stream" } });
  return { response, line, fail: (error) => out?.error(error) };
}

interface Link {
  reachable(): boolean;
  oneWayMs(): number;
}

const MAX_LATE_MS = 3000;
/** How long the server takes to detect a client disconnect. */
const NOTICED_AFTER_MS = 30;

export function createStreams(ends: Ends, link: Link): Streams {
  const { client, link: linkName, machine, server, time, random, injector } = ends;
  const streams = new Set<Omit<Streams, "open">>();
  let wakeUps = 0;
  let unheardEnds = 0;

  function open(channel: string, signal: AbortSignal | null): Promise<Response> {
    return new Promise((resolve, reject) => {
      let opened: EventStream | undefined;
      let stalled = false;
      let leave: (() => void) | undefined;
      /**
       * The arrival time of the most recently sent data. Data sent later can't arrive earlier, because a connection
       * preserves order.
       */
      let lastArrival = 0;
      const later = (afterMs: number, what: () => void) => {
        lastArrival = Math.max(lastArrival, time.nowMs + afterMs);
        time.at(lastArrival, () => {
          if (link.reachable() && !stalled) machine.deliver(what);
        });
      };
      const end = (error: unknown) => {
        signal?.removeEventListener("abort", abort);
        streams.delete(stream);
        drop();
        reject(error);
        try {
          opened?.fail(error);
        } catch {}
        opened = undefined;
      };
      const abort = () => end(signal?.reason);
      const drop = () => void time.at(time.nowMs + NOTICED_AFTER_MS, () => leave?.());
      const stream = {
        cut: () => {
          drop();
          // An unreachable client does not notice that the connection ended.
          if (!link.reachable() && injector.inject("stall-stream", `${linkName}#${++unheardEnds}`, client))
            stalled = true;
          else {
            lastArrival = Math.max(lastArrival, time.nowMs);
            time.at(lastArrival, () => machine.deliver(() => end(new TypeError("terminated"))));
          }
        },
        stall: () => {
          stalled = true;
        },
        drop: () => {
          stalled = true;
          drop();
        },
      };
      const line = (data: string) => opened?.line(data);

      if (signal?.aborted) return reject(signal.reason);
      signal?.addEventListener("abort", abort, { once: true });
      streams.add(stream);
      time.at(time.nowMs + link.oneWayMs(), () => {
        if (!link.reachable() || signal?.aborted) return;
        leave = server.subscribe(
          channel,
          (message) => wakeUp(`message,${channel},${message}`, line, later),
          stream.cut,
        );
        if (!leave) return later(link.oneWayMs(), () => end(new TypeError("fetch failed")));
        later(link.oneWayMs(), () => {
          if (signal?.aborted) return;
          opened = openEventStream(channel);
          resolve(opened.response);
        });
      });
    });
  }

  function wakeUp(
    data: string,
    line: (data: string) => void,
    later: (afterMs: number, what: () => void) => void,
  ): void {
    const id = `${linkName}#${++wakeUps}`;
    const [lose, repeat] = [random.between(0, 1), random.between(0, 1)];
    const lateMs = random.magnitude(1, MAX_LATE_MS);
    const thereMs = link.oneWayMs();
    const lost = lose < injector.rate("lose-wake-up") && injector.inject("lose-wake-up", id, client);
    if (!lost) later(thereMs, () => line(data));
    if (repeat < injector.rate("repeat-wake-up") && injector.inject("repeat-wake-up", id, client))
      time.at(time.nowMs + lateMs, () => later(thereMs, () => line(data)));
  }

  return {
    open,
    cut: () => {
      for (const stream of [...streams]) stream.cut();
    },
    stall: () => {
      for (const stream of streams) stream.stall();
    },
    drop: () => {
      for (const stream of streams) stream.drop();
    },
  };
}
