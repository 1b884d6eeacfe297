import { describe, expect, it } from "vitest";
import { type Simulation, startSimulation } from "../../../packages/dev/testing/simulation/index.ts";
import type { Lease } from "../../../packages/sdk/core/index.ts";
import { connect, LockClients, runUntilSettled, TTL_MS } from "./lock-clients.ts";
import { SCENARIOS, type Scenario } from "./scenarios.ts";

/** The command limit per script, regardless of the number of waiters or holders. */
const MOST_COMMANDS = 60;

describe.each(["woken", "polling"])("P13 an interrupted lock script (waiters are %s)", (way) => {
  it.each(Object.entries(SCENARIOS))(
    "%s: the lock stays consistent wherever the script is interrupted",
    async (_, scene) => {
      const simulation = await startSimulation({ seed: 1, faults: [], faultsMs: 0 });
      const wrongs: string[] = [];
      let points = 0;
      for (const goesOn of [true, false])
        for (let after = 0, stopped = true; stopped; after++) {
          const cast = new LockClients(
            simulation,
            scene.kind,
            `n${goesOn ? "" : "-dead"}-${after}`,
            way === "woken",
          );
          stopped = await play(simulation, cast, scene, after, goesOn);
          const where = `after ${after} commands, its client ${goesOn ? "goes on" : "is dead"}`;
          wrongs.push(...cast.violations.map((wrong) => `${where}: ${wrong}`));
          expect(after).toBeLessThanOrEqual(MOST_COMMANDS);
          points += Number(stopped);
        }
      expect(wrongs).toEqual([]);
      // At least two stop points (before reading and before writing the record), each with a live and a dead client.
      expect(points).toBeGreaterThanOrEqual(4);
    },
  );
});

/**
 * Runs a scenario, stops its script after `after` commands, and checks the result. Returns whether the script was
 * stopped.
 */
async function play(
  simulation: Simulation,
  cast: LockClients,
  scene: Scenario,
  after: number,
  goesOn: boolean,
): Promise<boolean> {
  const played = async () => {
    const actor = cast.client();
    const locks = connect(actor, cast.woken);
    const lease = await scene.before(cast, locks);
    const key = `{${cast.name}}`;
    const stop = simulation.server.stopNext(
      after,
      (command) => command.some((part) => part.includes(key)) && (scene.isTargetCommand?.(command) ?? true),
    );
    const act = scene.act(cast, locks, lease as Lease).catch(() => {});
    while (stop.stopped === undefined) await cast.pause(1);
    if (stop.stopped && !goesOn) {
      actor.machine.kill();
      if (lease) cast.forget(lease);
    } else await act;
    await cast.end();
    await expectWhole(simulation, cast);
    await cast.end();
    return stop.stopped;
  };
  return runUntilSettled(simulation, played());
}

/** Checks that exactly the full capacity is available once dead clients' leases expire. */
async function expectWhole({ time, server }: Simulation, cast: LockClients): Promise<void> {
  const { kind, name, violations: wrongs } = cast;
  const watcher = cast.other();
  const { lastFence } = await watcher.inspect(name);
  const startedMs = time.nowMs;
  const whole = await cast.acquire(kind.capacity).catch(() => undefined);
  if (!whole) return void wrongs.push("all of it cannot be had any more");
  const waitedMs = time.nowMs - startedMs;
  if (waitedMs > 2 * TTL_MS) wrongs.push(`all of it could be had after ${Math.round(waitedMs)} ms only`);
  if (whole.fence <= lastFence) wrongs.push(`fence ${whole.fence} came after ${lastFence}`);
  if (await kind.getLock(watcher, name, 1).tryAcquire()) wrongs.push("more can be had than there is");
  const { used, waiting } = await watcher.inspect(name);
  if (used !== kind.capacity || waiting !== 0) wrongs.push(`it is shown as ${used} used, ${waiting} waiting`);
  for (const key of server.command("KEYS", `*{${name}}*`) as string[])
    if (server.command("PTTL", key) === -1) wrongs.push(`${key} has no lifetime`);
}
