import { setTimeout as sleep } from "node:timers/promises";
import { createRandom } from "../../../packages/dev/testing/seeded-random.ts";
import { type Bench, beginMeasurement, newName, type Row } from "../benchmark-runner.ts";
import { formatCell, formatSection, pivotTable } from "../result-tables.ts";
import type { Network } from "../start-simulated-network.ts";
import { bundleLibraries, type EdgeWorker, startEdgeWorker } from "./start-benchmark-worker.ts";
import type { Operation, Timing } from "./workers/create-worker.ts";

const SAMPLES = 7;
const CONTENDED_SAMPLES = 3;
const UPDATERS = 20;
const WAITERS = 30;
/** Long enough for all waiters to arrive while the `once` callback runs. */
const COMPUTE_MS = 800;

interface Scenario {
  readonly title: string;
  /** Calls per sample. Default: 1. */
  readonly calls?: number;
  /** Runs before the meter starts. */
  prepare?(worker: EdgeWorker, name: string): Promise<unknown>;
  /** Takes one sample and returns the caller's latency in milliseconds. */
  run(worker: EdgeWorker, name: string, network: Network, rttMs: number): Promise<number>;
}

function singleCall(operation: Operation): Scenario["run"] {
  return async (worker, name) => {
    const { startedAt, answeredAt } = await worker.call(operation, name);
    return answeredAt - startedAt;
  };
}

const runConcurrently = (count: number, call: () => Promise<Timing>) =>
  Promise.all(Array.from({ length: count }, call));
const lastResponseAt = (timings: readonly Timing[]) =>
  Math.max(...timings.map(({ answeredAt }) => answeredAt));

/** Each update works for a random time of up to `maxWorkRoundTrips`. Every sample and library gets the same times. */
function concurrentUpdates(maxWorkRoundTrips: number): Scenario["run"] {
  return async (worker, key, network, rttMs) => {
    const random = createRandom(1, "work");
    const timings = await runConcurrently(UPDATERS, () =>
      worker.call("update", key, Math.round(random.between(0, maxWorkRoundTrips * rttMs))),
    );
    const value = await network.call("command", "GET", key);
    if (value !== String(UPDATERS)) throw new Error(`${UPDATERS} increments gave ${value}`);
    return (lastResponseAt(timings) - Math.min(...timings.map(({ startedAt }) => startedAt))) / UPDATERS;
  };
}

const SCENARIOS: readonly Scenario[] = [
  { title: "uncontended lock", run: singleCall("locked") },
  { title: "update, 1 caller", run: singleCall("update") },
  { title: `update, ${UPDATERS} callers (per update)`, calls: UPDATERS, run: concurrentUpdates(0) },
  { title: `update, ${UPDATERS} callers, uneven work`, calls: UPDATERS, run: concurrentUpdates(1) },
  { title: "once, first call", run: singleCall("once") },
  {
    title: "once, duplicate call",
    prepare: (worker, key) => worker.call("once", key),
    run: singleCall("once"),
  },
  {
    title: `once, last of ${WAITERS} waiters`,
    calls: WAITERS + 1,
    async run(worker, key) {
      const timings = await runConcurrently(WAITERS + 1, () => worker.call("once", key, COMPUTE_MS));
      const [computedAt, ...others] = timings.flatMap((timing) => timing.computedAt ?? []);
      if (computedAt === undefined || others.length > 0) throw new Error("the function did not run once");
      return lastResponseAt(timings) - computedAt;
    },
  },
];

/** Returns the fastest sample's time, since machine load only adds latency, and the mean cost per call. */
async function measure(
  worker: EdgeWorker,
  network: Network,
  rttMs: number,
  { calls = 1, prepare, run }: Omit<Scenario, "title">,
) {
  const names = Array.from({ length: calls === 1 ? SAMPLES : CONTENDED_SAMPLES }, newName);
  for (const name of names) await prepare?.(worker, name);
  await awaitBackground(worker);
  await network.call("resetMeter");
  const times: number[] = [];
  for (const name of names) {
    times.push(await run(worker, name, network, rttMs));
    await awaitBackground(worker);
  }
  const { requests, billedCommands } = await network.call("meter");
  const totalCalls = calls * names.length;
  return { ms: Math.min(...times), requests: requests / totalCalls, billed: billedCommands / totalCalls };
}

async function awaitBackground(worker: EdgeWorker): Promise<void> {
  while ((await worker.call("idle")).inBackground > 0) await sleep(5);
}

/** Measures latency and cost in workerd, with a new client per request. */
export async function roundTrips(bench: Bench, rttsMs: readonly number[]): Promise<void> {
  const { network } = bench;
  for (const library of await bundleLibraries()) {
    await using worker = await startEdgeWorker(network, library);
    // Warm up: load scripts, open connections, and compile code.
    await network.call("setRtt", 0);
    for (const operation of ["locked", "update", "once"] as const)
      await measure(worker, network, 0, { run: singleCall(operation) });
    await runConcurrently(WAITERS, () => worker.call("update", "bench:warm"));

    for (const rttMs of rttsMs) {
      await network.call("setRtt", rttMs);
      const ping = await measure(worker, network, rttMs, { run: singleCall("ping") });
      for (const scenario of SCENARIOS) {
        const add = beginMeasurement(bench, scenario.title, library.name, rttMs);
        const { ms, requests, billed } = await measure(worker, network, rttMs, scenario);
        add("round trips", "×", ms / ping.ms);
        add("requests", "requests", requests);
        add("billed", "commands", billed);
      }
    }
  }
}

/** One table per round-trip time, with a row per scenario and a column per library. */
export function roundTripTables(rows: readonly Row[]): string {
  return [...Map.groupBy(rows, ({ rttMs }) => rttMs)]
    .map(([rttMs, groupRows]) =>
      formatSection(
        `round trips / requests / billed commands, RTT ${rttMs} ms`,
        pivotTable(
          groupRows,
          ({ scenario }) => scenario,
          ({ peer }) => peer,
          (metrics) => metrics.map(formatCell).join(" / "),
        ),
      ),
    )
    .join("\n\n");
}
