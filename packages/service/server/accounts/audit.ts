import type { AuditEntry } from "../../protocol/index.ts";
import { inBackground } from "../background.ts";
import type { Handler, ServiceContext } from "../instance/context.ts";
import { awaitReply, findField, readStored } from "../instance/database.ts";
import { mapPerService } from "../instance/service.ts";
import { tenantContext } from "../instance/tenant.ts";
import type { Principal } from "../options/options.ts";
import { Problem } from "../problem.ts";
import { keyIdIn } from "./key-records.ts";
import { mayName } from "./permissions.ts";

/** The audit log records privileged actions, without secrets, in one stream per tenant with size and time limits. */

const MAX_ENTRIES = 10_000;
const KEPT_S = 90 * 86_400;
const MAX_LENGTH = 512;
/**
 * Each entry is one JSON field. With a field per value, the Redis client would parse a string like `42` as a number.
 */
const FIELD = "entry";

type Audited = Omit<AuditEntry, "id" | "at" | "actor" | "actorLabel">;

/** Never delays the response or throws, because the action has already happened. */
export function audit(c: ServiceContext, entry: Audited, tenant?: string): void {
  const { service, principal } = c.var;
  const namespace = service.namespaceOf({ tenant: tenant ?? principal.tenant });
  write(c, namespace, { ...toActor(principal), ...entry });
}

export function toActor({ id, label }: Principal): Pick<AuditEntry, "actor" | "actorLabel"> {
  return { actor: id, actorLabel: label };
}

function write(c: ServiceContext, namespace: string, entry: Omit<AuditEntry, "id" | "at">): void {
  const text = JSON.stringify(entry, (_, value) => (typeof value === "string" ? shorten(value) : value));
  const key = toKey(namespace);
  const trim = { type: "MAXLEN", comparison: "~", threshold: MAX_ENTRIES } as const;
  const { redis } = tenantContext(c).db;
  const writing = redis.pipeline().xadd(key, "*", { [FIELD]: text }, { trim });
  inBackground(c)(awaitReply(writing.expire(key, KEPT_S).exec()));
}

/** `GET /v1/audit`: the latest entries from `since` onward that the principal can read, oldest first. */
export const listAudit: Handler<"audit"> = async (c, { query: { since = 0, limit } }) => {
  const { service, principal } = c.var;
  const key = toKey(service.namespaceOf(principal));
  // Read more than `limit`, since the principal may not see all of them.
  const rows: unknown = await awaitReply(service.redis.xrevrange(key, "+", String(since), MAX_ENTRIES / 10));
  const entries = Array.isArray(rows) ? rows.flatMap(toEntry) : [];
  const seen = entries.filter((entry) => mayRead(principal, entry));
  return c.json({ entries: seen.slice(0, limit).reverse() });
};

/** A prefix-restricted principal can only read its own entries and those about names it can access. */
function mayRead(principal: Principal, { actor, action, target }: AuditEntry): boolean {
  if (actor === principal.id || principal.prefixes.includes("")) return true;
  const isAboutName = /^(lock|semaphore|job|once)-/.test(action);
  return isAboutName && target !== undefined && mayName(principal, target);
}

/** Skips entries that only a newer version can read. */
function toEntry(row: unknown): AuditEntry[] {
  const [id, fields] = row as [string, string[]];
  const entry = readStored<AuditEntry>(findField(fields, FIELD));
  if (typeof entry?.actor !== "string" || typeof entry.action !== "string") return [];
  return [{ ...(entry as AuditEntry), id, at: Number.parseInt(id, 10) }];
}

function toKey(namespace: string): string {
  return `${namespace}:svc:audit`;
}

function shorten(text: string): string {
  return text.length > MAX_LENGTH ? `${text.slice(0, MAX_LENGTH - 1)}…` : text;
}

/**
 * Denied callers can retry indefinitely, so each isolate logs at most one denial per second for each combination of
 * status and namespace.
 */
const PAUSE_MS = 1000;

const getRefusals = /* @__PURE__ */ mapPerService<{ openAt: number; leftOut: number }>(500);

/** Omits the path for unauthenticated callers, because it could contain a secret. */
export function auditRefusal(c: ServiceContext): void {
  const { error } = c;
  if (!(error instanceof Problem) || (error.status !== 401 && error.status !== 403)) return;
  const { service, principal } = c.var;
  const target = principal && `${c.req.method} ${readable(new URL(c.req.url).pathname)}`;
  const keyId = keyIdIn(c.req.header("authorization")?.split(" ").at(-1) ?? "");
  const namespace = service.namespaceOf(principal ?? {});
  const kinds = getRefusals(service);
  const key = `${error.status} ${namespace}`;
  const { openAt, leftOut } = kinds.get(key) ?? { openAt: 0, leftOut: 0 };
  const now = Date.now();
  if (now < openAt) return void kinds.set(key, { openAt, leftOut: leftOut + 1 });
  kinds.set(key, { openAt: now + PAUSE_MS, leftOut: 0 });
  const more = leftOut > 0 ? ` (${leftOut} earlier refusals were not recorded)` : "";
  const actor = principal?.id ?? keyId ?? "unknown";
  write(c, namespace, { action: "refused", actor, target, reason: error.message + more });
}

function readable(path: string): string {
  try {
    return decodeURIComponent(path);
  } catch {
    return path;
  }
}
