import { expect, it } from "vitest";
import type { Cron } from "../../packages/sdk/cron/index.ts";
import { jobKeys } from "../../packages/sdk/runs/commands/redis-key-names.ts";
import { onRealEngine } from "../support/fixture.ts";
import { cronClient, startRun } from "./client-helpers.ts";

const MINUTE_MS = 60_000;
const RUNS_PER_TRIM = 15;

onRealEngine("the database cost of a cron job with a full history", (f) => {
  /** Returns the average cost per call. */
  async function costOf(call: () => Promise<unknown>, times = 1) {
    await f.gateway.meter.reset();
    for (let i = 0; i < times; i++) await call();
    const { requests, billedCommands } = await f.gateway.meter.read();
    return { requests: requests / times, billedCommands: billedCommands / times };
  }

  async function fullJob(cron: Cron, options: { readonly schedule?: string } = {}) {
    const job = f.name();
    let time = Date.UTC(2026, 0, 1);
    const again = () => cron.run({ job, occurrence: new Date(time), ...options }, () => "done");
    const next = () => {
      time += MINUTE_MS;
      return again();
    };
    await next();
    const [record = "", order = "", runs = ""] = jobKeys("holdfast", job);
    const ids = Array.from({ length: 200 }, (_, i) => `old-${i}`);
    await f.gateway.command("ZADD", order, ...ids.flatMap((id) => ["1", id]));
    await f.gateway.command("HSET", runs, ...ids.flatMap((id) => [id, "skipped:running 1 0 1 1 - {}"]));
    await again();
    return { job, next, again, record, order, runs };
  }

  it.each([{ schedule: "* * * * *" }, {}])(
    "a run costs 2 requests and at most 25 billed commands, and a duplicate costs 1 and 13 (%j)",
    async (options) => {
      const { next, again } = await fullJob(cronClient(f).cron, options);
      const { requests, billedCommands } = await costOf(next, RUNS_PER_TRIM);
      expect(requests).toBe(2);
      expect(billedCommands).toBeLessThanOrEqual(25);
      expect(await costOf(again)).toEqual({ requests: 1, billedCommands: 13 });
    },
  );

  it.each(["skip", "allow"] as const)(
    "a duplicate during the run costs 1 request and at most 14 billed commands, and is recorded (overlap: %s)",
    async (overlap) => {
      const { cron } = cronClient(f);
      const options = { job: (await fullJob(cron)).job, occurrence: "long", overlap };
      const run = await startRun(cron, options);
      const { requests, billedCommands } = await costOf(() => cron.run(options, () => expect.unreachable()));
      expect(requests).toBe(1);
      expect(billedCommands).toBeLessThanOrEqual(14);
      const history = await cron.history(options.job);
      expect(history.filter(({ occurrence, why }) => occurrence === "long" && why)).toMatchObject([
        { why: "running" },
      ]);
      run.end();
      await run.outcome;
    },
  );

  it("a run costs 5 requests and a duplicate costs 1 if lock and job commands are sent separately", async () => {
    const { next, again } = await fullJob(cronClient(f, { locks: f.client().locks }).cron);
    expect([await costOf(next), await costOf(again)]).toMatchObject([{ requests: 5 }, { requests: 1 }]);
  });

  it("the history is trimmed to 200 entries on every 15th run and on a skipped delivery", async () => {
    const { next, again, order, runs } = await fullJob(cronClient(f).cron);
    const lengths: unknown[] = [];
    for (let i = 0; i < RUNS_PER_TRIM + 2; i++) {
      await next();
      lengths.push(await f.gateway.command("ZCARD", order));
    }
    expect(lengths.slice(-4)).toEqual([214, 200, 201, 202]);
    await again();
    expect([await f.gateway.command("ZCARD", order), await f.gateway.command("HLEN", runs)]).toEqual([
      200, 200,
    ]);
  });

  it.each(["record", "order", "runs"] as const)(
    "the next run recreates the job's evicted '%s' key with a TTL",
    async (key) => {
      const job = await fullJob(cronClient(f).cron);
      await f.gateway.command("DEL", job[key]);
      await job.next();
      expect(await f.gateway.command("PTTL", job[key])).toBeGreaterThan(0);
    },
  );
});
