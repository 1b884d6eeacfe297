import type { RunOptions } from "../store/store.ts";
import { nthLargest } from "./majority.ts";
import type { NodeError } from "./node-errors.ts";
import { PendingRequests } from "./pending-requests.ts";
import type { Quorum, QuorumNode } from "./quorum.ts";
import { createRound } from "./round.ts";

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
export async function collectReplies(
  quorum: Quorum,
  request: QuorumRequest,
  options: RunOptions,
): Promise<QuorumResult> {
  options.signal?.throwIfAborted();
  const round = createRound(quorum, options, request.retries);
  const replies: number[][] = [];
  const errors: NodeError[] = [];
  const send = async (node: QuorumNode) => {
    const reply = await round.send(
      node,
      (nodeOptions) => request.send(node, nodeOptions),
      (numbers) => (numbers.every((number) => number > 0) ? "yes" : "no"),
    );
    if ("error" in reply) errors.push(reply.error);
    else replies.push(reply.value);
  };
  const pending = new PendingRequests(quorum, options.signal);
  for (const node of quorum.nodes) pending.add(send(node));

  try {
    for (;;) {
      const results = Array.from({ length: request.count }, (_, i) =>
        majorityResult(
          quorum,
          replies.map((numbers) => numbers[i] ?? 0),
        ),
      );
      if (pending.count === 0 || !results.includes(undefined)) return { results, errors };
      await pending.next();
    }
  } finally {
    round.markDecided();
  }
}

function majorityResult({ majority, nodes }: Quorum, numbers: readonly number[]): number | undefined {
  const yesVotes = numbers.filter((number) => number > 0);
  if (yesVotes.length >= majority) return nthLargest(yesVotes, majority);
  return numbers.length - yesVotes.length > nodes.length - majority ? 0 : undefined;
}
