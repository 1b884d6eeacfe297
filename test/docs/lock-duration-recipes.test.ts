import { expect, it, vi } from "vitest";
import { createLocks, type Lease } from "../../packages/sdk/core/index.ts";
import { HOUR_MS } from "../../packages/sdk/runs/limits-and-validation.ts";
import { memoryStore } from "../../packages/sdk/stores/memory/index.ts";
import { adjustableClock, onEveryEngine } from "../support/fixture.ts";
import { sleep } from "../support/virtual-time/sleep.ts";
import { loadSample, QUIET, runInlineCall, useEmptyDatabase } from "./recipe-helpers.ts";

const DEBOUNCE = "examples/recipes/src/debounce/debounce.ts";
const debouncer = await loadSample(DEBOUNCE);
const latchSample = await loadSample("sharing-count-down", {
  "// in the first worker": "\nawait pause('between the parts');",
  "// in the second worker": "\nawait pause('before the wait');",
});

onEveryEngine("the locks guides' advice for slow or late work", (f) => {
  useEmptyDatabase(f);

  it.each([1000, 600_000])("every server starts after a crash if the migration takes %i ms", async (ms) => {
    await f.client().locks.acquire("migrate", { renew: false });
    const migrate = vi.fn(async () => {}).mockImplementationOnce(() => sleep(ms));
    const start = () =>
      runInlineCall("docs/guides/locks.md", 'locks.request("migrate"', { locks: f.client().locks, migrate });
    await Promise.all([start(), start(), start()]);
    expect(migrate).toHaveBeenCalledTimes(3);
  });

  it.each([
    [0, 1000],
    [50, 1000],
    [50, 4500],
    [300, 4500],
  ])(
    "timed-out work stops before the next holder starts, with a %i ms round trip, if it needs %i ms to stop",
    async (roundTripMs, stopMs) => {
      const toDatabase = fetch;
      vi.stubGlobal("fetch", async (...request: Parameters<typeof fetch>) => {
        await sleep(roundTripMs / 2);
        return toDatabase(...request).finally(() => sleep(roundTripMs / 2));
      });
      const steps: string[] = [];
      async function buildReport({ signal }: Lease) {
        await new Promise((resolve) => signal.addEventListener("abort", resolve));
        await sleep(stopMs);
        steps.push("stopped");
      }
      const scope = { locks: createLocks(), buildReport };
      const timedOut = runInlineCall("docs/guides/locks.md", 'locks.request("report"', scope).catch(
        (error) => error,
      );
      await sleep(2000);
      await createLocks().request("report", { waitMs: 66_000 }, () => steps.push("next"));
      expect(await timedOut).toMatchObject({ reason: "max-hold" });
      expect(steps).toEqual(["stopped", "next"]);
    },
  );

  it.each([100, 120_000])("debounced rebuilds of %i ms don't overlap, and see the last edit", async (ms) => {
    const [{ debounce }, { locks }] = [await debouncer(QUIET), f.client()];
    const state = { edits: 0, indexed: 0, running: 0, mostRunning: 0 };
    async function rebuild() {
      const seen = state.edits;
      state.mostRunning = Math.max(state.mostRunning, ++state.running);
      await sleep(ms);
      state.indexed = seen;
      state.running--;
    }
    const work = () => runInlineCall(DEBOUNCE, 'locks.request("index-', { locks, rebuild });
    const edit = async (atMs: number) => {
      await sleep(atMs);
      state.edits++;
      await debounce("index", 1000, work);
    };
    await Promise.all([0, 2000, 4000].map(edit));
    expect(state).toMatchObject({ indexed: 3, mostRunning: 1 });
  });

  it.each(["between the parts", "before the wait"])("the latch opens after 23 idle hours %s", async (gap) => {
    const pause = (place: string) => sleep(place === gap ? 23 * HOUR_MS : 0);
    const { latch } = await latchSample({ modules: {}, globals: { ...QUIET.globals, pause } });
    expect(await latch.remaining()).toBe(0);
  });

  it("the latch forgets its count after 25 idle hours", async () => {
    const pause = (place: string) => sleep(place === "between the parts" ? 25 * HOUR_MS : 0);
    await expect(latchSample({ modules: {}, globals: { pause } })).rejects.toMatchObject({ code: "timeout" });
  });

  it.each([
    ["docs/guides/migrating/README.md", "locks.acquireAll("],
    ["docs/guides/transactions.md", "locks.acquireAll("],
  ])("the acquireAll call in %s holds its locks for longer than the TTL", async (page, start) => {
    const scope = { locks: f.client().locks, names: ["account:1", "account:2"] };
    await using _lease = (await runInlineCall(page, start, scope)) as Lease;
    await sleep(120_000);
    expect(await f.client().locks.tryAcquire("account:2")).toBeNull();
  });

  it.each([
    [24, true],
    [597, { maxHoldMs: 2_147_483_647 }],
  ])("a lease is lost after %i hours if renew is %j", async (expectedHours, renew) => {
    const clock = adjustableClock();
    const locks = createLocks({ clock, store: memoryStore({ clock }) });
    const lease = await locks.acquire("import", { ttlMs: 6 * HOUR_MS, renew });
    let hours = 0;
    for (; !lease.signal.aborted; hours++) {
      clock.freeze(HOUR_MS - 2000);
      await sleep(2000);
    }
    expect([hours, lease.signal.reason.reason]).toEqual([expectedHours, "max-hold"]);
  });
});
