import { type Bench, begin, inTurns, newName, quantile } from "../bench.ts";
import { addBill, type Side, startSides } from "./backends.ts";

const HOLD_MS = 20;
const PINGS = 7;

const atOnce = <T>(count: number, call: () => Promise<T>) => Promise.all(Array.from({ length: count }, call));

/** Measures handover speed and cost when many Worker requests contend for one lock. */
export async function objectHandover(bench: Bench, rttMs: number, waiters: number): Promise<void> {
  await using started = await startSides(bench.network, rttMs);
  const contend = (side: Side, name = newName()) => atOnce(waiters, () => side.call("hold", name, HOLD_MS));
  // Warm up: load scripts, open connections, and compile code.
  for (const side of started.sides) await contend(side);
  await inTurns(bench.runs, started.sides, async (side) => {
    const add = begin(bench, `${waiters} × ${HOLD_MS} ms, for each grant`, side.name, rttMs);
    const pings: number[] = [];
    for (let ping = 0; ping < PINGS; ping++) pings.push(await side.call("ping", newName()));
    await side.takeBill();
    const holds = (await contend(side)).sort((a, b) => a.from - b.from);
    const gaps = holds.slice(1).map(({ from }, before) => from - (holds[before]?.until ?? Number.NaN));
    if (gaps.some((gap) => gap < 0)) throw new Error(`${side.name} had two holders at once`);
    add("round trips per handover", "×", quantile(gaps, 0.5) / quantile(pings, 0.5));
    addBill(add, await side.takeBill(), waiters);
  });
}

/**
 * Measures uncontended acquisitions per second in one namespace, for each number of callers. Each caller has its own
 * lock.
 */
export async function objectGrants(bench: Bench, crowds: readonly number[], forMs: number): Promise<void> {
  await using started = await startSides(bench.network, 0);
  async function grantsPerSecond(side: Side, callers: number): Promise<number> {
    const startedAt = Date.now();
    const grants = await atOnce(callers, () => side.call("repeat", newName(), startedAt + forMs));
    return (1000 * grants.reduce((sum, count) => sum + count, 0)) / (Date.now() - startedAt);
  }
  for (const side of started.sides) await grantsPerSecond(side, Math.max(...crowds));
  for (const callers of crowds)
    await inTurns(bench.runs, started.sides, async (side) => {
      const add = begin(bench, "grants of free locks in one namespace", side.name);
      add(`${callers} at once`, "per second", await grantsPerSecond(side, callers));
    });
}
