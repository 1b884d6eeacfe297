import { setTimeout as sleep } from "node:timers/promises";
import { expect, it, vi } from "vitest";
import type { Lease } from "../../../packages/sdk/core/index.ts";
import { type Fixture, onEveryEngine } from "../../support/fixture.ts";
import { serverTimeMicros } from "../../support/redis-server-state.ts";
import { STALL_MS } from "../../support/timing-tolerance.ts";
import {
  createHeldLock,
  enqueue,
  grantedAt,
  killableNetwork,
  onEveryWaitMode,
} from "./waiter-and-queue-helpers.ts";

const CLAIM_MS = 600 + STALL_MS;
/** How late a poll can be on a busy machine. An extra claim window would add CLAIM_MS. */
const SLACK_MS = 500 + STALL_MS / 2;
const PATIENT = { claimMs: CLAIM_MS, waitMs: 60_000 };

const times = <T>(count: number, item: T) => Array.from({ length: count }, () => item);

/** Releases the lease and returns how long the last waiter takes to acquire the lock, in server time. */
async function delayOf(fixture: Fixture, holder: Lease, waiting: readonly Promise<Lease>[]) {
  const releasedAt = (await serverTimeMicros(fixture)) / 1000;
  await holder.release();
  return Math.max(...(await Promise.all(waiting)).map(grantedAt)) - releasedAt;
}

async function channels({ gateway }: Fixture): Promise<ReadonlySet<string>> {
  return new Set((await gateway.command("PUBSUB", "CHANNELS")) as string[]);
}

onEveryWaitMode("P7 crashed waiters", (fixture, client, way) => {
  it("P7 a crashed waiter delays the next waiter by one claimMs, counted from the lock's release", async () => {
    const { name, holder } = await createHeldLock(fixture);
    const { fetch, die } = killableNetwork();
    const [, next] = await enqueue(fixture, name, [
      () => client({ fetch }).locks.acquire(name, PATIENT),
      () => client().locks.acquire(name, PATIENT),
    ]);
    die();
    // The dead waiter's claim window doesn't start until the lock is reserved for it.
    await sleep(CLAIM_MS * 1.5);
    const delay = await delayOf(fixture, holder, [next]);
    expect(delay).toBeGreaterThanOrEqual(CLAIM_MS - 1);
    expect(delay).toBeLessThan(CLAIM_MS + SLACK_MS);
  });

  it.each([2, 10, 40])(
    "P7 %i crashed waiters delay the next live waiter by about one claimMs in total, or two with polling",
    async (count) => {
      const { name, holder } = await createHeldLock(fixture);
      const before = await channels(fixture);
      const { fetch, die } = killableNetwork();
      const doomed = () => client({ fetch }).locks.acquire(name, PATIENT);
      await enqueue(fixture, name, times(count, doomed));
      const theirs = await vi.waitFor(async () => {
        if (way === "polling") return [];
        const opened = [...(await channels(fixture))].filter((channel) => !before.has(channel));
        expect(opened.length).toBeGreaterThanOrEqual(count);
        return opened;
      }, 5000);
      const next = await enqueue(fixture, name, [() => client().locks.acquire(name, PATIENT)]);
      die();
      await vi.waitFor(async () => {
        const open = await channels(fixture);
        expect(theirs.filter((channel) => open.has(channel))).toEqual([]);
      }, 5000);
      const delay = await delayOf(fixture, holder, next);
      // Without notifications, the waiter polls at most half a claim window after the grant.
      const least = way === "woken" ? CLAIM_MS : CLAIM_MS * 1.75;
      expect(delay).toBeGreaterThanOrEqual(least - 1);
      expect(delay).toBeLessThan(least + CLAIM_MS * 0.7 + SLACK_MS);
    },
  );
});

onEveryEngine("P7 many crashed waiters", (fixture) => {
  it.each([
    [3, 0],
    [10, 3],
    [40, 0],
  ])(
    "P7 %i waiters that crashed before subscribing delay a live waiter by about one claimMs (%i more behind it)",
    async (before, behind) => {
      const { name, holder } = await createHeldLock(fixture);
      const { fetch, die } = killableNetwork();
      const unopened: typeof fetch = (input, init) =>
        String(input).includes("/subscribe/") ? new Promise(() => {}) : fetch(input, init);
      const doomed = () => fixture.client({ fetch: unopened }).locks.acquire(name, PATIENT);
      await enqueue(fixture, name, times(before, doomed));
      const next = await enqueue(fixture, name, [() => fixture.client().locks.acquire(name, PATIENT)]);
      await enqueue(fixture, name, times(behind, doomed));
      die();
      expect(await delayOf(fixture, holder, next)).toBeLessThan(CLAIM_MS * 1.7);
    },
  );

  it("P7 60 crashed waiters on a 30-permit semaphore delay the live waiters by about one claimMs", async () => {
    const name = fixture.name();
    const permits = 30;
    const semaphore = (options = {}) => fixture.client(options).locks.semaphore(name, { permits });
    const holder = await semaphore().acquire({ weight: permits });
    const { fetch, die } = killableNetwork();
    await enqueue(
      fixture,
      name,
      times(2 * permits, () => semaphore({ fetch }).acquire(PATIENT)),
    );
    const live = await enqueue(
      fixture,
      name,
      times(permits, () => semaphore().acquire(PATIENT)),
    );
    // Let the live waiters' streams open, then close the dead waiters' streams.
    await sleep(CLAIM_MS);
    die();
    await sleep(50);
    expect(await delayOf(fixture, holder, live)).toBeLessThan(CLAIM_MS * 1.7);
  });
});
