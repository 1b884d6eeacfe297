import { attemptHash } from "../digest.ts";
import { rememberRenewal } from "../history/renewals.ts";
import type { ServiceContext } from "../instance/context.ts";
import { tenantContext } from "../instance/tenant.ts";
import { noteInUse } from "./record-usage.ts";

interface Extended {
  readonly name: string;
  readonly attempt: string;
  /** 0 if the lease was lost. */
  readonly remainingMs: number;
}

export async function noteRenewals(c: ServiceContext, leases: readonly Extended[]): Promise<void> {
  const held = leases.filter(({ remainingMs }) => remainingMs > 0);
  const names = held.map(({ name }) => name);
  if (!c.var.service.options.hasHistory) return noteInUse(c, names);
  const context = tenantContext(c);
  const wereKnown = await Promise.all(
    held.map(async ({ name, attempt, remainingMs }) =>
      rememberRenewal(context, name, await attemptHash(attempt), remainingMs),
    ),
  );
  const isRoutine = held.length === leases.length && !wereKnown.includes(false);
  c.set("onlyRenews", isRoutine);
  noteInUse(c, names, isRoutine ? ROUTINE_NOTE_EVERY_MS : undefined);
}

/**
 * How often routine renewals record usage. This is just often enough to keep the tenant active, because alerts reread
 * everything each time usage is recorded.
 */
const ROUTINE_NOTE_EVERY_MS = 3_600_000;
