import type { Inspection } from "@holdfast/sdk";
import { hasUnlistedHolders } from "@holdfast/sdk/internal";
import type { InspectionBody, NodesBody } from "../../protocol/index.ts";
import { inBackground } from "../background-tasks.ts";
import { readActors } from "../history/held-leases.ts";
import type { Handler, ServiceContext } from "../instance/handler-types.ts";
import type { TenantContext } from "../instance/tenant-context.ts";
import { tenantContext } from "../instance/tenant-context.ts";
import { summarizeLocks } from "../inventory/read-locks.ts";
import type { ValidatedIssuer } from "../options/jwt-issuers.ts";
import { type Caller, readCallers } from "./holder-and-waiter-identities.ts";
import { createLocksForRequest } from "./store-connection.ts";

// Reads lock state. Times use this service's clock.

/** `GET /v1/locks/{name}`. Holders are identified by their attempt hash. */
export const inspect: Handler<"inspect"> = async (c, { params: { name } }) => {
  const [body] = await toInspectionBodies(tenantContext(c), [await createLocksForRequest(c).inspect(name)]);
  return c.json(body, 200);
};

export async function toInspectionBodies(
  context: TenantContext,
  locks: readonly Inspection[],
): Promise<InspectionBody[]> {
  const asOf = Date.now();
  const heldLockNames = locks.filter((lock) => lock.held).map(({ name }) => name);
  const [findActor, callers, summaries] = await Promise.all([
    readActors(context, heldLockNames),
    findCallers(context, locks),
    summarizeLocks(
      context,
      locks.filter(hasUnlistedHolders).map(({ name }) => name),
    ),
  ]);
  const issuers = listIssuers(context);
  const hasSeveralIssuers = issuers.length > 1 || undefined;
  return locks.map((lock) => {
    const holders = lock.holders.map((holder) => {
      const { actor = findActor(lock.name, holder.hash), user } = callers.get(holder.hash) ?? {};
      const issuer = user && issuers.find(({ name }) => actor === `${name}|${user}`)?.issuer;
      return { ...holder, actor, user, issuer, renewedAt: holder.renewedAt ?? holder.since };
    });
    const waiters = lock.waiters.map((waiter) => {
      const { actor, user } = callers.get(waiter.hash) ?? {};
      return { ...waiter, actor, user };
    });
    // The count is from a moment later, when holders may have left.
    const unlistedHolders = hasUnlistedHolders(lock)
      ? Math.max(1, (summaries.get(lock.name)?.holders ?? 0) - holders.length)
      : undefined;
    return { ...lock, holders, unlistedHolders, waiters, hasSeveralIssuers, asOf } as InspectionBody;
  });
}

function listIssuers({ service, tenant }: TenantContext): ValidatedIssuer[] {
  return service.options.jwt.filter((issuer) =>
    (issuer.tenants ?? [issuer.tenant]).some((issuerTenant) => issuerTenant === tenant),
  );
}

/** Without JWT issuers, this skips the holders, because the history already identifies them. */
function findCallers(context: TenantContext, locks: readonly Inspection[]): Promise<Map<string, Caller>> {
  const hasJwtIssuers = context.service.options.jwt.length > 0;
  const holdersAndWaiters = locks.flatMap(({ holders, waiters }) => [
    ...(hasJwtIssuers ? holders : []),
    ...waiters,
  ]);
  const pendingCallers = readCallers(
    context,
    holdersAndWaiters.map(({ hash }) => hash),
  );
  // On a quorum, ignore a failed read, so locks can still be inspected while the service's own database is down.
  return context.service.nodes ? pendingCallers.catch(() => new Map()) : pendingCallers;
}

export async function listNodes(c: ServiceContext): Promise<Response> {
  const { service, principal } = c.var;
  const nodeHealth = await service.nodes?.storeFor(inBackground(c)).health(service.namespaceOf(principal));
  const nodeStatuses = (nodeHealth ?? []).map((node) => ({ ...node, latencyMs: Math.round(node.latencyMs) }));
  return c.json({ nodes: nodeStatuses } satisfies NodesBody, 200);
}
