import { sha256 } from "@holdfast/sdk/internal";
import manifest from "../../../../package.json" with { type: "json" };
import type { CreatedKey, KeyInfo, Me } from "../../protocol/index.ts";
import { cached } from "../instance/cached.ts";
import type { Handler, ServiceContext } from "../instance/context.ts";
import { tenantContext } from "../instance/tenant.ts";
import type { Principal } from "../options/options.ts";
import { invalidToken, Problem, unprocessable } from "../problem.ts";
import { audit } from "./audit.ts";
import { forgetKey } from "./key-cache.ts";
import {
  findKey,
  type KeyRecord,
  keysOfAll,
  keysOfTenant,
  newKey,
  putKey,
  removeKeys,
} from "./key-records.ts";
import { lastUses } from "./last-used.ts";
import { checkTenantFits, findMissingRight, foreignTenant, grantable } from "./permissions.ts";

/** Per-tenant limit, so no tenant can fill the shared database. */
const MAX_KEYS = 1000;
/** How long an expired key stays in the list. */
const LISTED_MS = 30 * 86_400_000;

export function me(c: ServiceContext): Response {
  const { expiresAt: _, user: _user, scopes, prefixes, names, ...others } = c.get("principal");
  const { version } = manifest;
  return c.json<Me>({
    ...others,
    scopes: [...scopes],
    prefixes: [...prefixes],
    names: names && [...names],
    version,
  });
}

export const createKey: Handler<"createKey"> = async (c, { body }) => {
  const { service, principal } = c.var;
  await checkCallerAgain(c);
  const tenant = tenantFor(c, body.tenant);
  const rights = grantable(principal, body);
  if (rights.expiresAt !== undefined && rights.expiresAt <= Date.now())
    throw unprocessable([{ field: "expiresAt", detail: "must be in the future." }]);
  await makeRoom(c, tenant);

  const { id, key } = newKey();
  const record: KeyRecord = {
    id,
    label: body.label,
    tenant,
    ...rights,
    createdAt: Date.now(),
    createdBy: principal.id,
    sha256: await sha256(key),
  };
  await putKey(service, record);
  const reason = `${body.label}: ${rights.scopes.join(" ")}`;
  audit(c, { action: "key-created", target: id, reason }, tenant);
  return c.json<CreatedKey, 201>({ ...toKeyInfo(record), key }, 201);
};

export const revokeKey: Handler<"revokeKey"> = async (c, { params: { id } }) => {
  const { service, principal } = c.var;
  await checkCallerAgain(c);
  const record = await findKey(service, id);
  // A missing key could still be cached, because an earlier request may have deleted it but never received the
  // database's reply.
  if (record === undefined) forgetKey(service, id);
  if (record === undefined || !canManage(principal, record))
    throw new Problem("not-found", "There is no API key with this ID.");
  try {
    await removeKeys(service, record.tenant, [id]);
  } finally {
    forgetKey(service, id);
  }
  audit(c, { action: "key-revoked", target: id, reason: record.label }, record.tenant);
  return c.body(null, 204);
};

/** Bypasses the cache so a recently revoked key can't create or revoke other keys. */
async function checkCallerAgain({ var: { service, principal } }: ServiceContext): Promise<void> {
  if (principal.via !== "key" || (await findKey(service, principal.id)) !== undefined) return;
  forgetKey(service, principal.id);
  throw invalidToken("The API key is not valid.");
}

function tenantFor(c: ServiceContext, named: string | undefined): string | undefined {
  const { service, principal } = c.var;
  if (named === undefined || named === principal.tenant) return principal.tenant;
  if (principal.via !== "operator") throw foreignTenant();
  if (principal.tenant !== undefined)
    throw unprocessable([{ field: "tenant", detail: "does not match the Holdfast-Tenant header." }]);
  checkTenantFits(service, named, "tenant");
  return named;
}

/**
 * A principal can manage any key it could have created, and the operator can manage all keys. A JWT's expiration is
 * ignored here, because its user keeps getting new tokens. Otherwise the user couldn't revoke any key that outlives the
 * current token, which is almost every key.
 */
function canManage(principal: Principal, record: KeyRecord): boolean {
  if (principal.via === "operator" && principal.tenant === undefined) return true;
  const manager = principal.via === "jwt" ? { ...principal, expiresAt: undefined } : principal;
  return principal.tenant === record.tenant && findMissingRight(manager, record) === undefined;
}

async function makeRoom({ var: { service } }: ServiceContext, tenant: string | undefined): Promise<void> {
  const records = await keysOfTenant(service, tenant);
  const old = Date.now() - LISTED_MS;
  const ended = records.filter(({ expiresAt }) => expiresAt !== undefined && expiresAt < old);
  if (ended.length > 0)
    await removeKeys(
      service,
      tenant,
      ended.map(({ id }) => id),
    );
  if (records.length - ended.length >= MAX_KEYS)
    throw new Problem("forbidden", `The limit of ${MAX_KEYS} keys has been reached. Revoke unused keys.`);
}

function toKeyInfo({ sha256: _, ...record }: KeyRecord): KeyInfo {
  return { ...record, shown: `hf_${record.id}_…` };
}

const FEW = 1000;
const FRESH_MS = 5000;

const allKeys = /* @__PURE__ */ cached(
  async ({ service, tenant }) => {
    return tenant === undefined ? keysOfAll(service) : keysOfTenant(service, tenant);
  },
  (records) => (records.length > FEW ? FRESH_MS : 0),
);

/** `GET /v1/keys`. The first page has the newest keys, but each page is sorted oldest first. */
export const listKeys: Handler<"keys"> = async (c, { query: { contains = "", cursor = "0", limit } }) => {
  const { service, principal } = c.var;
  const after = Number(cursor);
  if (!Number.isSafeInteger(after))
    throw unprocessable([{ field: "cursor", detail: "must be the cursor returned with the previous page." }]);
  // Without a tenant, `allKeys` returns every tenant's keys, which only the operator may see. Other callers without a
  // tenant only get the keys that have no tenant.
  const context = tenantContext(c);
  const mine = principal.via === "operator" || principal.tenant !== undefined;
  const all = mine ? await allKeys(context) : await keysOfTenant(service, undefined);
  const text = contains.toLowerCase();
  const found = all.filter(
    (record) =>
      canManage(principal, record) &&
      (text === "" || record.label.toLowerCase().includes(text) || record.id.includes(contains)),
  );
  found.sort((a, b) => a.createdAt - b.createdAt || (a.id < b.id ? -1 : 1));
  const end = Math.max(0, found.length - after);
  const page = found.slice(Math.max(0, end - limit), end);
  const uses = await lastUses(
    service,
    page.map(({ id }) => id),
  );
  const keys = page.map((record) => ({ ...toKeyInfo(record), lastUsedAt: uses.get(record.id) }));
  return c.json({ keys, total: found.length, cursor: end > limit ? String(after + limit) : undefined });
};
