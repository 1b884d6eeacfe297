import { checkKnown, checkSignal } from "../check.ts";
import type { CommandStore } from "../commands/command-store.ts";
import { checkNamespace } from "../names.ts";
import type { Reply, Store } from "../store/store.ts";
import { type QuorumScript, quorumCommands, runThrough } from "./commands.ts";
import { type NodeHealth, readHealth } from "./health.ts";
import { listQuorumLocks } from "./inspect.ts";
import type { QuorumOptions } from "./options.ts";
import { createQuorum, createQuorumClient } from "./quorum.ts";
import { scan } from "./scan.ts";
import { callScript } from "./script-calls.ts";

/** The options of a quorum's `health`. */
export interface HealthOptions {
  /** Cancels the request, which rejects with the signal's reason. */
  readonly signal?: AbortSignal;
}

/** A store of several databases. */
export interface QuorumStore extends Store {
  /**
   * Returns the state of each node for a namespace. If a node turns out to be new or restarted, this starts its wait.
   *
   * @throws HoldfastError `invalid-argument` for an invalid namespace or option.
   */
  health(namespace?: string, options?: HealthOptions): Promise<readonly NodeHealth[]>;
}

/**
 * A store that keeps locks on a majority of 3 to 9 independent databases, so that they survive the loss of any
 * minority. Does no I/O.
 *
 * It supports exclusive locks of one or several names, with renewal, `adopt` and elections. Semaphores, read/write
 * locks, latches, guarded writes and queues are refused, since independent nodes cannot agree on counts, values or an
 * order. Waiters retry at random times.
 *
 * A lease takes one round of requests to all nodes, and a second one if they know different fencing tokens. An
 * extension and a release take one. No round waits for a node that it does not need. New and restarted nodes vote
 * after `maxTtlMs`; before the first use, see {@link foundQuorum}.
 *
 * @throws HoldfastError `invalid-argument` for stores or options that cannot work.
 * @example
 * ```ts
 * const store = quorumStore([restStore(paris), restStore(oregon), restStore(tokyo)]);
 * const locks = createLocks({ store });
 * await locks.request("invoice:42", async (lease) => charge(lease.fence));
 * ```
 */
export function quorumStore(nodes: readonly Store[], options: QuorumOptions = {}): QuorumStore {
  const quorum = createQuorum("quorumStore", nodes, options);
  const store: QuorumStore & CommandStore = {
    locksOnly: true,
    lockCommands: (outer, namespace, emit) => quorumCommands(quorum, outer, namespace, emit),
    surveyNames(outer, namespace, names, options) {
      const client = createQuorumClient(quorum, namespace, undefined);
      const run = runThrough(outer, namespace, undefined);
      return run("list-locks", "inspect", names, options, (options) =>
        listQuorumLocks(client, names, options),
      );
    },
    async run(script, keys, args, options = {}) {
      const { execute } = script as Partial<QuorumScript>;
      if (!execute) return callScript(quorum, store, script.name, keys, args, options);
      options.onSend?.();
      return (await execute(options)) as Reply;
    },
    scan: (cursor, pattern, count, options = {}) => scan(quorum, cursor, pattern, count, options),
    async health(namespace = "holdfast", options = {}) {
      const { signal } = checkKnown(options, ["signal"], "health option");
      checkNamespace(namespace);
      checkSignal(signal);
      return readHealth(createQuorumClient(quorum, namespace, undefined), { signal });
    },
  };
  return store;
}
