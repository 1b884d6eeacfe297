import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { createLocks } from "../core/index.ts";
import { memoryStore } from "../stores/memory/index.ts";
import { keepInPage } from "./renew-lease-in-page.ts";

// test/client/browser covers hidden, frozen, and blocked pages.

let page: EventTarget;
beforeEach(() => {
  vi.useFakeTimers();
  page = new EventTarget();
  vi.stubGlobal("addEventListener", page.addEventListener.bind(page));
  vi.stubGlobal("removeEventListener", page.removeEventListener.bind(page));
});
afterEach(() => {
  vi.unstubAllGlobals();
  vi.useRealTimers();
});

async function held() {
  const locks = createLocks({ store: memoryStore() });
  const lease = await locks.acquire("document", { ttlMs: 15_000 });
  return { lease, isHeld: async () => (await locks.inspect("document")).held };
}
const pass = (ms: number) => vi.advanceTimersByTimeAsync(ms);
const type = () => page.dispatchEvent(new Event("keydown"));

test("keepInPage keeps a 15-second lease renewed with 9 to 15 seconds remaining", async () => {
  const { lease } = await held();
  keepInPage(lease);
  for (let second = 0; second < 300; second++) {
    await pass(1000);
    expect(lease.remainingMs()).toBeGreaterThanOrEqual(9000);
    expect(lease.remainingMs()).toBeLessThanOrEqual(15_000);
  }
});

test("keepInPage stops its renewal and idle timers when the lease is released", async () => {
  const { lease } = await held();
  const onIdle = vi.fn();
  keepInPage(lease, { idleMs: 60_000, onIdle });
  await lease.release();
  await pass(300_000);
  expect(onIdle).not.toHaveBeenCalled();
  expect(vi.getTimerCount()).toBe(0);
});

test("keepInPage calls onIdle after idleMs without input and releases the lock when onIdle finishes", async () => {
  const { lease, isHeld } = await held();
  const onIdle = vi.fn(() => new Promise((saved) => setTimeout(saved, 5000)));
  keepInPage(lease, { idleMs: 60_000, onIdle });
  await pass(50_000);
  type();
  await pass(59_000);
  expect(onIdle).not.toHaveBeenCalled();
  await pass(4000);
  expect(onIdle.mock.calls).toEqual([[lease]]);
  expect(await isHeld()).toBe(true);
  await pass(3000);
  expect(await isHeld()).toBe(false);
});

test("keepInPage aborts an idle lease's signal only after onIdle finishes", async () => {
  const { lease } = await held();
  keepInPage(lease, { idleMs: 60_000, onIdle: () => new Promise((saved) => setTimeout(saved, 5000)) });
  await pass(63_000);
  expect(lease.signal.aborted).toBe(false);
  await pass(3000);
  expect(lease.signal.aborted).toBe(true);
});

test("keepInPage keeps the lock if the user types while onIdle is running", async () => {
  const { lease, isHeld } = await held();
  keepInPage(lease, { idleMs: 60_000, onIdle: () => new Promise((saved) => setTimeout(saved, 5000)) });
  await pass(62_000);
  type();
  await pass(50_000);
  expect(await isHeld()).toBe(true);
});

test.each([
  ["fails", () => Promise.reject(new Error("no network"))],
  ["hangs", () => new Promise(() => {})],
])("keepInPage releases an idle lock even if onIdle %s", async (_, onIdle) => {
  const { lease, isHeld } = await held();
  keepInPage(lease, { idleMs: 60_000, onIdle });
  await pass(91_000);
  expect(await isHeld()).toBe(false);
});

test("keepInPage throws for an invalid idleMs, an unknown option, or a missing lease", async () => {
  const { lease } = await held();
  expect(() => keepInPage(lease, { idleMs: 5 })).toThrow("idleMs");
  expect(() => keepInPage(lease, { idle: 60_000 } as never)).toThrow("idle");
  expect(() => keepInPage(null as never)).toThrow("needs a lease");
});

test.each(["before", "after"])(
  "keepInPage renews a lease without a ttlMs that's handed over %s the call",
  async (when) => {
    const lease = await createLocks({ store: memoryStore() }).acquire("document");
    if (when === "before") {
      lease.handOver();
      await pass(15_000);
    }
    keepInPage(lease);
    if (when === "after") lease.handOver();
    await pass(120_000);
    expect(lease.signal.aborted).toBe(false);
  },
);

test("keepInPage lifts the default renewal limit, but not one that the caller chose", async () => {
  const locks = createLocks({ store: memoryStore() });
  const leases = [await locks.acquire("a"), await locks.acquire("b", { renew: { maxHoldMs: 60_000 } })];
  for (const lease of leases) keepInPage(lease);
  await pass(25 * 3_600_000);
  expect(leases.map(({ signal }) => signal.reason?.reason)).toEqual([undefined, "max-hold"]);
});
