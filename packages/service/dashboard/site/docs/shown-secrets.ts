import type { LeaseBody } from "../../../protocol/index.ts";
import type { Operation } from "./openapi-explorer.tsx";

/** The attempt ID of each lease that the page has shown, by owner and lock name. */
const attemptIds = new Map<string, string>();

/**
 * Records the lease in a successful response.
 *
 * @returns What identifies the lease or new API key, whose secret may be the only copy. Undefined if there's neither.
 */
export function recordSecret({ operationId }: Operation, responseBody: string): string | undefined {
  if (operationId === "createKey") return JSON.parse(responseBody).id;
  if (operationId !== "acquireLock" && operationId !== "acquireLocks") return undefined;
  const { lease } = JSON.parse(responseBody) as { lease?: LeaseBody };
  if (!lease) return undefined;
  for (const name of lease.names ?? [lease.name]) attemptIds.set(`${lease.owner} ${name}`, lease.attemptId);
  return `${lease.owner} ${lease.attemptId} ${lease.name}`;
}

export function findAttemptId(owner: unknown, name: unknown): string | undefined {
  return attemptIds.get(`${owner} ${name}`);
}
