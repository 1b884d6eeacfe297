import { mock } from "node:test";
import { setImmediate as nextTurn } from "node:timers/promises";
import { afterEach, describe, expect, it, vi } from "vitest";
import { createLocks, type HoldfastError } from "../../../packages/sdk/core/index.ts";
import { createOnce } from "../../../packages/sdk/once/index.ts";
import { memoryStore } from "../../../packages/sdk/stores/memory/index.ts";
import { sleep } from "../../support/virtual-time/sleep.ts";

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

describe.each(WITH_TIMERS)("the memory store when $runner fakes $fakes", (runner) => {
  it("locks.request keeps the lock past its TTL while the callback runs, and a second request times out", async () => {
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

  it("a waiter gets the lock when the lease expires, but only after the holder's signal aborts", async () => {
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

  it("a lease expires even if there are no waiters", async () => {
    const { locks, advance } = start(runner);
    await locks.acquire("order", { ttlMs: 30_000 });
    await advance(25_000);
    expect(await locks.tryAcquire("order")).toBeNull();
    await advance(6000);
    expect(await locks.tryAcquire("order")).not.toBeNull();
  });

  it("a duplicate once call waits for the first call's result, even if the function runs past the lease TTL", async () => {
    const { store, advance } = start(runner);
    const once = createOnce({ store });
    let calls = 0;
    const work = () => sleep(100_000).then(() => ++calls);
    const results = Promise.all([once("mail", work), once("mail", work, { waitMs: 200_000 })]);
    await advance(110_000);
    expect(await results).toMatchObject([{ result: 1 }, { result: 1 }]);
  });
});

describe.each(WITH_TIMERS_AND_DATE)("expiry in the memory store when $runner fakes $fakes", (runner) => {
  it("a lease expires if the clock advances past its TTL in one step", async () => {
    const { locks } = start(runner);
    const dead = await locks.acquire("order", { ttlMs: 30_000 });
    runner.tick(31_000);
    expect(dead.remainingMs()).toBe(0);
    expect(await locks.tryAcquire("order")).not.toBeNull();
  });

  it("remainingMs decreases and values expire as the clock advances, even before any timer fires", async () => {
    const { locks } = start(runner);
    const held = await locks.acquire("order", { ttlMs: 30_000 });
    await locks.update("quota", () => "1", { valueTtlMs: 500 });
    runner.tick(900);
    expect(held.remainingMs()).toBeLessThan(29_000);
    expect(await locks.update("quota", () => undefined)).toBeNull();
  });
});

it("mock.timers.runAll() in node:test doesn't expire the lease of a short update callback", async () => {
  const { locks } = start(ofNode("setTimeout"));
  const updated = locks.update("cart", () => sleep(100).then(() => "book"));
  await nextTurn();
  mock.timers.runAll();
  expect(await updated).toBe("book");
});

describe.each(DATE_ONLY)("the memory store when $runner fakes only Date", (runner) => {
  it("advancing the date doesn't expire a held lease", async () => {
    const { locks } = start(runner);
    await locks.request("order", async (lease) => {
      runner.tick(DAY_MS);
      expect(await locks.tryAcquire("order")).toBeNull();
      expect(lease.signal.aborted).toBe(false);
    });
  });

  it("advancing the date past keepForMs expires a stored once result", async () => {
    const once = createOnce({ store: start(runner).store });
    let calls = 0;
    const call = async () => (await once("mail", () => ++calls, { keepForMs: DAY_MS })).result;
    expect([await call(), await call()]).toEqual([1, 1]);
    runner.tick(2 * DAY_MS);
    expect(await call()).toBe(2);
  });
});
