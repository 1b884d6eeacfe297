import { describe, expect, it } from "vitest";
import { sleep, systemClock } from "../../../packages/sdk/core/clock.ts";
import { HoldfastError, restStore, type Store } from "../../../packages/sdk/core/index.ts";
import {
  type CronRunOptions,
  createCron,
  type Missed,
  missedTimes,
  storeCommands,
} from "../../../packages/sdk/cron/index.ts";
import { memoryStore } from "../../../packages/sdk/stores/memory/index.ts";
import { onEveryEngine, TOKEN } from "../../support/fixture.ts";
import { throwing } from "../client-helpers.ts";

const MINUTE_MS = 60_000;
const HOUR_MS = 3_600_000;
const EVERY_MS = 10 * MINUTE_MS;
const SCHEDULE = "*/10 * * * *";

/**
 * For `slow` and `cut` deliveries, the store records the start but the response is lost. Only `slow` deliveries can
 * withdraw the start.
 */
type Fate = "runs" | "fails" | "none" | "slow" | "cut";

/** A job whose scheduled times are numbered from the next full hour. */
function createJob(store: Store, job: string) {
  const firstAt = Math.ceil(Date.now() / HOUR_MS) * HOUR_MS;
  const timeOf = (n: number) => new Date(firstAt + n * EVERY_MS);
  const numberOf = (time: Date) => (time.getTime() - firstAt) / EVERY_MS;
  const waitUntil = (n: number) => sleep(systemClock, Math.max(timeOf(n).getTime() - Date.now(), 0));
  const reports: string[] = [];
  const onMissed = (missed: readonly Missed[]) =>
    reports.push(missed.map(({ scheduledAt, state }) => `${numberOf(scheduledAt)} ${state}`).join(", "));
  /** Requests that haven't reached the store yet. */
  const delayed: (() => Promise<unknown>)[] = [];

  async function deliver(n: number, fate: Fate, more: Partial<CronRunOptions> = {}): Promise<void> {
    await waitUntil(n);
    if (fate === "none") return;
    const isAnswered = fate === "runs" || fate === "fails";
    const run: Store["run"] = async (script, ...rest) => {
      const send = () => store.run(script, ...rest);
      if (isAnswered) return send();
      if (fate === "slow" || script.name === "acquire-and-begin-job") await send();
      else delayed.push(send);
      throw new HoldfastError("unavailable", "no reply");
    };
    const options = {
      job,
      schedule: SCHEDULE,
      occurrence: timeOf(n),
      onMissed,
      throwOnFailure: false,
      ...more,
    };
    const outcome = createCron({ store: { ...store, run } }).run(
      options,
      fate === "fails" ? throwing("down") : () => {},
    );
    if (isAnswered) await outcome;
    else await expect(outcome).rejects.toMatchObject({ code: "unavailable" });
    await sleep(systemClock, MINUTE_MS);
  }

  async function play(fates: string, optionsOf: (n: number) => Partial<CronRunOptions> = () => ({})) {
    for (const [n, fate] of fates.split(" ").entries()) await deliver(n, fate as Fate, optionsOf(n));
    return reports;
  }

  async function look() {
    const cron = createCron({ store });
    const history = await storeCommands(store).history({ job, limit: 50 }, {});
    const missed = await cron.missed(job, { schedule: history.schedule ?? SCHEDULE, since: timeOf(0) });
    return {
      missed: missed.map(({ scheduledAt }) => numberOf(scheduledAt)),
      gaps: missedTimes(history).map(numberOf).reverse(),
      overdue: (await cron.status({ prefix: job })).jobs[0]?.overdue,
    };
  }
  return { deliver, play, look, waitUntil, reports, delayed };
}

onEveryEngine("reporting missed cron runs", (f) => {
  describe.each([
    ["timestamps", () => ({})],
    ["message IDs", (n: number) => ({ occurrence: `message-${n}` })],
  ])("onMissed when an outage begins just after a run starts, with %s as occurrences", (_, optionsOf) => {
    async function playOutage(outageMs: number, next = 2) {
      let isArmed = false;
      let downUntil = 0;
      const send: typeof fetch = async (...request) => {
        if (Date.now() < downUntil) return new Response("", { status: 503 });
        const response = await fetch(...request);
        if (isArmed) downUntil ||= Date.now() + outageMs;
        return response;
      };
      const job = createJob(restStore({ url: f.gateway.url, token: TOKEN, fetch: send }), f.name());
      await job.play("runs none", optionsOf);
      isArmed = true;
      await job.deliver(next, "runs", optionsOf(next));
      return job.reports;
    }

    it("reports all 60 missed runs, even though reading them takes multiple requests", async () => {
      expect(String(await playOutage(4000, 61)).match(/never/g)).toHaveLength(60);
    });

    it.each([1000, 19_000])("still reports the missed time if the outage lasts %i ms", async (outageMs) => {
      expect(await playOutage(outageMs)).toEqual(["1 never"]);
    });
  });

  describe.each([
    ["Redis", () => restStore({ url: f.gateway.url, token: TOKEN })],
    ["the memory store", () => memoryStore()],
  ])("in %s", (_, createStore) => {
    const newJob = () => createJob(createStore(), f.name());

    describe.each([
      ["timestamps", () => ({})],
      ["message IDs", (n: number) => ({ occurrence: `message-${n}` })],
    ])("onMissed with %s as occurrences", (_, optionsOf) => {
      it.each([
        ["runs slow runs runs", ["1 never"]],
        ["runs none slow runs", ["1 never, 2 never"]],
        ["fails slow slow none slow runs", ["0 failed, 1 never, 2 never, 3 never, 4 never"]],
        ["runs none cut runs runs", ["1 never, 2 abandoned"]],
        ["runs none cut slow runs", ["1 never, 2 abandoned, 3 never"]],
        ["runs none cut cut runs", ["1 never, 2 abandoned, 3 abandoned"]],
        ["runs cut cut cut runs runs", ["1 abandoned, 2 abandoned, 3 abandoned"]],
        ["runs runs", []],
        ["slow runs", ["0 never"]],
        ["slow none runs runs", ["0 never, 1 never"]],
        ["slow slow runs runs", ["0 never, 1 never"]],
        ["slow cut runs", ["0 never, 1 abandoned"]],
        ["runs none fails slow runs", ["1 never", "2 failed, 3 never"]],
      ])(
        "reports each failed, abandoned, or never-run time once for the delivery sequence '%s'",
        async (fates, reports) => {
          expect(await newJob().play(fates, optionsOf)).toEqual(reports);
        },
      );

      it.each([
        ["cut runs", ["121 abandoned"]],
        ["cut none runs", ["121 abandoned", "122 never"]],
        ["cut none cut runs", ["121 abandoned", "123 abandoned"]],
      ])(
        "keeps the newest failures within the 100-entry limit after 120 missed runs and then '%s'",
        async (fates, newest) => {
          const reports = await newJob().play(`runs ${"none ".repeat(120)}${fates}`, optionsOf);
          const times = reports.flatMap((report) => report.split(", "));
          expect(times).toHaveLength(100);
          expect(times[0]).toBe("1 never");
          expect(times.slice(-newest.length)).toEqual(newest);
        },
      );
    });

    it("onMissed doesn't report scheduled times from before the schedule changed", async () => {
      const optionsOf = (n: number) => (n === 0 ? { schedule: "0 * * * *" } : {});
      expect(await newJob().play("runs none none slow runs", optionsOf)).toEqual(["3 never"]);
    });

    it("onMissed reports a run whose start was rolled back, even after its record expires", async () => {
      const brief = () => ({ keepForMs: MINUTE_MS, lockAtMostForMs: MINUTE_MS });
      expect(await newJob().play("runs none slow runs", brief)).toEqual(["1 never, 2 never"]);
    });

    it.each(["oldest", "newest"])(
      "onMissed reports every missed time if start rollbacks arrive late and twice, %s first",
      async (order) => {
        const { play, deliver, delayed, reports } = newJob();
        await play("runs none cut cut");
        if (order === "newest") delayed.reverse();
        for (const send of [...delayed, ...delayed]) await send();
        await deliver(4, "runs");
        expect(reports).toEqual(["1 never, 2 never, 3 never"]);
      },
    );

    it.each([
      [2, "1 never, 3 never"],
      [3, "1 never, 2 never"],
    ])(
      "onMissed reports the remaining missed runs if occurrence %i runs late after a rolled-back start",
      async (n, report) => {
        const { play, deliver, reports } = newJob();
        await play("runs none none slow");
        await deliver(n, "runs");
        await deliver(4, "runs");
        expect(reports).toEqual([report]);
      },
    );

    it.each([1, 2, 3])(
      "running missed occurrence %i of 4 late leaves the other three missed and the job overdue",
      async (n) => {
        const { deliver, waitUntil, look } = newJob();
        await deliver(0, "runs");
        await waitUntil(4.5);
        await deliver(n, "runs");
        const others = [1, 2, 3, 4].filter((other) => other !== n);
        expect(await look()).toEqual({ missed: others, gaps: others, overdue: true });
      },
    );

    it("after a late run of the newest occurrence, the next one is treated as missed within one interval", async () => {
      const { deliver, waitUntil, look } = newJob();
      await deliver(0, "runs");
      await waitUntil(2.9);
      await deliver(2, "runs");
      await waitUntil(4.01);
      expect(await look()).toEqual({ missed: [1, 3], gaps: [1, 3], overdue: true });
    });

    it("a late run of the last occurrence before a gap in the schedule doesn't hide earlier missed runs", async () => {
      const { deliver, waitUntil, look } = newJob();
      const schedule = "0,10,20 * * * *";
      await deliver(0, "runs", { schedule });
      await waitUntil(5);
      await deliver(2, "runs", { schedule });
      expect(await look()).toMatchObject({ missed: [1], gaps: [1] });
    });

    it("after a run starts 4 minutes late, the next one can be about twice as late before it's missed", async () => {
      const { deliver, waitUntil, look } = newJob();
      await waitUntil(0.4);
      await deliver(0, "runs");
      await waitUntil(1.7);
      expect(await look()).toMatchObject({ missed: [], overdue: false });
      await waitUntil(1.9);
      expect(await look()).toMatchObject({ missed: [1], overdue: true });
    });
  });
});

it.each([
  ["failed", "seconds", 23_000],
  ["never", "an hour", HOUR_MS],
])("cron.missed reports a time as %s if the failed run was scheduled %s later", async (state, _, laterMs) => {
  const cron = createCron({ store: memoryStore() });
  const time = new Date(Math.floor(Date.now() / HOUR_MS - 2) * HOUR_MS);
  const occurrence = new Date(+time + laterMs);
  await cron.run({ job: "billing", occurrence, throwOnFailure: false }, throwing("declined"));
  const missed = await cron.missed("billing", { schedule: `0 ${time.getUTCHours()} * * *`, since: time });
  expect(missed).toMatchObject([{ scheduledAt: time, state }]);
});
