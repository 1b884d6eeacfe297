import { DAY_MS, MIN_TTL_MS } from "../argument-limits.ts";
import { type Clock, checkClock, MAX_TIMER_MS, systemClock } from "../clock.ts";
import { invalid } from "../errors.ts";
import { checkNamespace } from "../lock-names-and-keys.ts";
import type { Store } from "../store/store.ts";
import { checkFlag, checkKnown, checkMs } from "../validate-arguments.ts";

/** Quorum options. All clients must use the same values, except for `labels`, `clock`, and `waitUntil`. */
export interface QuorumOptions {
  /**
   * Maximum lease duration, including lock-delay except when extending. A longer `ttlMs` is rejected. A node that may
   * have lost leases waits this long before voting. Range: 10 to 86,400,000 ms. Default: 60,000.
   *
   * Nodes remember the highest value they've seen. To lower it, delete `<namespace>:member` on every node while no
   * locks are held, and call `foundQuorum` again.
   */
  readonly maxTtlMs?: number;
  /**
   * Timeout for one request to one node. A call waits this long only if no majority has responded. Range: 1 to
   * 2,147,483,647 ms. Default: 1,000.
   */
  readonly nodeTimeoutMs?: number;
  /**
   * Maximum clock drift, as a fraction. A lease's reliable duration is its TTL reduced by this fraction. With a value
   * above 0.1, each acquisition also needs an extension. Range: 0.01 to 0.5. Default: 0.01.
   */
  readonly driftFactor?: number;
  /**
   * Whether a majority must record the fencing token before the lock is acquired. This takes a second round trip if the
   * nodes have different tokens. If disabled, tokens may decrease and a running job may appear as `abandoned`.
   * Default: true.
   */
  readonly writeBack?: boolean;
  /**
   * Whether a node restart or replica failover can lose acknowledged writes. With `lossy` (the default), a restarted
   * node waits `maxTtlMs` before voting. With `durable` (`appendfsync always` on a reliable disk), only a node that
   * lost its data waits.
   */
  readonly restarts?: "lossy" | "durable";
  /**
   * The namespace that stores node membership. Set it if multiple namespaces share the same nodes, so the nodes
   * initialize and recover only once. Default: the locks' namespace.
   */
  readonly membership?: string;
  /** Node names for events and errors, in order. Default: `node-1`, `node-2`, and so on. */
  readonly labels?: readonly string[];
  /** A function like a Worker's `ctx.waitUntil`. Lets cleanup on slow nodes run after the response is sent. */
  readonly waitUntil?: (work: Promise<unknown>) => void;
  /** Overrides the platform's clock and random source in tests. */
  readonly clock?: Clock;
}

export interface QuorumSettings extends Required<Omit<QuorumOptions, "labels" | "waitUntil" | "membership">> {
  readonly membership: string | undefined;
  readonly waitUntil: QuorumOptions["waitUntil"];
  readonly nodes: readonly { readonly label: string; readonly store: Store }[];
}

const MIN_NODES = 3;
const MAX_NODES = 9;
const KNOWN_OPTIONS = [
  "maxTtlMs",
  "nodeTimeoutMs",
  "driftFactor",
  "writeBack",
  "restarts",
  "membership",
  "labels",
  "waitUntil",
  "clock",
];

/** @throws HoldfastError `invalid-argument` for invalid nodes or options. */
export function parseQuorumOptions(
  apiName: string,
  stores: readonly Store[],
  options: QuorumOptions,
): QuorumSettings {
  const {
    maxTtlMs = 60_000,
    nodeTimeoutMs = 1000,
    driftFactor = 0.01,
    writeBack = true,
    restarts = "lossy",
    membership,
    labels,
    waitUntil,
    clock = systemClock,
  } = checkKnown(options, KNOWN_OPTIONS, `${apiName} option`);
  checkClock(clock);
  if (typeof driftFactor !== "number" || !(driftFactor >= 0.01 && driftFactor <= 0.5))
    throw invalid("driftFactor must be a number from 0.01 to 0.5.");
  checkFlag("writeBack", writeBack);
  if (restarts !== "lossy" && restarts !== "durable") throw invalid('restarts must be "lossy" or "durable".');
  if (membership !== undefined) checkNamespace(membership);
  if (waitUntil !== undefined && typeof waitUntil !== "function")
    throw invalid("waitUntil must be a function.");
  return {
    nodes: checkNodes(apiName, stores, labels),
    maxTtlMs: checkMs("maxTtlMs", maxTtlMs, MIN_TTL_MS, DAY_MS),
    nodeTimeoutMs: checkMs("nodeTimeoutMs", nodeTimeoutMs, 1, MAX_TIMER_MS),
    driftFactor,
    writeBack,
    restarts,
    membership,
    waitUntil,
    clock,
  };
}

function checkNodes(apiName: string, stores: readonly Store[], labels: unknown): QuorumSettings["nodes"] {
  if (!Array.isArray(stores) || stores.length < MIN_NODES || stores.length > MAX_NODES)
    throw invalid(
      `${apiName} needs an array of ${MIN_NODES} to ${MAX_NODES} stores, one per database, to survive a node failure.`,
    );
  const nodeLabels = labels ?? stores.map((_, i) => `node-${i + 1}`);
  const areLabelsValid =
    Array.isArray(nodeLabels) &&
    nodeLabels.length === stores.length &&
    new Set(nodeLabels).size === nodeLabels.length &&
    [...nodeLabels].every((label) => typeof label === "string" && /^[\w.:-]{1,64}$/.test(label));
  if (!areLabelsValid)
    throw invalid("labels must be unique, one per node, and 1 to 64 characters from A-Z a-z 0-9 _ . : -");
  return [...stores].map((store: Store, i) => {
    const label = nodeLabels[i] as string;
    if (typeof store?.run !== "function")
      throw invalid(`${apiName}: ${label} must be a store, such as restStore({ url, token }).`);
    if (store.locksOnly)
      throw invalid(`${apiName}: ${label} is itself a quorum. Pass its underlying stores instead.`);
    if (store.slotOf)
      throw invalid(
        `${apiName}: ${label} is a Redis Cluster, but a quorum node must be one server. Use a non-cluster server.`,
      );
    if (stores.indexOf(store) !== i)
      throw invalid(`${apiName}: ${label} is a duplicate store. Each node needs its own database.`);
    return { label, store };
  });
}
