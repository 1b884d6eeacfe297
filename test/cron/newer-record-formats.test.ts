import { expect, it, vi } from "vitest";
import { onEveryEngine } from "../support/fixture.ts";
import { avoidHourBoundary } from "../support/timing-tolerance.ts";
import { allJobs, cronClient } from "./client-helpers.ts";

const HOUR_MS = 3_600_000;
const NEWER = { code: "refused", message: expect.stringContaining("newer version of Holdfast") };

onEveryEngine("cron records written by a newer version of Holdfast", (f) => {
  avoidHourBoundary();
  const command = (...args: string[]) => f.gateway.command(args[0] ?? "", ...args.slice(1));
  const at = (hoursAgo: number) => new Date(Math.floor(Date.now() / HOUR_MS) * HOUR_MS - hoursAgo * HOUR_MS);
  const taskKey = (job: string, time: Date) => `holdfast:{cron:${job}}:at:${time.toISOString()}`;

  const formats = [
    ["a newer format", (key: string) => command("HSET", key, "format", "2")],
    ["an unknown state", (key: string) => command("HSET", key, "state", "paused")],
    [
      "a different Redis type",
      async (key: string) => {
        await command("DEL", key);
        await command("SET", key, "2 succeeded", "PX", "60000");
      },
    ],
  ] as const;

  it.each(formats)(
    "an occurrence whose record has %s isn't run or changed, and other occurrences still run",
    async (_, change) => {
      const job = f.name();
      const { cron } = cronClient(f);
      await cron.run({ job, occurrence: at(1) }, () => 1);
      const key = taskKey(job, at(1));
      await change(key);
      const before = await command("DUMP", key);
      const fn = vi.fn();
      for (const whenRunning of ["skip", "wait"] as const)
        await expect(cron.run({ job, occurrence: at(1), whenRunning }, fn)).rejects.toMatchObject(NEWER);
      expect(fn).not.toHaveBeenCalled();
      await expect(cron.look(job, at(1))).rejects.toMatchObject(NEWER);
      expect(await command("DUMP", key)).toEqual(before);
      const missed = await cron.missed(job, { schedule: "0 * * * *", since: at(2), graceMs: 0 });
      expect(missed.map(({ occurrence }) => occurrence)).toEqual(
        [at(2), at(0)].map((time) => time.toISOString()),
      );
      expect(await cron.history(job)).toMatchObject([{ state: "succeeded" }]);
      expect(await cron.run({ job, occurrence: at(0) }, () => 1)).toMatchObject({ outcome: "ran" });
    },
  );

  it("once() rejects without running if the key's record has a newer format", async () => {
    const key = f.name();
    const { once } = cronClient(f);
    await once(key, () => 1);
    await command("HSET", `holdfast:{once:${key}}:task`, "format", "2");
    const fn = vi.fn();
    await expect(once(key, fn)).rejects.toMatchObject(NEWER);
    expect(fn).not.toHaveBeenCalled();
  });

  it("a job whose record has a newer format isn't run or changed, but status() still lists its name", async () => {
    const prefix = `${f.name()}-`;
    const { cron } = cronClient(f);
    const [newer, plain] = [`${prefix}newer`, `${prefix}plain`];
    for (const job of [newer, plain])
      await cron.run({ job, occurrence: at(1), schedule: "0 * * * *" }, () => 1);
    await command("HSET", `holdfast:{cron:${newer}}:job`, "format", "2");
    const stored = () =>
      Promise.all(["job", "runs"].map((key) => command("HGETALL", `holdfast:{cron:${newer}}:${key}`)));
    const before = await stored();
    const fn = vi.fn();
    await expect(cron.run({ job: newer, occurrence: at(0) }, fn)).rejects.toMatchObject(NEWER);
    expect(fn).not.toHaveBeenCalled();
    // The occurrence's own record is readable and shows success.
    expect(await cron.run({ job: newer, occurrence: at(1) }, fn)).toMatchObject({ why: "succeeded" });
    await expect(cron.history(newer)).rejects.toMatchObject(NEWER);
    expect(await stored()).toEqual(before);
    const { jobs: found } = await allJobs(cron, prefix);
    expect(found).toMatchObject([
      { job: newer, schedule: null, latest: null },
      { job: plain, schedule: "0 * * * *", latest: { state: "succeeded" } },
    ]);
  });

  it("a run preserves unknown fields, and history() skips entries that it can't parse", async () => {
    const job = f.name();
    const { cron } = cronClient(f);
    const fail = () => cron.run({ job, occurrence: at(0) }, () => Promise.reject(new Error("down")));
    await expect(fail()).rejects.toThrow("down");
    const keys = [taskKey(job, at(0)), `holdfast:{cron:${job}}:job`];
    for (const key of keys) await command("HSET", key, "priority", "high");
    await command("ZADD", `holdfast:{cron:${job}}:order`, String(Date.now()), "later");
    await command("HSET", `holdfast:{cron:${job}}:runs`, "later", "paused since noon");
    expect(await cron.run({ job, occurrence: at(0) }, () => 1)).toMatchObject({ outcome: "ran", attempt: 2 });
    for (const key of keys) expect(await command("HGET", key, "priority")).toBe("high");
    expect((await cron.history(job)).map(({ state }) => state)).toEqual(["succeeded", "failed"]);
  });
});
