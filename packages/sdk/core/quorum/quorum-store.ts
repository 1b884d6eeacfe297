import type { CommandStore } from "../commands/store-without-lua.ts";
import { checkNamespace } from "../lock-names-and-keys.ts";
import { checkedDefaultNamespace } from "../store/check-namespace-variable.ts";
import type { Reply, Store } from "../store/store.ts";
import { checkKnown, checkSignal } from "../validate-arguments.ts";
import { listQuorumLocks } from "./inspect.ts";
import { createCommandRunner, type QuorumScript, quorumCommands } from "./lock-commands.ts";
import { emulateScript } from "./lua-calls-to-commands.ts";
import { type NodeHealth, readHealth } from "./node-health.ts";
import type { QuorumOptions } from "./options.ts";
import { createQuorum, createQuorumClient } from "./quorum.ts";
import { scanQuorumKeys } from "./scan-lock-keys.ts";

/** Options for a quorum's `health` method. */
export interface HealthOptions {
  /** Aborts the request, rejecting with the signal's reason. */
  readonly signal?: AbortSignal;
}

/** A store backed by multiple databases. */
export interface QuorumStore extends Store {
  /**
   * Returns each node's state for a namespace. If a node is new or has restarted, this starts its waiting period.
   *
   * @throws HoldfastError `invalid-argument` for an invalid namespace or option.
   */
  health(namespace?: string, options?: HealthOptions): Promise<readonly NodeHealth[]>;
}

/**
 * Creates a store that keeps locks on a majority of 3 to 9 independent databases, so they survive the loss of any
 * minority. Creating it performs no I/O.
 *
 * It supports exclusive locks on one or more names, including renewal, `adopt`, and elections. Semaphores, read/write
 * locks, latches, guarded writes, and queues are rejected because independent nodes can't agree on counts, values, or
 * ordering. Waiters retry at random intervals.
 *
 * Acquiring takes one round of requests to all nodes, or two if their fencing tokens differ. Extending and releasing
 * take one each. No round waits for a node it doesn't need. New and restarted nodes start voting after `maxTtlMs`; see
 * {@link foundQuorum} before first use.
 *
 * Each node votes for only one client until that client's lease ends. A client without a majority withdraws its votes
 * and retries after a random delay. A call that doesn't wait tries up to five times if it gets some votes and sees no
 * winner. Tokens differ if a node missed the last lease, two clients compete, or a new client's clock is more than 10
 * seconds ahead of a node's. A node counts as restarted if its `<namespace>:member` key is missing or Redis's `run_id`
 * changes.
 *
 * A lease continues as long as a majority still stores it. The next renewal copies it, without its `lockDelayMs`, back
 * to a node that lost its data, but not to one where the lease expired. The lease therefore survives even if every node
 * loses its data in turn, provided it's renewed between losses.
 *
 * A lease that loses its majority can still have votes, which may block the lock until they expire, plus any
 * `lockDelayMs`. Its holder frees them when an extension reports the loss, so await `locks.close()` before exiting. If
 * you use plain HTTP, `attemptId`, `adopt`, or `handOver`, release the lost lease once nobody is using it.
 *
 * The quorum's guarantees have these limits:
 *
 * - If a majority loses its data at the same time, tokens resume from the current time or just above the highest
 *   surviving token, whichever is greater, so they might not increase.
 * - With `restarts: "durable"`, or a store that doesn't report `run_id`, a restart is detected only if data is missing.
 * - After a client cancels an acquisition, nodes reject its delayed requests for one minute. A request that arrives
 *   later, or after a node has lost the cancellation record, blocks the lock on that node for one `ttlMs`.
 * - Concurrent calls with the same `attemptId` might get different tokens for the same lease.
 * - Synchronize the nodes' clocks. If one is years ahead, tokens jump to match, and it keeps its records that long.
 *   Clock readings after the year 2112 are ignored.
 *
 * @throws HoldfastError `invalid-argument` for invalid stores or options.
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
    lockCommands: (wrappingStore, namespace, emit) => quorumCommands(quorum, wrappingStore, namespace, emit),
    surveyNames(wrappingStore, namespace, names, options) {
      const client = createQuorumClient(quorum, namespace, undefined);
      const runCommand = createCommandRunner(wrappingStore, namespace, undefined);
      return runCommand("list-locks", "inspect", names, options, (options) =>
        listQuorumLocks(client, names, options),
      );
    },
    async run(script, keys, args, options = {}) {
      const { execute } = script as Partial<QuorumScript>;
      if (!execute) return emulateScript(quorum, store, script.name, keys, args, options);
      options.onSend?.();
      return (await execute(options)) as Reply;
    },
    scan: (cursor, pattern, count, options = {}) => scanQuorumKeys(quorum, cursor, pattern, count, options),
    async health(namespace = checkedDefaultNamespace("health"), options = {}) {
      const { signal } = checkKnown(options, ["signal"], "health option");
      checkNamespace(namespace);
      checkSignal(signal);
      return readHealth(createQuorumClient(quorum, namespace, undefined), { signal });
    },
  };
  return store;
}
