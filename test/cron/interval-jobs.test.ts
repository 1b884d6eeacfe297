import { expect, it, vi } from "vitest";
import { HOUR_MS } from "../../packages/sdk/runs/limits-and-validation.ts";
import { onEveryEngine } from "../support/fixture.ts";
import { cronClient } from "./client-helpers.ts";

onEveryEngine("an interval job with lockAtLeastForMs and no schedule", (f) => {
  it.each([45_000, 5 * HOUR_MS])("runs once per %i ms interval when two processes trigger it", async (ms) => {
    const [options, work] = [{ job: f.name(), lockAtLeastForMs: ms }, vi.fn()];
    const processes = [cronClient(f).cron, cronClient(f).cron];
    const tick = () => Promise.all(processes.map((cron) => cron.run(options, work)));
    const outcomes = [...(await tick()), ...(await tick())].map(({ outcome }) => outcome);
    expect(outcomes.sort()).toEqual(["ran", "skipped", "skipped", "skipped"]);
    expect(work).toHaveBeenCalledOnce();
  });

  it("runs again after lockAtLeastForMs and records both runs in its history", async () => {
    const [options, { cron }] = [{ job: f.name(), lockAtLeastForMs: 300 }, cronClient(f)];
    const first = await cron.run(options, () => {});
    await new Promise((resolve) => setTimeout(resolve, options.lockAtLeastForMs + 10));
    const second = await cron.run(options, () => {});
    expect(await cron.history(options.job)).toMatchObject([
      { occurrence: second.occurrence, state: "succeeded" },
      { occurrence: first.occurrence, state: "succeeded" },
    ]);
  });
});
