import { describe, expect, it, vi } from "vitest";
import { manualClock } from "../../../packages/dev/testing/index.ts";
import { createLocks, type Leader, type Reply } from "../../../packages/sdk/core/index.ts";
import { createTimerCountingClock } from "../../../packages/sdk/core/test-clock.ts";
import { onEveryEngine } from "../../support/fixture.ts";

const FOREVER = 3_600_000;

onEveryEngine("election: observe", (f) => {
  it("yields the current leader, then every change", async () => {
    const name = f.name();
    const stop = new AbortController();
    const election = f.client().locks.election(name);
    const seen = election.observe({ signal: stop.signal, intervalMs: 100 })[Symbol.asyncIterator]();
    const next = async () => (await seen.next()).value as Leader | undefined;

    expect(await next()).toBeUndefined();
    const a = await f.client().locks.election(name).campaign({ metadata: "a" });
    expect(await next()).toMatchObject({ fence: a.fence, metadata: "a" });
    await a.resign();
    expect(await next()).toBeUndefined();
    const b = await f.client().locks.election(name).campaign({ metadata: "b" });
    expect(await next()).toMatchObject({ fence: b.fence, metadata: "b" });
    const c = f.client().locks.election(name).campaign({ metadata: "c" });
    await b.resign();
    expect(await next()).toMatchObject({ fence: (await c).fence, metadata: "c" });
    const pending = next();
    stop.abort();
    await expect(pending).rejects.toMatchObject({ name: "AbortError" });
    await (await c).resign();
  });

  it("yields the current leader first in each new for await loop", async () => {
    const name = f.name();
    const { locks } = f.client();
    const leadership = await locks.election(name).campaign();
    const observed = locks.election(name).observe({ intervalMs: FOREVER });
    for (let i = 0; i < 2; i++)
      for await (const leader of observed) {
        expect(leader?.fence).toBe(leadership.fence);
        break;
      }
    await leadership.resign();
  });

  it("yields a leader once, even if its lease is renewed", async () => {
    const name = f.name();
    const { locks, events } = f.client();
    const leadership = await locks.election(name).campaign({ ttlMs: 600 });
    const seen: (number | undefined)[] = [];
    const stop = new AbortController();
    const observing = (async () => {
      const observed = f.client().locks.election(name).observe({ signal: stop.signal, intervalMs: 100 });
      for await (const leader of observed) seen.push(leader?.fence);
    })();
    const renewals = () => events.filter(({ type }) => type === "extended").length;
    await vi.waitFor(() => expect(renewals()).toBeGreaterThan(4), 10_000);
    expect(seen).toEqual([leadership.fence]);
    stop.abort();
    await expect(observing).rejects.toBe(stop.signal.reason);
    await leadership.resign();
  });

  it("rejects immediately on abort, even between polls, and removes its timers and listeners", async () => {
    const clock = createTimerCountingClock();
    const { locks, network } = f.client({ clock });
    const stop = new AbortController();
    const reason = new Error("enough");
    const removed = vi.spyOn(stop.signal, "removeEventListener");
    const added = vi.spyOn(stop.signal, "addEventListener");
    const seen = locks
      .election(f.name())
      .observe({ signal: stop.signal, intervalMs: FOREVER })
      [Symbol.asyncIterator]();
    await seen.next();
    const pending = seen.next();
    await vi.waitFor(() => expect(clock.pending).toBe(1));
    stop.abort(reason);
    await expect(pending).rejects.toBe(reason);
    expect(await seen.next()).toEqual({ done: true, value: undefined });
    expect(clock.pending).toBe(0);
    expect(removed.mock.calls.length).toBe(added.mock.calls.length);
    expect(network.requests.length).toBeLessThanOrEqual(3);

    const late = locks.election(f.name()).observe({ signal: stop.signal });
    await expect(late[Symbol.asyncIterator]().next()).rejects.toBe(reason);
  });

  it("return() ends the iteration and clears the timer between polls", async () => {
    const clock = createTimerCountingClock();
    const seen = f
      .client({ clock })
      .locks.election(f.name())
      .observe({ intervalMs: FOREVER })
      [Symbol.asyncIterator]();
    await seen.next();
    const pending = seen.next();
    await vi.waitFor(() => expect(clock.pending).toBe(1));
    expect(await seen.return?.()).toEqual({ done: true, value: undefined });
    expect(await pending).toEqual({ done: true, value: undefined });
    expect(clock.pending).toBe(0);
  });

  it("rejects with unavailable if the store doesn't respond, and can be iterated again", async () => {
    const { locks, network } = f.client({ timeoutMs: 50 });
    const observed = locks.election(f.name()).observe({ intervalMs: 100 });
    const seen = observed[Symbol.asyncIterator]();
    await seen.next();
    network.fail({ action: "hang", times: Number.POSITIVE_INFINITY });
    await expect(seen.next()).rejects.toMatchObject({ code: "unavailable" });
    network.clear();
    expect(await observed[Symbol.asyncIterator]().next()).toEqual({ done: false, value: undefined });
  });
});

/** A store with a leader whose lease always has `restMs` left. Counts the polls. */
function observed(restMs: number | undefined, intervalMs?: number) {
  const clock = manualClock();
  const looks: number[] = [];
  const run = async (): Promise<Reply> => {
    looks.push(clock.now());
    const now = Math.floor(clock.wall());
    const holders = restMs === undefined ? [] : ["a".repeat(40), now + restMs, 7, 1, "exclusive", "-", 0];
    return ["mutex", 1, 1, 7, now, 0, 0, holders, []];
  };
  const election = createLocks({ store: { run }, clock }).election("x");
  const seen = election.observe(intervalMs === undefined ? {} : { intervalMs })[Symbol.asyncIterator]();
  const yielded: unknown[] = [];
  void (async () => {
    for (;;) yielded.push((await seen.next()).value);
  })();
  return { clock, looks, yielded };
}

const gaps = (looks: number[]) => looks.slice(1).map((at, i) => at - (looks[i] ?? 0));

describe("election: how often an observer polls", () => {
  it("polls every 5 seconds by default, with 25 percent jitter", async () => {
    const { clock, looks, yielded } = observed(30_000);
    await clock.advance(1_000_000);
    expect(looks.length).toBeGreaterThan(180);
    expect(looks.length).toBeLessThan(220);
    expect(Math.min(...gaps(looks))).toBeGreaterThanOrEqual(3750);
    expect(Math.max(...gaps(looks))).toBeLessThanOrEqual(6250);
    expect(new Set(gaps(looks)).size).toBeGreaterThan(100);
    expect(yielded).toHaveLength(1);
  });

  it("polls about once per intervalMs when there is no leader", async () => {
    const { clock, looks } = observed(undefined, 1000);
    await clock.advance(100_000);
    expect(looks.length).toBeGreaterThan(80);
    expect(looks.length).toBeLessThan(125);
  });

  it("polls sooner than intervalMs if the leader's lease is about to expire", async () => {
    const { clock, looks } = observed(500, 60_000);
    await clock.advance(1_000_000);
    expect(Math.min(...gaps(looks))).toBeGreaterThanOrEqual(500 + 15_000);
    expect(Math.max(...gaps(looks))).toBeLessThanOrEqual(500 + 30_000);
  });

  it("polls at most four times per intervalMs, no matter how short the lease is", async () => {
    const { clock, looks } = observed(0, 1000);
    await clock.advance(100_000);
    expect(looks.length).toBeLessThanOrEqual(401);
  });
});
