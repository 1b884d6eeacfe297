import { expect, it, vi } from "vitest";
import { startRun } from "../client-helpers.ts";
import { MONTHLY, setUp, useCalendar, WITHOUT_ONCE_PER } from "./billing.ts";

const MARCH = "2031-03-01T02:00:00.000Z";
const force = (occurrence: string) => ({ ...MONTHLY, occurrence, force: true });
const rejection = (occurrence: string) => ({
  code: "invalid-argument",
  message: expect.stringContaining(`has no occurrence "${occurrence}"`),
});

useCalendar();

it.each([
  ["has run", "2031-03-10T00:00Z"],
  ["hasn't run", "2031-04-10T00:00Z"],
])("force rejects an unrecorded ID if the current period %s", async (_, time) => {
  const [{ deliver }, work] = [setUp(), vi.fn()];
  await deliver(MARCH, MONTHLY);
  await expect(deliver(time, force("august"), work)).rejects.toMatchObject(rejection("august"));
  expect(work).not.toHaveBeenCalled();
  expect(await deliver(time, force(MARCH), work)).toMatchObject({ outcome: "ran" });
});

it("force rejects an ID that's in the history only as a skipped delivery", async () => {
  const { cron, deliver } = setUp();
  await deliver("2031-02-01T02:00Z", MONTHLY);
  const run = await startRun(cron, { ...MONTHLY, occurrence: "2031-02-01T02:00:00Z", force: true });
  expect(await deliver(MARCH, { job: "billing", occurrence: "august" })).toMatchObject({ why: "overlap" });
  run.end();
  await run.outcome;
  await expect(deliver(MARCH, force("august"))).rejects.toMatchObject(rejection("august"));
});

it.each([
  ["is in the history", 1],
  ["has left the history", 210],
])("force reruns a recorded ID that %s", async (_, laterDeliveries) => {
  const { deliver } = setUp();
  await deliver(MARCH, { ...WITHOUT_ONCE_PER, occurrence: "msg_1" });
  for (let i = 0; i < laterDeliveries; i++) await deliver("2031-04-01T02:00Z", MONTHLY);
  expect(await deliver("2031-04-02T00:00Z", force("msg_1"))).toMatchObject({
    outcome: "ran",
    occurrence: "msg_1",
  });
});
