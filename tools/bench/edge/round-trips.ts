import { setTimeout as sleep } from "node:timers/promises";
import { type Bench, begin, newName, type Row } from "../bench.ts";
import type { Network } from "../network.ts";
import { cell, grid, section } from "../table.ts";
import { bundleLibraries, type EdgeWorker, startEdgeWorker } from "./edge-worker.ts";
import type { Timing, Use } from "./workers/worker.ts";

const SAMPLES = 7;
const SAMPLES_OF_CROWDS = 3;
const CHANGERS = 20;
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
  run(worker: EdgeWorker, name: string, network: Network): Promise<number>;
}

function oneCall(use: Use): Scenario["run"] {
  return async (worker, name) => {
    const { startedAt, answeredAt } = await worker.call(use, name);
    return answeredAt - startedAt;
  };
}

const atOnce = (count: number, call: () => Promise<Timing>) =>
  Promise.all(Array.from({ length: count }, call));
const lastAnswerAt = (timings: readonly Timing[]) => Math.max(...timings.map(({ answeredAt }) => answeredAt));

const SCENARIOS: readonly Scenario[] = [
  { title: "a free lock around work", run: oneCall("locked") },
  { title: "read, change and write", run: oneCall("update") },
  {
    title: `the same by ${CHANGERS} at once, each change`,
    calls: CHANGERS,
    async run(worker, key, network) {
      const timings = await atOnce(CHANGERS, () => worker.call("update", key));
      const value = await network.call("command", "GET", key);
      if (value !== String(CHANGERS)) throw new Error(`${CHANGERS} increments gave ${value}`);
      return (lastAnswerAt(timings) - Math.min(...timings.map(({ startedAt }) => startedAt))) / CHANGERS;
    },
  },
  { title: "once, the first call", run: oneCall("once") },
  {
    title: "once, a repetition",
    prepare: (worker, key) => worker.call("once", key),
    run: oneCall("once"),
  },
  {
    title: `once, until the last of ${WAITERS} has the result`,
    calls: WAITERS + 1,
    async run(worker, key) {
      const timings = await atOnce(WAITERS + 1, () => worker.call("once", key, COMPUTE_MS));
      const [computedAt, ...others] = timings.flatMap((timing) => timing.computedAt ?? []);
      if (computedAt === undefined || others.length > 0) throw new Error("the function did not run once");
      return lastAnswerAt(timings) - computedAt;
    },
  },
];

/** Returns the fastest sample's time, since machine load only adds latency, and the mean cost per call. */
async function measure(
  worker: EdgeWorker,
  network: Network,
  { calls = 1, prepare, run }: Omit<Scenario, "title">,
) {
  const names = Array.from({ length: calls === 1 ? SAMPLES : SAMPLES_OF_CROWDS }, newName);
  for (const name of names) await prepare?.(worker, name);
  await awaitBackground(worker);
  await network.call("resetMeter");
  const times: number[] = [];
  for (const name of names) {
    times.push(await run(worker, name, network));
    await awaitBackground(worker);
  }
  const { requests, billedCommands } = await network.call("meter");
  const allCalls = calls * names.length;
  return { ms: Math.min(...times), requests: requests / allCalls, billed: billedCommands / allCalls };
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
    for (const use of ["locked", "update", "once"] as const)
      await measure(worker, network, { run: oneCall(use) });
    await atOnce(WAITERS, () => worker.call("update", "bench:warm"));

    for (const rttMs of rttsMs) {
      await network.call("setRtt", rttMs);
      const ping = await measure(worker, network, { run: oneCall("ping") });
      for (const scenario of SCENARIOS) {
        const add = begin(bench, scenario.title, library.name, rttMs);
        const { ms, requests, billed } = await measure(worker, network, scenario);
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
    .map(([rttMs, own]) =>
      section(
        `round trips / requests / billed commands, RTT ${rttMs} ms`,
        grid(
          own,
          ({ scenario }) => scenario,
          ({ peer }) => peer,
          (metrics) => metrics.map(cell).join(" / "),
        ),
      ),
    )
    .join("\n\n");
}
