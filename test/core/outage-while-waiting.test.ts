/** How a wait ends if the database fails after the lock was found busy. */

import { describe, expect, it } from "vitest";
import { Redlock } from "../../packages/sdk/compat/redlock/index.ts";
import { Lock } from "../../packages/sdk/compat/upstash-lock/index.ts";
import { type Locks, lockedIfPossible } from "../../packages/sdk/core/index.ts";
import { onEveryEngine } from "../support/fixture.ts";
import { sleep } from "../support/virtual-time/sleep.ts";
import { ALWAYS } from "./fail-open/outage-and-outcome-helpers.ts";
import { createHeldLock, polling, untilWaiting } from "./waiting/waiter-and-queue-helpers.ts";

type Wait = (locks: Locks, name: string) => Promise<unknown>;

const FAULTS = [
  ["fails fast", { action: "status", status: 503 }],
  ["hangs", { action: "hang" }],
] as const;

const neverRun = () => expect.unreachable();

const WAITS: Record<string, Wait> = {
  acquire: (locks, name) => locks.acquire(name),
  acquireAll: (locks, name) => locks.acquireAll([`a-${name}`, name]),
  lockedIfPossible: (locks, name) => lockedIfPossible(locks, name, neverRun),
  "lockedIfPossible over a wrapper that drops its options": (locks, name) =>
    lockedIfPossible({ request: () => locks.request(name, neverRun) }, name, neverRun),
  "Lock from @upstash/lock": (redis, id) =>
    new Lock({ id, redis, retry: { attempts: 50, delay: 200 } }).acquire(),
  Redlock: (locks, name) => new Redlock([locks], { retryCount: 50 }).acquire([name], 30_000),
};

const codeOf = (wait: Promise<unknown>): Promise<unknown> => wait.catch((error) => error.code ?? error);

onEveryEngine("waiting for a busy lock", (fixture) => {
  describe.each(FAULTS)("if the database %s", (_, fault) => {
    it.each(Object.entries(WAITS))("%s rejects with unavailable", async (_, wait) => {
      const { name } = await createHeldLock(fixture);
      const { locks, network } = fixture.client();
      const code = codeOf(wait(locks, name));
      await untilWaiting(fixture, name, 1);
      network.fail({ ...fault, ...ALWAYS });
      expect(await code).toBe("unavailable");
    });

    it("all 100 waiters of one client reject with unavailable when waitMs ends", async () => {
      const { name } = await createHeldLock(fixture);
      const { locks, network } = fixture.client();
      const started = performance.now();
      const codes = Promise.all(Array.from({ length: 100 }, () => codeOf(locks.acquire(name))));
      await untilWaiting(fixture, name, 100);
      // Start after the catch-up polls, so that most waiters only poll again as their wait ends.
      await sleep(2000);
      network.fail({ ...fault, ...ALWAYS });
      expect(new Set(await codes)).toEqual(new Set(["unavailable"]));
      expect(performance.now() - started).toBeLessThan(10_100);
    });

    it("a queued waiter retries for two minutes and then rejects with unavailable, even if waitMs is longer", async () => {
      const { name } = await fixture.client().locks.acquire(fixture.name(), { ttlMs: 600_000 });
      const { locks, network } = fixture.client();
      const code = codeOf(locks.acquire(name, { ttlMs: 5000, waitMs: 400_000 }));
      // The two minutes start at the last reply, not at the call.
      await sleep(60_000);
      network.fail({ ...fault, ...ALWAYS });
      const outageStarted = performance.now();
      expect(await code).toBe("unavailable");
      expect(performance.now() - outageStarted).toBeGreaterThan(110_000);
      expect(performance.now() - outageStarted).toBeLessThan(135_000);
    });

    it("latch.wait() rejects with unavailable", async () => {
      const { locks, network } = polling(fixture);
      const waiting = locks.latch(fixture.name(), { count: 1, keepMs: 3_600_000 }).wait();
      await sleep(1000);
      network.fail({ ...fault, ...ALWAYS });
      await expect(waiting).rejects.toMatchObject({ code: "unavailable" });
    });

    it.each([
      ["only during the last poll", 9800, 10_000],
      ["mid-wait and ends before waitMs", 2000, 8000],
    ])("100 waiters reject with timeout if the outage occurs %s", async (_, fromMs, untilMs) => {
      const { name } = await createHeldLock(fixture);
      const { locks, network } = fixture.client();
      const codes = Promise.all(Array.from({ length: 100 }, () => codeOf(locks.acquire(name))));
      await sleep(fromMs);
      network.fail({ ...fault, ...ALWAYS });
      await sleep(untilMs - fromMs);
      expect(network.requests.some(({ faults }) => faults.length > 0)).toBe(true);
      network.clear();
      expect(new Set(await codes)).toEqual(new Set(["timeout"]));
    });

    it("a waiter rejects with timeout, not unavailable, if the outage affects only another lock", async () => {
      const [down, up] = [await createHeldLock(fixture), await createHeldLock(fixture)];
      const { locks, network } = fixture.client();
      const codes = Promise.all([down, up].map(({ name }) => codeOf(locks.acquire(name))));
      await untilWaiting(fixture, down.name, 1);
      network.fail({ ...fault, ...ALWAYS, when: (commands) => `${commands}`.includes(`{${down.name}}`) });
      expect(await codes).toEqual(["unavailable", "timeout"]);
    });
  });

  it("latch.wait() rejects with timeout if only its last poll hangs", async () => {
    const { locks, network } = fixture.client();
    const code = codeOf(locks.latch(fixture.name(), { count: 1, keepMs: 3_600_000 }).wait());
    await sleep(9800);
    network.fail({ action: "hang", ...ALWAYS });
    expect(await code).toBe("timeout");
  });

  it("rejects with timeout if a slow database drops one request at any point in the wait", async () => {
    const { name } = await createHeldLock(fixture);
    const codes = Array.from({ length: 16 }, async (_, i) => {
      const { locks, network } = polling(fixture);
      const lostAt = performance.now() + 2000 + 500 * i;
      network.fail({ action: "hang", times: 1, when: () => performance.now() >= lostAt });
      network.fail({ action: "delay-reply", delayMs: 600, ...ALWAYS });
      return codeOf(locks.acquire(name));
    });
    expect(new Set(await Promise.all(codes))).toEqual(new Set(["timeout"]));
  });

  it("rejects with timeout if only the last poll hangs, even if another call saw an earlier outage", async () => {
    const [{ name }, other] = [await createHeldLock(fixture), await createHeldLock(fixture)];
    const { locks, network } = fixture.client();
    for (let i = 0; i < 3; i++) void codeOf(fixture.client().locks.acquire(name, { waitMs: 11_000 }));
    await untilWaiting(fixture, name, 3);
    const code = codeOf(locks.acquire(name));
    await sleep(2000);
    network.fail({ action: "status", status: 503, ...ALWAYS });
    expect(await codeOf(locks.acquire(other.name, { waitMs: 2000 }))).toBe("unavailable");
    network.clear();
    await sleep(4000);
    network.fail({ action: "hang", ...ALWAYS });
    expect(await code).toBe("timeout");
    network.clear();
  });

  it("rejects with timeout if responses slow to 1,200 ms late in the wait", async () => {
    const { name } = await createHeldLock(fixture);
    const codes = Array.from({ length: 16 }, (_, i) => {
      const { locks, network } = polling(fixture);
      const slowAt = performance.now() + 6000 + 200 * i;
      network.fail({
        action: "delay-reply",
        delayMs: 1200,
        ...ALWAYS,
        when: () => performance.now() >= slowAt,
      });
      return codeOf(locks.acquire(name));
    });
    expect(new Set(await Promise.all(codes))).toEqual(new Set(["timeout"]));
  });

  it.each([400, 900, 1500])("rejects with timeout if every response takes %i ms", async (delayMs) => {
    const { name } = await createHeldLock(fixture);
    const codes: Promise<unknown>[] = [];
    for (let waitMs = 2000; waitMs < 6000; waitMs += 250) {
      const { locks, network } = polling(fixture);
      network.fail({ action: "delay-reply", delayMs, ...ALWAYS });
      codes.push(codeOf(locks.acquire(name, { waitMs })));
    }
    expect(new Set(await Promise.all(codes))).toEqual(new Set(["timeout"]));
  });
});
