import { type ReadRequest, readRequest } from "../fetch-request.ts";
import type { NetworkFault, ScriptFault } from "./faults.ts";
import type { ServerAnswer } from "./server.ts";
import { createStreams, type Ends, type Streams } from "./streams.ts";

export interface Network {
  readonly fetch: typeof globalThis.fetch;
  readonly streams: Streams;
  /** Silently drops all messages in both directions for `ms`. */
  partition(ms: number): void;
  heal(): void;
}

const MAX_DELAY_MS = 4000;
/** The most commands that a script can run before a `stop-script` fault stops it. Most scripts run fewer. */
const LATEST_STOP = 12;
const MAX_REPEAT_MS = 1500;

/** Round-trip time multiplier for a client in the server's data center. */
const NEAR = 1 / 20;

export function createNetwork(ends: Ends): Network {
  const { client, link, machine, server, time, random, stops, injector } = ends;
  const roundTripMs = random.magnitude(2, 60) * (ends.near ? NEAR : 1);
  let requests = 0;
  let partitionedUntil = 0;
  const reachable = () => time.nowMs >= partitionedUntil;
  const oneWayMs = () => (roundTripMs / 2) * random.between(0.7, 1.5);
  const streams = createStreams(ends, { reachable, oneWayMs });

  /**
   * Always draws the same number of random values, so excluding one fault from a run doesn't change which other faults
   * occur.
   */
  function drawFaults() {
    const id = `${link}#${++requests}`;
    const [delay, late, lose, repeat, status, garbage] = [1, 2, 3, 4, 5, 6].map(() =>
      random.between(0, 1),
    ) as [number, number, number, number, number, number];
    const delayMs = random.magnitude(20, MAX_DELAY_MS);
    // Time until the connection breaks if no response arrives. Undefined means never.
    const cutAfterMs = random.chance(0.5) ? random.magnitude(1, 500) : undefined;
    const repeatAfterMs = random.magnitude(1, MAX_REPEAT_MS);
    const code = random.pick([429, 500, 502, 503]);
    const acted = random.chance(0.4);
    const retryAfter = random.chance(0.3) ? "1" : undefined;
    const afterCalls = stops.whole(0, LATEST_STOP);
    const [there, back] = [oneWayMs(), oneWayMs()];
    const happens = (kind: NetworkFault | ScriptFault, drawn: number) =>
      drawn < injector.rate(kind) && injector.inject(kind, id, client);
    const slow = happens("delay", delay) ? delayMs : 0;
    const lostThere = happens("lose-request", lose);
    const lostBack = !lostThere && happens("lose-reply", 1 - lose);
    const proxy = happens("status", status)
      ? { status: code, body: "try again", acted, retryAfter }
      : happens("garbage", garbage)
        ? { status: 200, body: "<html>hello</html>", acted, retryAfter: undefined }
        : undefined;
    return {
      thereMs: there + (late < 0.5 ? slow : 0),
      backMs: back + (late < 0.5 ? 0 : slow),
      lost: lostThere ? "request" : lostBack ? "reply" : undefined,
      cutAfterMs,
      proxy,
      repeatAfterMs: happens("repeat", repeat) ? repeatAfterMs : undefined,
      inScripts: happens("stop-script", stops.between(0, 1))
        ? () => ({ afterCalls, refusesPublish: false, ended() {} })
        : undefined,
    };
  }

  function send(request: ReadRequest): Promise<Response> {
    const { thereMs, backMs, lost, cutAfterMs, proxy, repeatAfterMs, inScripts } = drawFaults();
    return new Promise((resolve, reject) => {
      const fail = () => reject(request.signal?.reason);
      // Aborting a request counts as I/O, which advances a Worker's clock.
      const abort = machine.stands ? () => void time.at(time.nowMs, () => machine.deliver(fail)) : fail;
      if (request.signal?.aborted) return abort();
      request.signal?.addEventListener("abort", abort, { once: true });
      const settle = (afterMs: number, how: () => void) =>
        time.at(time.nowMs + afterMs, () => {
          if (!reachable()) return;
          machine.deliver(() => {
            request.signal?.removeEventListener("abort", abort);
            how();
          });
        });
      const cut = (afterMs: number | undefined) => {
        if (afterMs !== undefined) settle(afterMs, () => reject(new TypeError("fetch failed")));
      };
      const answer = (afterMs: number, { status, body }: ServerAnswer, retryAfter?: string) =>
        settle(afterMs, () =>
          resolve(new Response(body, { status, headers: retryAfter ? { "retry-after": retryAfter } : {} })),
        );

      if (lost === "request") return cut(cutAfterMs);
      const execute = async () => {
        const answered = await server.execute(request, inScripts);
        if (repeatAfterMs !== undefined)
          time.at(time.nowMs + repeatAfterMs, () => void server.execute(request));
        // The server is down and refuses the connection.
        if (!answered) return cut(backMs);
        if (lost === "reply") return cut(cutAfterMs);
        if (proxy) answer(backMs, proxy, proxy.retryAfter);
        else answer(backMs, answered);
      };
      time.at(time.nowMs + thereMs, () => {
        if (!reachable()) return;
        if (proxy && !proxy.acted) return answer(backMs, proxy, proxy.retryAfter);
        const waitMs = server.waitMs();
        if (waitMs > 0) time.at(time.nowMs + waitMs, execute);
        else execute();
      });
    });
  }

  return {
    async fetch(input, init) {
      const request = await readRequest(input, init);
      const [[kind, ...channel] = []] = request.commands;
      return kind === "subscribe" ? streams.open(channel.join("/"), request.signal) : send(request);
    },
    streams,
    partition(ms) {
      partitionedUntil = time.nowMs + ms;
    },
    heal() {
      partitionedUntil = 0;
    },
  };
}
