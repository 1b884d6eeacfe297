import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { createCron } from "../../packages/sdk/cron/index.ts";
import { DAY_MS, HOUR_MS } from "../../packages/sdk/runs/limits-and-validation.ts";
import { nextMinute, sleepUntil } from "../cron/schedule/virtual-time-helpers.ts";
import { onEveryEngine } from "../support/fixture.ts";
import { compileSample, useNewNamespace } from "./recipe-helpers.ts";

const sample = await compileSample("examples/recipes/src/cron/local-date.ts", { "// Send": "send(); //" });
const isMidnightInBerlin = (time: Date) =>
  time.getUTCHours() >= 22 &&
  time.getUTCMinutes() === 0 &&
  time.toLocaleTimeString("sv-SE", { timeZone: "Europe/Berlin" }).startsWith("00:");

onEveryEngine("the cron guide's job that's identified by the local date", (f) => {
  const send = vi.fn();
  let midnight: number;

  useNewNamespace(f);
  beforeEach(() => {
    midnight = nextMinute(Date.now(), isMidnightInBerlin);
  });
  afterEach(() => void send.mockReset());

  async function fire(day: number, hour: number): Promise<string> {
    await sleepUntil(midnight + day * DAY_MS + hour * HOUR_MS);
    return (await (await sample({ send })).sendDigest(`0 ${hour} * * *`)).outcome;
  }

  // Midnight in Berlin is still the previous day in UTC.
  it.each([0, 4])("runs once a day if its schedule moves from %i:00 to 06:00", async (hour) => {
    expect([await fire(0, hour), await fire(0, 6), await fire(1, 6)]).toEqual(["ran", "skipped", "ran"]);
    expect(send).toHaveBeenCalledTimes(2);
    expect((await createCron().status()).jobs).toMatchObject([{ schedule: "0 6 * * *", state: "succeeded" }]);
  });

  it("runs once per schedule instead if the call passes firedBy", async () => {
    const job = { job: "digest", occurrence: "2026-11-21" };
    for (const firedBy of ["0 2 * * *", "0 6 * * *"]) await createCron().run({ ...job, firedBy }, send);
    expect(send).toHaveBeenCalledTimes(2);
  });
});
