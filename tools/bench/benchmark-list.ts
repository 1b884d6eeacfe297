import type { Bench } from "./benchmark-runner.ts";
import { measureObjectGrants, measureObjectHandover } from "./durable-object/lock-handover.ts";
import { measureObjectCounts } from "./durable-object/request-counts.ts";
import { roundTrips } from "./edge/round-trips.ts";
import { callCpu, workerCpu } from "./edge/worker-cpu-time.ts";
import { marketplace, TRADER_COUNTS } from "./marketplace/marketplace.ts";
import { holdfast, holdfastPolling, holdfastShortLeases, type Peer } from "./peers/lock-library-interface.ts";
import { redisSemaphore, redlock, redlockUniversal, upstashLock, verrou } from "./peers/third-party-locks.ts";
import { costPerItem, WORKLOADS } from "./per-item-cost.ts";
import { sizes } from "./scenarios/bundle-sizes.ts";
import { type ContentionScenario, contention } from "./scenarios/contention.ts";
import { CONTENDED_WORKLOADS, UNCONTENDED_WORKLOADS } from "./scenarios/lock-cost-workloads.ts";
import { lostReply, silentServer } from "./scenarios/network-faults.ts";
import { streamCpu } from "./scenarios/response-stream-cpu.ts";
import { BACKLOGS, streamMemory } from "./scenarios/response-stream-memory.ts";
import { serverCpu } from "./scenarios/server-cpu.ts";

const tcpPeers: readonly Peer[] = [redisSemaphore, redlock, redlockUniversal, verrou];
const mutexPeers: readonly Peer[] = [holdfast, upstashLock(), ...tcpPeers];

const twentyWaiters: ContentionScenario = { waiters: 20, holdMs: 20, spacingMs: 0, clients: "each" };

const withOneRun = (bench: Bench): Bench => ({ ...bench, runs: 1 });
/** Extra runs for timings of a few milliseconds or less, which vary by 50% on a shared machine. */
const withExtraRuns = (bench: Bench): Bench => ({ ...bench, runs: 5 * bench.runs });

type Parts = Readonly<Record<string, (bench: Bench) => Promise<void>>>;

/** The parts that run by default. `--docs` updates those that have a table in docs/maintainers/benchmarks.md. */
export const DEFAULT_PARTS: Parts = {
  "round-trips": (bench) => roundTrips(bench, [5, 50]),
  cpu: (bench) => workerCpu(withExtraRuns(bench), 100),
  "call-cpu": (bench) => callCpu(withExtraRuns(bench), 100),
  server: (bench) => serverCpu(withExtraRuns(bench), 40),
  async streams(bench) {
    await streamCpu(bench, 150_000);
    await streamMemory(bench, BACKLOGS);
  },
  size: sizes,
  async contention(bench) {
    const peers = [holdfast, holdfastShortLeases, holdfastPolling, upstashLock(20), redisSemaphore, redlock];
    await contention(withOneRun(bench), 20, twentyWaiters, peers);
    await contention(withOneRun(bench), 20, { ...twentyWaiters, clients: "one" }, [
      holdfast,
      holdfastShortLeases,
    ]);
  },
  marketplace: (bench) => marketplace(bench, TRADER_COUNTS, 4, 3000),
  "marketplace-loopback": (bench) => marketplace(bench, TRADER_COUNTS, 0, 1500),
  async faults(bench) {
    for (const fault of [lostReply, silentServer]) await fault(withOneRun(bench), 20, mutexPeers);
  },
  cost: (bench) =>
    costPerItem(bench, "cost per grant", [20], [...UNCONTENDED_WORKLOADS, ...CONTENDED_WORKLOADS], "bill"),
  object: measureObjectCounts,
  async "object-times"(bench) {
    await measureObjectHandover(bench, 20, 20);
    await measureObjectGrants(bench, [1, 8, 64], 1000);
  },
};

/** Every part that `--only` can select. */
export const PARTS: Parts = {
  ...DEFAULT_PARTS,
  growth: (bench) => costPerItem(bench, "cost per item", [10, 1000], WORKLOADS),
};
