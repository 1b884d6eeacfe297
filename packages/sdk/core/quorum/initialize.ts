import { checkKnown } from "../check.ts";
import { MIN_TTL_MS } from "../limits.ts";
import { checkNamespace } from "../names.ts";
import type { Store } from "../store/store.ts";
import { readMembership } from "./membership.ts";
import { checkDistinct } from "./node-errors.ts";
import type { QuorumOptions } from "./options.ts";
import { createQuorum, createQuorumClient } from "./quorum.ts";
import { askAll } from "./round.ts";

/** `nodeTimeoutMs` is 5,000 by default. */
export interface FoundingOptions
  extends Omit<QuorumOptions, "maxTtlMs" | "driftFactor" | "writeBack" | "membership"> {
  /** The namespace of the locks, or the quorum's `membership`. Default `holdfast`. */
  readonly namespace?: string;
}

/**
 * Initializes a quorum, so that its nodes vote at once. Otherwise they wait for `maxTtlMs`, since a new node looks
 * like one that lost its data. Use it only while nobody holds a lock: it also ends the wait of restarted nodes.
 * Repeating it changes nothing.
 *
 * @throws HoldfastError `unavailable` when a node does not answer: run it again; `invalid-argument` when two nodes are
 * the same database.
 * @example
 * ```ts
 * await foundQuorum([restStore(a), restStore(b), restStore(c)], { namespace: "billing" });
 * ```
 */
export async function foundQuorum(stores: readonly Store[], options: FoundingOptions = {}): Promise<void> {
  const { namespace = "holdfast", ...rest } = options;
  checkNamespace(namespace);
  checkKnown(rest, ["nodeTimeoutMs", "restarts", "labels", "waitUntil", "clock"], "foundQuorum option");
  // This waits for every node, so it needs no `waitUntil`.
  const defaults = { nodeTimeoutMs: 5000, waitUntil() {} };
  // With the shortest `maxTtlMs`, since nodes keep the greatest that they have seen: clients bring the real one.
  const parsed = createQuorum("foundQuorum", stores, { ...defaults, ...rest, maxTtlMs: MIN_TTL_MS });
  const quorum = createQuorumClient(parsed, namespace, undefined);
  const known = await askAll(quorum, {}, (node, options) => readMembership(quorum, node, options));
  if (known.errors[0]) throw known.errors[0];
  checkDistinct(known.values.map(({ epoch }, i) => [quorum.nodes[i]?.label ?? "", epoch]));
  const minimum = Math.max(...known.values.map(({ greatest }) => greatest));
  const admitted = await askAll(quorum, {}, (node, options) =>
    readMembership(quorum, node, options, { epoch: "", minimum }),
  );
  if (admitted.errors[0]) throw admitted.errors[0];
}
