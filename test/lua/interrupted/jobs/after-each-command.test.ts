import { describe, expect, it, vi } from "vitest";
import { restStore } from "../../../../packages/sdk/core/index.ts";
import { storeCommands } from "../../../../packages/sdk/cron/index.ts";
import { onRealEngine, TOKEN } from "../../../support/fixture.ts";
import { current, releases, type Version } from "../../../support/mixed-versions.ts";
import { completes, leavesNothingBroken, nameOf } from "./interruptions.ts";
import { beginAsk, JOB_COMMANDS, newTasks, type StoppedCommand, TASK_COMMANDS } from "./requests.ts";

// Some tests stop a script at twenty points, and send a dozen requests after each.
vi.setConfig({ testTimeout: 60_000 });

onRealEngine("a script of jobs that is stopped after each of its commands", (f) => {
  const client = () => storeCommands(restStore({ url: f.gateway.url, token: TOKEN, retry: { retries: 0 } }));
  const callers = () => ({ stopped: client(), later: client(), current: true });
  const { newJob, newKey } = newTasks(f);

  it.each(JOB_COMMANDS)("$what: a repetition completes it (job)", (given) =>
    completes(f, client(), given, newJob),
  );
  it.each(TASK_COMMANDS)("$what: a repetition completes it (once)", (given) =>
    completes(f, client(), given, newKey),
  );
  it.each(JOB_COMMANDS)("$what: a dead client leaves nothing broken (job)", (given) =>
    leavesNothingBroken(f, callers(), given, newJob),
  );
  it.each(TASK_COMMANDS)("$what: a dead client leaves nothing broken (once)", (given) =>
    leavesNothingBroken(f, callers(), given, newKey),
  );

  it("a full history: each delivery removes as many runs as it needs room for", async () => {
    const task = newJob();
    const commands = client();
    await commands.begin(beginAsk(task, 10), {});
    const [order = "", runs = ""] = ["order", "runs"].map((key) => `holdfast:{cron:${nameOf(task)}}:${key}`);
    const ids = Array.from({ length: 500 }, (_, i) => `old-${i}`);
    await f.gateway.command("ZADD", order, ...ids.flatMap((id) => ["1", id]));
    await f.gateway.command("HSET", runs, ...ids.flatMap((id) => [id, "skipped:running 1 0 1 1 - {}"]));
    for (const left of [403, 304, 205, 200, 200]) {
      await commands.begin(beginAsk(task, 0, { held: true, id: `call-${left}` }), {});
      expect([await f.gateway.command("ZCARD", order), await f.gateway.command("HLEN", runs)]).toEqual([
        left,
        left,
      ]);
    }
  });
});

onRealEngine("a script of one version is stopped, and another version continues", (f) => {
  const { newJob, newKey } = newTasks(f);
  const commandsOf = ({ core, cron }: Version) =>
    cron.storeCommands(core.restStore({ url: f.gateway.url, token: TOKEN, retry: { retries: 0 } }));

  for (const release of releases)
    for (const [stopped, later] of [
      [current, release],
      [release, current],
    ] as const)
      describe(`${stopped.name}, then ${later.name}`, () => {
        const callers = () => ({ stopped: commandsOf(stopped), later: commandsOf(later), current: false });
        // Released versions create the record if it's missing, and set its TTL last.
        const own = ({ unlisted }: StoppedCommand) => stopped === current || !unlisted;
        it.each(JOB_COMMANDS.filter(own))("$what (job)", (given) =>
          leavesNothingBroken(f, callers(), given, newJob),
        );
        it.each(TASK_COMMANDS.filter(own))("$what (once)", (given) =>
          leavesNothingBroken(f, callers(), given, newKey),
        );
      });
});
