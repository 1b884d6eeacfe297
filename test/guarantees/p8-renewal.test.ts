import { expect, it, vi } from "vitest";
import type { Lease, LockEvent, LockLostError } from "../../packages/sdk/core/index.ts";
import { createTimerCountingClock } from "../../packages/sdk/core/test-clock.ts";
import { eventually, WAIT_OPTIONS } from "../core/waiting/waiter-and-queue-helpers.ts";
import { type Client, onEveryEngine } from "../support/fixture.ts";
import { STALL_MS } from "../support/timing-tolerance.ts";

const TTL_MS = 600 + STALL_MS;

const extensions = ({ events }: Client) => events.filter(({ type }) => type === "extended");
const lastLoss = (events: readonly LockEvent[]) => events.find((event) => event.type === "lost");
const renewed = (client: Client, times: number) =>
  vi.waitFor(() => expect(extensions(client).length).toBeGreaterThanOrEqual(times), WAIT_OPTIONS);
const ended = (signal: AbortSignal) => eventually(() => signal.aborted, true);

onEveryEngine("P8 automatic lease renewal", (f) => {
  it("is on by default in request() and stops when the callback settles", async () => {
    const name = f.name();
    const clock = createTimerCountingClock();
    const client = f.client({ clock });
    await client.locks.request(name, { ttlMs: TTL_MS }, () => renewed(client, 5));
    expect(clock.pending).toBe(0);
    expect((await f.client().locks.inspect(name)).held).toBe(false);
  });

  it("uses one timer per lease plus one per renewing lease, and clears them all on release", async () => {
    const clock = createTimerCountingClock();
    const client = f.client({ clock });
    const take = (renew: boolean) => client.locks.acquire(f.name(), { ttlMs: 60_000, renew });

    const leases = await Promise.all(Array.from({ length: 20 }, (_, i) => take(i % 2 === 0)));
    expect(clock.pending).toBe(20 + 10);

    await Promise.all(leases.map((lease) => lease.release()));
    // Without a timer, nothing can send another request.
    expect(clock.pending).toBe(0);
  });

  it('stops at maxHoldMs, aborts lease.signal with "max-hold", and lets another client acquire the lock', async () => {
    const name = f.name();
    const clock = createTimerCountingClock();
    const client = f.client({ clock });
    const started = performance.now();
    const lease = await client.locks.acquire(name, { ttlMs: TTL_MS, renew: { maxHoldMs: 1500 } });
    const grantedAt = performance.now();

    await ended(lease.signal);

    const endedAt = performance.now();
    expect((lease.signal.reason as LockLostError).reason).toBe("max-hold");
    expect(endedAt - grantedAt).toBeLessThanOrEqual(1500 + 50 + STALL_MS);
    expect(endedAt - started).toBeGreaterThan(1500 * 0.8);
    expect(lastLoss(client.events)).toMatchObject({ name, fence: lease.fence, reason: "max-hold" });

    // The two clocks differ by the drift allowance, not by a TTL.
    const next = await f.client().locks.acquire(name, { waitMs: 300 + STALL_MS });
    expect(next.fence).toBeGreaterThan(lease.fence);
    expect(await lease.release()).toBe("expired");
    await next.release();
    await eventually(() => clock.pending, 0);
  });

  it("stops at maxHoldMs even if the last renewal has to be retried", async () => {
    const maxHoldMs = 3000;
    const client = f.client({ timeoutMs: 1000 });
    const lease = await client.locks.acquire(f.name(), { ttlMs: 2400, renew: { maxHoldMs } });
    const grantedAt = performance.now();
    const hits = f.gateway.faults.injected;
    // Drop the last renewal, which extends the lease to `maxHoldMs`. Its retry is sent 800 ms later.
    f.gateway.faults.inject({ action: "hang", when: () => performance.now() - grantedAt > 700 });

    await ended(lease.signal);

    expect(f.gateway.faults.injected).toBe(hits + 1);
    expect(performance.now() - grantedAt).toBeLessThanOrEqual(maxHoldMs + 100 + STALL_MS);
    expect((lease.signal.reason as LockLostError).reason).toBe("max-hold");
  });
});

async function settled(work: Promise<unknown> | undefined): Promise<boolean> {
  const pending = Symbol();
  return (await Promise.race([work, Promise.resolve(pending)])) !== pending;
}

onEveryEngine("P8 lease renewal with waitUntil", (f) => {
  it.each<[string, (lease: Lease) => unknown]>([
    ["is released", (lease) => lease.release()],
    ["is force-released", ({ name }) => f.client().locks.forceRelease(name)],
    ["reaches maxHoldMs", () => {}],
  ])("passes waitUntil a promise that resolves when the lease %s", async (_, end) => {
    const work: Promise<unknown>[] = [];
    const client = f.client({ waitUntil: (promise) => void work.push(promise) });
    const lease = await client.locks.acquire(f.name(), { ttlMs: TTL_MS, renew: { maxHoldMs: 3000 } });
    await renewed(client, 3);
    expect(await settled(work[0])).toBe(false);
    await end(lease);
    await Promise.all(work);
    expect(lease.remainingMs()).toBe(0);
  });

  it("doesn't call waitUntil for a lease without renewal", async () => {
    const waitUntil = vi.fn();
    const lease = await f.client({ waitUntil }).locks.acquire(f.name());
    await lease.release();
    expect(waitUntil).not.toHaveBeenCalled();
  });
});
