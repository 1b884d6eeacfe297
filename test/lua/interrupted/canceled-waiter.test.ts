import { expect, it } from "vitest";
import { type Simulation, startSimulation } from "../../../packages/dev/testing/simulation/index.ts";
import { LockClients, MUTEX, runUntilSettled } from "./lock-clients.ts";

const QUEUE = "holdfast:{n}:queue";
/** Enough for a few round trips, and far less than a claim window. */
const PROMPT_MS = 500;

it("P13 a canceled waiter doesn't delay other waiters if an interrupted script left its queue entry behind", async () => {
  const simulation = await startSimulation({ seed: 1, faults: [], faultsMs: 0 });
  const cast = new LockClients(simulation, MUTEX, "n", true);

  async function play(): Promise<number> {
    await cast.acquire();
    cast.queue();
    await cast.pause(PROMPT_MS);
    const leaving = new AbortController();
    cast.acquire(1, { signal: leaving.signal }).catch(() => {});
    await cast.pause(PROMPT_MS);
    const [entry = "", ticket = ""] = readQueue(simulation);
    cast.queue();
    await cast.pause(PROMPT_MS);
    leaving.abort();
    await cast.pause(PROMPT_MS);
    expect(readQueue(simulation)).not.toContain(entry);
    // Recreate the state left by a script that stops right after saving the record.
    simulation.server.command("ZADD", QUEUE, ticket, entry);

    const releasedAtMs = simulation.time.nowMs;
    await cast.end();
    return simulation.time.nowMs - releasedAtMs;
  }

  expect(await runUntilSettled(simulation, play())).toBeLessThan(PROMPT_MS);
  expect(cast.violations).toEqual([]);
});

/** The entries behind the first waiter, each followed by its ticket. */
function readQueue({ server }: Simulation): string[] {
  return server.command("ZRANGE", QUEUE, "0", "-1", "WITHSCORES") as string[];
}
