import { expect, it, vi } from "vitest";
import { type ManualClock, manualClock } from "../../packages/dev/testing/index.ts";
import type { Lease, Locks } from "../../packages/sdk/core/index.ts";
import { createLockManager } from "../../packages/sdk/web-locks/index.ts";
import { type Client, calls, createTestClient } from "../properties/client-call-fixtures.ts";
import { onEveryEngine } from "../support/fixture.ts";

const TTL_MS = 30_000;
/** The longest any method may take: four 5 s tries plus backoff, or the rest of its lease. */
const BOUND_MS = 31_000;

const silent = vi.fn<typeof fetch>(() => new Promise(() => {}));

/** Advances the clock until the promise settles. Returns the outcome and the time it took. */
async function outcome(clock: ManualClock, promise: Promise<unknown>) {
  const from = clock.now();
  let settled: PromiseSettledResult<unknown> | undefined;
  void Promise.allSettled([promise]).then(([result]) => {
    settled = result;
  });
  await clock.advance(0);
  while (!settled && clock.now() - from < BOUND_MS) await clock.advance(50);
  return { settled, tookMs: clock.now() - from };
}

/** Background work, such as canceling attempts, must also finish within one TTL. */
async function expectNoTimers(clock: ManualClock): Promise<void> {
  await clock.advance(2 * TTL_MS + BOUND_MS);
  expect(clock.pendingTimers).toBe(0);
}

const waitsForEver = ({ locks }: Client) => locks.acquire("silent", { waitMs: Number.POSITIVE_INFINITY });

it.each(Object.entries({ ...calls, "acquire with waitMs: Infinity": waitsForEver }))(
  '%s rejects with "unavailable" within 31 seconds if fetch never settles',
  async (_, call) => {
    const clock = manualClock();
    silent.mockClear();
    const { settled } = await outcome(clock, call(createTestClient({ fetch: silent, clock, retry: {} })));
    expect(settled).toMatchObject({ reason: { code: "unavailable" } });
    expect(silent).toHaveBeenCalled();
    await expectNoTimers(clock);
  },
);

onEveryEngine("when fetch hangs after the lock is acquired", (fixture) => {
  async function held() {
    const clock = manualClock();
    const { locks, network } = await fixture.warmClient({ clock, timeoutMs: 5000 });
    const lease = await locks.acquire(fixture.name(), { ttlMs: TTL_MS });
    const fallSilent = () =>
      network.fail({ action: "hang", ignoreAbort: true, times: Number.POSITIVE_INFINITY });
    return { clock, locks, lease, fallSilent };
  }

  const ends: Record<string, [(lease: Lease) => Promise<unknown>, object]> = {
    extend: [(lease) => lease.extend(), { reason: { code: "unavailable" } }],
    release: [(lease) => lease.release(), { reason: { code: "unavailable" } }],
    "a pair of concurrent release calls": [
      (lease) => Promise.allSettled([lease.release(), lease.release()]),
      { value: [{ status: "rejected" }, { status: "rejected" }] },
    ],
    "await using": [async (lease) => lease[Symbol.asyncDispose](), { value: undefined }],
  };

  it.each(Object.entries(ends))("%s settles before the lease expires", async (_, [run, expected]) => {
    const { clock, lease, fallSilent } = await held();
    fallSilent();
    const { tookMs, settled } = await outcome(clock, run(lease));
    expect(settled).toMatchObject(expected);
    expect(tookMs).toBeLessThan(TTL_MS);
    await expectNoTimers(clock);
  });

  type Work = () => Promise<number>;
  const ways: Record<string, (locks: Locks, name: string, work: Work) => Promise<number>> = {
    request: (locks, name, work) => locks.request(name, work),
    "request nested within another lease": (locks, name, work) =>
      locks.request(name, (lease) => locks.request(name, { within: lease }, work)),
    "semaphore.request": (locks, name, work) => locks.semaphore(name, { permits: 2 }).request(work),
    async "await using"(locks, name, work) {
      await using _ = await locks.acquire(name);
      return await work();
    },
    async "await using with acquireAll"(locks, name, work) {
      await using _ = await locks.acquireAll([name, `${name}-2`]);
      return await work();
    },
    async "await using with an election campaign"(locks, name, work) {
      await using _ = await locks.election(name).campaign();
      return await work();
    },
  };

  it.each(Object.entries(ways))(
    "%s returns the result within a second of the work finishing",
    async (_, run) => {
      const { clock, locks, fallSilent } = await held();
      const began = vi.fn();
      const requesting = run(locks, fixture.name(), async () => {
        fallSilent();
        began();
        return 42;
      });
      await vi.waitFor(() => expect(began).toHaveBeenCalled());
      const { settled, tookMs } = await outcome(clock, requesting);
      expect(settled).toMatchObject({ value: 42 });
      expect(tookMs).toBeLessThan(1000);
      await expectNoTimers(clock);
    },
  );

  const webLocks: typeof ways = {
    "a Web Locks request": (locks, name, work) => createLockManager(locks).request(name, work),
    async "a Web Locks request whose callback starts another request that hangs"(locks, name, work) {
      const manager = createLockManager(locks);
      return manager.request(name, async () => {
        const result = await work();
        manager.request(`${name}-2`, () => {}).catch(() => {});
        return result;
      });
    },
  };

  it.each(Object.entries(webLocks))(
    "%s returns the result within a second of the work finishing",
    async (_, run) => {
      const { clock, locks, fallSilent } = await held();
      let silentAt = 0;
      const value = await run(locks, fixture.name(), async () => {
        fallSilent();
        silentAt = performance.now();
        return 42;
      });
      expect(value).toBe(42);
      // Measure real time, because Web Locks don't have their own clock.
      expect(performance.now() - silentAt).toBeLessThan(1000);
      await expectNoTimers(clock);
    },
  );

  it("request() keeps retrying the release in the background and passes that work to waitUntil", async () => {
    const clock = manualClock();
    const work: Promise<unknown>[] = [];
    const name = fixture.name();
    const { locks, network } = await fixture.warmClient({
      clock,
      waitUntil: (promise) => work.push(promise),
    });
    await outcome(
      clock,
      locks.request(name, async () => void network.fail({ action: "hang", ignoreAbort: true, times: 2 })),
    );
    expect((await fixture.client().locks.inspect(name)).held).toBe(true);
    await outcome(clock, Promise.all(work));
    expect((await fixture.client().locks.inspect(name)).held).toBe(false);
  });
});
