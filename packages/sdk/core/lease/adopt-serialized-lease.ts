import { DAY_MS, TOKEN_PATTERN } from "../argument-limits.ts";
import { instant, leaseValidityMs } from "../clock.ts";
import type { LockKind } from "../commands/acquire-attempt-fields.ts";
import { invalid } from "../errors.ts";
import { checkName } from "../lock-names-and-keys.ts";
import { checkKnown } from "../validate-arguments.ts";
import type { Renewal } from "./acquire-options.ts";
import { startLease } from "./held-lease.ts";
import type { Lease, LeaseJSON } from "./lease.ts";
import type { LeaseInfo } from "./lease-info.ts";
import type { LeaseManager } from "./manager.ts";
import { checkTtl, parseMaxHoldMs } from "./parse-options.ts";

/** Options for `locks.adopt`. */
export interface AdoptOptions {
  /** Renews the lease in the background, starting immediately; `true` renews for up to 24 hours. Default: false. */
  readonly renew?: Renewal;
}

/** The holder must not rely on the lease until the store confirms it. */
export function adoptLease(
  manager: LeaseManager,
  serializedLease: unknown,
  options: AdoptOptions = {},
): Lease {
  const { renew = false } = checkKnown(options, ["renew"], "adopt option");
  const leaseInfo = parseLeaseJSON(serializedLease);
  const maxHoldMs = parseMaxHoldMs(renew, leaseInfo.ttlMs);
  // The holder can't rely on this deadline, because `expiresAt` comes from another process's clock. The deadline only
  // exists to end a lease that's never extended. Set it at least one TTL away: the lease can have that much time left,
  // or more if the sender extended it by a longer duration.
  const { expiresAt } = serializedLease as LeaseJSON;
  const reportedRemainingMs = expiresAt - Math.max(manager.clock.wall(), leaseInfo.acquiredAt);
  const ms = Math.max(leaseValidityMs(leaseInfo.ttlMs), Math.min(reportedRemainingMs, DAY_MS));
  const deadline = { from: instant(manager.clock), ms };
  return startLease(manager, leaseInfo, deadline, { maxHoldMs, origin: "adopted" });
}

function parseLeaseJSON(serializedLease: unknown): LeaseInfo {
  const leaseJson = serializedLease as LeaseJSON;
  const version: unknown = (serializedLease as Partial<LeaseJSON> | null | undefined)?.version;
  if (typeof version === "number" && version > 1)
    throw invalid("adopt: this lease's JSON is from a newer version of Holdfast; upgrade this client.");
  if (version !== 1)
    throw invalid(
      "adopt() needs the object from lease.handOver(), not the lease or its JSON.stringify(). Parse JSON text first.",
    );
  const { mode, owner, attemptId, metadata, acquiredAt, expiresAt, ttlMs } = leaseJson;
  const { names = [leaseJson.name], fences = [leaseJson.fence], weight = 1 } = leaseJson;
  const kind: LockKind = leaseJson.kind ?? "mutex";
  checkTtl(ttlMs);
  const isValidByField = {
    names: Array.isArray(names) && names.length > 0,
    kind: ["mutex", "readwrite", "semaphore"].includes(kind),
    weight: isNonNegativeInteger(weight),
    mode: mode === "exclusive" || mode === "shared",
    owner: isToken(owner),
    attemptId: isToken(attemptId),
    // Spread, since `every` skips holes.
    fence:
      Array.isArray(fences) && fences.length === names?.length && [...fences].every(isNonNegativeInteger),
    acquiredAt: isNonNegativeInteger(acquiredAt),
    expiresAt: isNonNegativeInteger(expiresAt),
  };
  for (const [field, isValid] of Object.entries(isValidByField))
    if (!isValid) throw invalid(`adopt: the lease's ${field} is invalid.`);
  for (const name of names) checkName(name);
  const claim = { owner, attempt: attemptId };
  return {
    names,
    kind,
    weight,
    mode,
    claim,
    fences,
    metadata,
    acquiredAt,
    ttlMs,
    reportedExpiresAt: expiresAt,
  };
}

function isToken(value: unknown): boolean {
  return typeof value === "string" && TOKEN_PATTERN.test(value);
}

function isNonNegativeInteger(value: unknown): boolean {
  return Number.isSafeInteger(value) && (value as number) >= 0;
}
