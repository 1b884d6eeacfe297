import { createLocks, type Locks, restStore } from "../../packages/sdk/core/index.ts";
import { type CountingClock, countingClock } from "../../packages/sdk/core/test-clock.ts";
import { serve } from "../../test/support/child-rpc.ts";
import { anyOf, type Cycle, type CycleFigures, count, cycleRunner, namesFor } from "./cycles.ts";
import { type Hold, Holds } from "./exclusion.ts";
import { codeOfHttp, HTTP_CYCLES } from "./http-cycles.ts";
import { type OwnMemory, ownMemory } from "./process-memory.ts";
import { codeOfSdk, SDK_CYCLES } from "./sdk-cycles.ts";
import { type Quantiles, Timings } from "./timings.ts";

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

export interface ClientsFigures extends OwnMemory, CycleFigures {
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
const clocks: CountingClock[] = [];
const holds: Hold[] = [];
const taken: string[] = [];
const timings = new Timings();
const answers: Record<string, number> = {};

function sdkClient(): Locks {
  const clock = countingClock();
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
  const names = namesFor(via, totalRate);
  const shared = () => ({ ...names, holds: new Holds(holds) });
  if (via === "http") {
    const onAnswer = (request: string, answer: string, ms: number) => {
      timings.add(request, ms);
      count(answers, answer);
    };
    const actor = () => ({ ...shared(), url, token, onAnswer });
    return cycleRunner({ next: chooser(HTTP_CYCLES, actor), rate, clients, codeOf: codeOfHttp });
  }
  const all = Array.from({ length: clients }, sdkClient);
  const actor = () => ({ ...shared(), locks: anyOf(all), other: anyOf(all) });
  return cycleRunner({ next: chooser(SDK_CYCLES, actor), rate, clients, codeOf: codeOfSdk });
}

function chooser<A>(
  cycles: Record<string, readonly [weight: number, cycle: (actor: A) => Promise<unknown>]>,
  actor: () => A,
): () => Cycle {
  const byWeight = Object.entries(cycles).flatMap(([kind, [weight, cycle]]) =>
    Array(weight).fill({ kind, run: async () => void (await cycle(actor())) } satisfies Cycle),
  );
  return () => anyOf<Cycle>(byWeight);
}

function activeResources(): Record<string, number> {
  const counts: Record<string, number> = {};
  for (const type of process.getActiveResourcesInfo()) count(counts, type);
  return counts;
}

const runner = createRunner();
// Node opens these streams lazily, for example to print a warning. Open them now so they don't count as new resources.
for (const stream of [process.stdout, process.stderr]) stream.on("error", () => {});
let before: Record<string, number> = {};

const calls = {
  async start() {
    before = activeResources();
    runner.start();
  },
  figures: async (): Promise<ClientsFigures> => ({
    ...(await ownMemory()),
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
    const more = Object.entries(activeResources())
      .map(([type, now]) => [type, now - (before[type] ?? 0)] as const)
      .filter(([, added]) => added > 0);
    return {
      timers: clocks.reduce((sum, { pending }) => sum + pending, 0),
      resources: Object.fromEntries(more),
    };
  },
};

export type ClientsCalls = typeof calls;

serve(calls, async () => {});
