import { decodeInteger, decodeList, decodeString } from "../commands/decode-replies.ts";
import { checkReadable } from "../commands/run-lock-script.ts";
import { membershipScript } from "../commands/scripts.generated.ts";
import type { RunOptions } from "../store/store.ts";
import type { Quorum, QuorumClient, QuorumNode } from "./quorum.ts";
import { createRequestRound, sendToAllNodes } from "./send-to-nodes.ts";

interface NodeMembership {
  /** Changes whenever the node may have lost data. */
  readonly epoch: string;
  readonly canVote: boolean;
  /** Milliseconds until the node can be admitted. */
  readonly barredForMs: number;
  /** An upper bound on every fencing token the node has seen. */
  readonly maxFence: number;
}

/** Script arguments for starting a new epoch if the node lost its membership (`membership.lua`). */
export function newEpochScriptArgs({ nextEpochName, maxTtlMs, restarts }: Quorum): string[] {
  return [nextEpochName(), String(maxTtlMs), restarts];
}

interface NodeAdmission {
  /** The epoch to admit. "" admits any epoch, even during the node's waiting period. */
  readonly epoch: string;
  /** The node only votes with fencing tokens above this value. */
  readonly minFence: number;
}

/** If `admission` is given, first tries to admit the node as a voter. */
export async function readMembership(
  quorum: QuorumClient,
  { store }: QuorumNode,
  options: RunOptions,
  admission?: NodeAdmission,
): Promise<NodeMembership> {
  const args = newEpochScriptArgs(quorum);
  if (admission) args.push(admission.epoch, String(admission.minFence));
  const reply = await store.run(membershipScript, [quorum.membershipKey], args, options);
  checkReadable(quorum.membershipKey, decodeList(reply));
  const [epoch, votingState, recoveryWaitMs, maxFence] = decodeList(reply);
  return {
    epoch: decodeString(epoch),
    canVote: decodeString(votingState) === "voting",
    barredForMs: decodeInteger(recoveryWaitMs),
    maxFence: decodeInteger(maxFence),
  };
}

/**
 * Admits a recovered node and returns whether it can vote again.
 *
 * The node may have lost fencing tokens, so it's given a minimum that its new tokens must exceed. Every granted token
 * was recorded by a majority, and any two majorities overlap. So if a majority of nodes kept their data, their greatest
 * token is a safe minimum. If a majority lost its data, tokens continue from the greatest known token and the current
 * time.
 */
export async function admitNodeAsVoter(
  quorum: QuorumClient,
  node: QuorumNode,
  epoch: string,
): Promise<boolean> {
  const { values } = await sendToAllNodes(quorum, {}, (peer, options) =>
    readMembership(quorum, peer, options),
  );
  const recoveringNodeCount = values.filter(({ canVote }) => !canVote).length;
  const hasEnoughReplies =
    values.length - recoveringNodeCount >= quorum.majority ||
    recoveringNodeCount > quorum.nodes.length - quorum.majority;
  if (!hasEnoughReplies) return false;
  const minFence = Math.max(...values.map(({ maxFence }) => maxFence));
  const reply = await createRequestRound(quorum, {}).send(node, (options) =>
    readMembership(quorum, node, options, { epoch, minFence }),
  );
  return "value" in reply && reply.value.canVote;
}
