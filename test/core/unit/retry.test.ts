import { expect, it } from "vitest";
import { manualClock } from "../../../packages/dev/testing/index.ts";
import { retryOptionsWithin, type TryOutcome, withRetries } from "../../../packages/sdk/core/store/retry.ts";
import type { RunOptions } from "../../../packages/sdk/core/store/store.ts";

// test/properties/retries.test.ts checks backoff and timeouts for arbitrary policies.

const POLICY = { retries: 3, minDelayMs: 50, maxDelayMs: 1000 };
const cause = new Error("connection reset");
const LOST: TryOutcome<string> = { retry: "network", text: "the connection failed", cause };

it("withRetries doubles each attempt's timeout up to the store's timeout, then rejects with the cause", async () => {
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

/** Fails every attempt until the retry policy gives up. Returns the attempt count and when it gave up. */
async function giveUpOn(failure: TryOutcome<string>, options: RunOptions, policy = POLICY) {
  const clock = manualClock();
  let tries = 0;
  const fail = async () => {
    tries++;
    return failure;
  };
  const ended = withRetries(clock, policy, 5000, options, fail).then(clock.now, clock.now);
  await clock.advance(60_000);
  return { tries, endedAt: await ended };
}

it.each(["network", "timeout", "status", "busy"] as const)(
  "withRetries retries %s failures with backoff until the caller's retry window ends",
  async (retry) => {
    for (const options of [retryOptionsWithin(20_000), { patienceMs: 20_000 }]) {
      const { tries, endedAt } = await giveUpOn({ retry }, options);
      expect(endedAt).toBeGreaterThanOrEqual(19_000);
      expect(endedAt).toBeLessThanOrEqual(20_000);
      expect(tries).toBeLessThan(45);
    }
  },
);

it.each([1000, 2000, 3000])(
  "withRetries makes its last attempt at the end of a short retry window (patienceMs: %i)",
  async (patienceMs) => {
    const { endedAt } = await giveUpOn(LOST, { patienceMs });
    expect(endedAt).toBeGreaterThanOrEqual(patienceMs);
    expect(endedAt).toBeLessThanOrEqual(patienceMs + POLICY.minDelayMs);
  },
);

it.each<[string, TryOutcome<string>, RunOptions]>([
  ["the caller sets no retry window", LOST, {}],
  ["patienceMs is 0", { retry: "busy" }, { patienceMs: 0 }],
  ["the script itself failed", { retry: "status", otherwise: "its error" }, retryOptionsWithin(20_000)],
])("withRetries stops after the policy's number of retries if %s", async (_, failure, options) => {
  expect((await giveUpOn(failure, options)).tries).toBe(4);
});

it("withRetries makes only one attempt if retries is 0", async () => {
  expect((await giveUpOn(LOST, retryOptionsWithin(20_000), { ...POLICY, retries: 0 })).tries).toBe(1);
});

it("withRetries retries a busy server for as long as the caller waits, even with minDelayMs: 0", async () => {
  const clock = manualClock();
  const until = (ms: number) => async () =>
    clock.now() < ms ? { retry: "busy" as const } : { answer: "yes" };
  const policy = { ...POLICY, minDelayMs: 0 };
  const answer = withRetries(clock, policy, 1, { patienceMs: 100_000, budgetMs: 100_000 }, until(90_000));
  await Promise.all([expect(answer).resolves.toBe("yes"), clock.advance(100_000)]);
});

it("withRetries rejects with the abort reason if the signal aborts between attempts", async () => {
  const clock = manualClock();
  const caller = new AbortController();
  const retrying = withRetries(clock, POLICY, 5000, { signal: caller.signal }, async () => LOST);
  const ended = expect(retrying).rejects.toBe("enough");
  await clock.advance(10);
  caller.abort("enough");
  await ended;
  expect(clock.pendingTimers).toBe(0);
});

it("withRetries jitters retry delays between half of the backoff and the full backoff", async () => {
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
