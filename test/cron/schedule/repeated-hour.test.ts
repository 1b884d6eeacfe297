import { expect, it, vi } from "vitest";
import { createCron } from "../../../packages/sdk/cron/index.ts";
import { memoryStore } from "../../../packages/sdk/stores/memory/index.ts";

const NEW_YORK = ["America/New_York", "2025-11-02T01:30:00-04:00", "2025-11-02T01:30:00-05:00"] as const;
const LORD_HOWE = ["Australia/Lord_Howe", "2025-04-06T01:30:00+11:00", "2025-04-06T01:30:00+10:30"] as const;

it.each([
  [{ schedule: "30 1 * * *" }, NEW_YORK, 1],
  [{ schedule: "30 1 * * *", oncePer: "day" }, NEW_YORK, 1],
  [{ firedBy: "30 1 * * *" }, NEW_YORK, 1],
  [{ schedule: "30 1 * * *" }, LORD_HOWE, 1],
  [{ schedule: "30 * * * *" }, NEW_YORK, 2],
] as const)(
  "with %j, explicit times in the repeated hour (%j) make %i run(s)",
  async (options, [timeZone, ...times], runs) => {
    const [cron, work] = [createCron({ store: memoryStore() }), vi.fn()];
    for (const occurrence of times) await cron.run({ job: "report", timeZone, occurrence, ...options }, work);
    expect(work).toHaveBeenCalledTimes(runs);
  },
);
