import { checkReadable } from "../commands/script-caller.ts";
import { HoldfastError, invalid, OutageError, REFUSAL_REASONS } from "../errors.ts";
import { requestFailed } from "../store/redact.ts";
import type { Quorum } from "./quorum.ts";

/** Explains why a node gave no usable response. The message starts with the node's label. */
export class NodeError extends HoldfastError {
  /**
   * Whether the store threw something other than a HoldfastError, available as `cause`. For example, Next.js throws its
   * own error to signal that a page is dynamic.
   */
  readonly isForeign: boolean;
  readonly isOutage: boolean;

  constructor(label: string, error: unknown) {
    const known = error instanceof HoldfastError ? error : undefined;
    super(known?.code ?? "unavailable", `${label}: ${known?.message ?? requestFailed(error)}`, {
      cause: known ? known.cause : error,
      reason: REFUSAL_REASONS.find((reason) => reason === known?.reason),
    });
    this.isForeign = !known;
    this.isOutage = error instanceof OutageError;
  }
}

/** Checks a script's per-lock results. -1 means a newer version wrote the record. */
export function checkVersions([name]: readonly string[], numbers: number[]): number[] {
  if (numbers.includes(-1)) checkReadable(name, ["newer"]);
  return numbers;
}

/**
 * Returns the error to throw when too few nodes succeeded. That's normally `unavailable`, with two exceptions:
 *
 * - If so many nodes rejected the request that a majority is impossible, returns the first rejection.
 * - If so many stores threw non-Holdfast errors that a majority is impossible, returns the first of those errors.
 */
export function noMajority(
  { majority, nodes }: Quorum,
  errors: readonly NodeError[],
  message = `fewer than ${majority} of the ${nodes.length} quorum nodes responded in time.`,
): unknown {
  const tolerable = nodes.length - majority;
  const refusals = errors.filter(({ code }) => code !== "unavailable");
  if (refusals.length > tolerable) return refusals[0];
  const foreign = errors.filter(({ isForeign }) => isForeign);
  if (foreign.length > tolerable) return foreign[0]?.cause;
  const silent = errors.find(({ code }) => code === "unavailable");
  const explanation = silent?.cause ? ` ${silent.message}` : "";
  const isDown = errors.filter(({ isOutage }) => isOutage).length > tolerable;
  return new (isDown ? OutageError : HoldfastError)("unavailable", message + explanation, {
    cause: silent?.cause,
  });
}

/**
 * Rejects a database that's listed as two nodes, because it would get two votes.
 *
 * @param epochs - Each node's label and membership epoch.
 * @throws HoldfastError `invalid-argument`
 */
export function checkDistinct(epochs: readonly (readonly [label: string, epoch: string])[]): void {
  const labels = new Map<string, string>();
  for (const [label, epoch] of epochs) {
    const other = labels.get(epoch);
    if (other !== undefined)
      throw invalid(`${other} and ${label} are the same database; each quorum node needs its own.`);
    labels.set(epoch, label);
  }
}
