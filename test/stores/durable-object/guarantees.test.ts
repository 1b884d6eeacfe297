import { inspect } from "node:util";
import { expect, it, vi } from "vitest";
import { faultyFetch, manualClock } from "../../../packages/dev/testing/index.ts";
import { createLocks, type LockEvent } from "../../../packages/sdk/core/index.ts";
import { objectStore, START_MS, WAIT_OPTIONS } from "./support/object-helpers.ts";
import { withRuntime } from "./support/workerd-process.ts";

// The contract suite covers P1, P3, P6, P7, and P11. `restart.test.ts` covers P2, and `idle-cleanup.test.ts` covers P9.
// P13 only concerns scripts.

const TTL_MS = 60_000;

const runtime = withRuntime();

/** Creates a client on a faulty network and a competing client. Both share a manual clock with their object. */
function newScene() {
  const clock = manualClock(START_MS);
  const now = () => clock.wall();
  const shared = { namespace: crypto.randomUUID(), clock };
  const network = faultyFetch();
  const events: LockEvent[] = [];
  const background: Promise<unknown>[] = [];
  const locks = createLocks({
    ...shared,
    store: objectStore(runtime, { now, fetch: network.fetch }),
    onEvent: (event) => void events.push(event),
    waitUntil: (work) => void background.push(work),
  });
  const rival = createLocks({ ...shared, store: objectStore(runtime, { now }) });
  const isHeld = async () => (await rival.inspect("name")).holders.length > 0;
  return { clock, network, events, background, locks, rival, isHeld };
}

it("P4 a granted lock is released if the response never arrives and the caller aborts", async () => {
  const { network, background, locks, isHeld } = newScene();
  const caller = new AbortController();
  network.fail({ action: "hang", afterExecuting: true });
  const outcome = locks.acquire("name", { ttlMs: TTL_MS, signal: caller.signal }).catch((reason) => reason);
  await vi.waitUntil(isHeld, WAIT_OPTIONS);
  caller.abort("enough");
  expect(await outcome).toBe("enough");
  await Promise.all(background);
  expect(await isHeld()).toBe(false);
});

it("P5 P14 a lock stays held for its full TTL, and the holder's signal aborts before anyone else gets it", async () => {
  const { clock, locks, rival } = newScene();
  const lease = await locks.acquire("name", { ttlMs: TTL_MS });
  await clock.advance(TTL_MS - 1);
  expect(lease.signal.reason).toMatchObject({ code: "lost", reason: "expired" });
  expect(await rival.tryAcquire("name")).toBeNull();
  await clock.advance(2);
  expect((await rival.tryAcquire("name"))?.fence).toBeGreaterThan(lease.fence);
});

it("P5 the holder's signal aborts at the next renewal after forceRelease", async () => {
  const { clock, locks, rival } = newScene();
  const lease = await locks.acquire("name", { ttlMs: TTL_MS, renew: true });
  await rival.forceRelease("name");
  await clock.advance(TTL_MS / 2);
  await vi.waitUntil(() => lease.signal.aborted, WAIT_OPTIONS);
  expect(lease.signal.reason).toMatchObject({ code: "lost", reason: "taken" });
});

it("P8 P15 automatic renewal survives dropped requests and stops at maxHoldMs", async () => {
  const { clock, network, locks, isHeld } = newScene();
  const maxHoldMs = 1.25 * TTL_MS;
  const lease = await locks.acquire("name", { ttlMs: TTL_MS, renew: { maxHoldMs } });
  network.fail({ action: "drop-request", times: 2 });
  await clock.advance(TTL_MS / 2);
  await vi.waitUntil(() => lease.remainingMs() > TTL_MS / 2, WAIT_OPTIONS);
  await clock.advance(TTL_MS / 2 + 1000);
  expect([lease.signal.aborted, await isHeld()]).toEqual([false, true]);
  await clock.advance(maxHoldMs - TTL_MS);
  expect([lease.signal.aborted, await isHeld()]).toEqual([true, false]);
});

it("P10 errors, events, and inspect results contain no owner token or attempt ID", async () => {
  const { network, events, locks } = newScene();
  const attemptId = "attempt-id-of-the-caller";
  const lease = await locks.acquire("name", { attemptId });
  const otherKind = locks.semaphore("name", { permits: 2 }).acquire({ attemptId });
  const shown: unknown[] = [await otherKind.catch((error) => error), await locks.inspect("name")];
  await locks.forceRelease("name");
  network.fail({ action: "drop-reply" });
  shown.push(await lease.extend().catch((error) => error));
  expect(shown).toMatchObject([{ code: "kind-mismatch" }, { holders: [{}] }, { code: "lost" }]);
  expect(events.map(({ type }) => type)).toContain("retried");
  const text = inspect([shown, events], { depth: 10, showHidden: true });
  for (const secret of [attemptId, lease.owner]) expect(text).not.toContain(secret);
});

it("P12 acquire rejects invalid arguments before sending a request", async () => {
  const { network, locks } = newScene();
  await expect(locks.acquire("")).rejects.toMatchObject({ code: "invalid-argument" });
  await expect(locks.acquire("name", { ttlMs: -1 })).rejects.toMatchObject({ code: "invalid-argument" });
  expect(network.requests).toEqual([]);
});
