import { instant, reliableMs } from "../clock.ts";
import type { LockKind } from "../commands/target.ts";
import { invalid } from "../errors.ts";
import { TOKEN_PATTERN } from "../limits.ts";
import { checkName } from "../names.ts";
import { HeldLease } from "./held-lease.ts";
import type { LeaseKeeper } from "./keeper.ts";
import type { Lease, LeaseJSON } from "./lease.ts";
import { checkTtl } from "./options.ts";

/** Restores a lease from its JSON. The holder may not rely on it until the store has confirmed it. */
export function adopt(keeper: LeaseKeeper, value: unknown): Lease {
  const json = value as LeaseJSON;
  const version: unknown = (value as Partial<LeaseJSON> | null | undefined)?.version;
  if (typeof version === "number" && version > 1)
    throw invalid("adopt: this lease's JSON comes from a newer version of Holdfast; upgrade this one.");
  if (version !== 1) throw invalid("adopt needs the value of lease.toJSON(), parsed from JSON.");
  const { mode, owner, attemptId, metadata, acquiredAt, expiresAt, ttlMs } = json;
  const { names = [json.name], fences = [json.fence], weight = 1 } = json;
  const kind: LockKind = json.kind ?? "mutex";
  checkTtl(ttlMs);
  const valid = {
    names: Array.isArray(names) && names.length > 0,
    kind: ["mutex", "readwrite", "semaphore"].includes(kind),
    weight: isWhole(weight),
    mode: mode === "exclusive" || mode === "shared",
    owner: isToken(owner),
    attemptId: isToken(attemptId),
    // Spread, since `every` skips holes.
    fence: Array.isArray(fences) && fences.length === names?.length && [...fences].every(isWhole),
    acquiredAt: isWhole(acquiredAt),
    expiresAt: isWhole(expiresAt),
  };
  for (const [field, isValid] of Object.entries(valid))
    if (!isValid) throw invalid(`adopt: the lease's ${field} is invalid.`);
  for (const name of names) checkName(name);
  const claim = { owner, attempt: attemptId };
  const terms = { names, kind, weight, mode, claim, fences, metadata, acquiredAt, ttlMs };
  // `expiresAt` is by the other process's clock, so it cannot be trusted here. The lease was granted before now, so it
  // ends within one TTL from now, unless it has been extended.
  return new HeldLease(keeper, terms, { from: instant(keeper.clock), ms: reliableMs(ttlMs) }, false);
}

function isToken(value: unknown): boolean {
  return typeof value === "string" && TOKEN_PATTERN.test(value);
}

function isWhole(value: unknown): boolean {
  return Number.isSafeInteger(value) && (value as number) >= 0;
}
