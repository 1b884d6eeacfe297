import { randomUUID } from "node:crypto";
import { measureMs, quantile } from "../bench/benchmark-runner.ts";

/** Durations in milliseconds, by kind. */
export class Timings {
  readonly #durations = new Map<string, number[]>();

  add(kind: string, ms: number): void {
    this.#durations.getOrInsert(kind, []).push(ms);
  }

  summary(): Record<string, Quantiles> {
    const entries = [...this.#durations].map(([kind, durations]) => {
      const [p50, p99] = [quantile(durations, 0.5), quantile(durations, 0.99)];
      return [kind, { count: durations.length, p50, p99 }] as const;
    });
    return Object.fromEntries(entries);
  }
}

export interface Quantiles {
  readonly count: number;
  readonly p50: number;
  readonly p99: number;
}

export const CONCURRENCY = 20;
const ROUNDS = 4;
const SLICE_MS = 2000;

/**
 * Benchmarks the baseline handler and the service, with and without history, in one isolate and without faults. The
 * variants alternate so background load affects them equally.
 */
export async function compareWithBaseline(url: string, key: string, signal: AbortSignal) {
  const post = async (path: string, body: object, history = "on") => {
    const response = await fetch(url + path, {
      method: "POST",
      headers: { authorization: `Bearer ${key}`, "content-type": "application/json", "x-history": history },
      body: JSON.stringify(body),
      signal,
    });
    const text = await response.text();
    if (response.status !== 200) throw new Error(`${path}: HTTP ${response.status} ${text.slice(0, 200)}`);
  };
  const acquire = (history: string) => () =>
    post(`/v1/locks/${randomUUID()}/acquire`, { ttlMs: 10_000, waitMs: 0 }, history);
  const variants: Record<string, () => Promise<void>> = {
    "bare handler, one fetch": () => post("/bare", { ttlMs: 10_000 }),
    "acquire, no history": acquire("off"),
    "acquire, with history": acquire("on"),
  };
  const timings = new Timings();
  for (let round = 0; round <= ROUNDS; round++)
    for (const [what, send] of Object.entries(variants)) {
      const times = await runSlice(send);
      // Discard the warm-up round.
      if (round > 0) for (const ms of times) timings.add(what, ms);
    }
  return Object.entries(timings.summary()).map(([what, quantiles]) => ({
    what,
    ...quantiles,
    perSecond: (quantiles.count * 1000) / (ROUNDS * SLICE_MS),
  }));
}

/** Sends requests for `SLICE_MS` and returns their latencies. */
async function runSlice(send: () => Promise<void>): Promise<number[]> {
  const times: number[] = [];
  const deadline = performance.now() + SLICE_MS;
  const worker = async () => {
    while (performance.now() < deadline) times.push(await measureMs(send));
  };
  await Promise.all(Array.from({ length: CONCURRENCY }, worker));
  return times;
}
