import { READ_WRITE_CAPACITY } from "../argument-limits.ts";
import type { LockCommands } from "../commands/lock-commands.ts";
import { HoldfastError, hasCode } from "../errors.ts";
import { retryOptionsFor } from "../store/retry.ts";
import type { RunOptions } from "../store/store.ts";
import type { LeaseMode } from "../types.ts";
import type { LeaseState } from "./lease-state.ts";

export type SendConvert = LockCommands["convert"];

export const MODE_WEIGHTS: Readonly<Record<LeaseMode, number>> = {
  shared: 1,
  exclusive: READ_WRITE_CAPACITY,
};

const OUTDATED_FENCE = 0;

/**
 * Converts a read/write lock's lease to the given mode, after any earlier conversions finish.
 *
 * @throws HoldfastError `refused` if there are other readers; LockLostError.
 */
export function convert(sendConvert: SendConvert, lease: LeaseState, mode: LeaseMode): Promise<void> {
  return lease.inTurn(async () => {
    await fetchMode(sendConvert, lease, retryOptionsFor(lease.budgetMs()));
    // If an earlier conversion got no response, it may have changed the fencing token. Resend that conversion first to
    // learn the current token.
    const pendingMode = lease.unansweredConversion;
    if (pendingMode !== undefined && pendingMode !== mode)
      await sendConversion(sendConvert, lease, pendingMode);
    const status = await sendConversion(sendConvert, lease, mode);
    if (status === "refused")
      throw new HoldfastError(
        "refused",
        `${JSON.stringify(lease.name)} has other readers, or an expired reader's lockDelayMs hasn't elapsed. ` +
          "Try again later, or release the read lease and wait for a write lease.",
      );
  });
}

async function sendConversion(sendConvert: SendConvert, lease: LeaseState, mode: LeaseMode): Promise<string> {
  lease.checkHeld();
  const { name, fence, terms: previousTerms } = lease;
  const weight = MODE_WEIGHTS[mode];
  // Other readers can join as soon as the request arrives, so stop treating the lease as exclusive now.
  if (mode === "shared") lease.recordMode(mode, weight, fence);
  lease.unansweredConversion = mode;
  const options = retryOptionsFor(lease.budgetMs());
  const reply = await sendConvert(name, previousTerms.claim, fence, mode, weight, options).catch((error) => {
    // Only undo the local mode change on `kind-mismatch`. After any other error, the store may have converted the lease
    // on an earlier try.
    if (hasCode(error, "kind-mismatch")) {
      lease.recordMode(previousTerms.mode, previousTerms.weight, fence);
      lease.unansweredConversion = undefined;
    }
    throw error;
  });
  lease.unansweredConversion = undefined;
  if (reply.status === "converted") lease.recordMode(mode, weight, reply.fence);
  if (reply.status === "lost") lease.lose("taken");
  return reply.status;
}

/**
 * Fetches the mode and fencing token of a lease that another process may have converted. Concurrent calls run
 * independently, so one lost request doesn't block renewal.
 *
 * To test each mode, this sends a conversion to that mode with an outdated fencing token. The store treats the request
 * as a retry, so it changes nothing. If the lease is already in that mode, the store returns the current token.
 */
export async function fetchMode(
  sendConvert: SendConvert,
  lease: LeaseState,
  options: RunOptions,
): Promise<void> {
  if (!lease.needsModeCheck) return;
  const { terms } = lease;
  const { claim, mode: knownMode } = terms;
  const otherMode = knownMode === "shared" ? "exclusive" : "shared";
  for (const mode of [knownMode, otherMode] as const) {
    const reply = await sendConvert(lease.name, claim, OUTDATED_FENCE, mode, MODE_WEIGHTS[mode], options);
    // Another call finished first, or this client converted the lease in the meantime.
    if (lease.terms !== terms) return;
    if (reply.status !== "converted") continue;
    lease.recordMode(mode, MODE_WEIGHTS[mode], reply.fence);
    lease.isModeKnown = true;
    return;
  }
  lease.lose("taken");
}
