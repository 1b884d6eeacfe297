import { expect, it, vi } from "vitest";
import { HoldfastError, lockedIfPossible } from "../../../packages/sdk/core/index.ts";
import { disconnect, onEveryEngine } from "../../support/fixture.ts";
import { sleep } from "../../support/virtual-time/sleep.ts";
import { ALWAYS, captureWarnings, outcomeOf } from "./outage-and-outcome-helpers.ts";

captureWarnings();

onEveryEngine("lockedIfPossible options and callback", (f) => {
  it.each([
    [{}, {}],
    [{ waitMs: 0 }, {}],
    [{}, { waitMs: 0 }],
    [{ waitMs: 3000 }, {}],
    [{ maxRequests: 2 }, {}],
    [{ steal: true }, {}],
    [{ attemptId: "attempt-1", ttlMs: 5000, metadata: "mine" }, {}],
  ])("behaves like request for a busy lock with %j and the defaults %j", async (given, defaults) => {
    async function observe(request: typeof lockedIfPossible) {
      const [{ locks, events, network }, name] = [await f.warmClient({ defaults }), f.name()];
      const holder = await (await f.warmClient()).locks.acquire(name);
      // Release before the first heartbeat poll. Its time is random, so only one of the two calls might send it.
      const released = sleep(3500).then(() => holder.release());
      const places: string[] = [];
      const options = { ...given, onPlace: (place: string) => places.push(place) };
      const result = await request(locks, name, options, (lease) => [lease?.metadata]).catch(
        ({ code }) => code,
      );
      await released;
      // The first cancellation also loads its script, which isn't a request of the call.
      const requests = network.requests.filter(({ commands }) => commands[0]?.[0] !== "EVAL").length;
      return { result, places, events: events.map(({ type }) => type), requests };
    }
    const plain = (locks: { request(...args: unknown[]): unknown }, ...args: unknown[]) =>
      locks.request(...args);
    expect(await observe(lockedIfPossible)).toEqual(await observe(plain as typeof lockedIfPossible));
  });

  it("reuses the caller's lease if it's passed as the within option", async () => {
    const { locks } = f.client();
    await using within = await locks.acquire(f.name());
    expect(await lockedIfPossible(locks, within.name, { within }, (lease) => lease?.fence)).toBe(
      within.fence,
    );
  });

  it("counts the time spent on failures toward waitMs", async () => {
    const [{ locks, network }, { name }] = [await f.warmClient(), await f.client().locks.acquire(f.name())];
    network.fail({ action: "hang" });
    const started = Date.now();
    expect(await outcomeOf(locks, name, { waitMs: 5000 })).toBe("timeout");
    expect(Date.now() - started).toBeLessThan(5500);
  });

  it.each([
    ["hang", 0],
    ["hang", 1000],
    ["hang", 2200],
    ["drop-request", 1000],
  ] as const)(
    "rejects with the signal's reason during an outage (%s, after %i ms)",
    async (action, afterMs) => {
      const { locks, network } = f.client();
      network.fail({ action, ...ALWAYS });
      const [caller, work, started] = [new AbortController(), vi.fn(), Date.now()];
      const reason = new HoldfastError("refused", "this looks like an outage", { reason: "quota" });
      if (afterMs === 0) caller.abort(reason);
      else setTimeout(() => caller.abort(reason), afterMs);
      await expect(lockedIfPossible(locks, f.name(), { signal: caller.signal }, work)).rejects.toBe(reason);
      expect(Date.now() - started).toBe(afterMs);
      expect(work).not.toHaveBeenCalled();
    },
  );

  it("ignores the signal and the time limit once the lock is granted", async () => {
    const [{ locks }, caller, name] = [f.client(), new AbortController(), f.name()];
    const held = await lockedIfPossible(locks, name, { signal: caller.signal }, async (lease) => {
      caller.abort();
      await sleep(60_000);
      return !lease?.signal.aborted && (await locks.inspect(name)).held;
    });
    expect(held).toBe(true);
  });

  it("rejects if the client is closed during an outage", async () => {
    const { locks, network } = f.client();
    disconnect(network);
    setTimeout(() => locks.close().catch(() => {}), 1000);
    expect(await outcomeOf(locks, f.name())).toBe("invalid-argument");
  });

  it("runs the callback once and returns its result if an outage starts while it runs", async () => {
    const { locks, network } = f.client();
    const work = vi.fn(async () => {
      disconnect(network);
      await sleep(60_000);
      return "done";
    });
    expect(await lockedIfPossible(locks, f.name(), work)).toBe("done");
    expect(work).toHaveBeenCalledOnce();
  });

  it.each(["with", "without"])(
    "doesn't rerun a callback that throws an outage error while running %s a lease",
    async (mode) => {
      const { locks, network } = f.client();
      if (mode === "without") disconnect(network);
      const error = new HoldfastError("refused", "another database is out of quota", { reason: "quota" });
      const work = vi.fn(() => Promise.reject(error));
      await expect(lockedIfPossible(locks, f.name(), work)).rejects.toBe(error);
      expect(work).toHaveBeenCalledOnce();
    },
  );

  it("rejects invalid arguments before sending a request", async () => {
    const [{ locks, network }, work] = [f.client(), vi.fn()];
    const call = lockedIfPossible as (...args: unknown[]) => Promise<unknown>;
    for (const args of [
      ["name", work],
      [locks, work],
      [locks, "", work],
      [locks, "name", work, {}],
      [locks, "name", null, work],
      [locks, "name", { answerWithinMs: 2 }, work],
      [locks, "name", { waitMs: "1" }, work],
      [locks, "name", { signal: {} }, work],
      [locks, "name", { ttl: 1000 }, work],
    ])
      await expect(call(...args)).rejects.toMatchObject({ code: "invalid-argument" });
    expect(network.requests).toEqual([]);
    expect(work).not.toHaveBeenCalled();
  });
});
