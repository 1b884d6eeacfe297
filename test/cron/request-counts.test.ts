import { expect, it } from "vitest";
import type { Cron } from "../../packages/sdk/cron/index.ts";
import { jobKeys } from "../../packages/sdk/runs/commands/redis-key-names.ts";
import { onRealEngine } from "../support/fixture.ts";
import { cronClient, startRun } from "./client-helpers.ts";

const MINUTE_MS = 60_000;
const RUNS_PER_TRIM = 15;
const SKIPS_PER_TRIM = 5;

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
    const [, order = "", runs = ""] = jobKeys("holdfast", job);
    const ids = Array.from({ length: 200 }, (_, i) => `old-${i}`);
    await f.gateway.command("ZADD", order, ...ids.flatMap((id) => ["1", id]));
    await f.gateway.command("HSET", runs, ...ids.flatMap((id) => [id, "skipped:running 1 0 1 1 - {}"]));
    for (let i = 0; i < SKIPS_PER_TRIM; i++) await again();
    return { job, next, again, order, runs };
  }

  it.each([{ schedule: "* * * * *" }, {}])(
    "a run costs 2 requests and 19 billed commands, and a duplicate costs 1 and 7 (%j)",
    async (options) => {
      const { next, again } = await fullJob(cronClient(f).cron, options);
      expect(await costOf(next)).toEqual({ requests: 2, billedCommands: 19 });
      expect(await costOf(again)).toEqual({ requests: 1, billedCommands: 7 });
      // One of these runs trims the history.
      expect((await costOf(next, RUNS_PER_TRIM)).billedCommands).toBeLessThan(19.3);
    },
  );

  it.each(["skip", "allow"] as const)(
    "a duplicate during the run costs 1 request and 8 billed commands, and is recorded (overlap: %s)",
    async (overlap) => {
      const { cron } = cronClient(f);
      const options = { job: (await fullJob(cron)).job, occurrence: "long", overlap };
      const run = await startRun(cron, options);
      const { requests, billedCommands } = await costOf(() => cron.run(options, () => expect.unreachable()));
      expect(requests).toBe(1);
      expect(billedCommands).toBe(8);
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

  it("the history is trimmed to 200 entries on every 15th run and on every fifth skip after a run", async () => {
    const { next, again, order, runs } = await fullJob(cronClient(f).cron);
    const lengths: unknown[] = [];
    for (let i = 0; i < RUNS_PER_TRIM + 2; i++) {
      await next();
      lengths.push(await f.gateway.command("ZCARD", order));
    }
    expect(lengths.slice(-4)).toEqual([214, 200, 201, 202]);
    for (let i = 1; i < SKIPS_PER_TRIM; i++) await again();
    expect(await f.gateway.command("ZCARD", order)).toBe(206);
    await again();
    // The hash also holds the count of skips.
    expect([await f.gateway.command("ZCARD", order), await f.gateway.command("HLEN", runs)]).toEqual([
      200, 201,
    ]);
  });

  it("a run's first four duplicates don't trim the history, whatever the previous run had", async () => {
    const { next, again } = await fullJob(cronClient(f).cron);
    await again();
    await next();
    expect(await costOf(again, SKIPS_PER_TRIM - 1)).toEqual({ requests: 1, billedCommands: 7 });
  });

  it("the history stays bounded if no run has enough skips to trim it", async () => {
    const { next, again, order } = await fullJob(cronClient(f).cron);
    for (let i = 0; i < 2 * RUNS_PER_TRIM + 1; i++) {
      await next();
      for (let skips = 1; skips < SKIPS_PER_TRIM; skips++) await again();
      expect(await f.gateway.command("ZCARD", order)).toBeLessThanOrEqual(275);
    }
  });

  it("the latest run stays in the history after 200 skips", async () => {
    const { cron } = cronClient(f);
    const { job, next, again } = await fullJob(cron);
    await next();
    for (let i = 0; i < 198; i++) await again();
    for (let i = 0; i <= SKIPS_PER_TRIM; i++) {
      await again();
      expect((await cron.history(job, { limit: 200 }))[199]).toMatchObject({ state: "succeeded" });
    }
  });
});
