import { Api, newRequestId } from "../api/client.ts";
import { trackUnseenRequest, type UnseenRequest } from "../api/unseen-request.ts";
import type { Operation } from "./openapi-explorer.tsx";
import { findAttemptId } from "./shown-secrets.ts";

export interface ExplorerRequest {
  readonly path: string;
  readonly query: URLSearchParams;
  readonly headers: Headers;
  body: string | null;
}

export interface TrackedRequest extends UnseenRequest {
  /** Tells the user what a withdrawal can't undo. */
  readonly warning?: string;
}

const ACQUIRE_OPERATIONS = ["acquireLock", "acquireLocks"];
export const LEASE_OPERATIONS: readonly string[] = [
  "extendLock",
  "convertLock",
  "releaseLock",
  "extendLeases",
  "releaseLeases",
];

/**
 * Adds an ID to a request that must not act twice, unless the user chose one. The browser may resend the request
 * automatically, and the service may not notice that Stop closed the connection.
 *
 * @returns How to withdraw the request, if it acquires a lock or creates a key.
 */
export function identifyRequest(
  { operationId, security = [] }: Operation,
  request: ExplorerRequest,
  key: string,
): TrackedRequest | undefined {
  const { headers } = request;
  const api = new Api({ key, tenant: headers.get("holdfast-tenant") ?? "" }, () => {});
  if (ACQUIRE_OPERATIONS.includes(operationId)) return identifyAcquire(api, request);
  if (LEASE_OPERATIONS.includes(operationId)) identifyLease(request);
  if (headers.has("idempotency-key")) return undefined;
  const id = newRequestId();
  const isAdmin = security.some(({ key: scopes }) => scopes?.includes("locks:admin"));
  if (isAdmin || operationId === "countDownLatch") headers.set("idempotency-key", id);
  return operationId === "createKey" ? trackUnseenRequest(api, id, "/v1/keys/withdraw") : undefined;
}

/**
 * A withdrawal ends the attempt's wait whichever owner it names, but ends a lease only if it names that lease's owner.
 * Each Send has its own, so that withdrawing it spares the lease of an earlier request with the same attempt ID.
 */
function identifyAcquire(api: Api, request: ExplorerRequest): TrackedRequest | undefined {
  const fields = parseObject(request.body);
  if (fields === undefined) return undefined;
  const owner = newRequestId();
  // An `inQueue` request needs the user's own owner. With a new one, each poll would join the queue again.
  if (!("inQueue" in fields)) request.body = JSON.stringify({ owner, ...fields });
  // As in the service, the owner doubles as the attempt ID if there's no other.
  const attemptId = fields.attemptId ?? request.headers.get("idempotency-key") ?? fields.owner ?? owner;
  const path = request.path.replace(/acquire$/, "withdraw");
  const unseenRequest = trackUnseenRequest(api, String(attemptId), path, { ...fields, owner });
  // Releasing needs values from the lost response: the fencing tokens for several locks, or a quorum's longer owner.
  const warning = `Any lock that was already acquired is still held. To free it, send POST ${path} with this body:\n${JSON.stringify({ ...fields, attemptId })}`;
  return "owner" in fields ? { ...unseenRequest, warning } : unseenRequest;
}

/** Without its attempt ID, a lease that was acquired with one is reported as lost and stays held. */
function identifyLease(request: ExplorerRequest): void {
  const fields = parseObject(request.body);
  const name = Array.isArray(fields?.leases)
    ? fields.leases[0]?.name
    : decodeURIComponent(request.path.split("/").at(-2) ?? "");
  const attemptId = findAttemptId(fields?.owner, name);
  if (attemptId !== undefined) request.body = JSON.stringify({ attemptId, ...fields });
}

/** Anything else is sent as typed, so that the service explains what's wrong with it. */
function parseObject(text: string | null): Record<string, unknown> | undefined {
  try {
    const value = JSON.parse(text || "{}");
    return value?.constructor === Object ? value : undefined;
  } catch {
    return undefined;
  }
}
