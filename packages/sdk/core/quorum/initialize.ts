import { MIN_TTL_MS } from "../argument-limits.ts";
import { checkNamespace } from "../lock-names-and-keys.ts";
import type { Store } from "../store/store.ts";
import { checkKnown } from "../validate-arguments.ts";
import { checkDistinctNodes } from "./node-errors.ts";
import { readMembership } from "./node-membership.ts";
import type { QuorumOptions } from "./options.ts";
import { createQuorum, createQuorumClient } from "./quorum.ts";
import { sendToAllNodes } from "./send-to-nodes.ts";

/** Options for `foundQuorum`. Here, `nodeTimeoutMs` is 5,000 by default. */
export interface FoundingOptions
  extends Omit<QuorumOptions, "maxTtlMs" | "driftFactor" | "writeBack" | "membership"> {
  /** The locks' namespace, or the quorum's `membership`. Default: `holdfast`. */
  readonly namespace?: string;
}

/**
 * Initializes a quorum so its nodes can vote immediately. Otherwise they wait for `maxTtlMs`, because a new node looks
 * like one that lost its data. Call it from a setup script while no locks are held, and never when your app starts,
 * because it also ends the waiting period for restarted nodes, which could then grant a held lock. It's idempotent.
 *
 * @throws HoldfastError `unavailable` if a node doesn't respond (run it again), or `invalid-argument` if two nodes are
 * the same database.
 * @example
 * ```ts
 * // In a setup script that you run manually:
 * await foundQuorum([restStore(a), restStore(b), restStore(c)], { namespace: "billing" });
 * ```
 */
export async function foundQuorum(stores: readonly Store[], options: FoundingOptions = {}): Promise<void> {
  const { namespace = "holdfast", ...quorumOptions } = options;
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
  const membershipResults = await sendToAllNodes(quorum, {}, (node, options) =>
    readMembership(quorum, node, options),
  );
  if (membershipResults.errors[0]) throw membershipResults.errors[0];
  checkDistinctNodes(membershipResults.values.map(({ epoch }, i) => [quorum.nodes[i]?.label ?? "", epoch]));
  const minFence = Math.max(...membershipResults.values.map(({ maxFence }) => maxFence));
  const admissionResults = await sendToAllNodes(quorum, {}, (node, options) =>
    readMembership(quorum, node, options, { epoch: "", minFence }),
  );
  if (admissionResults.errors[0]) throw admissionResults.errors[0];
}
