import { MIN_TTL_MS } from "../argument-limits.ts";
import { HoldfastError } from "../errors.ts";
import { checkNamespace } from "../lock-names-and-keys.ts";
import { checkedDefaultNamespace } from "../store/check-namespace-variable.ts";
import type { Store } from "../store/store.ts";
import { checkKnown } from "../validate-arguments.ts";
import { checkDistinctNodes } from "./node-errors.ts";
import { type NodeMembership, readMembership } from "./node-membership.ts";
import type { QuorumOptions } from "./options.ts";
import { createQuorum, createQuorumClient, type QuorumClient, type QuorumNode } from "./quorum.ts";
import { sendToAllNodes } from "./send-to-nodes.ts";

/** Options for `foundQuorum`. Here, `nodeTimeoutMs` is 5,000 by default. */
export interface FoundingOptions
  extends Omit<QuorumOptions, "maxTtlMs" | "driftFactor" | "writeBack" | "membership"> {
  /** The locks' namespace, or the quorum's `membership`. Default: `holdfast`. */
  readonly namespace?: string;
}

/**
 * Initializes a quorum so its nodes can vote immediately. Otherwise they wait for `maxTtlMs`, because a new node looks
 * like one that lost its data. If any node has already joined a quorum, this call admits none.
 *
 * Call it from a setup script while no locks are held, and never when your app starts. If every node restarts empty,
 * the quorum looks new, and initializing it could grant a held lock.
 *
 * @throws HoldfastError `unavailable` if a node doesn't respond, or if any node can't vote yet. In that case, the
 * message says when it will. `invalid-argument` if two nodes are the same database.
 * @example
 * ```ts
 * // In a setup script that you run manually:
 * await foundQuorum([restStore(a), restStore(b), restStore(c)], { namespace: "billing" });
 * ```
 */
export async function foundQuorum(stores: readonly Store[], options: FoundingOptions = {}): Promise<void> {
  const { namespace = checkedDefaultNamespace("foundQuorum"), ...quorumOptions } = options;
  checkNamespace(namespace);
  checkKnown(
    quorumOptions,
    ["nodeTimeoutMs", "restarts", "labels", "waitUntil", "clock"],
    "foundQuorum option",
  );
  // `foundQuorum` waits for every node and leaves no background work, so `waitUntil` can be a no-op.
  const defaults = { nodeTimeoutMs: 5000, waitUntil() {} };
  // Nodes keep the greatest `maxTtlMs` they've seen, so pass the minimum. Clients supply the real value later.
  const baseQuorum = createQuorum("foundQuorum", stores, {
    ...defaults,
    ...quorumOptions,
    maxTtlMs: MIN_TTL_MS,
  });
  const quorum = createQuorumClient(baseQuorum, namespace, undefined);
  const members = await readAllMemberships(quorum);
  checkDistinctNodes([...members].map(([{ label }, { epoch }]) => [label, epoch]));
  // In an existing quorum, a node that can't vote may have lost a lease, so it must finish waiting.
  const isNewQuorum = [...members.values()].every(({ hasJoined }) => !hasJoined);
  checkAllVote(isNewQuorum ? await readAllMemberships(quorum, members) : members);
}

type Memberships = ReadonlyMap<QuorumNode, NodeMembership>;

/** If `founders` is given, first admits each node whose membership is still the one in that map. */
async function readAllMemberships(quorum: QuorumClient, founders?: Memberships): Promise<Memberships> {
  const minFence = Math.max(...[...(founders?.values() ?? [])].map(({ maxFence }) => maxFence));
  const { values, errors } = await sendToAllNodes(quorum, {}, async (node, options) => {
    const founder = founders?.get(node);
    const admission = founder && { epoch: founder.epoch, epochStart: founder.epochStart, minFence };
    return [node, await readMembership(quorum, node, options, admission)] as const;
  });
  if (errors[0]) throw errors[0];
  return new Map(values);
}

/** @throws HoldfastError `unavailable` unless every node can vote. */
function checkAllVote(members: Memberships): void {
  const waitingMembers = [...members].filter(([, { canVote }]) => !canVote);
  if (waitingMembers.length === 0) return;
  const labels = waitingMembers.map(([{ label }]) => label).join(", ");
  // A node that only this call has reached doesn't know the clients' `maxTtlMs` yet, but its peers may.
  const maxTtlMs = Math.max(...[...members.values()].map(({ maxTtlMs }) => maxTtlMs));
  const waitedMs = Math.min(...waitingMembers.map(([, { epochAgeMs }]) => epochAgeMs));
  const wait =
    maxTtlMs > MIN_TTL_MS
      ? `${Math.max(Math.ceil((maxTtlMs - waitedMs) / 1000), 0)} s`
      : "at most your clients' maxTtlMs (60 s by default)";
  throw new HoldfastError(
    "unavailable",
    `${labels} can't vote yet. The quorum already exists, so foundQuorum can't skip the wait for a node that may have ` +
      `lost a lease. Voting starts automatically in ${wait}, with the next acquisition.`,
  );
}
