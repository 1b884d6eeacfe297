import { expect, it, onTestFinished, vi } from "vitest";
import { manualClock } from "../../../packages/dev/testing/index.ts";
import { type Clock, systemClock } from "../../../packages/sdk/core/clock.ts";
import { createStore, type Transport } from "../../../packages/sdk/core/store/create-store.ts";
import { script } from "../../../packages/sdk/core/store/store.ts";

const SCRIPT = script("test", "digest", "key-locking digest", () => "return 1");
const ROUND_TRIP_MS = 20;

/** Simulates a server that hasn't loaded the script. */
const answer = (commands: readonly (readonly string[])[]) =>
  commands.map(([verb]) => (verb === "EVAL" ? { result: 1 } : { error: "NOSCRIPT" }));

/**
 * Simulates a store in a Worker whose clock lags by `behindMs`. Overdue timers fire immediately, each advancing the
 * clock to its due time. An aborted request advances the clock by only `stepMs`, because the next timer holds it back.
 */
function inWorker(behindMs: number, stepMs: number, jitter = 128) {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  let nowMs = 0;
  const clock: Clock = {
    ...systemClock,
    now: () => nowMs,
    wall: () => nowMs,
    randomBytes: (length) => new Uint8Array(length).fill(jitter),
    setTimeout(fire, ms) {
      const dueMs = nowMs + ms;
      const fireOnTime = () => {
        nowMs = Math.max(nowMs, dueMs);
        fire();
      };
      return setTimeout(fireOnTime, Math.max(dueMs - Math.max(nowMs, behindMs), 0));
    },
  };
  const requests = { count: 0 };
  const send: Transport["send"] = async (commands, signal) => {
    requests.count++;
    const isAnswered = await new Promise((resolve) => {
      setTimeout(resolve, ROUND_TRIP_MS, true);
      signal().addEventListener("abort", () => setTimeout(resolve, 0, false));
    });
    if (isAnswered) return answer(commands);
    nowMs = Math.max(nowMs, Math.min(nowMs + stepMs, behindMs));
    return [{ retry: "network" }];
  };
  async function run(patienceMs = 0) {
    const running = createStore({ send }, { clock }).run(SCRIPT, [], [], { patienceMs });
    const [reply] = await Promise.all([running, vi.runAllTimersAsync()]);
    return reply;
  }
  return { requests, run };
}

it.each([
  ["in one jump", Number.POSITIVE_INFINITY],
  ["in steps", 50],
])("a request succeeds in a Worker whose clock lags by 25 seconds and catches up %s", async (_, stepMs) => {
  expect(await inWorker(25_000, stepMs).run()).toBe(1);
});

it.each([
  { waitMs: 0, jitter: 0 },
  { waitMs: 0, jitter: 255 },
  { waitMs: 10_000, jitter: 128 },
])(
  "a request succeeds in a Worker whose clock lags by any amount up to 30 seconds: %j",
  async ({ waitMs, jitter }) => {
    for (let behindMs = 0; behindMs <= 30_000; behindMs += ROUND_TRIP_MS)
      await expect(inWorker(behindMs, 50, jitter).run(waitMs), `after ${behindMs} ms`).resolves.toBe(1);
  },
);

it("a request rejects with unavailable within 10 attempts if the Worker's clock never catches up", async () => {
  const { run, requests } = inWorker(1e9, 50);
  await expect(run()).rejects.toMatchObject({ code: "unavailable" });
  expect(requests.count).toBeLessThanOrEqual(10);
});

it("calls that wait for a script to load still succeed if the thread is blocked for 6 seconds", async () => {
  const clock = manualClock();
  const send: Transport["send"] = async (commands) => {
    await new Promise<void>((resolve) => clock.setTimeout(resolve, ROUND_TRIP_MS));
    return answer(commands);
  };
  const store = createStore({ send }, { clock });
  const runs = Promise.all([1, 2, 3].map(() => store.run(SCRIPT, [], [], { patienceMs: 0 })));
  clock.freeze(6000);
  await Promise.all([expect(runs).resolves.toEqual([1, 1, 1]), clock.advance(5000)]);
});
