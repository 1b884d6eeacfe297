import { type Bench, begin, newName, type Row } from "../bench.ts";
import { grid, section } from "../table.ts";
import { addBill, type Side, startSides } from "./backends.ts";

const SAMPLES = 10;
const MINUTE_MS = 60_000;

/** Each scenario prepares a series of calls. A call returns the number of round trips before its callback started. */
const SCENARIOS: Readonly<Record<string, (side: Side) => () => Promise<number>>> = {
  "a free lock": (side) => () => side.call("lock", newName()),
  "once, the first call": (side) => () => side.call("once", newName()),
  "a cron run"(side) {
    const job = newName();
    let scheduledTime = Date.now() - (SAMPLES + 1) * MINUTE_MS;
    return () => {
      scheduledTime += MINUTE_MS;
      return side.call("cron", job, scheduledTime);
    };
  },
};

/**
 * Compares the same calls on Redis and a Durable Object. The results are counts, so machine load doesn't affect them.
 */
export async function objectCounts(bench: Bench): Promise<void> {
  await using started = await startSides(bench.network, 0);
  for (const [title, prepare] of Object.entries(SCENARIOS))
    for (const side of started.sides) {
      const add = begin(bench, title, side.name);
      const call = prepare(side);
      // Warm up: load the scripts, create the table and job, and set the alarm.
      await call();
      await side.takeBill();
      for (let sample = 0; sample < SAMPLES; sample++) add("round trips", "×", await call());
      addBill(add, await side.takeBill(), SAMPLES);
    }
}

/**
 * One table with a row per scenario and store. Billing is left to tools/costs/steady-state, because this job is too new to
 * incur Upstash's charges for trimming its history.
 */
export function objectCountTable(rows: readonly Row[]): string {
  const lineOf = ({ scenario, peer }: Row) => `${scenario}: ${peer}`;
  const counts = rows.filter(({ metric }) => metric !== "billed commands" && metric !== "$ per million");
  return section(
    "for each call",
    grid(counts, lineOf, ({ metric }) => metric),
  );
}
