import { describe, expect, it, vi } from "vitest";
import { restStore, type Store } from "../../packages/sdk/core/index.ts";
import { reopenScript } from "../../packages/sdk/cron/commands/scripts.generated.ts";
import { createCron, storeCommands } from "../../packages/sdk/cron/index.ts";
import { memoryStore } from "../../packages/sdk/stores/memory/index.ts";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";
import { startRun } from "./client-helpers.ts";

/** Records the requests that reopen an occurrence, so that a test can deliver a late copy of each. */
function recordReopens(store: Store) {
  const copies: (() => Promise<unknown>)[] = [];
  const run: Store["run"] = (...args) => {
    if (args[0].digest === reopenScript.digest || JSON.stringify(args).includes('"reopen"'))
      copies.push(() => store.run(...args));
    return store.run(...args);
  };
  return { store: { ...store, run }, deliverCopies: () => Promise.all(copies.map((send) => send())) };
}

onEveryEngine("a rerun's call ID", (f) => {
  describe.each([
    ["Redis", () => restStore({ url: f.gateway.url, token: TOKEN })],
    ["the memory store", () => memoryStore()],
  ])("on %s", (_, connect) => {
    function setUp() {
      const { store, deliverCopies } = recordReopens(connect());
      const task = { job: f.name(), occurrence: "2026-01-01T02:00:00.000Z" };
      return {
        cron: createCron({ store }),
        options: { ...task, schedule: "0 2 * * *", timeZone: "UTC" },
        reopen: (id: string) => storeCommands(store).reopen?.({ ...task, force: true, id }, {}),
        deliverCopies,
      };
    }

    it("gives one run if a late copy follows a forced time that had no record", async () => {
      const [{ cron, options, deliverCopies }, work] = [setUp(), vi.fn()];
      for (const runs of [1, 2]) {
        await cron.run({ ...options, force: true }, work);
        const copies = await deliverCopies();
        await cron.run(options, work);
        expect(work).toHaveBeenCalledTimes(runs);
        expect(copies).toHaveLength(runs - 1);
      }
    });

    it("keeps a success if a late copy follows a request that found the occurrence running", async () => {
      const { cron, options, reopen, deliverCopies } = setUp();
      const run = await startRun(cron, options);
      expect(await reopen("ticket-1")).toBe("running");
      run.end();
      await run.outcome;
      expect(await deliverCopies()).toHaveLength(1);
      expect(await cron.run(options, () => {})).toMatchObject({ why: "succeeded" });
    });

    it("tells a retry that it reopened the occurrence, even while the rerun is running", async () => {
      const { cron, options, reopen } = setUp();
      await cron.run(options, () => {});
      await reopen("ticket-1");
      const rerun = await startRun(cron, options);
      expect(await reopen("ticket-1")).toBe("reopened");
      rerun.end();
      await rerun.outcome;
    });

    it("gives one rerun for each string", async () => {
      const { cron, options, reopen } = setUp();
      await cron.run(options, () => {});
      for (const id of ["-", "", "a,b", "a", ",".repeat(20), "Müller’s rerun"])
        for (const outcome of ["ran", "skipped"]) {
          expect(await reopen(id), id).toBe("reopened");
          expect(await cron.run(options, () => {}), id).toMatchObject({ outcome });
        }
    });
  });
});
