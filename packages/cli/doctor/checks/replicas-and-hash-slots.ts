import {
  type Check,
  type CheckContext,
  type Finding,
  problemFinding,
  serverErrorFinding,
  successFinding,
} from "../checks-and-findings.ts";
import { type CommandReply, evalScript, readInfo } from "../database-client.ts";

/**
 * The replica count to pass to WAIT. No server has this many replicas, so WAIT runs for its full timeout and counts
 * every replica that responds in time.
 */
const UNREACHABLE_REPLICA_COUNT = "100";
const REPLICA_TIMEOUT_MS = 300;
const POOL_PROBE_COUNT = 6;

/** Checks whether `acks` (replica acknowledgment of lock acquisitions) can be used. */
export const replicasCheck: Check = {
  id: "replicas",
  optional: true,
  async run(context) {
    const { database } = context;
    const role = (await readInfo(database, "replication"))?.get("role");
    if (role !== undefined && role !== "master")
      return problemFinding("error", "this server is a read-only replica", "Use the primary's URL.");
    if (await usesConnectionPool(context))
      return problemFinding(
        "warning",
        "commands in one request use different connections, so WAIT can't confirm replication",
        "Do not use the acks option with this endpoint.",
      );
    const writeCommand = ["SET", context.key("replicated"), "1", "PX", "10000"];
    const waitCommand = ["WAIT", UNREACHABLE_REPLICA_COUNT, String(REPLICA_TIMEOUT_MS)];
    const replies = database.sendPipeline
      ? await database.sendPipeline([writeCommand, waitCommand])
      : [await database.ask(writeCommand), await database.ask(waitCommand)];
    return replicaFinding(context, replies[0], replies[1]);
  },
};

function replicaFinding(
  context: CheckContext,
  writeReply: CommandReply | undefined,
  waitReply: CommandReply | undefined,
): Finding {
  if (writeReply && "error" in writeReply)
    return serverErrorFinding(context.namespace, "warning", writeReply.error);
  if (!waitReply || "error" in waitReply)
    return serverErrorFinding(context.namespace, "none", waitReply?.error ?? "no response to WAIT", {
      "not-allowed": "To use the acks option, add +wait to the Redis user's ACL.",
      "not-supported": "Do not use the acks option.",
    });
  const replicaCount = Number(waitReply.result);
  if (!Number.isSafeInteger(replicaCount))
    return { status: "unknown", severity: "warning", found: "WAIT did not return a number" };
  if (replicaCount === 0)
    return successFinding("no replica acknowledged a write; don't set acks", { replicas: 0 });
  return successFinding(
    `${replicaCount} replica(s) acknowledged a write; acks can be up to ${replicaCount}`,
    { replicas: replicaCount },
  );
}

/**
 * Whether a proxy spreads one pipeline across connections. Always false on Upstash, where pooling is harmless because
 * WAIT covers writes from all connections.
 */
async function usesConnectionPool({ database }: CheckContext): Promise<boolean> {
  if (database.host === "Upstash") return false;
  const replies = await database.sendPipeline?.(
    Array.from({ length: POOL_PROBE_COUNT }, () => ["CLIENT", "ID"]),
  );
  const connectionIds = (replies ?? []).flatMap((reply) => ("error" in reply ? [] : [String(reply.result)]));
  return new Set(connectionIds).size > 1;
}

/** With this many lock names, the odds that they all belong to one cluster node are one in millions. */
const PROBE_KEY_COUNT = 16;

/**
 * Checks whether one script can access multiple locks' keys. If so, `acquireAll` and batched renewals take a single
 * request.
 */
export const hashSlotsCheck: Check = {
  id: "slots",
  async run(context) {
    const keys = Array.from(
      { length: PROBE_KEY_COUNT },
      (_, i) => `${context.namespace}:{${context.name(`slot-${i}`)}}`,
    );
    const multiKeyReply = await evalScript(context, "return 1", keys);
    if (!("error" in multiKeyReply)) return successFinding("one script can access multiple locks' keys");
    if (!/^(?:CROSSSLOT|MOVED)|slot/i.test(multiKeyReply.error))
      return serverErrorFinding(context.namespace, "error", multiKeyReply.error);

    const singleKeyReplies = await Promise.all(keys.map((key) => evalScript(context, "return 1", [key])));
    if (singleKeyReplies.some((reply) => "error" in reply && /^(?:MOVED|ASK) /.test(reply.error)))
      return problemFinding(
        "error",
        "this is one node of a Redis Cluster, so it holds only some of the locks",
        "In the SDK, use a cluster client: ioredisStore(new Cluster(nodes)). For the lock service and the CLI, use an unclustered database.",
      );
    const found = "one endpoint with multiple hash slots, so each lock needs its own request";
    return {
      ...successFinding(found, { divided: true }),
      cure: "For the lock service, use an unclustered database. The SDK and the CLI can use this one directly.",
    };
  },
};
