import { createLocks, type Locks, restStore } from "../../packages/sdk/core/index.ts";
import { createTimerCountingClock, type TimerCountingClock } from "../../packages/sdk/core/test-clock.ts";
import { serve } from "../../test/support/child-process-rpc.ts";
import { HTTP_CYCLES, httpErrorCode } from "./http-lock-cycles.ts";
import { type Quantiles, Timings } from "./latency-comparison.ts";
import {
  type Cycle,
  type CycleStats,
  createCycleRunner,
  createLockNames,
  increment,
  pickRandom,
} from "./lock-cycle-runner.ts";
import { type Hold, HoldRecorder } from "./mutual-exclusion-check.ts";
import { type ProcessMemory, readProcessMemory } from "./process-memory.ts";
import { SDK_CYCLES, sdkErrorCode } from "./sdk-lock-cycles.ts";

// Runs many clients in one process: either SDK clients, each with its own store, or HTTP API clients.

export interface ClientsOptions {
  readonly via: "sdk" | "http";
  readonly clients: number;
  /** Cycles started per second by this process (`rate`) and by all processes (`totalRate`). */
  readonly rate: number;
  readonly totalRate: number;
  /** The gateway URL for SDK clients, or the service URL for HTTP clients. */
  readonly url: string;
  readonly token: string;
}

export interface ClientsStats extends ProcessMemory, CycleStats {
  /** Leases that the store reported as taken by another holder, although no cycle steals one. */
  readonly taken: readonly string[];
  /** HTTP requests by kind, and responses by status and error code. */
  readonly requests: Readonly<Record<string, Quantiles>>;
  readonly answers: Readonly<Record<string, number>>;
}

/** Activity remaining in a process after its clients stop. */
export interface Activity {
  /** Pending SDK timers. */
  readonly timers: number;
  /** Resources keeping the event loop alive, such as sockets: the increase since before the first cycle, by type. */
  readonly resources: Record<string, number>;
}

const { via, clients, rate, totalRate, url, token }: ClientsOptions = JSON.parse(process.argv[2] ?? "");
const clocks: TimerCountingClock[] = [];
const holds: Hold[] = [];
const taken: string[] = [];
const timings = new Timings();
const answers: Record<string, number> = {};

function sdkClient(): Locks {
  const clock = createTimerCountingClock();
  clocks.push(clock);
  return createLocks({
    store: restStore({ url, token, clock }),
    clock,
    onEvent: (event) => {
      if (event.type === "lost" && event.reason === "taken")
        taken.push(`${event.name} after ${event.heldMs.toFixed(0)} ms`);
    },
  });
}

function createRunner() {
  const names = createLockNames(via, totalRate);
  const shared = () => ({ ...names, holds: new HoldRecorder(holds) });
  if (via === "http") {
    const onResponse = (request: string, outcome: string, ms: number) => {
      timings.add(request, ms);
      increment(answers, outcome);
    };
    const actor = () => ({ ...shared(), url, token, onResponse });
    return createCycleRunner({
      next: weightedPicker(HTTP_CYCLES, actor),
      rate,
      clients,
      codeOf: httpErrorCode,
    });
  }
  const sdkClients = Array.from({ length: clients }, sdkClient);
  const actor = () => ({ ...shared(), locks: pickRandom(sdkClients), other: pickRandom(sdkClients) });
  return createCycleRunner({ next: weightedPicker(SDK_CYCLES, actor), rate, clients, codeOf: sdkErrorCode });
}

function weightedPicker<A>(
  cycles: Record<string, readonly [weight: number, cycle: (actor: A) => Promise<unknown>]>,
  actor: () => A,
): () => Cycle {
  const byWeight = Object.entries(cycles).flatMap(([kind, [weight, cycle]]) =>
    Array(weight).fill({ kind, run: async () => void (await cycle(actor())) } satisfies Cycle),
  );
  return () => pickRandom<Cycle>(byWeight);
}

function activeResources(): Record<string, number> {
  const counts: Record<string, number> = {};
  for (const type of process.getActiveResourcesInfo()) increment(counts, type);
  return counts;
}

const runner = createRunner();
// Node opens these streams lazily, for example to print a warning. Open them now so they don't count as new resources.
for (const stream of [process.stdout, process.stderr]) stream.on("error", () => {});
let initialResources: Record<string, number> = {};

const calls = {
  async start() {
    initialResources = activeResources();
    runner.start();
  },
  figures: async (): Promise<ClientsStats> => ({
    ...(await readProcessMemory()),
    ...runner.figures(),
    taken,
    requests: timings.summary(),
    answers,
  }),
  /** Returns the holds recorded since the last call. */
  holds: async () => holds.splice(0),
  /** Stops starting cycles, and returns the kinds of any still running after the timeout. */
  stop: (timeoutMs: number) => runner.stop(timeoutMs),
  async activity(): Promise<Activity> {
    const addedResources = Object.entries(activeResources())
      .map(([type, current]) => [type, current - (initialResources[type] ?? 0)] as const)
      .filter(([, added]) => added > 0);
    return {
      timers: clocks.reduce((sum, { pending }) => sum + pending, 0),
      resources: Object.fromEntries(addedResources),
    };
  },
};

export type ClientsCalls = typeof calls;

serve(calls, async () => {});
