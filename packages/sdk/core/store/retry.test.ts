import { expect, it } from "vitest";
import { manualClock } from "../../../dev/testing/index.ts";
import { type TryOutcome, withRetries } from "./retry.ts";

// test/properties/retries.test.ts checks pauses and time limits for any policy.

const POLICY = { retries: 3, minDelayMs: 50, maxDelayMs: 1000 };
const cause = new Error("connection reset");
const LOST: TryOutcome<string> = { retry: "network", text: "the connection failed", cause };

it("gives each try twice the time of the one before, up to the store's timeout, and reports the cause", async () => {
  const clock = manualClock();
  const limits: number[] = [];
  const failing = withRetries(clock, POLICY, 1500, { attemptMs: 500 }, async (limitMs) => {
    limits.push(limitMs);
    return LOST;
  });
  const failed = expect(failing).rejects.toMatchObject({ code: "unavailable", cause });
  await clock.advance(1000);
  await failed;
  expect(limits).toEqual([500, 1000, 1500, 1500]);
});

it("makes up for a Worker's computation, even if its clock gains little with each try", async () => {
  const clock = manualClock();
  let behindMs = 20_000;
  const answer = withRetries(clock, POLICY, 400, { patienceMs: 0 }, async (limitMs) => {
    behindMs -= limitMs + 400;
    return behindMs > 0 ? { retry: "timeout", clockJumpMs: 400 } : { answer: "yes" };
  });
  await Promise.all([expect(answer).resolves.toBe("yes"), clock.advance(5000)]);
});

it.each([
  [[3000, 50, 50], "yes"],
  [[3000, 5], "unavailable"],
])(
  "a try does not count if a Worker's clock jumps after it, even a little: %j",
  async (jumpsMs, expected) => {
    const clock = manualClock();
    const left = [...jumpsMs];
    const answer = withRetries(clock, { ...POLICY, retries: 0 }, 400, {}, async () => {
      const clockJumpMs = left.shift();
      return clockJumpMs === undefined ? { answer: "yes" } : { retry: "timeout", clockJumpMs };
    }).catch((error) => error.code);
    await Promise.all([expect(answer).resolves.toBe(expected), clock.advance(5000)]);
  },
);

it("retries a busy server for as long as the caller waits, also with minDelayMs: 0", async () => {
  const clock = manualClock();
  const until = (ms: number) => async () =>
    clock.now() < ms ? { retry: "busy" as const } : { answer: "yes" };
  const policy = { ...POLICY, minDelayMs: 0 };
  const answer = withRetries(clock, policy, 1, { patienceMs: 100_000, budgetMs: 100_000 }, until(90_000));
  await Promise.all([expect(answer).resolves.toBe("yes"), clock.advance(100_000)]);
});

it("ends with the signal's reason when that aborts during a pause", async () => {
  const clock = manualClock();
  const caller = new AbortController();
  const retrying = withRetries(clock, POLICY, 5000, { signal: caller.signal }, async () => LOST);
  const ended = expect(retrying).rejects.toBe("enough");
  await clock.advance(10);
  caller.abort("enough");
  await ended;
  expect(clock.pendingTimers).toBe(0);
});

it("spreads the retries of many clients over the second half of each pause", async () => {
  const clock = manualClock();
  const firstPauses: number[] = [];
  const onRetry = ({ delayMs }: { delayMs: number }) => void firstPauses.push(delayMs);
  const policy = { retries: 1, minDelayMs: 1000, maxDelayMs: 1000 };
  const clients = Array.from({ length: 200 }, () =>
    withRetries(clock, policy, 5000, { onRetry }, async () => LOST).catch(() => {}),
  );
  await Promise.all([...clients, clock.advance(1000)]);
  const tenths = new Set(firstPauses.map((ms) => Math.floor(ms / 100)));
  expect([...tenths].sort()).toEqual([5, 6, 7, 8, 9]);
});
