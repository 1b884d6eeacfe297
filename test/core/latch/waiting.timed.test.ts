import { describe, expect, it, vi } from "vitest";
import { manualClock } from "../../../packages/dev/testing/index.ts";
import { createLocks, LockTimeoutError, type Store } from "../../../packages/sdk/core/index.ts";
import { createTimerCountingClock } from "../../../packages/sdk/core/test-clock.ts";
import { gate } from "../../support/event-order.ts";
import { onEveryEngine } from "../../support/fixture.ts";
import { clockWithoutPolling } from "../../support/invalid-argument-assertions.ts";
import { lockRecordKey } from "../../support/redis-server-state.ts";
import { STALL_MS } from "../../support/timing-tolerance.ts";
import { eventually, polling } from "../waiting/waiter-and-queue-helpers.ts";

onEveryEngine("latch: waiting", (f) => {
  it("times out after waitMs, with the remaining count in the error", async () => {
    const latch = f.client().locks.latch(f.name(), { count: 3, keepMs: 3_600_000 });
    await latch.countDown();
    const waitMs = 400 + STALL_MS;
    const error = await latch.wait({ waitMs }).catch((error) => error);
    expect(error).toMatchObject({ name: "HoldfastError", code: "timeout" });
    expect(error).not.toBeInstanceOf(LockTimeoutError);
    expect(error.message).toContain(`didn't open within ${waitMs} ms: 2 of 3`);
  });

  it("polls once with waitMs: 0", async () => {
    const { locks, network } = await f.warmClient();
    const latch = locks.latch(f.name(), { count: 1, keepMs: 3_600_000 });
    await latch.remaining();
    network.clear();
    await expect(latch.wait({ waitMs: 0 })).rejects.toMatchObject({ code: "timeout" });
    expect(network.requests).toHaveLength(1);
  });

  it("uses the client's default waitMs", async () => {
    const latch = f
      .client({ defaults: { waitMs: 300 + STALL_MS } })
      .locks.latch(f.name(), { count: 1, keepMs: 3_600_000 });
    await latch.remaining();
    await expect(latch.wait()).rejects.toMatchObject({ code: "timeout" });
  });

  it("rejects with the signal's reason if it aborts before or during the wait, and leaves no timers", async () => {
    const clock = createTimerCountingClock();
    const { locks, network } = f.client({ clock });
    const latch = locks.latch(f.name(), { count: 1, keepMs: 3_600_000 });
    const reason = new Error("enough");
    await expect(latch.wait({ signal: AbortSignal.abort(reason) })).rejects.toBe(reason);
    expect(network.requests).toHaveLength(0);

    const cancel = new AbortController();
    const wait = latch.wait({ signal: cancel.signal, waitMs: Number.POSITIVE_INFINITY });
    await vi.waitFor(() => expect(network.requests.length).toBeGreaterThan(1), 5000);
    cancel.abort(reason);
    await expect(wait).rejects.toBe(reason);
    await eventually(() => clock.pending, 0);
  });

  it("rejects with unavailable instead of timeout if the store doesn't respond", async () => {
    const { locks, network } = f.client({ timeoutMs: 50 });
    network.fail({ action: "hang", times: Number.POSITIVE_INFINITY });
    const error = await locks
      .latch(f.name(), { count: 1, keepMs: 3_600_000 })
      .wait({ waitMs: 400 })
      .catch((error) => error);
    expect(error.code).toBe("unavailable");
  });

  it("resolves even if the notification stream breaks just as the latch opens", async () => {
    const name = f.name();
    const { locks, network } = f.client();
    const wait = locks.latch(name, { count: 1, keepMs: 3_600_000 }).wait({ waitMs: 15_000 });
    await vi.waitFor(
      () => expect(network.requests.some(({ url }) => url.includes("/subscribe/"))).toBe(true),
      5000,
    );
    f.gateway.faults.inject({ action: "cut-stream" });
    await f.client().locks.latch(name, { count: 1, keepMs: 3_600_000 }).countDown();
    await wait;
  });

  it("polls once more after subscribing, in case the latch opened in the meantime", async () => {
    const name = f.name();
    const { locks, network } = f.client({ clock: clockWithoutPolling(), timeoutMs: 5000 });
    const opening = gate();
    const latch = locks.latch(name, { count: 100, keepMs: 3_600_000 });
    f.gateway.faults.inject({
      action: "delay-request",
      delayMs: 400,
      when: ({ path }) => {
        if (path.startsWith("/subscribe/")) opening.open();
        return path.startsWith("/subscribe/");
      },
    });
    const wait = latch.wait({ waitMs: 10_000 });
    await Promise.race([opening.opened, wait]);
    const looks = network.requests.length;
    await f.client().locks.latch(name, { count: 100, keepMs: 3_600_000 }).countDown(100);
    await wait;
    expect(network.requests.length).toBe(looks + 1);
  });

  it("closes its stream after the last wait", async () => {
    const name = f.name();
    const streams = () => f.gateway.command("PUBSUB", "CHANNELS", `holdfast:latch:${name}`);
    const latch = f.client().locks.latch(name, { count: 2, keepMs: 3_600_000 });
    const wait = latch.wait({ waitMs: 10_000 });
    await vi.waitFor(async () => expect(await streams()).toHaveLength(1), 10_000);
    await latch.countDown(2);
    await wait;
    await eventually(() => streams(), []);
  });

  it("waiting extends the TTL of a closed latch, but not of an open one", async () => {
    const name = f.name();
    const latch = polling(f).locks.latch(name, { count: 2, keepMs: 1000 });
    await latch.countDown();
    await f.gateway.command("PEXPIRE", lockRecordKey(name), "60");
    const wait = latch.wait({ waitMs: 15_000 });
    await vi.waitFor(async () => {
      expect(await f.gateway.command("PTTL", lockRecordKey(name))).toBeGreaterThan(500);
    });
    await latch.countDown();
    await wait;
    await f.gateway.command("PEXPIRE", lockRecordKey(name), "900");
    await latch.wait();
    expect(await f.gateway.command("PTTL", lockRecordKey(name))).toBeLessThanOrEqual(900);
  });
});

/** Measures the intervals between a waiter's polls on a closed latch, over `ms`. */
async function pauses(
  left: number,
  keepMs: number,
  { streams = false, ms = 600_000 } = {},
): Promise<{ pauses: number[]; looks: number }> {
  const clock = manualClock();
  const looks: number[] = [];
  const store: Store = {
    run: async () => {
      looks.push(clock.now());
      return left;
    },
    ...(streams && { subscribe: async () => ({ closed: new Promise<void>(() => {}) }) }),
  };
  const latch = createLocks({ store, clock }).latch("x", { count: 1000, keepMs });
  const cancel = new AbortController();
  const wait = latch.wait({ waitMs: Number.POSITIVE_INFINITY, signal: cancel.signal });
  await clock.advance(ms);
  cancel.abort();
  await expect(wait).rejects.toBe(cancel.signal.reason);
  return { pauses: looks.slice(1).map((at, i) => at - (looks[i] ?? 0)), looks: looks.length };
}

describe("latch: how often a waiter polls", () => {
  it("with notifications, polls again immediately and then about every 30 seconds", async () => {
    const {
      pauses: [first, ...rest],
    } = await pauses(5, 3_600_000, { streams: true });
    expect(first).toBe(0);
    expect(Math.min(...rest)).toBeGreaterThanOrEqual(22_500);
    expect(Math.max(...rest)).toBeLessThanOrEqual(30_000);
  });

  it("without notifications, starts faster if the count is low, and backs off to at most 2 seconds", async () => {
    const near = await pauses(1, 3_600_000);
    expect(near.pauses[0]).toBeLessThanOrEqual(50);
    expect(Math.max(...near.pauses)).toBeLessThanOrEqual(2000);
    expect(near.looks).toBeLessThanOrEqual(10 + 600_000 / 1200);
    const far = await pauses(1000, 3_600_000);
    expect(Math.min(...far.pauses)).toBeGreaterThanOrEqual(1200);
    expect(Math.max(...far.pauses)).toBeLessThanOrEqual(2000);
  });

  it.each([true, false])(
    "polls at least three times per keepMs, so it can't miss an open latch (streams: %j)",
    async (streams) => {
      const seen = await pauses(1000, 1000, { streams, ms: 60_000 });
      expect(Math.max(...seen.pauses)).toBeLessThanOrEqual(1000 / 3 + 1);
    },
  );
});
