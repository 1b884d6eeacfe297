import { expect, it } from "vitest";
import { createLocks, type Store } from "../../../packages/sdk/core/index.ts";
import { type CronRunOptions, createCron } from "../../../packages/sdk/cron/index.ts";
import { throwing } from "../client-helpers.ts";
import { DAILY, goTo, MONTHLY, setUp, useCalendar, WITHOUT_ONCE_PER } from "./billing.ts";

// A refused start whose process died is ignored. These runs look like one, but their functions were called.

const MARCH = "2031-03-01T02:00:00.000Z";
const fail = throwing("the provider is down");

useCalendar();

/** Starts a run whose process dies inside the function. */
async function crash(store: Store, time: string, options: CronRunOptions): Promise<void> {
  goTo(time);
  await new Promise<void>((resolve) => {
    let isDead = false;
    const run: Store["run"] = (...args) => (isDead ? new Promise(() => resolve()) : store.run(...args));
    void createCron({ store: { ...store, run } }).run({ ...options, lockAtMostForMs: 60_000 }, () => {
      isDead = true;
    });
  });
  await createLocks({ store }).forceRelease("cron:billing");
}

it("counts a month's second run if it crashed before the job had oncePer", async () => {
  const { store, deliver } = setUp();
  await deliver(MARCH, WITHOUT_ONCE_PER, fail);
  await crash(store, "2031-03-01T04:00Z", { ...WITHOUT_ONCE_PER, schedule: "0 4 1 * *" });
  await expect(deliver("2031-03-01T09:00Z", MONTHLY)).rejects.toThrow("several unfinished runs");
});

it("resumes a crashed run that an operator started in an unclear month", async () => {
  const { store, deliver } = setUp();
  await deliver(MARCH, { job: "billing", occurrence: "msg_1" });
  await crash(store, "2031-03-01T04:00Z", { ...MONTHLY, occurrence: MARCH, force: true });
  expect(await deliver("2031-03-01T09:00Z", MONTHLY)).toMatchObject({
    outcome: "ran",
    occurrence: MARCH,
    attempt: 2,
  });
});

it("counts a month's second run if it stopped at its time limit while the job was daily", async () => {
  const { cron, deliver } = setUp();
  await deliver(MARCH, DAILY, fail);
  const limited = { ...DAILY, lockAtMostForMs: 1000, graceMs: 0 };
  await deliver("2031-03-02T02:00Z", limited, () => new Promise(() => {}));
  expect(await cron.history("billing")).toMatchObject([{ state: "abandoned" }, { state: "failed" }]);
  await expect(deliver("2031-03-02T09:00Z", MONTHLY)).rejects.toThrow("several unfinished runs");
});
