import { expect, it } from "vitest";
import { type RetrySchedule, retryDelayMs } from "./retry-schedule.ts";

const SPREAD = { tries: 9, overMs: 10_000 };
const SCHEDULE: RetrySchedule = {
  retries: 3,
  minDelayMs: 50,
  maxDelayMs: 1000,
  deadlineMs: 30_500,
  lastTryMs: 500,
  firstTryMs: 5000,
  maxTryMs: 5000,
  spread: SPREAD,
};

it("sends the last try exactly at the end of the spread, whenever the previous try was sent", () => {
  const lastTryTimes = new Set<number>();
  // In floating point, `8344 * (10_000 / 8344)` is slightly more than 10,000.
  for (let sentAtMs = 0; sentAtMs <= SPREAD.overMs - SCHEDULE.maxDelayMs; sentAtMs++) {
    const failedTry = {
      attempt: SPREAD.tries - 1,
      sentAtMs,
      failedAtMs: sentAtMs,
      callerWaitLimitMs: 30_000,
      retryAfterMs: 0,
    };
    lastTryTimes.add(sentAtMs + (retryDelayMs(SCHEDULE, failedTry, 0) ?? Number.NaN));
  }
  expect([...lastTryTimes]).toEqual([SPREAD.overMs]);
});
