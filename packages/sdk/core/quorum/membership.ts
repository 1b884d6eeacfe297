import { decodeWhole, list, text } from "../commands/replies.ts";
import { checkReadable } from "../commands/script-caller.ts";
import { membershipScript } from "../commands/scripts.generated.ts";
import type { RunOptions } from "../store/store.ts";
import type { Quorum, QuorumClient, QuorumNode } from "./quorum.ts";
import { askAll, createRound } from "./round.ts";

/** A node's membership in the quorum. */
interface Membership {
  /** Changes whenever the node may have lost data. */
  readonly epoch: string;
  readonly votes: boolean;
  /** How long until the node can be admitted, in milliseconds. */
  readonly barredForMs: number;
  /** At least as great as every fencing token that the node has known. */
  readonly greatest: number;
}

/** The arguments with which a script starts a new epoch if the node has lost its membership (`member.lua`). */
export function epochArgs({ epochName, maxTtlMs, restarts }: Quorum): string[] {
  return [epochName(), String(maxTtlMs), restarts];
}

/** What lets a node vote. */
interface Admission {
  /** The epoch to admit; "" admits any, even before the node's wait is over. */
  readonly epoch: string;
  /** The node votes only with greater fencing tokens. */
  readonly minimum: number;
}

/** Reads a node's membership, after admitting it if possible. */
export async function readMembership(
  quorum: QuorumClient,
  { store }: QuorumNode,
  options: RunOptions,
  admission?: Admission,
): Promise<Membership> {
  const args = epochArgs(quorum);
  if (admission) args.push(admission.epoch, String(admission.minimum));
  const reply = await store.run(membershipScript, [quorum.memberKey], args, options);
  checkReadable(quorum.memberKey, list(reply));
  const [epoch, state, forMs, greatest] = list(reply);
  return {
    epoch: text(epoch),
    votes: text(state) === "voting",
    barredForMs: decodeWhole(forMs),
    greatest: decodeWhole(greatest),
  };
}

/**
 * Admits a recovered node, so that it votes again. Returns whether it does.
 *
 * Every majority that has recorded a fencing token shares a node with a majority of those that lost nothing, so the
 * greatest token known to these is a safe minimum. If a majority has lost its data, tokens continue from the greatest
 * that is known, and from the time.
 */
export async function admit(quorum: QuorumClient, node: QuorumNode, epoch: string): Promise<boolean> {
  const { values } = await askAll(quorum, {}, (other, options) => readMembership(quorum, other, options));
  const recovering = values.filter(({ votes }) => !votes).length;
  const enough =
    values.length - recovering >= quorum.majority || recovering > quorum.nodes.length - quorum.majority;
  if (!enough) return false;
  const minimum = Math.max(...values.map(({ greatest }) => greatest));
  const answer = await createRound(quorum, {}).ask(node, (options) =>
    readMembership(quorum, node, options, { epoch, minimum }),
  );
  return "value" in answer && answer.value.votes;
}
