import { describe, expect, it, vi } from "vitest";
import { createLocks, HoldfastError, restStore, type Store } from "../../packages/sdk/core/index.ts";
import { createCron, createOnce } from "../../packages/sdk/cron/index.ts";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";

/** Long enough to exhaust the retries of a call that doesn't wait. */
const OUTAGE_MS = 700;

type Call = (store: Store, name: string, fn: () => string) => Promise<unknown>;

const CALLS: Record<string, Call> = {
  "a job that does not wait": (store, job, fn) => createCron({ store }).run({ job, occurrence: "first" }, fn),
  "a forced job": (store, job, fn) =>
    createCron({ store }).run({ job, schedule: "0 0 * * *", timeZone: "UTC", force: true }, fn),
  "a job that queues": (store, job, fn) =>
    createCron({ store }).run({ job, occurrence: "first", overlap: "queue" }, fn),
  "once with separate requests": (store, key, fn) =>
    createOnce({ store, locks: createLocks({ store }) })(key, fn, { shareFailure: true }),
};

onEveryEngine("cron.run and once() during a short outage", (f) => {
  /** Creates a store that loses responses for OUTAGE_MS, starting with request number `first`. */
  function failingFrom(first: number): Store {
    let requests = 0;
    let endsAt = 0;
    const failing: typeof fetch = async (url, init) => {
      if (++requests === first) endsAt = Date.now() + OUTAGE_MS;
      const isLost = Date.now() < endsAt;
      const response = await fetch(url, init);
      if (!isLost) return response;
      await response.text();
      throw new TypeError("fetch failed");
    };
    return restStore({ url: f.gateway.url, token: TOKEN, fetch: failing });
  }

  describe.each(Object.entries(CALLS))("%s", (_, call) => {
    it("runs exactly once if the outage begins at any of the first five requests", async () => {
      // Load the scripts so each step takes one request.
      await call(failingFrom(0), f.name(), () => "done");
      const fn = vi.fn(() => "done");
      const outcomes = await Promise.all([1, 2, 3, 4, 5].map((n) => call(failingFrom(n), f.name(), fn)));
      expect(outcomes).toMatchObject(Array(5).fill({ outcome: "ran", result: "done" }));
      expect(fn).toHaveBeenCalledTimes(5);
    });
  });

  it("a queued job still runs if the outage begins while it's inspecting the lock's holder", async () => {
    const { locks } = f.client();
    const job = f.name();
    let endsAt: number | undefined;
    let queued: Promise<unknown> | undefined;
    const inspect: typeof locks.inspect = async (name) => {
      endsAt ??= Date.now() + OUTAGE_MS;
      if (Date.now() < endsAt) throw new HoldfastError("unavailable", "the store did not answer.");
      return locks.inspect(name);
    };
    const cron = createCron({ store: failingFrom(0), locks: { ...locks, inspect } });
    await cron.run({ job, occurrence: "first" }, async () => {
      queued = cron
        .run({ job, occurrence: "second", overlap: "queue" }, () => "done")
        .catch((error) => error);
      await vi.waitFor(() => expect(endsAt).toBeDefined(), 10_000);
    });
    expect(await queued).toMatchObject({ outcome: "ran", result: "done" });
  });
});
