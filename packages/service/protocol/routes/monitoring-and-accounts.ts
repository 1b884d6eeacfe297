import { z } from "@hono/zod-openapi";
import * as accounts from "../account-schemas.ts";
import * as history from "../history-schemas.ts";
import * as inspectSchemas from "../inspect-schemas.ts";
import * as leaseSchemas from "../lease-schemas.ts";
import * as watchSchemas from "../watch-schemas.ts";
import {
  defineRoute,
  jsonBody,
  jsonResponse,
  repeatable,
  requiresScope,
  SERVER_PROBLEM_CODES,
  streamResponse,
} from "./route-builders.ts";

export const monitoringAndAccountRoutes = {
  health: defineRoute("get", "/healthz", "getHealth", "Check whether the service can accept requests", {
    description:
      "For load balancers and monitors. Checks that the database is responding and the service isn't shutting down.",
    tags: ["Operations"],
    security: [],
    responses: { 200: jsonResponse(accounts.healthResponse, "The service and database are healthy.") },
    problems: SERVER_PROBLEM_CODES,
  }),
  alive: defineRoute("get", "/livez", "getLiveness", "Check whether the service is running", {
    description: "For liveness probes. It does not query the database.",
    tags: ["Operations"],
    security: [],
    responses: { 200: jsonResponse(accounts.livenessResponse, "The service is running.") },
  }),
  nodes: defineRoute("get", "/v1/nodes", "listNodes", "Show the state of the quorum's nodes", {
    ...requiresScope("locks:read", "Operations"),
    responses: { 200: jsonResponse(inspectSchemas.nodesResponse, "The current state of each node.") },
  }),
  metrics: defineRoute("get", "/metrics", "getMetrics", "Read metrics for Prometheus", {
    ...requiresScope("locks:admin", "Operations"),
    responses: {
      200: {
        description: "Metrics in Prometheus text format.",
        content: { "text/plain": { schema: z.string() } },
      },
    },
  }),
  stuck: defineRoute(
    "get",
    "/v1/stuck",
    "listStuck",
    "List long queues, long-held locks, lost leases, and failed jobs",
    {
      ...requiresScope("locks:read", "Operations"),
      responses: { 200: jsonResponse(history.stuckResponse, "Up to ten entries in each category.") },
    },
  ),

  // Event streams and history.
  wakeUps: defineRoute("post", "/v1/wake-ups", "streamWakeUps", "Subscribe to wake-ups", {
    description:
      "Notifies clients waiting in a queue (see `inQueue`). No messages are missed after the `open` event. Each " +
      "`wake-up` event carries one message: `granted <nonce> <fence> <store time> <claim window>`, `first <nonce> <ms until the current lease ends>` or `ask`. " +
      "Ignore any further fields. " +
      "The stream closes within ten minutes. To keep waiting, reconnect and resend the acquire request. " +
      "Returns 422 on a quorum or if the database doesn't offer subscriptions. In that case, poll by resending the acquire request.",
    ...requiresScope("locks:acquire", "Streams"),
    request: { body: jsonBody(leaseSchemas.subscribeWakeUpsBody) },
    responses: { 200: streamResponse("Server-sent events.") },
  }),
  watch: defineRoute("post", "/v1/watch", "watchLocks", "Stream the holders and waiters of specific locks", {
    description:
      "Sends a `state` event containing a LockState for each lock, then an `open` event, then a `state` event for each change. " +
      "If you pass `channel`, check the `open` event's data. If it's the channel name, the stream also carries that channel's wake-ups, as in POST /v1/wake-ups. The stream closes within ten minutes.",
    ...requiresScope("locks:read", "Streams"),
    request: { body: jsonBody(watchSchemas.watchBody) },
    responses: { 200: streamResponse("Server-sent events.") },
  }),
  watchOnce: defineRoute(
    "post",
    "/v1/watch/once",
    "readLockStates",
    "Get the holders and waiters of specific locks",
    {
      description:
        "Returns the same initial states as POST /v1/watch, for clients that can't keep a stream open.",
      ...requiresScope("locks:read", "Locks"),
      request: { body: jsonBody(watchSchemas.watchOnceBody) },
      responses: { 200: jsonResponse(watchSchemas.lockStates, "The state of each lock.") },
    },
  ),
  events: defineRoute("get", "/v1/events", "streamEvents", "Stream lock events", {
    description:
      "Each `lock` event contains a LockEvent. When you reconnect, send the last event's ID as Last-Event-ID to receive missed events first. " +
      "A `gap` event means the history doesn't go back that far. The stream closes within ten minutes.",
    ...requiresScope("locks:read", "Streams"),
    request: {
      query: history.eventsQuery,
      headers: z.object({ "last-event-id": z.string().optional() }),
    },
    responses: { 200: streamResponse("Server-sent events.") },
  }),
  history: defineRoute("get", "/v1/history", "getHistory", "Read the lock history", {
    ...requiresScope("locks:read", "Locks"),
    request: { query: history.historyQuery },
    responses: { 200: jsonResponse(history.history, "The latest events, oldest first.") },
  }),
  overview: defineRoute(
    "get",
    "/v1/overview",
    "getOverview",
    "Show acquisitions, contention, wait times, and lost leases per minute",
    {
      ...requiresScope("locks:read", "Locks"),
      request: { query: history.overviewQuery },
      responses: { 200: jsonResponse(history.overviewResponse, "One entry per minute, oldest first.") },
    },
  ),

  // API keys, permissions, and the audit log.
  me: defineRoute("get", "/v1/me", "getMe", "Show the caller's permissions", {
    tags: ["Accounts"],
    security: [{ key: [] }, { jwt: [] }],
    responses: { 200: jsonResponse(accounts.me, "The caller's permissions.") },
  }),
  createKey: defineRoute("post", "/v1/keys", "createKey", "Create an API key", {
    description: "The new key can't have permissions that its creator lacks.",
    ...requiresScope("locks:admin", "Accounts"),
    request: { headers: repeatable, body: jsonBody(accounts.createKeyBody) },
    responses: {
      201: jsonResponse(accounts.createdKeyResponse, "The key. It is shown only once."),
    },
  }),
  withdrawKey: defineRoute(
    "post",
    "/v1/keys/withdraw",
    "withdrawKey",
    "Cancel a request to create an API key",
    {
      description:
        "Use this if you never received the key. Send the same Idempotency-Key as in POST /v1/keys, within a day.",
      ...requiresScope("locks:admin", "Accounts"),
      request: { headers: repeatable.required() },
      responses: { 204: { description: "The request's key was revoked, or will never be created." } },
      problems: ["invalid-argument"],
    },
  ),
  keys: defineRoute("get", "/v1/keys", "listKeys", "List the tenant's API keys", {
    ...requiresScope("locks:admin", "Accounts"),
    request: { query: accounts.keysQuery },
    responses: { 200: jsonResponse(accounts.keyListResponse, "A page of keys, without their secrets.") },
  }),
  revokeKey: defineRoute("delete", "/v1/keys/{id}", "revokeKey", "Revoke an API key", {
    ...requiresScope("locks:admin", "Accounts"),
    request: {
      params: z.object({ id: accounts.keyIdSchema.openapi({ param: { name: "id", in: "path" } }) }),
      headers: repeatable,
    },
    responses: {
      204: {
        description: "The key was revoked. Service instances may accept it until their key cache expires.",
      },
    },
    problems: ["not-found"],
  }),
  audit: defineRoute("get", "/v1/audit", "listAudit", "Read the audit log", {
    ...requiresScope("locks:admin", "Accounts"),
    request: { query: accounts.auditQuery },
    responses: { 200: jsonResponse(accounts.auditResponse, "The latest entries, oldest first.") },
  }),
} as const;
