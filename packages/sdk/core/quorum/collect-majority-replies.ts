import type { RunOptions } from "../store/store.ts";
import { nthLargest } from "./majority-math.ts";
import type { NodeError } from "./node-errors.ts";
import { PendingRequests } from "./pending-requests.ts";
import type { Quorum, QuorumNode } from "./quorum.ts";
import { createRequestRound } from "./send-to-nodes.ts";

export interface QuorumRequest {
  /** How many numbers each node returns, one per lock. A node returns 0 to vote no for that lock. */
  readonly count: number;
  /** The retry limit for a failed request. It only applies once the poll's result is known. */
  readonly retries: number;
  send(node: QuorumNode, options: RunOptions): Promise<number[]>;
}

export interface QuorumResult {
  /**
   * For each lock, the greatest number that a majority of nodes met or exceeded. It's 0 if too many nodes voted no for
   * a majority to be possible, or `undefined` if too few responded.
   */
  readonly results: readonly (number | undefined)[];
  readonly errors: readonly NodeError[];
}

/** Returns once every lock has a result or all requests have finished. */
export async function collectMajorityReplies(
  quorum: Quorum,
  request: QuorumRequest,
  options: RunOptions,
): Promise<QuorumResult> {
  options.signal?.throwIfAborted();
  const requestRound = createRequestRound(quorum, options, request.retries);
  const replies: number[][] = [];
  const errors: NodeError[] = [];
  const sendToNode = async (node: QuorumNode) => {
    const reply = await requestRound.send(
      node,
      (nodeOptions) => request.send(node, nodeOptions),
      (perLockResults) => (perLockResults.every((lockResult) => lockResult > 0) ? "yes" : "no"),
    );
    if ("error" in reply) errors.push(reply.error);
    else replies.push(reply.value);
  };
  const pendingRequests = new PendingRequests(quorum, options.signal);
  for (const node of quorum.nodes) pendingRequests.add(sendToNode(node));

  try {
    for (;;) {
      const majorityResults = Array.from({ length: request.count }, (_, i) =>
        findMajorityResult(
          quorum,
          replies.map((perLockResults) => perLockResults[i] ?? 0),
        ),
      );
      if (pendingRequests.count === 0 || !majorityResults.includes(undefined))
        return { results: majorityResults, errors };
      await pendingRequests.next();
    }
  } finally {
    requestRound.markDecided();
  }
}

function findMajorityResult(
  { majority, nodes }: Quorum,
  perLockResults: readonly number[],
): number | undefined {
  const yesVotes = perLockResults.filter((lockResult) => lockResult > 0);
  if (yesVotes.length >= majority) return nthLargest(yesVotes, majority);
  return perLockResults.length - yesVotes.length > nodes.length - majority ? 0 : undefined;
}
