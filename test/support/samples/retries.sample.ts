import { setTimeout as sleep } from "node:timers/promises";
import { afterAll, expect, it } from "vitest";
import { gate } from "../event-order.ts";
import { onAttemptFailure } from "../isolate-failed-test-attempts.ts";

// `test/tooling/test-retries.test.ts` runs these tests individually with one retry.

const testsEndedGate = gate();
afterAll(async () => {
  testsEndedGate.open();
  await sleep(0);
});
const rejectLater = () => void testsEndedGate.opened.then(() => Promise.reject(new Error("late rejection")));

let cleanupCount = 0;
it("fails once and leaves work behind", ({ task }) => {
  if (task.result?.retryCount) return expect(cleanupCount).toBe(1);
  onAttemptFailure(() => cleanupCount++);
  rejectLater();
  void testsEndedGate.opened.then(() =>
    process.nextTick(() => {
      throw new Error("late exception");
    }),
  );
  expect.unreachable();
});

it("passes and leaves work behind", rejectLater);

it("ignores a rejection", () => void Promise.reject(new Error("early rejection")));
