import { expect, it } from "vitest";
import { startSimulation } from "../../../packages/dev/testing/simulation/index.ts";
import { sleep } from "../../../packages/sdk/core/clock.ts";
import { connect, runUntilSettled } from "../../lua/interrupted/lock-clients.ts";

it("latch.wait() without notifications polls one last time before it times out", async () => {
  const simulation = await startSimulation({ seed: 1, faults: [], faultsMs: 0 });
  const [waiter, counter] = [simulation.addClient("waiter"), simulation.addClient("counter")];
  // With a count this high, the next regular poll would come after the wait times out.
  const options = { count: 100, keepMs: 3_600_000 };
  const waiting = connect(waiter, false).latch("ready", options).wait({ waitMs: 1000 });
  const opening = sleep(counter.clock, 400).then(() =>
    connect(counter, false).latch("ready", options).countDown(100),
  );
  expect(await runUntilSettled(simulation, Promise.all([waiting, opening]))).toEqual([undefined, 0]);
});
