import { notify } from "@holdfast/sdk/internal";
import type { MiddlewareHandler } from "hono";
import { PROBLEMS, type ProblemCode } from "../../protocol/index.ts";
import { recordKeyUse } from "../accounts/api-key-last-used.ts";
import { redactKeys } from "../accounts/api-key-records.ts";
import { auditRejection } from "../accounts/audit-rejections.ts";
import { checkAlertsIfDue } from "../alerts/run-checks.ts";
import { processHistoryIfDue } from "../history/process-events.ts";
import { formatUnexpectedError, toProblem } from "../instance/error-to-problem-details.ts";
import type { ServiceContext, ServiceEnv } from "../instance/handler-types.ts";
import { tenantContext } from "../instance/tenant-context.ts";
import { getMatchedRouterEntries } from "../matched-route-entries.ts";

const MAX_NAME_LENGTH = 512;

export const observeRequest: MiddlewareHandler<ServiceEnv> = async (c, next) => {
  await next();
  if (c.get("service") !== undefined) auditRejection(c);
  // Don't start background work during shutdown, which would have to wait for it.
  const isStopping = c.get("options")?.stopping?.aborted === true;
  const { alerts } = c.get("options") ?? {};
  if (c.get("service") !== undefined && alerts && !isStopping) checkAlertsIfDue(tenantContext(c), alerts);
  if (c.get("principal") !== undefined && !isStopping) {
    processHistoryIfDue(c);
    recordKeyUse(c);
  }
  const { onEvent, operatorKey } = c.get("options") ?? {};
  if (onEvent === undefined) return;
  const redact = (text: string | undefined) => text && redactKeys(text, operatorKey);
  const { code, message } = describeFailure(c.error);
  const reason = redact(message);
  const requestInfo = {
    at: Date.now(),
    method: c.req.method,
    route: findRoutePattern(c),
    principal: c.get("principal")?.id,
    tenant: c.get("principal")?.tenant,
  };
  const responseInfo = {
    status: c.res.status,
    durationMs: Math.round(performance.now() - c.get("arrivedAt")),
    name: redact(c.get("name") ?? c.req.param("name"))?.slice(0, MAX_NAME_LENGTH),
  };
  notify(onEvent, {
    type: "request",
    ...requestInfo,
    ...responseInfo,
    scheme: c.req.url.startsWith("https:") ? "https" : "http",
    code,
    traceparent: parseTraceparent(c.req.header("traceparent")),
  });
  if (code === "unauthorized" || code === "forbidden" || code === "rate-limited")
    notify(onEvent, { type: "refused", ...requestInfo, ...responseInfo, code, reason });
  // Report server errors as trouble, except `stopping`, because rejecting waiters during shutdown is expected.
  if (code !== undefined && code !== "stopping" && PROBLEMS[code].status >= 500)
    notify(onEvent, { type: "trouble", during: "request", ...requestInfo, ...responseInfo, code, reason });
};

function describeFailure(error: Error | undefined): {
  readonly code?: ProblemCode;
  readonly message?: string;
} {
  if (error === undefined) return {};
  const { code, logMessage } = toProblem(error);
  return { code, message: code === "internal" ? formatUnexpectedError(error) : logMessage };
}

/** Returns the OpenAPI route pattern. It ends with `*` if no route matched. */
function findRoutePattern(c: ServiceContext): string {
  const paths = getMatchedRouterEntries(c).map(([, { path }]) => path);
  const exactPath = paths.find((candidate) => !candidate.endsWith("*"));
  const path =
    exactPath ?? (paths[0] ?? "*").replace(/\/v1\/\*$/, (wildcardPath) => c.get("route") ?? wildcardPath);
  return path.replace(/:(\w+)(?:\{[^}]*\})?/g, "{$1}");
}

/** Version, trace ID, span ID, and flags, plus optional fields from later versions. All-zero IDs are invalid. */
const TRACEPARENT_PATTERN =
  /^(?!ff)([\da-f]{2})-(?!0{32})[\da-f]{32}-(?!0{16})[\da-f]{16}-[\da-f]{2}(?=(-.*)?$)/;

/** Returns only the version 00 fields (W3C Trace Context, "Versioning of traceparent"), or undefined if malformed. */
export function parseTraceparent(header = ""): string | undefined {
  const [standardFields, version, extraFields] = TRACEPARENT_PATTERN.exec(header) ?? [];
  return version === "00" && extraFields !== undefined ? undefined : standardFields;
}
