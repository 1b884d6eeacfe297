import { mock } from "node:test";
import { setImmediate as nextTurn } from "node:timers/promises";
import { afterEach, describe, expect, it, vi } from "vitest";
import { createLocks, type HoldfastError } from "../../../packages/sdk/core/index.ts";
import { createOnce } from "../../../packages/sdk/once/index.ts";
import { memoryStore } from "../../../packages/sdk/stores/memory/index.ts";

// Tests the memory store when only some clocks are faked. Jest uses the same fake timers as Vitest.

type Faked = "setTimeout" | "Date" | "performance";

interface Runner {
  readonly runner: string;
  readonly fakes: readonly Faked[];
  enable(): void;
  tick(ms: number): void;
}

const ofNode = (...fakes: Exclude<Faked, "performance">[]): Runner => ({
  runner: "node:test",
  fakes,
  enable: () => mock.timers.enable({ apis: fakes }),
  tick: (ms) => mock.timers.tick(ms),
});

const ofVitest = (...fakes: Faked[]): Runner => ({
  runner: "Vitest",
  fakes,
  enable: () =>
    vi.useFakeTimers({ toFake: fakes.includes("setTimeout") ? [...fakes, "clearTimeout"] : fakes }),
  tick: (ms) => vi.advanceTimersByTime(ms),
});

const WITH_TIMERS_AND_DATE = [
  ofNode("setTimeout", "Date"),
  ofVitest("setTimeout", "Date"),
  ofVitest("setTimeout", "Date", "performance"),
];
const WITH_TIMERS = [
  ...WITH_TIMERS_AND_DATE,
  ofNode("setTimeout"),
  ofVitest("setTimeout"),
  ofVitest("setTimeout", "performance"),
];
const DATE_ONLY = [ofNode("Date"), ofVitest("Date")];

const STEP_MS = 100;
const DAY_MS = 86_400_000;

afterEach(() => {
  mock.timers.reset();
  vi.useRealTimers();
});

function start({ enable, tick }: Runner) {
  const store = memoryStore();
  enable();
  const advance = async (ms: number) => {
    for (let passed = 0; passed < ms; passed += STEP_MS) {
      await nextTurn();
      tick(STEP_MS);
    }
    await nextTurn();
  };
  return { store, locks: createLocks({ store }), advance };
}

const sleep = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));

describe.each(WITH_TIMERS)("$runner fakes $fakes", (runner) => {
  it("a function keeps its lock for longer than its lease, and a second call times out", async () => {
    const { locks, advance } = start(runner);
    const first = locks.request("order", (lease) => sleep(60_000).then(() => lease.signal.aborted));
    let second = "waiting";
    locks
      .request("order", { waitMs: 40_000 }, () => "granted")
      .then(
        (outcome) => (second = outcome),
        (error: HoldfastError) => (second = error.code),
      );
    await advance(35_000);
    expect(second).toBe("waiting");
    await advance(10_000);
    expect(second).toBe("timeout");
    await advance(16_000);
    expect(await first).toBe(false);
  });

  it("a waiter gets the lock when a lease expires, and not before its holder knows", async () => {
    const { locks, advance } = start(runner);
    const dead = await locks.acquire("order", { ttlMs: 30_000 });
    let wasAborted: boolean | undefined;
    const next = locks.request("order", { waitMs: 60_000 }, () => (wasAborted = dead.signal.aborted));
    await advance(25_000);
    expect(wasAborted).toBeUndefined();
    await advance(10_000);
    expect(wasAborted).toBe(true);
    await next;
  });

  it("a lease ends in the store although nobody waits for it", async () => {
    const { locks, advance } = start(runner);
    await locks.acquire("order", { ttlMs: 30_000 });
    await advance(25_000);
    expect(await locks.tryAcquire("order")).toBeNull();
    await advance(6000);
    expect(await locks.tryAcquire("order")).not.toBeNull();
  });

  it("a duplicate of once waits for a function that outlasts its lease", async () => {
    const { store, advance } = start(runner);
    const once = createOnce({ store });
    let calls = 0;
    const work = () => sleep(100_000).then(() => ++calls);
    const results = Promise.all([once("mail", work), once("mail", work, { waitMs: 200_000 })]);
    await advance(110_000);
    expect(await results).toMatchObject([{ result: 1 }, { result: 1 }]);
  });
});

describe.each(WITH_TIMERS_AND_DATE)("$runner fakes $fakes", (runner) => {
  it("one large step ends a lease", async () => {
    const { locks } = start(runner);
    const dead = await locks.acquire("order", { ttlMs: 30_000 });
    runner.tick(31_000);
    expect(dead.remainingMs()).toBe(0);
    expect(await locks.tryAcquire("order")).not.toBeNull();
  });

  it("time passes under a lease before any timer has fired", async () => {
    const { locks } = start(runner);
    const held = await locks.acquire("order", { ttlMs: 30_000 });
    await locks.update("quota", () => "1", { valueTtlMs: 500 });
    runner.tick(900);
    expect(held.remainingMs()).toBeLessThan(29_000);
    expect(await locks.update("quota", () => undefined)).toBeNull();
  });
});

it("running all timers of node:test does not end the lease of a short function", async () => {
  const { locks } = start(ofNode("setTimeout"));
  const updated = locks.update("cart", () => sleep(100).then(() => "book"));
  await nextTurn();
  mock.timers.runAll();
  expect(await updated).toBe("book");
});

describe.each(DATE_ONLY)("$runner fakes only the date", (runner) => {
  it("a later date ends no lease, since its holder could not renew it", async () => {
    const { locks } = start(runner);
    await locks.request("order", async (lease) => {
      runner.tick(DAY_MS);
      expect(await locks.tryAcquire("order")).toBeNull();
      expect(lease.signal.aborted).toBe(false);
    });
  });

  it("a later date ends the time for which a result is kept", async () => {
    const once = createOnce({ store: start(runner).store });
    let calls = 0;
    const call = async () => (await once("mail", () => ++calls, { keepForMs: DAY_MS })).result;
    expect([await call(), await call()]).toEqual([1, 1]);
    runner.tick(2 * DAY_MS);
    expect(await call()).toBe(2);
  });
});
