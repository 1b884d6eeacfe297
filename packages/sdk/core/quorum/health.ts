import type { RunOptions } from "../store/store.ts";
import { readMembership } from "./membership.ts";
import type { QuorumClient } from "./quorum.ts";
import { askAll } from "./round.ts";

/**
 * `voting`: the node votes. `barred`: it is new or recovering, and does not vote yet. `silent`: it does not answer.
 * `refused`: it answers with an error.
 */
export type NodeState = "voting" | "barred" | "silent" | "refused";

/** The state of one database of a quorum, as `health` reports it. */
export interface NodeHealth {
  /** Its label. */
  readonly node: string;
  readonly state: NodeState;
  /** How long its answer took, in milliseconds. */
  readonly latencyMs: number;
  /** How long until it can vote again, in milliseconds; 0 unless it is barred. */
  readonly barredForMs: number;
}

export async function readHealth(
  quorum: QuorumClient,
  { onNotice: _, ...options }: RunOptions,
): Promise<readonly NodeHealth[]> {
  const { answers } = await askAll(quorum, options, (node, nodeOptions) =>
    readMembership(quorum, node, nodeOptions),
  );
  return answers.map((answer, i) => {
    const { durationMs: latencyMs } = answer;
    const node = quorum.nodes[i]?.label ?? "";
    if ("error" in answer) {
      const state = answer.error.code === "unavailable" ? "silent" : "refused";
      return { node, state, latencyMs, barredForMs: 0 };
    }
    const { votes, barredForMs } = answer.value;
    return { node, state: votes ? "voting" : "barred", latencyMs, barredForMs };
  });
}
