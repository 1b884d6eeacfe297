import { proxyHint } from "../../http-proxy.ts";
import {
  type Check,
  type Finding,
  problemFinding,
  serverErrorFinding,
  statusFromServerError,
  successFinding,
} from "../checks-and-findings.ts";
import { type CommandReply, NoResponseError, readInfo } from "../database-client.ts";

const ROUND_TRIP_SAMPLES = 4;
/**
 * A round trip longer than this suggests that the database is in another region. Within a region, a round trip takes a
 * few milliseconds, or longer on a busy machine.
 */
const SAME_REGION_MAX_LATENCY_MS = 50;

export const connectionCheck: Check = {
  id: "connection",
  async run(context) {
    const { database } = context;
    const roundTripsMs: number[] = [];
    for (let i = 0; i < ROUND_TRIP_SAMPLES; i++) {
      const sentAt = performance.now();
      const reply = await catchNoResponse(database.ask(["TIME"]));
      if (reply instanceof NoResponseError)
        return {
          status: "unknown",
          severity: "error",
          found: reply.message,
          cure: `Check the URL, and whether this machine can reach it.${proxyHint()}`,
        };
      roundTripsMs.push(performance.now() - sentAt);
      // A permission error still proves the server responds. Another check reports it.
      if ("error" in reply && !reply.error.startsWith("NOPERM"))
        return serverErrorFinding(context.namespace, "error", reply.error, {
          "not-allowed": "Check the token or password: copy it again from your database's console.",
          "not-supported": "Check the URL: it must have nothing after the host.",
          unknown: "Check the URL: it must point to a Redis REST endpoint, not a web page or console.",
        });
    }
    const info = await readInfo(database, "server");
    const server = info?.get("valkey_version")
      ? `Valkey ${info.get("valkey_version")}`
      : info?.get("redis_version") && `Redis ${info.get("redis_version")}`;
    // The first sample includes connection setup.
    const roundTripMs = Math.min(...roundTripsMs.slice(1));
    const finding = successFinding(`${server ?? "a Redis server"}, ${roundTripMs.toFixed(1)} ms round trip`, {
      roundTripMs: Number(roundTripMs.toFixed(2)),
      ...(server && { server }),
    });
    if (roundTripMs <= SAME_REGION_MAX_LATENCY_MS) return finding;
    const cure = `Each lock needs two requests, which take ${Math.round(2 * roundTripMs)} ms from this machine. Choose a database in the region where your code runs.`;
    return { ...finding, cure };
  },
};

function catchNoResponse(request: Promise<CommandReply>): Promise<CommandReply | NoResponseError> {
  return request.catch((error) => {
    if (error instanceof NoResponseError) return error;
    throw error;
  });
}

const CLOCK_SAMPLES = 3;
/** Matches the default `skewMs` for jobs. With more skew, a job may get the wrong occurrence. */
const MAX_SKEW_MS = 5000;

/** Checks the skew between the local and server clocks. Leases use only the server's clock, but jobs use both. */
export const clockCheck: Check = {
  id: "clock",
  optional: true,
  async run(context) {
    const { database } = context;
    let fastestSample = { roundTripMs: Number.POSITIVE_INFINITY, aheadMs: 0 };
    for (let i = 0; i < CLOCK_SAMPLES; i++) {
      const sentAt = Date.now();
      const reply = await database.ask(["TIME"]);
      const receivedAt = Date.now();
      if ("error" in reply)
        return serverErrorFinding(context.namespace, "error", reply.error, {
          "not-allowed": "Add +time to the Redis user's ACL.",
          "not-supported": "Use a server that supports the TIME command. Leases require it.",
        });
      const [seconds, micros] = (reply.result as unknown[]).map(Number);
      const serverTimeMs = (seconds ?? Number.NaN) * 1000 + (micros ?? Number.NaN) / 1000;
      if (!Number.isFinite(serverTimeMs))
        return problemFinding("error", "TIME did not return a valid time", "Connect directly to the server.");
      const roundTripMs = receivedAt - sentAt;
      if (roundTripMs < fastestSample.roundTripMs)
        fastestSample = { roundTripMs, aheadMs: Math.round(serverTimeMs - (sentAt + receivedAt) / 2) };
    }
    const { aheadMs, roundTripMs } = fastestSample;
    const data = { serverAheadMs: aheadMs, uncertainMs: Math.ceil(roundTripMs / 2) + 1 };
    const skewMs = Math.abs(aheadMs);
    if (skewMs <= MAX_SKEW_MS)
      return successFinding(`within ${Math.max(skewMs, data.uncertainMs)} ms of this machine's clock`, data);
    return problemFinding(
      "warning",
      `${(skewMs / 1000).toFixed(1)} s ${aheadMs > 0 ? "ahead of" : "behind"} this machine's clock`,
      "Sync the clocks with NTP. Locks aren't affected, but a job may be matched to the wrong scheduled time.",
      data,
    );
  },
};

/** Lock keys have a TTL, so a server low on memory may evict one and grant the lock twice. */
export const evictionCheck: Check = {
  id: "eviction",
  optional: true,
  async run({ database }) {
    const info = await readInfo(database, "memory");
    const policy = info?.get("maxmemory_policy") ?? (await readConfig("maxmemory-policy"));
    const maxMemory = info?.get("maxmemory") ?? (await readConfig("maxmemory"));
    if (typeof policy !== "string") return unreadablePolicyFinding(policy, database.host);
    if (policy === "noeviction") return successFinding("keys are never evicted (noeviction)", { policy });
    const limited = maxMemory !== "0";
    return problemFinding(
      limited ? "error" : "warning",
      limited
        ? `${policy}: a lock may be evicted while it is held`
        : `${policy}, but no memory limit is set yet, so nothing is evicted`,
      "Set maxmemory-policy to noeviction, or use a separate database for locks.",
      { policy, limited },
    );

    async function readConfig(name: string): Promise<string | { error: string }> {
      const reply = await database.ask(["CONFIG", "GET", name]);
      if ("error" in reply) return reply;
      const value = Array.isArray(reply.result) ? reply.result[1] : undefined;
      return typeof value === "string" ? value : { error: "the server doesn't report this setting" };
    }
  },
};

function unreadablePolicyFinding({ error }: { readonly error: string }, host: string): Finding {
  const advice =
    host === "Upstash"
      ? "Check the Upstash console: under Configuration, Eviction must be off."
      : "Ask the server's administrator to confirm that maxmemory-policy is noeviction.";
  return { status: statusFromServerError(error), severity: "warning", found: error, cure: advice };
}
