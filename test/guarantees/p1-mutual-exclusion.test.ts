import { expect, it } from "vitest";
import { manualClock } from "../../packages/dev/testing/index.ts";
import { HoldfastError, LockLostError } from "../../packages/sdk/core/index.ts";
import { eventually, readState } from "../core/waiting/waiter-and-queue-helpers.ts";
import { onEveryEngine } from "../support/fixture.ts";

const TTL_MS = 10_000;
/** The TTL minus the drift allowance: 1% for clock rates and 2 ms for millisecond rounding. */
const RELIABLE_MS = 9898;

onEveryEngine("P1 mutual exclusion", (fixture) => {
  it("P1 both request and reply latency are subtracted from a lease's remaining time", async () => {
    const clock = manualClock();
    const slow = async (...request: Parameters<typeof fetch>) => {
      clock.freeze(300);
      const reply = await fetch(...request);
      clock.freeze(500);
      return reply;
    };
    const { locks } = await fixture.warmClient({ clock, fetch: slow });
    const lease = await locks.acquire(fixture.name(), { ttlMs: TTL_MS });
    expect(lease.remainingMs()).toBe(RELIABLE_MS - 800);
    expect(lease.expiresAt).toBe(clock.wall() + RELIABLE_MS - 800);
    expect(await lease.extend(TTL_MS)).toBe(RELIABLE_MS - 800);
  });

  it("P1 a lease gets its full TTL from the retry if the first acquire reply is lost", async () => {
    const { locks, network } = await fixture.warmClient();
    network.fail({ action: "drop-reply" });
    const lease = await locks.acquire(fixture.name(), { ttlMs: TTL_MS });
    const remainingMs = lease.remainingMs();
    const [{ since, expiresAt } = { since: 0, expiresAt: 0 }] = (await readState(fixture, lease.name))
      .holders;
    expect(remainingMs).toBeLessThanOrEqual(RELIABLE_MS);
    // The retry delay is at least 25 ms, and the server counts whole milliseconds.
    expect(expiresAt - since).toBeGreaterThanOrEqual(TTL_MS + 24);
  });

  it("P1 acquire() rejects as unavailable and releases the lock if the lease expires before the reply arrives", async () => {
    const clock = manualClock();
    let late = false;
    const { locks, events } = await fixture.warmClient({
      clock,
      fetch: async (...request) => {
        const reply = await fetch(...request);
        if (late) clock.freeze(60_000);
        return reply;
      },
    });
    const name = fixture.name();
    late = true;
    const error = await locks.acquire(name, { ttlMs: 60_000 }).catch((error) => error);
    late = false;
    expect(error).toBeInstanceOf(HoldfastError);
    expect(error.code).toBe("unavailable");
    expect(events.some(({ type }) => type === "acquired")).toBe(false);
    await eventually(async () => (await readState(fixture, name)).held, false);
  });

  it("P1 only the owner can extend or release a lease", async () => {
    const name = fixture.name();
    const lease = await fixture.client().locks.acquire(name, { ttlMs: TTL_MS });
    const stranger = fixture.client().locks.adopt({ ...lease.handOver(), owner: "somebody-else" });
    await expect(stranger.extend()).rejects.toBeInstanceOf(LockLostError);
    const another = fixture.client().locks.adopt({ ...lease.handOver(), owner: "somebody-else" });
    expect(await another.release()).toBe("lost");
    expect(await readState(fixture, name)).toMatchObject({ held: true, lastFence: lease.fence });
    expect(await lease.release()).toBe("released");
  });

  it("P1 setting the wall clock back does not extend a lease", async () => {
    const clock = manualClock();
    const { locks } = await fixture.warmClient({ clock });
    const lease = await locks.acquire(fixture.name(), { ttlMs: TTL_MS });
    clock.jumpWall(-3_600_000);
    expect(lease.remainingMs()).toBe(RELIABLE_MS);
    await clock.advance(RELIABLE_MS - 1);
    expect([lease.remainingMs(), lease.signal.aborted]).toEqual([1, false]);
    await clock.advance(1);
    expect([lease.remainingMs(), lease.signal.aborted]).toEqual([0, true]);
  });
});
