import type { Bench } from "./bench.ts";
import { objectCounts } from "./durable-object/counts.ts";
import { objectGrants, objectHandover } from "./durable-object/handover.ts";
import { callCpu, workerCpu } from "./edge/cpu.ts";
import { roundTrips } from "./edge/round-trips.ts";
import { costPerItem, WORKS } from "./growth.ts";
import { CROWDS, marketplace } from "./marketplace/marketplace.ts";
import { redisSemaphore, redlock, redlockUniversal, upstashLock, verrou } from "./peers/libraries.ts";
import { holdfast, holdfastPolling, holdfastShort, type Peer } from "./peers/peer.ts";
import { type ContentionScenario, contention } from "./scenarios/contention.ts";
import { CONTENDED, FREE } from "./scenarios/cost.ts";
import { lostReply, silentServer } from "./scenarios/faults.ts";
import { serverCpu } from "./scenarios/server-cpu.ts";
import { sizes } from "./scenarios/sizes.ts";
import { BACKLOGS, streamMemory } from "./scenarios/stream-memory.ts";
import { streamCpu } from "./scenarios/streams.ts";

const overTcp: readonly Peer[] = [redisSemaphore, redlock, redlockUniversal, verrou];
const mutexes: readonly Peer[] = [holdfast, upstashLock(), ...overTcp];

const twenty: ContentionScenario = { waiters: 20, holdMs: 20, spacingMs: 0, clients: "each" };

const once = (bench: Bench): Bench => ({ ...bench, runs: 1 });
/** Extra runs for timings of a few milliseconds or less, which vary by 50% on a shared machine. */
const often = (bench: Bench): Bench => ({ ...bench, runs: 5 * bench.runs });

type Parts = Readonly<Record<string, (bench: Bench) => Promise<void>>>;

/** The parts that run by default. Each has its tables in docs/maintainers/benchmarks.md. */
export const DEFAULT_PARTS: Parts = {
  "round-trips": (bench) => roundTrips(bench, [5, 50]),
  cpu: (bench) => workerCpu(often(bench), 100),
  "call-cpu": (bench) => callCpu(often(bench), 100),
  server: (bench) => serverCpu(often(bench), 40),
  async streams(bench) {
    await streamCpu(bench, 150_000);
    await streamMemory(bench, BACKLOGS);
  },
  size: sizes,
  async contention(bench) {
    const peers = [holdfast, holdfastShort, holdfastPolling, upstashLock(20), redisSemaphore, redlock];
    await contention(once(bench), 20, twenty, peers);
    await contention(once(bench), 20, { ...twenty, clients: "one" }, [holdfast, holdfastShort]);
  },
  marketplace: (bench) => marketplace(bench, CROWDS, 4, 3000),
  "marketplace-loopback": (bench) => marketplace(bench, CROWDS, 0, 1500),
  async faults(bench) {
    for (const fault of [lostReply, silentServer]) await fault(once(bench), 20, mutexes);
  },
  cost: (bench) => costPerItem(bench, "for each grant", [20], [...FREE, ...CONTENDED], "bill"),
  object: objectCounts,
  async "object-times"(bench) {
    await objectHandover(bench, 20, 20);
    await objectGrants(bench, [1, 8, 64], 1000);
  },
};

/** Every part that `--only` can select. `growth` only prints its table. */
export const PARTS: Parts = {
  ...DEFAULT_PARTS,
  growth: (bench) => costPerItem(bench, "for each of them", [10, 1000], WORKS),
};
