import { Api, newRequestId } from "../api/client.ts";
import { trackUnseenRequest, type UnseenRequest } from "../api/unseen-request.ts";
import type { Operation } from "./openapi-explorer.tsx";

export interface ExplorerRequest {
  readonly path: string;
  readonly query: URLSearchParams;
  readonly headers: Headers;
  body: string | null;
}

/**
 * Adds an ID to an acquire or admin request, unless the user chose one. The browser may resend the request automatically,
 * and the service may not notice that Stop closed the connection.
 *
 * @returns How to withdraw the request, if it acquires a lock or creates a key.
 */
export function identifyRequest(
  { operationId, security = [] }: Operation,
  request: ExplorerRequest,
  key: string,
): UnseenRequest | undefined {
  const { path, headers } = request;
  if (headers.has("idempotency-key")) return undefined;
  const id = newRequestId();
  const api = new Api({ key, tenant: headers.get("holdfast-tenant") ?? "" }, () => {});
  if (operationId === "acquireLock" || operationId === "acquireLocks") {
    const fields = parseObject(request.body);
    if (fields === undefined || "owner" in fields || "attemptId" in fields) return undefined;
    // The owner doubles as the attempt ID, so it's still all that the user needs to release the lease.
    const body = { ...fields, owner: id };
    request.body = JSON.stringify(body);
    return trackUnseenRequest(api, id, path.replace(/acquire$/, "withdraw"), body);
  }
  if (security.some(({ key: scopes }) => scopes?.includes("locks:admin"))) headers.set("idempotency-key", id);
  return operationId === "createKey" ? trackUnseenRequest(api, id, "/v1/keys/withdraw") : undefined;
}

/** Anything else is sent as typed, so that the service explains what's wrong with it. */
function parseObject(text: string | null): object | undefined {
  try {
    const value = JSON.parse(text || "{}");
    return value?.constructor === Object ? value : undefined;
  } catch {
    return undefined;
  }
}
