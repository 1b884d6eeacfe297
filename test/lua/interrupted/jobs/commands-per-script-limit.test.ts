import { expect, it } from "vitest";
import { allJobs, cronClient } from "../../../cron/client-helpers.ts";
import { onRealEngine } from "../../../support/fixture.ts";
import { MAX_CALLS } from "./interruption-checks.ts";

const HOUR_MS = 3_600_000;

onRealEngine(`the limit of ${MAX_CALLS} Redis commands per cron script`, (f) => {
  /** From now on, stops any script that exceeds `MAX_CALLS` commands. */
  const limitScripts = () =>
    f.gateway.faults.inject({
      action: "stop-script",
      afterCalls: MAX_CALLS,
      times: Number.POSITIVE_INFINITY,
    });

  it("isn't exceeded when cron.missed checks 1,000 scheduled times", async () => {
    const job = f.name();
    const { cron } = cronClient(f);
    const now = Math.floor(Date.now() / HOUR_MS) * HOUR_MS;
    const since = new Date(now - 999 * HOUR_MS);
    const keepForMs = 2000 * HOUR_MS;
    await cron.run({ job, occurrence: since, keepForMs }, () => 1);
    limitScripts();
    const missed = await cron.missed(job, { schedule: "0 * * * *", since, graceMs: 0, keepForMs });
    expect(missed).toHaveLength(999);
    expect(f.gateway.faults.lastScript).toMatchObject({ stopped: false });
  });

  it("isn't exceeded when reading a history with 199 abandoned runs or listing 40 jobs", async () => {
    const prefix = `${f.name()}-`;
    const { cron } = cronClient(f);
    const jobs = Array.from({ length: 40 }, (_, i) => `${prefix}${i}`);
    for (const job of jobs) await cron.run({ job, occurrence: "a" }, () => 1);
    const [job = ""] = jobs;
    const ids = Array.from({ length: 199 }, (_, i) => `${i + 1}.1`);
    const line = (i: number) => `running 1 ${i + 1} 1767225600000 0 - {"occurrence":"dead-${i}"}`;
    const [order, runs] = ["order", "runs"].map((key) => `holdfast:{cron:${job}}:${key}`) as [string, string];
    await f.gateway.command("ZADD", order, ...ids.flatMap((id) => ["1767225600000", id]));
    await f.gateway.command("HSET", runs, ...ids.flatMap((id, i) => [id, line(i)]));
    limitScripts();
    const history = await cron.history(job, { limit: 200 });
    expect(history.map(({ state }) => state)).toEqual(["succeeded", ...ids.map(() => "abandoned")]);
    const { jobs: found } = await allJobs(cron, prefix);
    expect(found.map((status) => status.job).sort()).toEqual([...jobs].sort());
  });
});
