import { expect, it } from "vitest";
import { startSimulation } from "../../../packages/dev/testing/simulation/index.ts";
import { LockClients, MUTEX, runUntilSettled } from "./lock-clients.ts";

it("P13 the queue key still gets a TTL after a script is interrupted while skipping a waiter", async () => {
  const simulation = await startSimulation({ seed: 1, faults: [], faultsMs: 0 });
  const { command } = simulation.server;
  const cast = new LockClients(simulation, MUTEX, "n", true);
  const queue = "holdfast:{n}:queue";
  async function join(signal?: AbortSignal): Promise<void> {
    cast.acquire(1, signal && { signal }).catch(() => {});
    await cast.pause(2000);
  }

  async function play(): Promise<void> {
    await cast.acquire(1, { ttlMs: 60_000 });
    await join();
    const leaving = new AbortController();
    await join(leaving.signal);
    // Recreate the stopped script's state: the score is negative, but the record still counts the waiter.
    const [entry = "", ticket] = command("ZRANGE", queue, "0", "0", "WITHSCORES") as string[];
    command("ZADD", queue, `-${ticket}`, entry);
    leaving.abort();
    await cast.pause(500);
    expect(command("EXISTS", queue)).toBe(0);
    await join();
  }

  await runUntilSettled(simulation, play());
  expect(command("PTTL", queue)).toBeGreaterThan(0);
});
