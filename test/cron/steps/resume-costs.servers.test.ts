import { expect, it } from "vitest";
import { type CronRunOptions, type Run, step } from "../../../packages/sdk/cron/index.ts";
import { onRealEngine } from "../../support/fixture.ts";
import { distantPastTime } from "../../support/timing-tolerance.ts";
import { cronClient } from "../client-helpers.ts";
import { range } from "./resume-helpers.ts";
import { decline } from "./step-helpers.ts";

/** P13's limit for a script that handles a batch. */
const MAX_COMMANDS_PER_SCRIPT = 1200;

onRealEngine("resuming finished steps", (f) => {
  async function countCommands(): Promise<number> {
    const stats = String(await f.gateway.command("INFO", "commandstats"));
    return [...stats.matchAll(/:calls=(\d+)/g)].reduce((sum, [, calls]) => sum + Number(calls), 0);
  }

  /** Measures a retry that replays every step in reverse order, and succeeds. */
  async function measureResume(stepCount: number, jobOptions: Partial<CronRunOptions>) {
    const [{ cron, network }, options] = [cronClient(f), { job: f.name(), ...jobOptions }];
    const charge = (run: Run, id: number, fn: () => unknown) => step(run, `charge:${id}`, fn);
    const failure = cron.run({ ...options, force: false }, (run) =>
      Promise.all(range(stepCount).map((id) => charge(run, id, () => id))).then(decline),
    );
    await expect(failure).rejects.toThrow("declined");
    network.clear();
    const commandsBefore = await countCommands();
    f.gateway.faults.inject({
      action: "stop-script",
      afterCalls: MAX_COMMANDS_PER_SCRIPT,
      times: Number.POSITIVE_INFINITY,
    });
    await cron.run(options, async (run) => {
      for (const id of range(stepCount).toReversed()) expect(await charge(run, id, decline)).toBe(id);
    });
    f.gateway.faults.clear();
    return { requests: network.requests.length, commands: (await countCommands()) - commandsBefore };
  }

  const due = distantPastTime();
  const daily = { schedule: `0 ${due.getUTCHours()} * * *`, timeZone: "UTC", occurrence: due };

  it.each([
    { stepCount: 200, options: { occurrence: "1" }, requests: 6, commands: 300 },
    { stepCount: 200, options: { ...daily, oncePer: "day" as const }, requests: 7, commands: 300 },
    { stepCount: 2000, options: { occurrence: "1", force: true }, requests: 13, commands: 2100 },
  ])(
    "takes at most $requests requests and $commands commands for $stepCount",
    async ({ stepCount, options, requests, commands }) => {
      await measureResume(1, options);
      const usage = await measureResume(stepCount, options);
      expect(usage.requests).toBeLessThanOrEqual(requests);
      expect(usage.commands).toBeLessThanOrEqual(commands);
    },
  );
});
