import { describe, expect, it } from "vitest";
import { type Simulation, startSimulation } from "../../../packages/dev/testing/simulation/index.ts";
import { createGuard, restStore } from "../../../packages/sdk/core/index.ts";
import { connect, LockClients, MUTEX, runUntilSettled } from "./lock-clients.ts";

/** Repeats an operation, stopping its first script after 0, 1, 2, … commands, until the script completes. */
async function atEveryPoint(
  work: (simulation: Simulation, cast: LockClients, stop: () => void) => Promise<void>,
): Promise<number> {
  const simulation = await startSimulation({ seed: 1, faults: [], faultsMs: 0 });
  for (let after = 0; ; after++) {
    const cast = new LockClients(simulation, MUTEX, `stopped-after-${after}-`, true);
    const planned: { readonly stopped: boolean | undefined }[] = [];
    const done = work(simulation, cast, () => {
      const fits = (command: readonly string[]) => command.some((part) => part.includes(cast.name));
      planned.push(simulation.server.stopNext(after, fits));
    });
    await runUntilSettled(simulation, done);
    for (const key of simulation.server.command("KEYS", `*${cast.name}*`) as string[])
      expect(simulation.server.command("PTTL", key), `${key} after ${after}`).not.toBe(-1);
    if (!planned.some(({ stopped }) => stopped)) return after;
  }
}

describe("P13 a latch or guard script interrupted at any command", () => {
  it("countDown decrements the latch exactly once, and waiters resume at zero", async () => {
    const points = await atEveryPoint(async (_, cast, stop) => {
      const latch = (who = cast.other()) => who.latch(cast.name, { count: 2, keepMs: 3_600_000 });
      const waiting = latch().wait({ waitMs: 60_000 });
      stop();
      await latch().countDown();
      expect(await latch().remaining()).toBe(1);
      stop();
      await latch().countDown();
      await waiting;
      expect(await latch().remaining()).toBe(0);
    });
    expect(points).toBeGreaterThan(2);
  });

  it("a successful guard.set stores its value, and a later write with a lower fencing token is stale", async () => {
    const points = await atEveryPoint(async (_, cast, stop) => {
      const guard = () => {
        const { url, fetch, clock } = cast.client();
        return createGuard({ store: restStore({ url, token: "token", fetch, clock }), clock });
      };
      await guard().set(cast.name, "old", { fence: 7, ttlMs: 60_000 });
      stop();
      await guard().set(cast.name, "new", { fence: 9, ttlMs: 60_000 });
      expect(await guard().set(cast.name, "late", { fence: 8 })).toMatchObject({
        outcome: "stale",
        fence: 9,
      });
      expect(await guard().get(cast.name, { fence: 9 })).toMatchObject({ value: "new" });
    });
    expect(points).toBeGreaterThan(2);
  });
});

describe("P13 no script runs more than 60 commands", () => {
  it.each([
    ["when a writer releases a lock with 100 readers waiting", 100, 0],
    ["when forceRelease removes 300 holders", 0, 300],
  ])("%s", async (_, waiting, holding) => {
    const simulation = await startSimulation({ seed: 1, faults: [], faultsMs: 0 });
    const cast = new LockClients(simulation, MUTEX, "many", true);
    const work = async () => {
      const locks = connect(cast.client(), true);
      const lock = locks.readWrite("many");
      const long = { ttlMs: 600_000, waitMs: 600_000 };
      const holders = [];
      for (let i = 0; i < holding; i++) holders.push(await lock.read.acquire(long));
      const writer = holding === 0 ? await lock.write.acquire(long) : undefined;
      const readers = Array.from({ length: waiting }, () =>
        cast.other().readWrite("many").read.acquire(long),
      );
      while ((await locks.inspect("many")).waiting < waiting) await cast.pause(10);
      const stop = simulation.server.stopNext(60, (command) =>
        command.some((part) => part.includes("{many}")),
      );
      if (writer) await writer.release();
      else expect(await locks.forceRelease("many")).toBe(true);
      expect(stop.stopped).toBe(false);
      // Subsequent scripts grant the lock to the remaining waiters.
      for (const lease of await Promise.all(readers)) expect(lease.remainingMs()).toBeGreaterThan(0);
      if (holding > 0) expect(await locks.inspect("many")).toMatchObject({ used: 0, held: false });
    };
    await runUntilSettled(simulation, work());
  });
});
