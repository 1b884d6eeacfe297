import { sameDigest, sha256 } from "@holdfast/sdk/internal";
import { inBackground } from "../background-tasks.ts";
import { awaitReply, readStoredObject } from "../instance/database-replies.ts";
import type { ServiceContext } from "../instance/handler-types.ts";
import { mapPerService, type Service } from "../instance/service-state.ts";
import { Problem } from "../problem-response.ts";
import { findKey, type KeyRecord, parseKeyId } from "./api-key-records.ts";
import { AUDIT_RETENTION_SECONDS, toActor, writeAuditEntry } from "./audit-log.ts";

/**
 * Denied callers can retry indefinitely, so each isolate logs at most one denial per second for each combination of
 * status and namespace.
 */
const REJECTION_LOG_INTERVAL_MS = 1000;

const getRejectionThrottles = /* @__PURE__ */ mapPerService<{ nextLogAt: number; omittedCount: number }>(500);

/** Omits the path for unauthenticated callers, because it could contain a secret. */
export function auditRejection(c: ServiceContext): void {
  const { error } = c;
  if (!(error instanceof Problem) || (error.status !== 401 && error.status !== 403)) return;
  const { service, principal } = c.var;
  const target = principal && `${c.req.method} ${decodePath(new URL(c.req.url).pathname)}`;
  const namespace = service.namespaceOf(principal ?? {});
  const throttles = getRejectionThrottles(service);
  const throttleKey = `${error.status} ${namespace}`;
  const { nextLogAt, omittedCount } = throttles.get(throttleKey) ?? { nextLogAt: 0, omittedCount: 0 };
  const now = Date.now();
  if (now < nextLogAt) return void throttles.set(throttleKey, { nextLogAt, omittedCount: omittedCount + 1 });
  throttles.set(throttleKey, { nextLogAt: now + REJECTION_LOG_INTERVAL_MS, omittedCount: 0 });
  const omittedText = omittedCount > 0 ? ` (${omittedCount} earlier refusals were not recorded)` : "";
  const reason = error.message + omittedText;
  inBackground(c)(
    principal
      ? writeAuditEntry(c, namespace, { action: "refused", ...toActor(principal), target, reason })
      : auditInvalidToken(c, error.message, omittedText),
  );
}

/** A key's label goes only in its own tenant's log, because other admins can't list that key. */
async function auditInvalidToken(c: ServiceContext, message: string, omittedText: string): Promise<void> {
  const { service } = c.var;
  const token = c.req.header("authorization")?.split(" ").at(-1) ?? "";
  const keyId = parseKeyId(token);
  const key =
    keyId === undefined ? undefined : await identifyKey(service, keyId, token).catch(() => undefined);
  const reason = key?.isRevoked ? "The API key was revoked." : message;
  const entry = { action: "refused", actor: keyId ?? "unknown", reason } as const;
  const isTenantKey = key?.tenant !== undefined;
  await Promise.all([
    writeAuditEntry(c, service.namespaceOf({}), {
      ...entry,
      actorLabel: isTenantKey ? undefined : key?.label,
      reason: reason + omittedText,
    }),
    isTenantKey && writeAuditEntry(c, service.namespaceOf(key), { ...entry, actorLabel: key.label }),
  ]);
}

function decodePath(path: string): string {
  try {
    return decodeURIComponent(path);
  } catch {
    return path;
  }
}

/** The stored format. Later versions may add fields. */
type RevokedKey = Pick<KeyRecord, "label" | "tenant" | "sha256">;

/** Keeps enough of a revoked key to say which app is still using it. Never delays the response or throws. */
export function rememberRevokedKey(c: ServiceContext, { id, label, tenant, sha256 }: KeyRecord): void {
  const { service } = c.var;
  const json = JSON.stringify({ label, tenant, sha256 } satisfies RevokedKey);
  inBackground(c)(
    awaitReply(service.redis.set(revokedKeyName(service, id), json, { ex: AUDIT_RETENTION_SECONDS })),
  );
}

/** Finds a revoked or expired key. Checks the secret, because anyone can send a key's ID. */
async function identifyKey(service: Service, id: string, token: string) {
  const revokedKey = readStoredObject<RevokedKey>(
    await awaitReply(service.redis.get(revokedKeyName(service, id))),
  );
  const key = revokedKey ?? (await findKey(service, id));
  if (!key?.sha256 || !sameDigest(key.sha256, await sha256(token))) return undefined;
  return { label: key.label, tenant: key.tenant, isRevoked: revokedKey !== undefined };
}

function revokedKeyName({ options }: Service, id: string): string {
  return `${options.namespace}:svc:revoked-key:${id}`;
}
