import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { HoldfastError } from "../errors.ts";
import { serverError } from "../store/server-error.ts";
import { countPendingTimers, createLeaseFixture, neverSettles } from "./test-leases.ts";

const TTL_MS = 9000;
const DAY_MS = 86_400_000;

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function renewing() {
  const bench = createLeaseFixture();
  const hold = (ttlMs = TTL_MS) => bench.hold(ttlMs, { maxHoldMs: DAY_MS });
  const names = () => bench.extend.mock.calls.map(([leases]) => leases.map(({ name }) => name));
  return { ...bench, hold, names };
}

describe("automatic lease renewal", () => {
  it("batches only the leases that are due soon into one request", async () => {
    const { hold, names } = renewing();
    const first = hold();
    hold(600_000);
    await vi.advanceTimersByTimeAsync(500);
    const second = hold();
    await vi.advanceTimersByTimeAsync(TTL_MS / 3 - 500);
    expect(names()).toEqual([[first.name, second.name]]);
  });

  it("renews at most 100 leases per request", async () => {
    const { hold, names } = renewing();
    for (let i = 0; i < 250; i++) hold();
    await vi.advanceTimersByTimeAsync(TTL_MS / 3 + 10);
    expect(names().map((batch) => batch.length)).toEqual([100, 100, 50]);
    expect(new Set(names().flat()).size).toBe(250);
  });

  it("recovers from a short outage within the first half of the TTL", async () => {
    const { hold, extend } = renewing();
    const lease = hold();
    for (let failures = 0; failures < 3; failures++)
      extend.mockRejectedValueOnce(new HoldfastError("unavailable", "no answer"));
    await vi.advanceTimersByTimeAsync(TTL_MS / 2);
    expect(extend).toHaveBeenCalledTimes(4);
    expect(lease.remainingMs()).toBeGreaterThan(TTL_MS / 2);
  });

  it("caps the lease at maxHoldMs even if extend() requests more", async () => {
    const lease = createLeaseFixture().hold(TTL_MS, { maxHoldMs: 2 * TTL_MS });
    expect(await lease.extend(10 * TTL_MS)).toBeLessThan(2 * TTL_MS);
  });

  it("sends no renewal while a manual extend() has left more than one TTL remaining", async () => {
    const { hold, extend } = renewing();
    await hold().extend(10 * TTL_MS);
    await vi.advanceTimersByTimeAsync(9 * TTL_MS);
    expect(extend).toHaveBeenCalledOnce();
  });

  it("sends at most 8 requests if the store never replies, and leaves no timers after the lease expires", async () => {
    const { hold, extend } = renewing();
    extend.mockImplementation(neverSettles);
    const lease = hold();
    await vi.advanceTimersByTimeAsync(2 * TTL_MS);
    expect(extend.mock.calls.length).toBeLessThanOrEqual(8);
    expect(lease.signal.reason).toMatchObject({ reason: "expired" });
    expect(countPendingTimers()).toBe(0);
  });
});

describe("renewal of many leases", () => {
  const lost = (events: readonly { type: string }[]) => events.filter(({ type }) => type === "lost").length;

  it("renews every lease about equally often", async () => {
    const { hold, names, events } = renewing();
    for (let i = 0; i < 500; i++) {
      hold(6000);
      if (i % 25 === 0) await vi.advanceTimersByTimeAsync(10);
    }
    await vi.advanceTimersByTimeAsync(60_000);
    const renewals = new Map<string, number>();
    for (const name of names().flat()) renewals.set(name, (renewals.get(name) ?? 0) + 1);
    expect(lost(events)).toBe(0);
    expect(renewals.size).toBe(500);
    expect(Math.min(...renewals.values())).toBeGreaterThanOrEqual(25);
    expect(Math.max(...renewals.values())).toBeLessThanOrEqual(45);
  });

  it("renews the leases closest to expiry first if requests are slow", async () => {
    const { hold, extend, names, events } = renewing();
    extend.mockImplementation(async (leases, { onSend }) => {
      onSend?.();
      await new Promise((resolve) => setTimeout(resolve, 1000));
      return leases.map(({ ttlMs }) => ttlMs);
    });
    for (let i = 0; i < 1000; i++) hold(30_000);
    const urgent = Array.from({ length: 100 }, () => hold(15_000).name);
    // All leases come due together, as after a process pause, and only 800 fit in the concurrent requests.
    vi.setSystemTime(Date.now() + 11_000);
    await vi.advanceTimersByTimeAsync(1001);
    expect(names()[0]).toEqual(expect.arrayContaining(urgent));
    await vi.advanceTimersByTimeAsync(5000);
    expect(lost(events)).toBe(0);
  });

  it("keeps requests small for leases with many long names", async () => {
    const { extend, events, hold } = createLeaseFixture();
    const sizes: number[] = [];
    extend.mockImplementation(async (leases, { onSend }) => {
      onSend?.();
      sizes.push(leases.reduce((sum, { name }) => sum + name.length, 0));
      return leases.map(({ ttlMs }) => ttlMs);
    });
    for (let i = 0; i < 40; i++) {
      const names = Array.from({ length: 100 }, (_, j) => `${i}-${j}`.padEnd(500, "x"));
      hold(TTL_MS, { names, fences: names.map(() => 1), maxHoldMs: DAY_MS });
    }
    await vi.advanceTimersByTimeAsync(3 * TTL_MS);
    expect(Math.max(...sizes)).toBeLessThan(20_000);
    expect(lost(events)).toBe(0);
  });

  it("keeps the other leases if the server rejects the renewal of one lease", async () => {
    const { hold, extend, events } = renewing();
    const leases = Array.from({ length: 300 }, () => hold());
    const refused = leases[140]?.name;
    extend.mockImplementation(async (rows, { onSend }) => {
      onSend?.();
      if (rows.some(({ name }) => name === refused)) throw new HoldfastError("kind-mismatch", "no");
      return rows.map(({ ttlMs }) => ttlMs);
    });
    await vi.advanceTimersByTimeAsync(5 * TTL_MS);
    expect(events.filter(({ type }) => type === "lost")).toMatchObject([{ name: refused }]);
    expect(new Set(events.flatMap((event) => (event.type === "unknown" ? event.name : [])))).toEqual(
      new Set([refused]),
    );
  });

  it("keeps every lease by sending smaller batches if the server rejects large requests", async () => {
    const { hold, extend, events } = renewing();
    for (let i = 0; i < 300; i++) hold();
    extend.mockImplementation(async (rows, { onSend }) => {
      onSend?.();
      if (rows.length > 10) throw new HoldfastError("refused", "max request size exceeded");
      return rows.map(({ ttlMs }) => ttlMs);
    });
    await vi.advanceTimersByTimeAsync(5 * TTL_MS);
    expect(lost(events)).toBe(0);
  });

  describe.each([
    new HoldfastError("unavailable", "HTTP 503"),
    ...["READONLY", "OOM", "NOREPLICAS", "MISCONF"].map((line) => serverError("extend", line)),
  ])("P15 after an outage with the error $message", (error) => {
    it.each([
      { count: 800, roundTrips: 1 },
      { count: 1600, roundTrips: 2 },
    ])(
      "renews all $count leases if 1 s plus $roundTrips round trips remain before they expire",
      async ({ count, roundTrips }) => {
        const roundTripMs = 450;
        const { hold, extend } = renewing();
        let isDown = true;
        extend.mockImplementation(async (leases) => {
          const fails = isDown;
          await new Promise((resolve) => setTimeout(resolve, roundTripMs));
          if (fails) throw error;
          return leases.map(({ ttlMs }) => ttlMs);
        });
        const leases = Array.from({ length: count }, () => hold(4000));
        await vi.advanceTimersByTimeAsync((leases[0]?.remainingMs() ?? 0) - 1000 - roundTrips * roundTripMs);
        isDown = false;
        await vi.advanceTimersByTimeAsync(1100 + roundTrips * roundTripMs);
        expect(leases.filter((lease) => lease.remainingMs() === 0).length).toBe(0);
      },
    );
  });

  it("sends few requests while the store is down, and renews all leases when it is back", async () => {
    const { hold, extend, events } = renewing();
    for (let i = 0; i < 500; i++) hold(60_000);
    await vi.advanceTimersByTimeAsync(15_000);
    extend.mockClear();
    const answer = extend.getMockImplementation() as NonNullable<
      ReturnType<(typeof extend)["getMockImplementation"]>
    >;
    extend.mockRejectedValue(new HoldfastError("unavailable", "no answer"));
    await vi.advanceTimersByTimeAsync(35_000);
    expect(extend.mock.calls.length).toBeLessThan(50);
    extend.mockImplementation(answer);
    await vi.advanceTimersByTimeAsync(60_000);
    expect(lost(events)).toBe(0);
  });
});
