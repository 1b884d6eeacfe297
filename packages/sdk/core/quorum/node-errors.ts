import { checkReadable } from "../commands/run-lock-script.ts";
import { HoldfastError, invalid, OutageError, REFUSAL_REASONS } from "../errors.ts";
import { requestFailedMessage } from "../store/redact-secrets.ts";
import type { Quorum } from "./quorum.ts";

/** Explains why a node gave no usable response. The message starts with the node's label. */
export class NodeError extends HoldfastError {
  /**
   * Whether the store threw something other than a HoldfastError, available as `cause`. For example, Next.js throws its
   * own error to signal that a page is dynamic.
   */
  readonly isNonHoldfastError: boolean;
  readonly isOutage: boolean;

  constructor(label: string, error: unknown) {
    const holdfastError = error instanceof HoldfastError ? error : undefined;
    super(
      holdfastError?.code ?? "unavailable",
      `${label}: ${holdfastError?.message ?? requestFailedMessage(error)}`,
      {
        cause: holdfastError ? holdfastError.cause : error,
        reason: REFUSAL_REASONS.find((reason) => reason === holdfastError?.reason),
      },
    );
    this.isNonHoldfastError = !holdfastError;
    this.isOutage = error instanceof OutageError;
  }
}

/** Checks a script's per-lock results. -1 means a newer version wrote the record. */
export function checkRecordVersions([name]: readonly string[], lockResults: number[]): number[] {
  if (lockResults.includes(-1)) checkReadable(name, ["newer"]);
  return lockResults;
}

/**
 * Returns the error to throw when too few nodes succeeded. That's normally `unavailable`, with two exceptions:
 *
 * - If so many nodes rejected the request that a majority is impossible, returns the first rejection.
 * - If so many stores threw non-Holdfast errors that a majority is impossible, returns the first of those errors.
 */
export function noMajorityError(
  { majority, nodes }: Quorum,
  errors: readonly NodeError[],
  message = `fewer than ${majority} of the ${nodes.length} quorum nodes responded in time.`,
): unknown {
  const maxFailures = nodes.length - majority;
  const rejections = errors.filter(({ code }) => code !== "unavailable");
  if (rejections.length > maxFailures) return rejections[0];
  const nonHoldfastErrors = errors.filter(({ isNonHoldfastError }) => isNonHoldfastError);
  if (nonHoldfastErrors.length > maxFailures) return nonHoldfastErrors[0]?.cause;
  const unavailableError = errors.find(({ code }) => code === "unavailable");
  const explanation = unavailableError?.cause ? ` ${unavailableError.message}` : "";
  const isQuorumDown = errors.filter(({ isOutage }) => isOutage).length > maxFailures;
  return new (isQuorumDown ? OutageError : HoldfastError)("unavailable", message + explanation, {
    cause: unavailableError?.cause,
  });
}

/**
 * Rejects a database that's listed as two nodes, because it would get two votes.
 *
 * @param nodeEpochs - Each node's label and membership epoch.
 * @throws HoldfastError `invalid-argument`
 */
export function checkDistinctNodes(nodeEpochs: readonly (readonly [label: string, epoch: string])[]): void {
  const labelByEpoch = new Map<string, string>();
  for (const [label, epoch] of nodeEpochs) {
    const otherLabel = labelByEpoch.get(epoch);
    if (otherLabel !== undefined)
      throw invalid(`${otherLabel} and ${label} are the same database; each quorum node needs its own.`);
    labelByEpoch.set(epoch, label);
  }
}
