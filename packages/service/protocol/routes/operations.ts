import { z } from "@hono/zod-openapi";
import * as accounts from "../accounts.ts";
import * as history from "../history.ts";
import * as holding from "../holding.ts";
import * as looking from "../looking.ts";
import * as watching from "../watching.ts";
import { ALWAYS, body, json, needs, route, stream } from "./parts.ts";

export const operationRoutes = {
  health: route("get", "/healthz", "getHealth", "Check whether the service can take requests", {
    description:
      "For load balancers and monitors: the database answers, and the service is not about to stop.",
    tags: ["Operations"],
    security: [],
    responses: { 200: json(accounts.health, "Both work.") },
    problems: ALWAYS,
  }),
  alive: route("get", "/livez", "getLiveness", "Check whether the service runs", {
    description: "For liveness probes. It does not query the database.",
    tags: ["Operations"],
    security: [],
    responses: { 200: json(accounts.alive, "It does.") },
  }),
  nodes: route("get", "/v1/nodes", "listNodes", "Show the state of the quorum's nodes", {
    ...needs("locks:read", "Operations"),
    responses: { 200: json(looking.nodes, "The current state of each node.") },
  }),
  metrics: route("get", "/metrics", "getMetrics", "Read metrics for Prometheus", {
    ...needs("locks:admin", "Operations"),
    responses: {
      200: { description: "Prometheus text.", content: { "text/plain": { schema: z.string() } } },
    },
  }),
  stuck: route("get", "/v1/stuck", "listStuck", "Show long queues, long holds, losses and failed jobs", {
    ...needs("locks:read", "Operations"),
    responses: { 200: json(history.stuck, "At most ten of each.") },
  }),

  // Event streams and history.
  wakeUps: route("post", "/v1/wake-ups", "streamWakeUps", "Subscribe to wake-ups", {
    description:
      "A stream for clients that wait in a queue (inQueue). After the event `open`, no message is missed. Each " +
      "`wake-up` carries one message: `granted <nonce> <fence> <store time> <claim window>`, `first <nonce> <ms until the current lease ends>` or `ask`.",
    ...needs("locks:acquire", "Streams"),
    request: { body: body(holding.wakeUpsBody) },
    responses: { 200: stream("Server-sent events.") },
  }),
  watch: route("post", "/v1/watch", "watchLocks", "Follow who holds and waits for some locks", {
    description:
      "Each event `state` contains a LockState: first one for each name, then the event `open`, then one for each change. " +
      "With `channel`, the data of `open` is that channel if its wake-ups follow as in POST /v1/wake-ups. The stream ends after ten minutes at the latest.",
    ...needs("locks:read", "Streams"),
    request: { body: body(watching.watchBody) },
    responses: { 200: stream("Server-sent events.") },
  }),
  watchOnce: route("post", "/v1/watch/once", "readLockStates", "Show who holds and waits for some locks", {
    description: "What POST /v1/watch begins with, for clients that cannot keep a stream open.",
    ...needs("locks:read", "Locks"),
    request: { body: body(watching.watchOnceBody) },
    responses: { 200: json(watching.lockStates, "The state of each lock.") },
  }),
  events: route("get", "/v1/events", "streamEvents", "Follow the events of locks", {
    description:
      "Each event `lock` contains a LockEvent. After a broken stream, send the last id as Last-Event-ID to receive missed events first. " +
      "An event `gap` means that the history does not go back that far. The stream ends after ten minutes at the latest.",
    ...needs("locks:read", "Streams"),
    request: {
      query: history.eventsQuery,
      headers: z.object({ "last-event-id": z.string().optional() }),
    },
    responses: { 200: stream("Server-sent events.") },
  }),
  history: route("get", "/v1/history", "getHistory", "Read the history of locks", {
    ...needs("locks:read", "Locks"),
    request: { query: history.historyQuery },
    responses: { 200: json(history.history, "The latest events, oldest first.") },
  }),
  overview: route(
    "get",
    "/v1/overview",
    "getOverview",
    "Show grants, contention, waits and losses per minute",
    {
      ...needs("locks:read", "Locks"),
      request: { query: history.overviewQuery },
      responses: { 200: json(history.overview, "One entry per minute, oldest first.") },
    },
  ),

  // API keys, permissions, and the audit log.
  me: route("get", "/v1/me", "getMe", "Show the rights of this key", {
    tags: ["Accounts"],
    security: [{ key: [] }, { jwt: [] }],
    responses: { 200: json(accounts.me, "The rights of the caller.") },
  }),
  createKey: route("post", "/v1/keys", "createKey", "Create an API key", {
    description: "The key cannot have rights that its creator lacks.",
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
      204: { description: "The key is revoked. Services can accept it until their cache of keys expires." },
    },
    problems: ["not-found"],
  }),
  audit: route("get", "/v1/audit", "listAudit", "Read the audit log", {
    ...needs("locks:admin", "Accounts"),
    request: { query: accounts.auditQuery },
    responses: { 200: json(accounts.audit, "The latest entries, oldest first.") },
  }),
} as const;
