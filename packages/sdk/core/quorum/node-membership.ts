import { decodeInteger, decodeList, decodeString } from "../commands/decode-replies.ts";
import { checkReadable } from "../commands/run-lock-script.ts";
import { membershipScript } from "../commands/scripts.generated.ts";
import type { RunOptions } from "../store/store.ts";
import type { Quorum, QuorumClient, QuorumNode } from "./quorum.ts";
import { createRequestRound, sendToAllNodes } from "./send-to-nodes.ts";

export interface NodeMembership {
  /** Changes whenever the node may have lost data. */
  readonly epoch: string;
  readonly canVote: boolean;
  /** Milliseconds until the node can be admitted. */
  readonly barredForMs: number;
  /** An upper bound on every fencing token the node has seen. */
  readonly maxFence: number;
  /** When the epoch and its waiting period began, on the node's clock. 0 if the node votes. */
  readonly epochStart: number;
  readonly epochAgeMs: number;
  /** The greatest `maxTtlMs` that the node has seen, which is the length of its waiting period. */
  readonly maxTtlMs: number;
  /** Whether the node remembers being part of a quorum, even if it has restarted since. */
  readonly hasJoined: boolean;
}

/** Script arguments for starting a new epoch if the node lost its membership (`membership.lua`). */
export function newEpochScriptArgs({ nextEpochName, maxTtlMs, restarts }: Quorum): string[] {
  return [nextEpochName(), String(maxTtlMs), restarts];
}

interface NodeAdmission {
  /** The epoch to admit. A request that arrives after the node has lost its data again does nothing. */
  readonly epoch: string;
  /** For a new quorum only: admits the node during its waiting period, if the epoch began at this time. */
  readonly epochStart?: number;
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
  if (admission?.epochStart !== undefined) args.push(String(admission.epochStart));
  const reply = await store.run(membershipScript, [quorum.membershipKey], args, options);
  checkReadable(quorum.membershipKey, decodeList(reply));
  const [epoch, votingState, recoveryWaitMs, maxFence, now, epochStart, maxTtlMs, recordedFence] =
    decodeList(reply);
  const canVote = decodeString(votingState) === "voting";
  return {
    epoch: decodeString(epoch),
    canVote,
    barredForMs: decodeInteger(recoveryWaitMs),
    maxFence: decodeInteger(maxFence),
    epochStart: decodeInteger(epochStart),
    epochAgeMs: decodeInteger(now) - decodeInteger(epochStart),
    maxTtlMs: decodeInteger(maxTtlMs),
    hasJoined: canVote || decodeInteger(recordedFence) > 0,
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
