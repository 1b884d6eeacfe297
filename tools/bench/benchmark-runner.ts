import { randomBytes } from "node:crypto";
import type { Peer, PeerClient } from "./peers/lock-library-interface.ts";
import type { Network } from "./start-simulated-network.ts";

export interface Bench {
  readonly network: Network;
  readonly measurements: Measurements;
  /** How many times each library runs each scenario. */
  readonly runs: number;
  progress(text: string): void;
}

let nameCount = 0;

/** Returns an unused, fixed-length lock name. */
export function newName(): string {
  return `bench:${String(++nameCount).padStart(6, "0")}`;
}

/** Returns a random marker, like an attempt ID, that identifies one acquisition's requests. */
export function newMarker(): string {
  return `waiter-${randomBytes(16).toString("hex")}`;
}

export const MARKER_PATTERN = "waiter-[0-9a-f]{32}";

/** Records a value from one run. See {@link Measurements.add}. */
export type AddMetric = (metric: string, unit: string, value: number) => void;

/** Logs the start of a measurement. @returns a function that records its values. */
export function beginMeasurement(
  { measurements, progress }: Pick<Bench, "measurements" | "progress">,
  scenario: string,
  peer = "holdfast",
  rttMs = 0,
): AddMetric {
  progress(`${scenario}, RTT ${rttMs}: ${peer}`);
  return (metric, unit, value) => measurements.add({ scenario, rttMs, peer }, metric, unit, value);
}

/** The libraries that support the current engine. */
function supportedPeers({ network }: Bench, peers: readonly Peer[]): Peer[] {
  return peers.filter((peer) => !peer.tcp || network.tcpPort !== undefined);
}

/** Interleaves the libraries' runs so that a temporary slowdown affects them all. */
export async function runInterleaved<P>(
  runs: number,
  peers: readonly P[],
  runOnce: (peer: P) => Promise<void>,
): Promise<void> {
  for (let run = 0; run < runs; run++) for (const peer of peers) await runOnce(peer);
}

/** Measures the libraries in interleaved runs, each with new clients. */
export async function comparePeers(
  bench: Bench,
  scenario: string,
  { rttMs, count = 1 }: { readonly rttMs: number; readonly count?: number },
  peers: readonly Peer[],
  runOnce: (clients: readonly [PeerClient, ...PeerClient[]], add: AddMetric, peer: Peer) => Promise<void>,
): Promise<void> {
  await bench.network.call("setRtt", rttMs);
  await runInterleaved(bench.runs, supportedPeers(bench, peers), async (peer) => {
    const add = beginMeasurement(bench, scenario, peer.name, rttMs);
    const connect = () => peer.connect(bench.network);
    const clients = await Promise.all([connect(), ...Array.from({ length: count - 1 }, connect)]);
    try {
      await runOnce(clients, add, peer);
    } finally {
      for (const client of clients) await client.close();
    }
  });
}

/** One row of `bench/results.json`: a metric across all runs of a scenario. `null` means "never". */
export interface Row {
  readonly scenario: string;
  readonly rttMs: number;
  readonly peer: string;
  readonly metric: string;
  readonly unit: string;
  readonly median: number | null;
  readonly min: number | null;
  readonly max: number | null;
  readonly runs: number;
}

type MeasurementKey = Pick<Row, "scenario" | "rttMs" | "peer">;

export type Measurements = ReturnType<typeof createMeasurements>;

/** Collects one value per run and metric. */
export function createMeasurements() {
  type RowLabels = Omit<Row, "median" | "min" | "max" | "runs">;
  const collected = new Map<string, { row: RowLabels; values: number[] }>();
  return {
    /** `Infinity` means the event never happened. `NaN` means the run had no sample, and is ignored. */
    add({ scenario, rttMs, peer }: MeasurementKey, metric: string, unit: string, value: number): void {
      if (Number.isNaN(value)) return;
      const key = JSON.stringify([scenario, rttMs, peer, metric]);
      const entry = collected.get(key) ?? { row: { scenario, rttMs, peer, metric, unit }, values: [] };
      entry.values.push(value);
      collected.set(key, entry);
    },
    rows: (): Row[] =>
      [...collected.values()].map(({ row, values }) => ({
        ...row,
        median: roundOrNull(quantile(values, 0.5)),
        min: roundOrNull(Math.min(...values)),
        max: roundOrNull(Math.max(...values)),
        runs: values.length,
      })),
  };
}

/** Returns quantile `p`, or `NaN` if there are no values. For an even count, the median is the lower middle value. */
export function quantile(values: readonly number[], p: number): number {
  const sorted = values.toSorted((a, b) => a - b);
  return sorted[Math.max(0, Math.ceil(sorted.length * p) - 1)] ?? Number.NaN;
}

/** The duration of `fn` in milliseconds. */
export async function measureMs(fn: () => Promise<unknown>): Promise<number> {
  const startedAt = performance.now();
  await fn();
  return performance.now() - startedAt;
}

function roundOrNull(value: number): number | null {
  return Number.isFinite(value) ? Math.round(value * 1000) / 1000 : null;
}
