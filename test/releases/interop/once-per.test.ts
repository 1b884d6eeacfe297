import { expect, it, vi } from "vitest";
import { DAY_MS, HOUR_MS } from "../../../packages/sdk/runs/limits-and-validation.ts";
import { throwing } from "../../cron/client-helpers.ts";
import {
  createStoreForVersion,
  forEachVersionPair,
  type PackageVersion,
} from "../../support/mixed-versions.ts";
import { createBilling } from "../billing-job.ts";

/** Day 1 is five days ago. */
const timeOn = (day: number, hour: number) =>
  new Date((Math.floor(Date.now() / DAY_MS) - 6 + day) * DAY_MS + hour * HOUR_MS).toISOString();

const deliveryAt = (job: string, day: number, hour: number) =>
  ({
    job,
    schedule: `0 ${hour} * * *`,
    timeZone: "UTC",
    oncePer: "day",
    occurrence: timeOn(day, hour),
    overlap: "queue",
    whenRunning: "wait",
    throwOnFailure: false,
  }) as const;

forEachVersionPair(
  "a oncePer job that another Holdfast version runs on another schedule",
  (f, { first, second }) => {
    const cronOf = (version: PackageVersion) =>
      version.cron.createCron({ store: createStoreForVersion(version, f) });

    it("skips a finished day, and resumes a failed one at its failed step", async () => {
      const [job, work] = [f.name(), vi.fn()];
      await cronOf(first).run(deliveryAt(job, 1, 2), work);
      expect(await cronOf(second).run(deliveryAt(job, 1, 6), work)).toMatchObject({ why: "succeeded" });
      const { occurrence } = await cronOf(first).run(
        deliveryAt(job, 2, 2),
        createBilling(first.cron.step, throwing("declined")).job,
      );
      const resumed = createBilling(second.cron.step);
      expect(await cronOf(second).run(deliveryAt(job, 2, 6), resumed.job)).toMatchObject({
        outcome: "ran",
        occurrence,
      });
      expect(resumed.calls.map(({ name }) => name)).toEqual(["charge:bob", "receipts"]);
    });

    it("runs each day once if their deliveries race", async () => {
      const [job, work] = [f.name(), vi.fn()];
      for (let day = 1; day <= 4; day++) {
        await Promise.all([
          cronOf(first).run(deliveryAt(job, day, 2), work),
          cronOf(second).run(deliveryAt(job, day, 6), work),
        ]);
        expect(work).toHaveBeenCalledTimes(day);
      }
    });

    it("keeps its periods, and refuses a call that omits the oncePer that the other version stored", async () => {
      const [job, work, cron] = [f.name(), vi.fn(), cronOf(second)];
      const { occurrence } = await cronOf(first).run(deliveryAt(job, 1, 2), throwing("declined"));
      await cron.run(deliveryAt(job, 2, 6), () => {});
      await cronOf(first).run(deliveryAt(job, 3, 6), () => {});
      await expect(cron.run({ job, occurrence: timeOn(3, 9) }, work)).rejects.toThrow("it has oncePer");
      expect(work).not.toHaveBeenCalled();
      const [missed] = await cron.missed(job, { schedule: "0 6 * * *", since: new Date(occurrence) });
      expect(missed).toMatchObject({ occurrence, state: "failed" });
    });
  },
);
