import { MIN_TTL_MS, READ_WRITE_CAPACITY } from "../argument-limits.ts";
import type { LeaseCommands } from "../commands/lease-commands.ts";
import type { LockCommands } from "../commands/lock-commands.ts";
import { HoldfastError, hasCode } from "../errors.ts";
import { retryOptionsWithin } from "../store/retry.ts";
import type { RunOptions } from "../store/store.ts";
import type { LeaseMode } from "../types.ts";
import type { LeaseState } from "./lease-state.ts";

export type SendModeConversion = LockCommands["convert"];

export const WEIGHT_BY_MODE: Readonly<Record<LeaseMode, number>> = {
  shared: 1,
  exclusive: READ_WRITE_CAPACITY,
};

const OUTDATED_FENCE = 0;

/**
 * Converts a read/write lock's lease to the given mode, after any earlier conversions finish.
 *
 * @throws HoldfastError `refused` if there are other readers; LockLostError.
 */
export function convertLeaseMode(
  sendModeConversion: SendModeConversion,
  commands: LeaseCommands,
  lease: LeaseState,
  mode: LeaseMode,
): Promise<void> {
  return lease.inTurn(async () => {
    await fetchLockMode(sendModeConversion, commands, lease, retryOptionsWithin(lease.budgetMs()));
    // If an earlier conversion got no response, it may have changed the fencing token. Resend that conversion first to
    // learn the current token.
    const pendingMode = lease.unansweredConversion;
    if (pendingMode !== undefined && pendingMode !== mode)
      await convertAndRecordMode(sendModeConversion, lease, pendingMode);
    const status = await convertAndRecordMode(sendModeConversion, lease, mode);
    if (status === "refused")
      throw new HoldfastError(
        "refused",
        `${JSON.stringify(lease.name)} has other readers, or an expired reader's lockDelayMs hasn't elapsed. ` +
          "Try again later, or release the read lease and wait for a write lease.",
      );
  });
}

async function convertAndRecordMode(
  sendModeConversion: SendModeConversion,
  lease: LeaseState,
  mode: LeaseMode,
): Promise<string> {
  lease.checkHeld();
  const { name, fence, terms: previousTerms } = lease;
  const weight = WEIGHT_BY_MODE[mode];
  // Other readers can join as soon as the request arrives, so stop treating the lease as exclusive now.
  if (mode === "shared") lease.recordMode(mode, weight, fence);
  lease.unansweredConversion = mode;
  const options = retryOptionsWithin(lease.budgetMs());
  const reply = await sendModeConversion(name, previousTerms.claim, fence, mode, weight, options).catch(
    (error) => {
      // Only undo the local mode change on `kind-mismatch`. After any other error, the store may have converted the lease
      // on an earlier try.
      if (hasCode(error, "kind-mismatch")) {
        lease.recordMode(previousTerms.mode, previousTerms.weight, fence);
        lease.unansweredConversion = undefined;
      }
      throw error;
    },
  );
  lease.unansweredConversion = undefined;
  if (reply.status === "converted") lease.recordMode(mode, weight, reply.fence);
  if (reply.status === "lost") lease.lose(lease.missingReason());
  return reply.status;
}

/**
 * Fetches the mode and fencing token of a lease that another process may have converted. Concurrent calls run
 * independently, so one lost request doesn't block renewal.
 *
 * To test each mode, this sends a conversion to that mode with an outdated fencing token. The store treats the request
 * as a retry, so it changes nothing. If the lease is already in that mode, the store returns the current token.
 */
export async function fetchLockMode(
  sendModeConversion: SendModeConversion,
  commands: LeaseCommands,
  lease: LeaseState,
  options: RunOptions,
): Promise<void> {
  if (!lease.needsModeCheck) return;
  const { name, fence, terms } = lease;
  const { claim, mode: knownMode } = terms;
  const otherMode = knownMode === "shared" ? "exclusive" : "shared";
  for (const mode of [knownMode, otherMode] as const) {
    const reply = await sendModeConversion(name, claim, OUTDATED_FENCE, mode, WEIGHT_BY_MODE[mode], options);
    // A higher token may belong to a duplicate acquire request's grant. An extension succeeds only after a conversion.
    const isLaterGrant =
      reply.status === "converted" &&
      reply.fence > fence &&
      (await commands.extend([{ name, ...claim, ttlMs: MIN_TTL_MS, fence }], options))[0] === 0;
    // Another call finished first, or this client converted the lease in the meantime.
    if (lease.terms !== terms) return;
    if (isLaterGrant) break;
    if (reply.status !== "converted") continue;
    lease.recordMode(mode, WEIGHT_BY_MODE[mode], reply.fence);
    lease.isModeKnown = true;
    return;
  }
  lease.lose(lease.missingReason());
}
