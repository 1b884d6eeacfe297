import { type Bench, beginMeasurement, newName, type Row } from "../benchmark-runner.ts";
import { formatSection, pivotTable } from "../result-tables.ts";
import { addBill, type Backend, startBackends } from "./backends.ts";

const SAMPLES = 10;
const MINUTE_MS = 60_000;

/** Each scenario prepares a series of calls. A call returns the number of round trips before its callback started. */
const SCENARIOS: Readonly<Record<string, (backend: Backend) => () => Promise<number>>> = {
  "uncontended lock": (backend) => () => backend.call("lock", newName()),
  "once, first call": (backend) => () => backend.call("once", newName()),
  "cron run"(backend) {
    const job = newName();
    let scheduledTime = Date.now() - (SAMPLES + 1) * MINUTE_MS;
    return () => {
      scheduledTime += MINUTE_MS;
      return backend.call("cron", job, scheduledTime);
    };
  },
};

/**
 * Compares the same calls on Redis and a Durable Object. The results are counts, so machine load doesn't affect them.
 */
export async function measureObjectCounts(bench: Bench): Promise<void> {
  await using worker = await startBackends(bench.network, 0);
  for (const [title, prepare] of Object.entries(SCENARIOS))
    for (const backend of worker.backends) {
      const add = beginMeasurement(bench, title, backend.name);
      const call = prepare(backend);
      // Warm up: load the scripts, create the table and job, and set the alarm.
      await call();
      await backend.takeBill();
      for (let sample = 0; sample < SAMPLES; sample++) add("round trips", "×", await call());
      addBill(add, await backend.takeBill(), SAMPLES);
    }
}

/**
 * One table with a row per scenario and store. Billing is left to tools/costs/steady-state, because this job is too new
 * to incur Upstash's charges for trimming its history.
 */
export function objectCountTable(rows: readonly Row[]): string {
  const rowLabelOf = ({ scenario, peer }: Row) => `${scenario}: ${peer}`;
  const counts = rows.filter(({ metric }) => metric !== "billed commands" && metric !== "$ per million");
  return formatSection(
    "cost per call",
    pivotTable(counts, rowLabelOf, ({ metric }) => metric),
  );
}
