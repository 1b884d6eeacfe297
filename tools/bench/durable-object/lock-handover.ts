import { type Bench, beginMeasurement, newName, quantile, runInterleaved } from "../benchmark-runner.ts";
import { addBill, type Backend, startBackends } from "./backends.ts";

const HOLD_MS = 20;
const PINGS = 7;

const runConcurrently = <T>(count: number, call: () => Promise<T>) =>
  Promise.all(Array.from({ length: count }, call));

/** Measures handover speed and cost when many Worker requests contend for one lock. */
export async function measureObjectHandover(bench: Bench, rttMs: number, waiters: number): Promise<void> {
  await using worker = await startBackends(bench.network, rttMs);
  const contend = (backend: Backend, name = newName()) =>
    runConcurrently(waiters, () => backend.call("hold", name, HOLD_MS));
  // Warm up: load scripts, open connections, and compile code.
  for (const backend of worker.backends) await contend(backend);
  await runInterleaved(bench.runs, worker.backends, async (backend) => {
    const add = beginMeasurement(bench, `${waiters} × ${HOLD_MS} ms, cost per grant`, backend.name, rttMs);
    const pings: number[] = [];
    for (let ping = 0; ping < PINGS; ping++) pings.push(await backend.call("ping", newName()));
    await backend.takeBill();
    const holds = (await contend(backend)).sort((a, b) => a.from - b.from);
    const gaps = holds
      .slice(1)
      .map(({ from }, previousIndex) => from - (holds[previousIndex]?.until ?? Number.NaN));
    if (gaps.some((gap) => gap < 0)) throw new Error(`${backend.name} had two holders at once`);
    add("round trips per handover", "×", quantile(gaps, 0.5) / quantile(pings, 0.5));
    addBill(add, await backend.takeBill(), waiters);
  });
}

/**
 * Measures uncontended acquisitions per second in one namespace, for each number of callers. Each caller has its own
 * lock.
 */
export async function measureObjectGrants(
  bench: Bench,
  callerCounts: readonly number[],
  durationMs: number,
): Promise<void> {
  await using worker = await startBackends(bench.network, 0);
  async function grantsPerSecond(backend: Backend, callers: number): Promise<number> {
    const startedAt = Date.now();
    const grants = await runConcurrently(callers, () =>
      backend.call("repeat", newName(), startedAt + durationMs),
    );
    return (1000 * grants.reduce((sum, count) => sum + count, 0)) / (Date.now() - startedAt);
  }
  for (const backend of worker.backends) await grantsPerSecond(backend, Math.max(...callerCounts));
  for (const callers of callerCounts)
    await runInterleaved(bench.runs, worker.backends, async (backend) => {
      const add = beginMeasurement(bench, "uncontended grants in one namespace", backend.name);
      add(`${callers} concurrent`, "per second", await grantsPerSecond(backend, callers));
    });
}
