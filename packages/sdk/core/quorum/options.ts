import { checkFlag, checkKnown, checkMs } from "../check.ts";
import { type Clock, checkClock, MAX_TIMER_MS, systemClock } from "../clock.ts";
import { invalid } from "../errors.ts";
import { DAY_MS, MIN_TTL_MS } from "../limits.ts";
import { checkNamespace } from "../names.ts";
import type { Store } from "../store/store.ts";

/** Options of a quorum. All its clients must use the same, except `labels`, `clock` and `waitUntil`. */
export interface QuorumOptions {
  /**
   * The longest lease, lock-delay included; a longer `ttlMs` is refused. A node that may have forgotten leases does
   * not vote for this long. An extension does not count the lock-delay. 10 to 86,400,000 ms; default 60,000.
   */
  readonly maxTtlMs?: number;
  /**
   * The time limit for one request to one node. A call waits for it only if no majority has answered. 1 to
   * 2,147,483,647 ms; default 1,000.
   */
  readonly nodeTimeoutMs?: number;
  /**
   * How much the rates of clocks may differ, as a share. A lease can be relied on for that much less than its TTL.
   * Above 0.1, each grant also costs an extension. 0.01 to 0.5; default 0.01.
   */
  readonly driftFactor?: number;
  /**
   * Whether a majority must have the fencing token before a grant counts. That needs a second round trip if the nodes
   * know different tokens. Without it, tokens may decrease, and a running job may be shown as `abandoned`. Default true.
   */
  readonly writeBack?: boolean;
  /**
   * Whether a restart of a node, or a failover to its replica, may lose acknowledged writes. With `lossy` (the
   * default), a restarted node does not vote for `maxTtlMs`. With `durable` (`appendfsync always` on a reliable
   * disk), only a node without its data waits.
   */
  readonly restarts?: "lossy" | "durable";
  /**
   * The namespace for the nodes' membership. Default: that of the locks. Set it if several namespaces use the same
   * nodes, so that they are initialized, and recover, only once.
   */
  readonly membership?: string;
  /** Node names in events and errors, in order. Default `node-1`, `node-2` and so on. */
  readonly labels?: readonly string[];
  /** Keeps clean-up on slow nodes alive after the response, like `ctx.waitUntil` of a Worker. */
  readonly waitUntil?: (work: Promise<unknown>) => void;
  /** Replaces the platform's clock and random numbers, for tests. */
  readonly clock?: Clock;
}

/** The options, checked and with their defaults. */
export interface QuorumSettings extends Required<Omit<QuorumOptions, "labels" | "waitUntil" | "membership">> {
  readonly membership: string | undefined;
  readonly waitUntil: QuorumOptions["waitUntil"];
  readonly nodes: readonly { readonly label: string; readonly store: Store }[];
}

const MIN_NODES = 3;
const MAX_NODES = 9;
const KNOWN = [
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

/** @throws HoldfastError `invalid-argument` for nodes or options that cannot work. */
export function parseOptions(
  caller: string,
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
  } = checkKnown(options, KNOWN, `${caller} option`);
  checkClock(clock);
  if (typeof driftFactor !== "number" || !(driftFactor >= 0.01 && driftFactor <= 0.5))
    throw invalid("driftFactor must be a number from 0.01 to 0.5.");
  checkFlag("writeBack", writeBack);
  if (restarts !== "lossy" && restarts !== "durable") throw invalid('restarts must be "lossy" or "durable".');
  if (membership !== undefined) checkNamespace(membership);
  if (waitUntil !== undefined && typeof waitUntil !== "function")
    throw invalid("waitUntil must be a function.");
  return {
    nodes: checkNodes(caller, stores, labels),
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

function checkNodes(caller: string, stores: readonly Store[], labels: unknown): QuorumSettings["nodes"] {
  if (!Array.isArray(stores) || stores.length < MIN_NODES || stores.length > MAX_NODES)
    throw invalid(
      `${caller} needs an array of ${MIN_NODES} to ${MAX_NODES} stores, each for a separate database. With fewer, none could fail.`,
    );
  const given = labels ?? stores.map((_, i) => `node-${i + 1}`);
  const fits =
    Array.isArray(given) &&
    given.length === stores.length &&
    new Set(given).size === given.length &&
    [...given].every((label) => typeof label === "string" && /^[\w.:-]{1,64}$/.test(label));
  if (!fits)
    throw invalid(
      "labels must be unique, one for each node, with 1 to 64 of the characters A-Z a-z 0-9 _ . : -",
    );
  return [...stores].map((store: Store, i) => {
    const label = given[i] as string;
    if (typeof store?.run !== "function")
      throw invalid(`${caller}: ${label} is not a store, such as restStore({ url, token }).`);
    if (store.locksOnly)
      throw invalid(`${caller}: ${label} is itself a quorum. Pass the stores of its databases instead.`);
    if (store.slotOf)
      throw invalid(
        `${caller}: ${label} is a Redis Cluster, but a node must have all names in one place. Use a server without cluster mode.`,
      );
    if (stores.indexOf(store) !== i)
      throw invalid(
        `${caller}: ${label} is a store that is already in the list. Each node needs its own database.`,
      );
    return { label, store };
  });
}
