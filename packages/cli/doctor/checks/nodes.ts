import { type Answer, evaluate, readInfo } from "../database.ts";
import { type Check, type Context, type Finding, problem, refused, success } from "../finding.ts";

/**
 * The replica count to pass to WAIT. No server has this many replicas, so WAIT runs for its full timeout and counts
 * every replica that responds in time.
 */
const ALL = "100";
const WAIT_MS = 300;
const CONNECTIONS_ASKED = 6;

/** Checks whether `acks` (replica acknowledgment of lock acquisitions) can be used. */
export const replicas: Check = {
  id: "replicas",
  optional: true,
  async run(context) {
    const { database } = context;
    const role = (await readInfo(database, "replication"))?.get("role");
    if (role !== undefined && role !== "master")
      return problem("error", "this server is a read-only replica", "Use the primary's URL.");
    if (await usesPool(context))
      return problem(
        "warning",
        "commands in one request use different connections, so WAIT can't confirm replication",
        "Do not use the acks option with this endpoint.",
      );
    const write = ["SET", context.key("replicated"), "1", "PX", "10000"];
    const wait = ["WAIT", ALL, String(WAIT_MS)];
    const answers = database.askPipelined
      ? await database.askPipelined([write, wait])
      : [await database.ask(write), await database.ask(wait)];
    return toFinding(context, answers[0], answers[1]);
  },
};

function toFinding(context: Context, written: Answer | undefined, waited: Answer | undefined): Finding {
  if (written && "error" in written) return refused(context.namespace, "warning", written.error);
  if (!waited || "error" in waited)
    return refused(context.namespace, "none", waited?.error ?? "no response to WAIT", {
      "not-allowed": "To use the acks option, add +wait to the Redis user's ACL.",
      "not-supported": "Do not use the acks option.",
    });
  const count = Number(waited.result);
  if (!Number.isSafeInteger(count))
    return { status: "unknown", severity: "warning", found: "WAIT did not return a number" };
  if (count === 0) return success("no replica acknowledged a write; don't set acks", { replicas: 0 });
  return success(`${count} replica(s) acknowledged a write; acks can be up to ${count}`, { replicas: count });
}

/**
 * Whether a proxy spreads one pipeline across connections. Always false on Upstash, where pooling is harmless because
 * WAIT covers writes from all connections.
 */
async function usesPool({ database }: Context): Promise<boolean> {
  if (database.host === "Upstash") return false;
  const answers = await database.askPipelined?.(
    Array.from({ length: CONNECTIONS_ASKED }, () => ["CLIENT", "ID"]),
  );
  const ids = (answers ?? []).flatMap((answer) => ("error" in answer ? [] : [String(answer.result)]));
  return new Set(ids).size > 1;
}

/** With this many lock names, the odds that they all belong to one cluster node are one in millions. */
const NAMES = 16;

/**
 * Checks whether one script can access multiple locks' keys. If so, `acquireAll` and batched renewals take a single
 * request.
 */
export const slots: Check = {
  id: "slots",
  async run(context) {
    const keys = Array.from(
      { length: NAMES },
      (_, i) => `${context.namespace}:{${context.name(`slot-${i}`)}}`,
    );
    const together = await evaluate(context, "return 1", keys);
    if (!("error" in together)) return success("one script can access multiple locks' keys");
    if (!/^(?:CROSSSLOT|MOVED)|slot/i.test(together.error))
      return refused(context.namespace, "error", together.error);

    const alone = await Promise.all(keys.map((key) => evaluate(context, "return 1", [key])));
    if (alone.some((answer) => "error" in answer && /^(?:MOVED|ASK) /.test(answer.error)))
      return problem(
        "error",
        "this is one node of a Redis Cluster, so it holds only some of the locks",
        "Connect with a cluster client: ioredisStore(new Cluster(nodes)).",
      );
    return success("one endpoint with multiple hash slots, so each lock needs its own request", {
      divided: true,
    });
  },
};
