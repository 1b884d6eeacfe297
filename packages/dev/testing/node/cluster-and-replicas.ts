import { setTimeout as sleep } from "node:timers/promises";
import { freePort } from "./free-port.ts";
import { exchange } from "./redis-process.ts";
import { type RedisServer, startRedisServer, startServers, stopServers } from "./redis-server.ts";

const SLOT_COUNT = 16_384;
const READY_TIMEOUT_MS = 30_000;
const POLL_INTERVAL_MS = 20;

/** Options for {@link startRedisCluster}. */
export interface RedisClusterOptions {
  /**
   * Number of servers sharing the slots. Range: 3 to 16. Default: 3, the fewest that keep a majority after one failure.
   */
  masters?: number;
  /** Additional arguments for each `redis-server`. */
  args?: readonly string[];
}

/** The servers of a Redis Cluster. */
export interface RedisCluster extends AsyncDisposable {
  /** The masters, in slot order. Each owns an equal share. */
  readonly masters: readonly RedisServer[];
  /** The master that owns the slot. */
  masterOf(slot: number): RedisServer;
  /** Stops all servers and removes their data. Can be called repeatedly. */
  stop(): Promise<void>;
}

/**
 * Starts a Redis Cluster of real `redis-server` processes without replicas. Resolves when every node serves its slots
 * and knows who owns the rest. The cluster stops automatically when this process exits.
 *
 * @throws Error like {@link startRedisServer}, or if the cluster doesn't form in time. Requires Redis 7.
 * @example
 * ```ts
 * await using cluster = await startRedisCluster({ masters: 3 });
 * const client = new Cluster(cluster.masters.map(({ port }) => ({ host: "127.0.0.1", port })));
 * ```
 */
export async function startRedisCluster(options: RedisClusterOptions = {}): Promise<RedisCluster> {
  const { masters: masterCount = 3, args = [] } = options;
  if (!Number.isInteger(masterCount) || masterCount < 3 || masterCount > 16)
    throw new Error(`masters must be an integer from 3 to 16, not ${masterCount}`);
  // Pick free cluster bus ports, because the default (10,000 above the server's port) may be in use.
  const busPorts = await Promise.all(Array.from({ length: masterCount }, freePort));
  const masters = await startServers(
    busPorts.map((port) => ({
      args: [
        "--cluster-enabled",
        "yes",
        "--cluster-port",
        `${port}`,
        "--cluster-node-timeout",
        "5000",
        ...args,
      ],
    })),
  );
  return {
    masters,
    masterOf: (slot) => masters[Math.floor((slot * masterCount) / SLOT_COUNT)] as RedisServer,
    ...(await awaitReadyOrStop(masters, formCluster(masters, busPorts))),
  };
}

async function awaitReadyOrStop(servers: readonly RedisServer[], readyPromise: Promise<void>) {
  const stop = () => stopServers(servers);
  await readyPromise.catch(async (error) => {
    await stop();
    throw error;
  });
  return { stop, [Symbol.asyncDispose]: stop };
}

async function formCluster(servers: readonly RedisServer[], busPorts: readonly number[]): Promise<void> {
  const [firstServer, ...otherServers] = servers as [RedisServer];
  for (const [i, server] of servers.entries()) {
    const firstSlot = Math.ceil((i * SLOT_COUNT) / servers.length);
    const lastSlot = Math.ceil(((i + 1) * SLOT_COUNT) / servers.length) - 1;
    // Assign distinct epochs, because resolving a conflict takes seconds.
    const replies = await exchange(
      server.port,
      `CLUSTER ADDSLOTSRANGE ${firstSlot} ${lastSlot}\r\nCLUSTER SET-CONFIG-EPOCH ${i + 1}\r\n`,
    );
    if (!replies.startsWith("+OK\r\n+OK")) throw new Error(`the slots could not be assigned: ${replies}`);
  }
  for (const [i, { port }] of otherServers.entries())
    await exchange(firstServer.port, `CLUSTER MEET 127.0.0.1 ${port} ${busPorts[i + 1]}\r\n`);

  const isClusterFormed = async () =>
    (await Promise.all(servers.map((server) => seesWholeCluster(server, servers.length)))).every(Boolean);
  await waitUntil(isClusterFormed, "the servers did not form a cluster");
}

async function waitUntil(condition: () => Promise<boolean>, timeoutMessage: string): Promise<void> {
  const deadline = performance.now() + READY_TIMEOUT_MS;
  while (!(await condition())) {
    if (performance.now() > deadline) throw new Error(timeoutMessage);
    await sleep(POLL_INTERVAL_MS);
  }
}

async function seesWholeCluster({ port }: RedisServer, nodeCount: number): Promise<boolean> {
  const clusterInfo = await exchange(port, "CLUSTER INFO\r\nCLUSTER LINKS\r\n");
  // Wait until this node has identified an incoming link from every other node. Until it identifies a link's sender, it
  // drops the messages published over that link.
  if ((clusterInfo.match(/^from\r$/gm) ?? []).length < nodeCount - 1) return false;
  return [
    "cluster_state:ok",
    `cluster_slots_ok:${SLOT_COUNT}`,
    `cluster_known_nodes:${nodeCount}`,
    `cluster_size:${nodeCount}`,
  ].every((line) => clusterInfo.includes(`${line}\r\n`));
}

/** Options for {@link startReplicatedRedis}. */
export interface ReplicatedRedisOptions {
  /** Number of replicas. Range: 1 to 8. Default: 2. */
  replicas?: number;
  /** Additional arguments for each `redis-server`. */
  args?: readonly string[];
}

/** A primary and its replicas. */
export interface ReplicatedRedis extends AsyncDisposable {
  readonly primary: RedisServer;
  readonly replicas: readonly RedisServer[];
  /** Resolves when this many replicas have received all the primary's writes. */
  untilInStep(replicas: number): Promise<void>;
  /** Promotes a replica to primary, as in a failover. Writes it hasn't received are lost. */
  promote(replica: RedisServer): Promise<void>;
  /** Stops all servers and removes their data. Can be called repeatedly. */
  stop(): Promise<void>;
}

/**
 * Starts a real `redis-server` with replicas and resolves when they're all in sync. The servers stop automatically when
 * this process exits.
 *
 * @throws Error like {@link startRedisServer}, or if a replica doesn't sync in time.
 * @example
 * ```ts
 * await using redis = await startReplicatedRedis({ replicas: 2 });
 * await redis.replicas[0]?.kill("SIGSTOP"); // no longer acknowledges writes
 * await redis.primary.kill();
 * await redis.promote(redis.replicas[1]);
 * ```
 */
export async function startReplicatedRedis(options: ReplicatedRedisOptions = {}): Promise<ReplicatedRedis> {
  const { replicas: replicaCount = 2, args = [] } = options;
  if (!Number.isInteger(replicaCount) || replicaCount < 1 || replicaCount > 8)
    throw new Error(`replicas must be an integer from 1 to 8, not ${replicaCount}`);
  // By default, the primary waits 5 s for more replicas before it sends its data.
  const primary = await startRedisServer({ args: ["--repl-diskless-sync-delay", "0", ...args] });
  const replicaOfArgs = ["--replicaof", `127.0.0.1 ${primary.port}`];
  const replicaOptions = Array.from({ length: replicaCount }, () => ({ args: [...replicaOfArgs, ...args] }));
  const replicas = await startServers(replicaOptions).catch(async (error) => {
    await primary.stop();
    throw error;
  });
  const untilInStep = (minReplicas: number) =>
    waitUntil(
      async () => (await countSyncedReplicas(primary)) >= minReplicas,
      `${minReplicas} replicas did not synchronize in time`,
    );

  return {
    primary,
    replicas,
    untilInStep,
    async promote({ port }) {
      const reply = await exchange(port, "REPLICAOF NO ONE\r\n");
      if (!reply.startsWith("+OK")) throw new Error(`the replica was not promoted: ${reply}`);
    },
    ...(await awaitReadyOrStop([primary, ...replicas], untilInStep(replicaCount))),
  };
}

/** How many replicas have acknowledged all writes so far. */
async function countSyncedReplicas({ port }: RedisServer): Promise<number> {
  const [, syncedCount] = /:(\d+)/.exec(await exchange(port, "SET in-step 1 PX 1\r\nWAIT 8 50\r\n")) ?? [];
  return Number(syncedCount ?? 0);
}
