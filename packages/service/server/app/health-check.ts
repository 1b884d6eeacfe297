import { createLocks, restStore } from "@holdfast/sdk";
import { getRuntimeKey } from "hono/adapter";
import { readCheckTriggers } from "../alerts/when-checks-are-due.ts";
import type { ServiceContext } from "../instance/handler-types.ts";
import { memoizePerService } from "../instance/service-state.ts";
import { tenantContext } from "../instance/tenant-context.ts";
import { shuttingDownProblem } from "../locks/send-lease-or-release.ts";

/** How long a successful probe is cached. Health checks are unauthenticated, and every command is billed. */
const PROBE_CACHE_MS = 1000;
/**
 * The probe normally runs a Lua script. If alerts are enabled, it runs the script only once in this period. The other
 * probes use the Redis command that the alert check needs anyway.
 */
const SCRIPT_PROBE_INTERVAL_MS = 3_600_000;

/** The probe's timeout is short because health checks time out quickly. */
const getHealthProbe = /* @__PURE__ */ memoizePerService(({ options: { redis, namespace } }) => ({
  locks: createLocks({ store: restStore({ ...redis, timeoutMs: 1500, retry: { retries: 1 } }), namespace }),
  respondedAt: Number.NEGATIVE_INFINITY,
  /**
   * When the probe's script last succeeded. Reset on failure. On Workers it starts at the current time, because
   * isolates start too often for each one to run the script.
   */
  scriptRanAt: getRuntimeKey() === "workerd" ? Date.now() : Number.NEGATIVE_INFINITY,
}));

/** `GET /healthz`: returns 200 if the store responds and the service isn't shutting down. */
export async function checkHealth(c: ServiceContext): Promise<Response> {
  if (c.get("options").stopping?.aborted) throw shuttingDownProblem();
  const probe = getHealthProbe(c.get("service"));
  // Let pages on disallowed origins detect that the service is up, so the client can report that its origin was
  // rejected.
  c.header("cross-origin-resource-policy", "cross-origin");
  const startedAt = performance.now();
  if (Math.abs(Date.now() - probe.respondedAt) <= PROBE_CACHE_MS) return c.json({ status: "ok" });
  const { scriptRanAt } = probe;
  probe.scriptRanAt = Number.NEGATIVE_INFINITY;
  const scriptRanRecently = Math.abs(Date.now() - scriptRanAt) < SCRIPT_PROBE_INTERVAL_MS;
  await (scriptRanRecently && c.get("options").alerts
    ? readCheckTriggers(tenantContext(c))
    : probe.locks.inspect("healthz"));
  probe.scriptRanAt = scriptRanRecently ? scriptRanAt : Date.now();
  probe.respondedAt = Date.now();
  return c.json({ status: "ok", storeMs: Math.round(performance.now() - startedAt) });
}
