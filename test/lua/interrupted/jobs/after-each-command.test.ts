import { beforeEach, describe, expect, it, vi } from "vitest";
import { restStore } from "../../../../packages/sdk/core/index.ts";
import { storeCommands } from "../../../../packages/sdk/cron/index.ts";
import { onRealEngine, TOKEN } from "../../../support/fixture.ts";
import { currentVersion, type PackageVersion, release } from "../../../support/mixed-versions.ts";
import {
  beginRequest,
  JOB_COMMANDS,
  REOPEN_COMMANDS,
  TASK_COMMANDS,
  taskFactories,
} from "./commands-to-interrupt.ts";
import {
  expectConsistentState,
  expectOneRerun,
  expectRetryCompletes,
  nameOf,
} from "./interruption-checks.ts";

// Some tests stop a script at twenty points, and send a dozen requests after each.
vi.setConfig({ testTimeout: 60_000 });

onRealEngine("a cron or once script interrupted at any command", (f) => {
  const client = () => storeCommands(restStore({ url: f.gateway.url, token: TOKEN, retry: { retries: 0 } }));
  const callers = () => ({ stopped: client(), later: client() });
  const { newJob, newKey } = taskFactories(f);

  it.each([...JOB_COMMANDS, ...REOPEN_COMMANDS])(
    "$what: a retry gives the same reply and stored state as an uninterrupted script (job)",
    (given) => expectRetryCompletes(f, client(), given, newJob),
  );
  it.each(TASK_COMMANDS)(
    "$what: a retry gives the same reply and stored state as an uninterrupted script (once)",
    (given) => expectRetryCompletes(f, client(), given, newKey),
  );
  it.each(JOB_COMMANDS)(
    "$what: the next caller finds consistent state if the client dies without retrying (job)",
    (given) => expectConsistentState(f, callers(), given, newJob),
  );
  it.each(TASK_COMMANDS)(
    "$what: the next caller finds consistent state if the client dies without retrying (once)",
    (given) => expectConsistentState(f, callers(), given, newKey),
  );
  it.each(REOPEN_COMMANDS)(
    "$what: the occurrence reruns once if a delivery comes before the retry",
    (given) => expectOneRerun(f, client(), given, newJob),
  );

  it("an oversized job history is trimmed to 200 runs over multiple deliveries", async () => {
    const task = newJob();
    const commands = client();
    await commands.begin(beginRequest(task, 10), {});
    const [order = "", runs = ""] = ["order", "runs"].map((key) => `holdfast:{cron:${nameOf(task)}}:${key}`);
    const ids = Array.from({ length: 500 }, (_, i) => `old-${i}`);
    await f.gateway.command("ZADD", order, ...ids.flatMap((id) => ["1", id]));
    await f.gateway.command("HSET", runs, ...ids.flatMap((id) => [id, "skipped:running 1 0 1 1 - {}"]));
    for (const [trim, left] of [407, 312, 217, 200, 200].entries()) {
      // Every fifth skip trims. The hash also holds their count.
      for (let skip = 0; skip < 5; skip++)
        await commands.begin(beginRequest(task, 0, { held: true, id: `call-${trim}-${skip}` }), {});
      expect([await f.gateway.command("ZCARD", order), await f.gateway.command("HLEN", runs)]).toEqual([
        left,
        left + 1,
      ]);
    }
  });
});

onRealEngine(
  "a cron or once script interrupted in one Holdfast version and followed by another version",
  (f) => {
    const { newJob, newKey } = taskFactories(f);
    const commandsOf = ({ core, cron }: PackageVersion) =>
      cron.storeCommands(core.restStore({ url: f.gateway.url, token: TOKEN, retry: { retries: 0 } }));

    // Each check scans the whole database with KEYS, so leftovers would make every test slower than the last.
    beforeEach(async () => {
      await f.gateway.command("FLUSHALL");
    });

    for (const [stopped, later] of [
      [currentVersion, release],
      [release, currentVersion],
    ] as const)
      describe(`interrupted in ${stopped.name}, continued by ${later.name}`, () => {
        const callers = () => ({ stopped: commandsOf(stopped), later: commandsOf(later) });
        it.each(JOB_COMMANDS)("$what: the next caller finds consistent state (job)", (given) =>
          expectConsistentState(f, callers(), given, newJob),
        );
        it.each(TASK_COMMANDS)("$what: the next caller finds consistent state (once)", (given) =>
          expectConsistentState(f, callers(), given, newKey),
        );
      });
  },
);
