import type { RunOptions } from "../store/store.ts";
import { readMembership } from "./node-membership.ts";
import type { QuorumClient } from "./quorum.ts";
import { sendToAllNodes } from "./send-to-nodes.ts";

/**
 * A quorum node's state: `voting` (healthy), `barred` (new or recovering, and not yet voting), `silent` (unresponsive),
 * or `refused` (responding with an error).
 */
export type NodeState = "voting" | "barred" | "silent" | "refused";

/** The state of one quorum database, as reported by `health`. */
export interface NodeHealth {
  /** The node's label. */
  readonly node: string;
  readonly state: NodeState;
  /** Response time in milliseconds. */
  readonly latencyMs: number;
  /** Milliseconds until the node can vote again. 0 unless it's `barred`. */
  readonly barredForMs: number;
}

export async function readHealth(
  quorum: QuorumClient,
  { onNotice: _, ...options }: RunOptions,
): Promise<readonly NodeHealth[]> {
  const { replies } = await sendToAllNodes(quorum, options, (node, nodeOptions) =>
    readMembership(quorum, node, nodeOptions),
  );
  return replies.map((reply, i) => {
    const { durationMs: latencyMs } = reply;
    const node = quorum.nodes[i]?.label ?? "";
    if ("error" in reply) {
      const state = reply.error.code === "unavailable" ? "silent" : "refused";
      return { node, state, latencyMs, barredForMs: 0 };
    }
    const { canVote, barredForMs } = reply.value;
    return { node, state: canVote ? "voting" : "barred", latencyMs, barredForMs };
  });
}
