import { setTimeout as sleep } from "node:timers/promises";
import { afterAll, expect, it } from "vitest";
import { gate } from "../event-order.ts";
import { onAttemptFailure } from "../retry-isolation.ts";

// `test/tooling/test-retries.test.ts` runs these tests individually with one retry.

const testsEnded = gate();
afterAll(async () => {
  testsEnded.open();
  await sleep(0);
});
const rejectLater = () => void testsEnded.opened.then(() => Promise.reject(new Error("late rejection")));

let cleanups = 0;
it("fails once and leaves work behind", ({ task }) => {
  if (task.result?.retryCount) return expect(cleanups).toBe(1);
  onAttemptFailure(() => cleanups++);
  rejectLater();
  void testsEnded.opened.then(() =>
    process.nextTick(() => {
      throw new Error("late exception");
    }),
  );
  expect.unreachable();
});

it("passes and leaves work behind", rejectLater);

it("ignores a rejection", () => void Promise.reject(new Error("early rejection")));
