import { type BufferedRequest, readRequest } from "../buffer-fetch-request.ts";
import { createStreams, type EventStreams, type NetworkContext } from "./event-streams.ts";
import type { NetworkFault, ScriptFault } from "./faults.ts";
import type { ServerAnswer } from "./simulated-redis.ts";

export interface Network {
  readonly fetch: typeof globalThis.fetch;
  readonly streams: EventStreams;
  /** Silently drops all messages in both directions for `ms`. */
  partition(ms: number): void;
  heal(): void;
}

const MAX_DELAY_MS = 4000;
/** The most commands that a script can run before a `stop-script` fault stops it. Most scripts run fewer. */
const MAX_COMMANDS_BEFORE_STOP = 12;
const MAX_DUPLICATE_DELAY_MS = 1500;

/** Round-trip time multiplier for a client in the server's data center. */
const NEARBY_RTT_FACTOR = 1 / 20;

export function createNetwork(networkContext: NetworkContext): Network {
  const { client, link, machine, server, time, random, scriptStopRandom, injector } = networkContext;
  const roundTripMs = random.magnitude(2, 60) * (networkContext.near ? NEARBY_RTT_FACTOR : 1);
  let requestCount = 0;
  let partitionedUntil = 0;
  const reachable = () => time.nowMs >= partitionedUntil;
  const oneWayMs = () => (roundTripMs / 2) * random.between(0.7, 1.5);
  const streams = createStreams(networkContext, { reachable, oneWayMs });

  /**
   * Always draws the same number of random values, so excluding one fault from a run doesn't change which other faults
   * occur.
   */
  function generateFaults() {
    const faultId = `${link}#${++requestCount}`;
    const [delayRoll, directionRoll, lossRoll, duplicateRoll, statusRoll, garbageRoll] = [
      1, 2, 3, 4, 5, 6,
    ].map(() => random.between(0, 1)) as [number, number, number, number, number, number];
    const delayMs = random.magnitude(20, MAX_DELAY_MS);
    // Time until the connection breaks if no response arrives. Undefined means never.
    const disconnectAfterMs = random.chance(0.5) ? random.magnitude(1, 500) : undefined;
    const repeatAfterMs = random.magnitude(1, MAX_DUPLICATE_DELAY_MS);
    const proxyStatus = random.pick([429, 500, 502, 503]);
    const reachesServer = random.chance(0.4);
    const retryAfter = random.chance(0.3) ? "1" : undefined;
    const afterCalls = scriptStopRandom.whole(0, MAX_COMMANDS_BEFORE_STOP);
    const [requestLatencyMs, responseLatencyMs] = [oneWayMs(), oneWayMs()];
    const tryInjectFault = (kind: NetworkFault | ScriptFault, roll: number) =>
      roll < injector.rate(kind) && injector.inject(kind, faultId, client);
    const extraDelayMs = tryInjectFault("delay", delayRoll) ? delayMs : 0;
    const isRequestLost = tryInjectFault("lose-request", lossRoll);
    const isReplyLost = !isRequestLost && tryInjectFault("lose-reply", 1 - lossRoll);
    const proxyResponse = tryInjectFault("status", statusRoll)
      ? { status: proxyStatus, body: "try again", reachesServer, retryAfter }
      : tryInjectFault("garbage", garbageRoll)
        ? { status: 200, body: "<html>hello</html>", reachesServer, retryAfter: undefined }
        : undefined;
    return {
      requestDelayMs: requestLatencyMs + (directionRoll < 0.5 ? extraDelayMs : 0),
      responseDelayMs: responseLatencyMs + (directionRoll < 0.5 ? 0 : extraDelayMs),
      lost: isRequestLost ? "request" : isReplyLost ? "reply" : undefined,
      disconnectAfterMs,
      proxyResponse,
      repeatAfterMs: tryInjectFault("repeat", duplicateRoll) ? repeatAfterMs : undefined,
      inScripts: tryInjectFault("stop-script", scriptStopRandom.between(0, 1))
        ? () => ({ afterCalls, refusesPublish: false, ended() {} })
        : undefined,
    };
  }

  function send(request: BufferedRequest): Promise<Response> {
    const {
      requestDelayMs,
      responseDelayMs,
      lost,
      disconnectAfterMs,
      proxyResponse,
      repeatAfterMs,
      inScripts,
    } = generateFaults();
    return new Promise((resolve, reject) => {
      const rejectAborted = () => reject(request.signal?.reason);
      // Aborting a request counts as I/O, which advances a Worker's clock.
      const abort = machine.stands
        ? () => void time.at(time.nowMs, () => machine.deliver(rejectAborted))
        : rejectAborted;
      if (request.signal?.aborted) return abort();
      request.signal?.addEventListener("abort", abort, { once: true });
      const settleAfterDelay = (delayMs: number, callback: () => void) =>
        time.at(time.nowMs + delayMs, () => {
          if (!reachable()) return;
          machine.deliver(() => {
            request.signal?.removeEventListener("abort", abort);
            callback();
          });
        });
      const failAfter = (delayMs: number | undefined) => {
        if (delayMs !== undefined) settleAfterDelay(delayMs, () => reject(new TypeError("fetch failed")));
      };
      const respond = (delayMs: number, { status, body }: ServerAnswer, retryAfter?: string) =>
        settleAfterDelay(delayMs, () =>
          resolve(new Response(body, { status, headers: retryAfter ? { "retry-after": retryAfter } : {} })),
        );

      if (lost === "request") return failAfter(disconnectAfterMs);
      const execute = async () => {
        const serverResponse = await server.execute(request, inScripts);
        if (repeatAfterMs !== undefined)
          time.at(time.nowMs + repeatAfterMs, () => void server.execute(request));
        // The server is down and refuses the connection.
        if (!serverResponse) return failAfter(responseDelayMs);
        if (lost === "reply") return failAfter(disconnectAfterMs);
        if (proxyResponse) respond(responseDelayMs, proxyResponse, proxyResponse.retryAfter);
        else respond(responseDelayMs, serverResponse);
      };
      time.at(time.nowMs + requestDelayMs, () => {
        if (!reachable()) return;
        if (proxyResponse && !proxyResponse.reachesServer)
          return respond(responseDelayMs, proxyResponse, proxyResponse.retryAfter);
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
