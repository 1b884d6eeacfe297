import { expect, it, vi } from "vitest";
import { HOUR_MS, MINUTE_MS } from "../../../packages/sdk/runs/limits-and-validation.ts";
import { onEveryEngine } from "../../support/fixture.ts";
import { cronClient, startRun, throwing } from "../client-helpers.ts";
import { sleepUntil } from "./virtual-time-helpers.ts";

const schedule = "0 * * * *";

onEveryEngine("cron.status, cron.missed, and onMissed", (f) => {
  async function goToNextHour(): Promise<number> {
    const at = Math.ceil(Date.now() / HOUR_MS) * HOUR_MS;
    await sleepUntil(at);
    return at;
  }

  async function readReports(job: string, since: number) {
    const { cron } = cronClient(f);
    const [status] = (await cron.status({ prefix: job })).jobs;
    const missed = await cron.missed(job, { schedule, since: new Date(since) });
    const times = missed.map(({ scheduledAt }) => scheduledAt);
    return { state: status?.state, overdueSince: status?.overdueSince, missed: times };
  }

  it.each([1, 20])(
    "all report an occurrence as missed if its %i deliveries were skipped because of an overlap",
    async (deliveries) => {
      const { cron } = cronClient(f);
      const onMissed = vi.fn();
      const options = {
        job: f.name(),
        schedule,
        timeZone: "UTC",
        onMissed,
        lockAtMostForMs: 2 * HOUR_MS,
        ttlMs: HOUR_MS,
      };
      const first = await goToNextHour();
      const skipped = new Date(first + HOUR_MS);
      const long = await startRun(cron, options);
      await sleepUntil(skipped.getTime());
      for (let i = 0; i < deliveries; i++) await cron.run(options, () => {});
      await sleepUntil(first + 70 * MINUTE_MS);
      long.end();
      await long.outcome;
      const expected = { state: "missed", overdueSince: skipped, missed: [skipped] };
      expect(await readReports(options.job, first)).toEqual(expected);

      await goToNextHour();
      await cron.run(options, () => {});
      await expect.poll(() => onMissed.mock.calls).toMatchObject([[[{ scheduledAt: skipped }]]]);
    },
  );

  it.each([
    ["failed", throwing("down")],
    ["abandoned", () => new Promise<void>(() => {})],
  ])(
    "cron.missed and onMissed both report a run in state %s, even if the next occurrence runs on time",
    async (state, work) => {
      const { cron } = cronClient(f);
      const onMissed = vi.fn();
      const options = {
        job: f.name(),
        schedule,
        timeZone: "UTC",
        onMissed,
        lockAtMostForMs: MINUTE_MS,
        throwOnFailure: false,
      };
      const first = await goToNextHour();
      await cron.run(options, work);
      await sleepUntil(first + HOUR_MS);
      await cron.run(options, () => {});
      const missed = await cron.missed(options.job, { schedule, since: new Date(first) });
      expect(missed).toMatchObject([{ scheduledAt: new Date(first), state }]);
      await expect.poll(() => onMissed.mock.calls).toEqual([[missed]]);
    },
  );

  it("cron.status and cron.missed report an occurrence as missed if only an old message's duplicate arrived", async () => {
    const { cron } = cronClient(f);
    const options = { job: f.name(), schedule, occurrence: "message-1" };
    const first = await goToNextHour();
    await cron.run(options, () => {});
    await sleepUntil(first + 65 * MINUTE_MS);
    await cron.run(options, () => {});
    const second = new Date(first + HOUR_MS);
    const expected = { state: "missed", overdueSince: second, missed: [second] };
    expect(await readReports(options.job, first)).toEqual(expected);
  });
});
