import { readNamespace } from "@holdfast/sdk/internal";
import { evalScript, restDatabase } from "../doctor/database-client.ts";
import type { GatewayDatabase, RunningServer } from "../serve/index.ts";

type DatabaseVariables = GatewayDatabase["variables"] & { readonly HOLDFAST_NAMESPACE?: string };

const CLUSTER_WARNING =
  "the database is a Redis Cluster, which rejects commands that span hash slots, so API keys, alerts, and other " +
  "features will fail. Use an unclustered database for the lock service.";

/** Returns the warning that `holdfast serve` prints at startup if it can't make full use of its database. */
export async function findDatabaseWarning(
  server: RunningServer,
  variables: DatabaseVariables,
): Promise<string | undefined> {
  const [problem, isCluster] = await Promise.all([
    server.findDatabaseProblem(),
    // The health check already reports a database that doesn't respond.
    rejectsCrossSlotKeys(variables).catch(() => false),
  ]);
  if (isCluster)
    return problem ? `${CLUSTER_WARNING} The health check also failed: ${problem}` : CLUSTER_WARNING;
  return problem && `requests will fail until the database is available. ${problem}`;
}

/** Unlike CLUSTER INFO, a script needs no extra ACL permission and also detects a cluster behind a proxy. */
async function rejectsCrossSlotKeys(variables: DatabaseVariables): Promise<boolean> {
  const database = restDatabase(variables.UPSTASH_REDIS_REST_URL, variables.UPSTASH_REDIS_REST_TOKEN);
  const keys = ["a", "b"].map((hashTag) => `${readNamespace(variables)}:{${hashTag}}`);
  const reply = await evalScript({ database }, "return 1", keys);
  return "error" in reply && /\b(?:CROSSSLOT|MOVED)\b/.test(reply.error);
}
