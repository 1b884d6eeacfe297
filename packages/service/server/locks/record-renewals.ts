import { rememberRenewal } from "../history/lease-renewals.ts";
import type { ServiceContext } from "../instance/handler-types.ts";
import { tenantContext } from "../instance/tenant-context.ts";
import { attemptHash } from "../tokens-and-hashes.ts";
import { recordLocksInUse } from "./mark-locks-in-use.ts";

interface ExtendedLease {
  readonly name: string;
  readonly attempt: string;
  /** 0 if the lease was lost. */
  readonly remainingMs: number;
}

export async function recordRenewals(c: ServiceContext, leases: readonly ExtendedLease[]): Promise<void> {
  const heldLeases = leases.filter(({ remainingMs }) => remainingMs > 0);
  const names = heldLeases.map(({ name }) => name);
  if (!c.var.service.options.hasHistory) return recordLocksInUse(c, names);
  const context = tenantContext(c);
  const repeatRenewalFlags = await Promise.all(
    heldLeases.map(async ({ name, attempt, remainingMs }) =>
      rememberRenewal(context, name, await attemptHash(attempt), remainingMs),
    ),
  );
  const isRoutineRenewal = heldLeases.length === leases.length && !repeatRenewalFlags.includes(false);
  c.set("onlyRenews", isRoutineRenewal);
  recordLocksInUse(c, names, isRoutineRenewal ? RENEWAL_USAGE_INTERVAL_MS : undefined);
}

/**
 * How often routine renewals record usage. This is just often enough to keep the tenant active, because alerts reread
 * everything each time usage is recorded.
 */
const RENEWAL_USAGE_INTERVAL_MS = 3_600_000;
