import { expect, it } from "vitest";
import { manualClock } from "../../../packages/dev/testing/index.ts";
import { createCron } from "../../../packages/sdk/cron/index.ts";
import { memoryStore } from "../../../packages/sdk/stores/memory/index.ts";
import { startRun, throwing } from "../../cron/client-helpers.ts";
import { objectStore, START_MS } from "./support/object-helpers.ts";
import { withRuntime } from "./support/workerd-process.ts";

const runtime = withRuntime();

it.each([
  ["a Durable Object", () => objectStore(runtime, { now: () => START_MS })],
  ["the memory store", () => memoryStore({ clock: manualClock() })],
])(
  "%s records each run's own outcome if occurrences start in the same millisecond",
  async (_, createStore) => {
    const cron = createCron({ store: createStore(), namespace: crypto.randomUUID() });
    const report = { job: "report", overlap: "allow" } as const;
    const readStates = async () =>
      (await cron.history("report")).map(({ occurrence, state }) => `${occurrence} ${state}`);

    const first = await startRun(cron, { ...report, occurrence: "a" });
    const second = await startRun(cron, { ...report, occurrence: "b" });
    await expect(cron.run({ ...report, occurrence: "c" }, throwing("down"))).rejects.toThrow("down");
    expect(await readStates()).toEqual(["c failed", "b running", "a running"]);
    second.end();
    await second.outcome;
    expect(await readStates()).toEqual(["c failed", "b succeeded", "a running"]);
    first.end();
    await first.outcome;
    expect(await readStates()).toEqual(["c failed", "b succeeded", "a succeeded"]);

    const runs = await cron.history("report");
    expect(new Set(runs.map(({ fence }) => fence)).size).toBe(1);
    expect(new Set(runs.map(({ id }) => id)).size).toBe(3);
  },
);
