import { setTimeout as sleep } from "node:timers/promises";
import { type Bench, begin, newName, type Row } from "../bench.ts";
import type { Network } from "../network.ts";
import { cell, grid, section } from "../table.ts";
import { bundleLibraries, type EdgeWorker, startEdgeWorker } from "./edge-worker.ts";
import type { Timing, Use } from "./workers/worker.ts";

const SAMPLES = 7;
const CHANGERS = 20;
const WAITERS = 30;
/** Long enough for all waiters to arrive while the function of `once` runs. */
const COMPUTE_MS = 600;

interface Scenario {
  readonly title: string;
  /** Requests and commands are divided by this. */
  readonly calls: number;
  /** Runs before the meter starts. */
  prepare?(worker: EdgeWorker, name: string): Promise<unknown>;
  /** Returns the milliseconds that a caller feels. */
  run(worker: EdgeWorker, name: string, network: Network): Promise<number>;
}

/** The shortest time until the answer, of calls one after the other. A busy machine only ever adds to it. */
async function fastestMs(worker: EdgeWorker, use: Use, nextName: () => string = newName): Promise<number> {
  const times: number[] = [];
  for (let i = 0; i < SAMPLES; i++) {
    const { startedAt, answeredAt } = await worker.call(use, nextName());
    times.push(answeredAt - startedAt);
  }
  return Math.min(...times);
}

const atOnce = (count: number, call: () => Promise<Timing>) =>
  Promise.all(Array.from({ length: count }, call));
const lastAnswerAt = (timings: readonly Timing[]) => Math.max(...timings.map(({ answeredAt }) => answeredAt));

const SCENARIOS: readonly Scenario[] = [
  { title: "a free lock around work", calls: SAMPLES, run: (worker) => fastestMs(worker, "locked") },
  { title: "read, change and write", calls: SAMPLES, run: (worker) => fastestMs(worker, "update") },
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
  { title: "once, the first call", calls: SAMPLES, run: (worker) => fastestMs(worker, "once") },
  {
    title: "once, a repetition",
    calls: SAMPLES,
    prepare: (worker, key) => worker.call("once", key),
    run: (worker, key) => fastestMs(worker, "once", () => key),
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

/** What callers in workerd wait for and pay, with a new client for each request. */
export async function roundTrips(bench: Bench, rttsMs: readonly number[]): Promise<void> {
  const { network } = bench;
  for (const library of await bundleLibraries()) {
    await using worker = await startEdgeWorker(network, library);
    // Warm-up, to load scripts, open connections and compile code.
    await network.call("setRtt", 0);
    for (const use of ["locked", "update", "once"] as const) await fastestMs(worker, use);
    await atOnce(WAITERS, () => worker.call("update", "bench:warm"));

    for (const rttMs of rttsMs) {
      await network.call("setRtt", rttMs);
      const bareMs = await fastestMs(worker, "ping");
      const awaitBackground = () => sleep(3 * bareMs);
      for (const { title, calls, prepare, run } of SCENARIOS) {
        const add = begin(bench, title, library.name, rttMs);
        const name = newName();
        await prepare?.(worker, name);
        await awaitBackground();
        await network.call("resetMeter");
        const ms = await run(worker, name, network);
        await awaitBackground();
        const { requests, billedCommands } = await network.call("meter");
        add("round trips", "×", ms / bareMs);
        add("requests", "requests", requests / calls);
        add("billed", "commands", billedCommands / calls);
      }
    }
  }
}

/** A table for each round-trip time, with a line for each scenario and a column for each library. */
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
