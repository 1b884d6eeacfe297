import { z } from "@hono/zod-openapi";
import * as accounts from "../accounts.ts";
import * as history from "../history.ts";
import * as looking from "../inspect.ts";
import * as holding from "../leases.ts";
import * as watching from "../watch.ts";
import { ALWAYS, body, json, needs, route, stream } from "./helpers.ts";

export const operationRoutes = {
  health: route("get", "/healthz", "getHealth", "Check whether the service can accept requests", {
    description:
      "For load balancers and monitors. Checks that the database is responding and the service isn't shutting down.",
    tags: ["Operations"],
    security: [],
    responses: { 200: json(accounts.health, "The service and database are healthy.") },
    problems: ALWAYS,
  }),
  alive: route("get", "/livez", "getLiveness", "Check whether the service is running", {
    description: "For liveness probes. It does not query the database.",
    tags: ["Operations"],
    security: [],
    responses: { 200: json(accounts.alive, "The service is running.") },
  }),
  nodes: route("get", "/v1/nodes", "listNodes", "Show the state of the quorum's nodes", {
    ...needs("locks:read", "Operations"),
    responses: { 200: json(looking.nodes, "The current state of each node.") },
  }),
  metrics: route("get", "/metrics", "getMetrics", "Read metrics for Prometheus", {
    ...needs("locks:admin", "Operations"),
    responses: {
      200: {
        description: "Metrics in Prometheus text format.",
        content: { "text/plain": { schema: z.string() } },
      },
    },
  }),
  stuck: route(
    "get",
    "/v1/stuck",
    "listStuck",
    "List long queues, long-held locks, lost leases, and failed jobs",
    {
      ...needs("locks:read", "Operations"),
      responses: { 200: json(history.stuck, "Up to ten entries in each category.") },
    },
  ),

  // Event streams and history.
  wakeUps: route("post", "/v1/wake-ups", "streamWakeUps", "Subscribe to wake-ups", {
    description:
      "Notifies clients waiting in a queue (see `inQueue`). No messages are missed after the `open` event. Each " +
      "`wake-up` event carries one message: `granted <nonce> <fence> <store time> <claim window>`, `first <nonce> <ms until the current lease ends>` or `ask`. " +
      "Returns 422 on a quorum or if the database doesn't offer subscriptions. In that case, poll by resending the acquire request.",
    ...needs("locks:acquire", "Streams"),
    request: { body: body(holding.wakeUpsBody) },
    responses: { 200: stream("Server-sent events.") },
  }),
  watch: route("post", "/v1/watch", "watchLocks", "Stream the holders and waiters of specific locks", {
    description:
      "Sends a `state` event containing a LockState for each lock, then an `open` event, then a `state` event for each change. " +
      "If you pass `channel`, check the `open` event's data. If it's the channel name, the stream also carries that channel's wake-ups, as in POST /v1/wake-ups. The stream closes within ten minutes.",
    ...needs("locks:read", "Streams"),
    request: { body: body(watching.watchBody) },
    responses: { 200: stream("Server-sent events.") },
  }),
  watchOnce: route(
    "post",
    "/v1/watch/once",
    "readLockStates",
    "Get the holders and waiters of specific locks",
    {
      description:
        "Returns the same initial states as POST /v1/watch, for clients that can't keep a stream open.",
      ...needs("locks:read", "Locks"),
      request: { body: body(watching.watchOnceBody) },
      responses: { 200: json(watching.lockStates, "The state of each lock.") },
    },
  ),
  events: route("get", "/v1/events", "streamEvents", "Stream lock events", {
    description:
      "Each `lock` event contains a LockEvent. When you reconnect, send the last event's ID as Last-Event-ID to receive missed events first. " +
      "A `gap` event means the history doesn't go back that far. The stream closes within ten minutes.",
    ...needs("locks:read", "Streams"),
    request: {
      query: history.eventsQuery,
      headers: z.object({ "last-event-id": z.string().optional() }),
    },
    responses: { 200: stream("Server-sent events.") },
  }),
  history: route("get", "/v1/history", "getHistory", "Read the lock history", {
    ...needs("locks:read", "Locks"),
    request: { query: history.historyQuery },
    responses: { 200: json(history.history, "The latest events, oldest first.") },
  }),
  overview: route(
    "get",
    "/v1/overview",
    "getOverview",
    "Show acquisitions, contention, wait times, and lost leases per minute",
    {
      ...needs("locks:read", "Locks"),
      request: { query: history.overviewQuery },
      responses: { 200: json(history.overview, "One entry per minute, oldest first.") },
    },
  ),

  // API keys, permissions, and the audit log.
  me: route("get", "/v1/me", "getMe", "Show the caller's permissions", {
    tags: ["Accounts"],
    security: [{ key: [] }, { jwt: [] }],
    responses: { 200: json(accounts.me, "The caller's permissions.") },
  }),
  createKey: route("post", "/v1/keys", "createKey", "Create an API key", {
    description: "The new key can't have permissions that its creator lacks.",
    ...needs("locks:admin", "Accounts"),
    request: { body: body(accounts.createKeyBody) },
    responses: {
      201: json(accounts.createdKey, "The key. It is shown only once."),
    },
  }),
  keys: route("get", "/v1/keys", "listKeys", "List the tenant's API keys", {
    ...needs("locks:admin", "Accounts"),
    request: { query: accounts.keysQuery },
    responses: { 200: json(accounts.keyList, "A page of keys, without their secrets.") },
  }),
  revokeKey: route("delete", "/v1/keys/{id}", "revokeKey", "Revoke an API key", {
    ...needs("locks:admin", "Accounts"),
    request: { params: z.object({ id: accounts.keyId.openapi({ param: { name: "id", in: "path" } }) }) },
    responses: {
      204: {
        description: "The key was revoked. Service instances may accept it until their key cache expires.",
      },
    },
    problems: ["not-found"],
  }),
  audit: route("get", "/v1/audit", "listAudit", "Read the audit log", {
    ...needs("locks:admin", "Accounts"),
    request: { query: accounts.auditQuery },
    responses: { 200: json(accounts.audit, "The latest entries, oldest first.") },
  }),
} as const;
