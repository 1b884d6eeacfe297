import { expect, it, vi } from "vitest";
import { createEmitter } from "../../packages/sdk/core/events.ts";
import { type LockEvent, restStore } from "../../packages/sdk/core/index.ts";
import { type Client, onEveryEngine, TOKEN } from "../support/fixture.ts";
import { matchesLock } from "../support/match-requests-by-lock.ts";
import { STALL_MS } from "../support/timing-tolerance.ts";

const PATIENCE = { timeout: 10_000, interval: 10 };

/** Matches a duration between 0 and the time since `since`. */
const within = (since: number) => ({
  asymmetricMatch: (ms: unknown) => typeof ms === "number" && ms >= 0 && ms <= performance.now() - since + 5,
});
const between = (least: number, most: number) => ({
  asymmetricMatch: (ms: unknown) => typeof ms === "number" && ms >= least && ms <= most,
});
const of = <T extends LockEvent["type"]>({ events }: Client, type: T) =>
  events.filter((event): event is Extract<LockEvent, { type: T }> => event.type === type);
const types = ({ events }: Client) => events.map(({ type }) => type);

onEveryEngine("events", (f) => {
  it("the acquired and released events contain exactly the expected fields", async () => {
    const client = f.client();
    const name = f.name();
    const started = performance.now();
    const lease = await client.locks.acquire(name, { ttlMs: 5000 });
    await lease.release();

    const { fence } = lease;
    expect(client.events).toEqual([
      { type: "acquired", name, mode: "exclusive", fence, ttlMs: 5000, durationMs: within(started) },
      { type: "released", name, fence, outcome: "released", heldMs: within(started) },
    ]);
  });

  it("an acquire that has to wait emits contended, waited, and acquired once each", async () => {
    const name = f.name();
    const before = performance.now();
    const holder = await f.client().locks.acquire(name, { ttlMs: 5000 });
    const client = f.client();
    const started = performance.now();
    const waiting = client.locks.acquire(name, { ttlMs: 1000 });
    // Long enough for several polls.
    await vi.waitFor(() => expect(performance.now()).toBeGreaterThan(started + 200));
    await holder.release();
    const lease = await waiting;

    expect(client.events).toEqual([
      { type: "contended", name, heldForMs: within(before), freeInMs: between(1, 5000) },
      { type: "waited", name, outcome: "granted", durationMs: within(started), requests: between(1, 100) },
      {
        type: "acquired",
        name,
        mode: "exclusive",
        fence: lease.fence,
        ttlMs: 1000,
        durationMs: within(started),
      },
    ]);
    expect(of(client, "acquired")[0]?.durationMs).toBeGreaterThan(150);
    await lease.release();
  });

  it("a failed tryAcquire emits only a contended event", async () => {
    const name = f.name();
    const holder = await f.client().locks.acquire(name);
    const client = f.client();
    await client.locks.tryAcquire(name);
    expect(types(client)).toEqual(["contended"]);
    await holder.release();
  });

  it("the waited event reports an unsuccessful wait as timeout, aborted, or failed", async () => {
    const name = f.name();
    const holder = await f.client().locks.acquire(name);
    const ends: Record<string, (client: Client) => Promise<unknown>> = {
      timeout: ({ locks }) => locks.acquire(name, { waitMs: 50 + STALL_MS }),
      aborted: ({ locks }) => locks.acquire(name, { signal: AbortSignal.timeout(50 + STALL_MS) }),
      failed: (client) => {
        // The first response reports that the lock is held. Later requests are unauthorized.
        const when = (_: unknown, index: number) => index > 0;
        client.network.fail({ action: "status", status: 401, times: Number.POSITIVE_INFINITY, when });
        return client.locks.acquire(name);
      },
    };
    for (const [outcome, wait] of Object.entries(ends)) {
      const client = f.client();
      const started = performance.now();
      await expect(wait(client)).rejects.toBeDefined();
      expect(of(client, "waited"), outcome).toEqual([
        { type: "waited", name, outcome, durationMs: within(started), requests: between(1, 100) },
      ]);
      expect(of(client, "acquired")).toEqual([]);
    }
    await holder.release();
  });

  it("the extended event includes the lease's new remaining time", async () => {
    const client = f.client();
    const name = f.name();
    const lease = await client.locks.acquire(name, { ttlMs: 1000 });
    const started = performance.now();
    await lease.extend(9000);
    expect(of(client, "extended")).toEqual([
      {
        type: "extended",
        name,
        fence: lease.fence,
        remainingMs: between(8000, 9000),
        durationMs: within(started),
      },
    ]);
    await lease.release();
  });

  it("the lost event is emitted once, with the reason expired, taken, or max-hold", async () => {
    const endings: Record<string, (client: Client, name: string) => Promise<void>> = {
      expired: async ({ locks }, name) => {
        const lease = await locks.acquire(name, { ttlMs: 300 + STALL_MS });
        await vi.waitFor(() => expect(lease.signal.aborted).toBe(true), PATIENCE);
        expect(await lease.release()).toBe("expired");
      },
      taken: async ({ locks }, name) => {
        const lease = await locks.acquire(name);
        await f.client().locks.forceRelease(name);
        await expect(lease.extend()).rejects.toThrow();
        expect(await lease.release()).toBe("lost");
      },
      "max-hold": async ({ locks }, name) => {
        const lease = await locks.acquire(name, {
          ttlMs: 400 + STALL_MS,
          renew: { maxHoldMs: 500 + STALL_MS },
        });
        await vi.waitFor(() => expect(lease.signal.aborted).toBe(true), PATIENCE);
        expect(await lease.release()).toBe("expired");
      },
    };
    for (const [reason, end] of Object.entries(endings)) {
      const client = f.client();
      const name = f.name();
      const started = performance.now();
      await end(client, name);
      const [acquired] = of(client, "acquired");
      const heldMs = within(started);
      expect(of(client, "lost")).toEqual([{ type: "lost", name, fence: acquired?.fence, reason, heldMs }]);
      const outcome = reason === "taken" ? "lost" : "expired";
      expect(of(client, "released")).toEqual([
        { type: "released", name, fence: acquired?.fence, outcome, heldMs },
      ]);
    }
  });

  it("each retry emits a retried event with its delay, and an unknown event follows if all time out", async () => {
    const client = f.client({ timeoutMs: 60 });
    const name = f.name();
    const started = performance.now();
    f.gateway.faults.inject({ action: "hang", times: 4, when: matchesLock(name) });
    await expect(client.locks.tryAcquire(name)).rejects.toMatchObject({ code: "unavailable" });

    const retry = { type: "retried", names: [name], during: "acquire", reason: "timeout" };
    expect(of(client, "retried").filter(({ during }) => during === "acquire")).toEqual(
      [1, 2, 3].map((attempt) => ({ ...retry, attempt, delayMs: between(20, 400) })),
    );
    expect(of(client, "unknown")).toEqual([
      { type: "unknown", name, during: "acquire", durationMs: within(started) },
    ]);
  });

  it("extend and release emit an unknown event if they get no response", async () => {
    const client = f.client({
      store: restStore({ url: f.gateway.url, token: TOKEN, retry: { retries: 0 } }),
    });
    const name = f.name();
    const lease = await client.locks.acquire(name, { ttlMs: 5000 });
    f.gateway.faults.inject({ action: "drop-request", times: 2, when: matchesLock(name) });
    await expect(lease.extend()).rejects.toMatchObject({ code: "unavailable" });
    await expect(lease.release()).rejects.toMatchObject({ code: "unavailable" });
    expect(of(client, "unknown").map(({ during }) => during)).toEqual(["extend", "release"]);
    expect(of(client, "released")).toEqual([]);
  });

  const error = new Error("the log service is away");
  const failures = {
    throws() {
      throw error;
    },
    rejects: () => Promise.reject(error),
  };
  it.each(Object.entries(failures))("a listener that %s doesn't affect lock operations", async (_, fail) => {
    const listener = vi.fn(fail);
    const { locks } = f.client({ onEvent: listener });
    const name = f.name();
    const holder = await locks.acquire(name, { onPlace: listener });
    const waiting = locks.acquire(name, { waitMs: 100 + STALL_MS, onPlace: listener });
    await expect(waiting).rejects.toMatchObject({ code: "timeout" });
    expect(await holder.release()).toBe("released");
    await vi.waitFor(() => expect(listener.mock.calls).toContainEqual(["left"]), PATIENCE);
  });

  it("a listener can call methods on the same client", async () => {
    const name = f.name();
    const looks: Promise<unknown>[] = [];
    const client: Client = f.client({
      onEvent: ({ type }) => {
        if (type === "acquired") looks.push(client.locks.inspect(name));
      },
    });
    const lease = await client.locks.acquire(name);
    expect(await Promise.all(looks)).toMatchObject([{ held: true, lastFence: lease.fence }]);
    await lease.release();
  });
});

it("createEmitter() returns undefined if there is no listener", () => {
  expect(createEmitter(undefined)).toBeUndefined();
});
