import type { Random } from "../seeded-random.ts";
import type { Machine } from "./client-machine.ts";
import type { FaultInjector } from "./faults.ts";
import type { SimulatedServer } from "./simulated-redis.ts";
import type { VirtualTime } from "./virtual-time.ts";

export interface NetworkContext {
  readonly client: string;
  /** Prefix for this connection's fault IDs. Stable across runs. */
  readonly link: string;
  readonly machine: Machine;
  readonly server: SimulatedServer;
  readonly time: VirtualTime;
  readonly random: Random;
  /** Decides where scripts are stopped. It's separate from `random` so that other random choices aren't affected. */
  readonly scriptStopRandom: Random;
  readonly injector: FaultInjector;
  /** Whether the client is in the server's data center, where round trips are much faster. */
  readonly near: boolean;
}

export interface EventStreams {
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
  let streamController: ReadableStreamDefaultController<Uint8Array> | undefined;
  const body = new ReadableStream<Uint8Array>({
    start: (controller) => {
      streamController = controller;
    },
    cancel: onCancel,
  });
  const line = (data: string) => streamController?.enqueue(encoder.encode(`data: ${data}\n\n`));
  line(`subscribe,${channel},1`);
  const response = new Response(body, { headers: { "content-type": "text/event-stream" } });
  return { response, line, fail: (error) => streamController?.error(error) };
}

interface NetworkLink {
  reachable(): boolean;
  oneWayMs(): number;
}

const MAX_DUPLICATE_DELAY_MS = 3000;
/** How long the server takes to detect a client disconnect. */
const DISCONNECT_DETECTION_MS = 30;

export function createStreams(networkContext: NetworkContext, link: NetworkLink): EventStreams {
  const { client, link: linkName, machine, server, time, random, injector } = networkContext;
  const streams = new Set<Omit<EventStreams, "open">>();
  let wakeUpCount = 0;
  let unnoticedDisconnectCount = 0;

  function open(channel: string, signal: AbortSignal | null): Promise<Response> {
    return new Promise((resolve, reject) => {
      let eventStream: EventStream | undefined;
      let isStalled = false;
      let unsubscribe: (() => void) | undefined;
      /**
       * The arrival time of the most recently sent data. Data sent later can't arrive earlier, because a connection
       * preserves order.
       */
      let lastArrivalTime = 0;
      const deliverAfter = (delayMs: number, callback: () => void) => {
        lastArrivalTime = Math.max(lastArrivalTime, time.nowMs + delayMs);
        time.at(lastArrivalTime, () => {
          if (link.reachable() && !isStalled) machine.deliver(callback);
        });
      };
      const endStream = (error: unknown) => {
        signal?.removeEventListener("abort", abort);
        streams.delete(stream);
        drop();
        reject(error);
        try {
          eventStream?.fail(error);
        } catch {}
        eventStream = undefined;
      };
      const abort = () => endStream(signal?.reason);
      const drop = () => void time.at(time.nowMs + DISCONNECT_DETECTION_MS, () => unsubscribe?.());
      const stream = {
        cut: () => {
          drop();
          // An unreachable client does not notice that the connection ended.
          if (
            !link.reachable() &&
            injector.inject("stall-stream", `${linkName}#${++unnoticedDisconnectCount}`, client)
          )
            isStalled = true;
          else {
            lastArrivalTime = Math.max(lastArrivalTime, time.nowMs);
            time.at(lastArrivalTime, () => machine.deliver(() => endStream(new TypeError("terminated"))));
          }
        },
        stall: () => {
          isStalled = true;
        },
        drop: () => {
          isStalled = true;
          drop();
        },
      };
      const writeLine = (data: string) => eventStream?.line(data);

      if (signal?.aborted) return reject(signal.reason);
      signal?.addEventListener("abort", abort, { once: true });
      streams.add(stream);
      time.at(time.nowMs + link.oneWayMs(), () => {
        if (!link.reachable() || signal?.aborted) return;
        unsubscribe = server.subscribe(
          channel,
          (message) => deliverWakeUp(`message,${channel},${message}`, writeLine, deliverAfter),
          stream.cut,
        );
        if (!unsubscribe)
          return deliverAfter(link.oneWayMs(), () => endStream(new TypeError("fetch failed")));
        deliverAfter(link.oneWayMs(), () => {
          if (signal?.aborted) return;
          eventStream = openEventStream(channel);
          resolve(eventStream.response);
        });
      });
    });
  }

  function deliverWakeUp(
    data: string,
    writeLine: (data: string) => void,
    deliverAfter: (delayMs: number, callback: () => void) => void,
  ): void {
    const faultId = `${linkName}#${++wakeUpCount}`;
    const [lossRoll, duplicateRoll] = [random.between(0, 1), random.between(0, 1)];
    const duplicateDelayMs = random.magnitude(1, MAX_DUPLICATE_DELAY_MS);
    const latencyMs = link.oneWayMs();
    const isWakeUpLost =
      lossRoll < injector.rate("lose-wake-up") && injector.inject("lose-wake-up", faultId, client);
    if (!isWakeUpLost) deliverAfter(latencyMs, () => writeLine(data));
    if (duplicateRoll < injector.rate("repeat-wake-up") && injector.inject("repeat-wake-up", faultId, client))
      time.at(time.nowMs + duplicateDelayMs, () => deliverAfter(latencyMs, () => writeLine(data)));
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
