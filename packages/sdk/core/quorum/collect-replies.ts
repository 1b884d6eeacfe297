import type { RunOptions } from "../store/store.ts";
import { reachedBy } from "./majority.ts";
import type { NodeError } from "./node-errors.ts";
import { Pending } from "./pending-requests.ts";
import type { Quorum, QuorumNode } from "./quorum.ts";
import { createRound } from "./round.ts";

export interface Question {
  /** How many numbers each node returns, one per lock. A node returns 0 to vote no for that lock. */
  readonly count: number;
  /** The retry limit for a failed request. It only applies once the poll's result is known. */
  readonly retries: number;
  send(node: QuorumNode, options: RunOptions): Promise<number[]>;
}

export interface PollResult {
  /**
   * For each lock, the greatest number that a majority of nodes met or exceeded. It's 0 if too many nodes voted no for
   * a majority to be possible, or `undefined` if too few responded.
   */
  readonly results: readonly (number | undefined)[];
  readonly errors: readonly NodeError[];
}

/** Returns once every lock has a result or all requests have finished. */
export async function poll(quorum: Quorum, question: Question, options: RunOptions): Promise<PollResult> {
  options.signal?.throwIfAborted();
  const round = createRound(quorum, options, question.retries);
  const replies: number[][] = [];
  const errors: NodeError[] = [];
  const send = async (node: QuorumNode) => {
    const reply = await round.send(
      node,
      (nodeOptions) => question.send(node, nodeOptions),
      (numbers) => (numbers.every((number) => number > 0) ? "yes" : "no"),
    );
    if ("error" in reply) errors.push(reply.error);
    else replies.push(reply.value);
  };
  const pending = new Pending(quorum, options.signal);
  for (const node of quorum.nodes) pending.add(send(node));

  try {
    for (;;) {
      const results = Array.from({ length: question.count }, (_, i) =>
        decide(
          quorum,
          replies.map((numbers) => numbers[i] ?? 0),
        ),
      );
      if (pending.count === 0 || !results.includes(undefined)) return { results, errors };
      await pending.next();
    }
  } finally {
    round.decided();
  }
}

function decide({ majority, nodes }: Quorum, numbers: readonly number[]): number | undefined {
  const yes = numbers.filter((number) => number > 0);
  if (yes.length >= majority) return reachedBy(yes, majority);
  return numbers.length - yes.length > nodes.length - majority ? 0 : undefined;
}
