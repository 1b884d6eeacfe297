import { once } from "node:events";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { restStore } from "../../../packages/sdk/core/index.ts";
import {
  answerFor,
  cloudflareCron,
  fromCloudflare,
  fromVercel,
  vercelCron,
} from "../../../packages/sdk/cron/platforms/index.ts";
import { DAY_MS, HOUR_MS, MINUTE_MS } from "../../../packages/sdk/runs/limits-and-validation.ts";
import { onEveryEngine, TOKEN } from "../../support/fixture.ts";
import { cronClient, throwing } from "../client-helpers.ts";
import { sleepUntil } from "../schedule/virtual-time-helpers.ts";

const SECRET = "0123456789abcdef";
const [FULL, SMALL] = ["0 6 * * *", "*/15 * * * *"];
const ctx = { waitUntil: () => {} };

const EXTRA_RUN = { "holdfast-extra-run": "rerun" };
const tomorrowAtSix = () => Math.ceil(Date.now() / DAY_MS) * DAY_MS + 6 * HOUR_MS;
const work = (ms: number) => sleepUntil(Date.now() + ms);

function vercelRequest(schedule?: string, more: Record<string, string> = {}, path = "/cron"): Request {
  const headers = {
    authorization: `Bearer ${SECRET}`,
    ...(schedule && { "x-vercel-cron-schedule": schedule }),
    ...more,
  };
  return new Request(`https://app.example${path}`, { headers });
}

/** A Vercel Schedules request for the current minute. */
function namedRequest(name: string): Request {
  return vercelRequest(undefined, {
    "x-vercel-schedule-name": name,
    "x-vercel-schedule-scheduled-at": new Date(Date.now() - (Date.now() % MINUTE_MS)).toISOString(),
    "x-vercel-schedule-expression": FULL,
  });
}

onEveryEngine("cron platform handlers", (f) => {
  const variables = () => ({ UPSTASH_REDIS_REST_URL: f.gateway.url, UPSTASH_REDIS_REST_TOKEN: TOKEN });
  const logged: string[] = [];
  beforeEach(() => {
    logged.length = 0;
    for (const level of ["info", "error"] as const)
      vi.spyOn(console, level).mockImplementation((...words) => void logged.push(words.join(" ")));
  });
  afterEach(() => {
    vi.restoreAllMocks();
    vi.unstubAllEnvs();
  });

  describe("cloudflareCron", () => {
    const trigger = (cron: string, scheduledTime = Date.now()) => ({ cron, scheduledTime });

    it("runs once for two deliveries in the same minute, and logs the duplicate", async () => {
      const at = tomorrowAtSix();
      await sleepUntil(at + 55_000);
      const fn = vi.fn();
      const scheduled = cloudflareCron(f.name(), fn);
      for (const seconds of [37, 52]) await scheduled(trigger(FULL, at + seconds * 1000), variables(), ctx);
      const run = expect.objectContaining({ scheduledAt: new Date(at), firedBy: FULL });
      expect(fn).toHaveBeenCalledExactlyOnceWith(run, variables(), { waitUntil: expect.any(Function) });
      expect(logged).toEqual([expect.stringMatching(/skipped .* it has already succeeded/)]);
    });

    it.each([
      ["even with duplicates", 500, [FULL, SMALL, SMALL, FULL]],
      ["even if each run takes seven minutes", 7 * MINUTE_MS, [FULL, SMALL]],
    ])("runs once for each of two triggers that fire together, %s", async (_, runMs, crons) => {
      await sleepUntil(tomorrowAtSix());
      const fired: unknown[] = [];
      const scheduled = cloudflareCron(f.name(), async ({ firedBy, signal }) => {
        await work(runMs);
        if (!signal.aborted) fired.push(firedBy);
      });
      await Promise.all(crons.map((cron) => scheduled(trigger(cron), variables(), ctx)));
      expect(fired.sort()).toEqual([SMALL, FULL]);
    });

    it("runs a second trigger for the same time even after a forced rerun of that time", async () => {
      const [job, at] = [f.name(), tomorrowAtSix()];
      await sleepUntil(at);
      const fn = vi.fn();
      const scheduled = cloudflareCron(job, fn);
      await scheduled(trigger(FULL, at), variables(), ctx);
      await cronClient(f).cron.run({ job, occurrence: new Date(at), force: true }, () => {});
      for (const cron of [SMALL, FULL]) await scheduled(trigger(cron, at), variables(), ctx);
      expect(fn.mock.calls.map(([run]) => run.firedBy)).toEqual([FULL, SMALL]);
    });

    it.each([
      [{}, 1],
      [{ attempts: 2 }, 2],
      [{ backoff: { firstMs: 10 } }, 3],
    ])("with %j, runs a failing job %i time(s) and then rejects with its error", async (options, tries) => {
      const fn = vi.fn(throwing("down"));
      await expect(cloudflareCron(f.name(), fn, options)(trigger(""), variables(), ctx)).rejects.toThrow(
        "down",
      );
      expect(fn).toHaveBeenCalledTimes(tries);
    });

    it("uses the platform's default for an option that is set to undefined", async () => {
      const fn = vi.fn(throwing("down"));
      const scheduled = cloudflareCron(f.name(), fn, { attempts: 3, backoff: undefined } as never);
      await expect(scheduled(trigger(""), variables(), ctx)).rejects.toThrow("down");
      expect(fn).toHaveBeenCalledTimes(3);
    });

    it.each([
      [58_000, 14 * MINUTE_MS - 10_000, FULL, {}, 30],
      [7 * MINUTE_MS, 7 * MINUTE_MS, FULL, {}, 30],
      // A wait of up to a minute has time for all its polls.
      [58_000, 14 * MINUTE_MS - 10_000, "* * * * *", {}, 43],
      [7 * MINUTE_MS, 7 * MINUTE_MS, "* * * * *", { waitMs: 7.5 * MINUTE_MS }, 42],
    ])(
      "stays within the free plan's 50 subrequests if it waits %i ms and runs %i ms on schedule %s",
      async (waitMs, runMs, cron, wait, most) => {
        await sleepUntil(tomorrowAtSix());
        const job = f.name();
        const { network } = cronClient(f);
        const store = restStore({ url: f.gateway.url, token: TOKEN, fetch: network.fetch });
        const other = cronClient(f).cron.run({ job, occurrence: "other" }, () => work(waitMs));
        await work(100);
        await cloudflareCron(job, () => work(runMs), { store, ...wait })(trigger(cron), {}, ctx);
        await other;
        expect(network.requests.length).toBeLessThanOrEqual(most);
      },
    );

    it("fromCloudflare uses few subrequests if it waits 10 minutes for another run", async () => {
      await sleepUntil(tomorrowAtSix());
      const job = f.name();
      const { cron, network } = cronClient(f);
      const other = cronClient(f).cron.run({ job, occurrence: "other" }, () => work(10 * MINUTE_MS));
      await work(100);
      const outcome = await cron.run({ job, ...fromCloudflare(trigger(FULL)) }, () => {});
      await other;
      expect(outcome).toMatchObject({ outcome: "ran" });
      expect(network.requests.length).toBeLessThanOrEqual(15);
    });

    it("throws immediately on an unknown option, and rejects on delivery if no database is configured", async () => {
      expect(() => cloudflareCron("report", () => {}, { retries: 3 } as never)).toThrow(
        /cloudflareCron option/,
      );
      await expect(cloudflareCron("report", () => {})(trigger(""), {}, ctx)).rejects.toThrow(
        /UPSTASH_REDIS_REST_URL/,
      );
    });
  });

  describe("vercelCron", () => {
    beforeEach(() => {
      for (const [name, value] of Object.entries({ ...variables(), CRON_SECRET: SECRET }))
        vi.stubEnv(name, value);
    });

    it("responds with 401 and logs why if CRON_SECRET isn't set", async () => {
      vi.stubEnv("CRON_SECRET", "");
      expect((await vercelCron(f.name(), () => expect.unreachable())(vercelRequest(FULL))).status).toBe(401);
      expect(logged).toEqual([expect.stringContaining("CRON_SECRET isn't set")]);
    });

    it("responds with 500 and logs the error and how to finish the run if the job fails", async () => {
      const answer = await vercelCron(f.name(), throwing("no rows"))(vercelRequest(FULL));
      expect([answer.status, logged]).toEqual([
        500,
        [expect.stringContaining("To finish it"), expect.stringContaining("no rows")],
      ]);
    });

    it.each([0, 50_000])(
      "aborts the job's signal just before Vercel's 5-minute limit, after waiting %i ms for the lock",
      async (waitMs) => {
        const job = f.name();
        const { cron } = cronClient(f);
        const other = cron.run({ job, occurrence: "other" }, () => work(waitMs));
        await work(100);
        const calledAt = Date.now();
        const fn = vi.fn(({ signal }) => once(signal, "abort").then(() => signal.throwIfAborted()));
        const { status } = await vercelCron(job, fn)(vercelRequest(FULL));
        expect(Date.now() - calledAt).toBeGreaterThan(5 * MINUTE_MS - 10_000);
        expect(Date.now() - calledAt).toBeLessThan(5 * MINUTE_MS);
        expect([status, fn.mock.calls.length]).toEqual([500, 1]);
        expect(await cron.history(job)).toContainEqual(
          expect.objectContaining({ state: "failed", error: expect.stringContaining("about to reach its") }),
        );
        await other;
      },
    );

    it("lets a job run longer than 5 minutes if lockAtMostForMs allows it", async () => {
      const fn = ({ signal }: { signal: AbortSignal }) =>
        work(6 * MINUTE_MS).then(() => signal.throwIfAborted());
      const route = vercelCron(f.name(), fn, { lockAtMostForMs: 10 * MINUTE_MS });
      expect((await route(vercelRequest(FULL))).status).toBe(200);
    });

    it("runs once for two requests with one extra run's name after the scheduled run has succeeded", async () => {
      await sleepUntil(tomorrowAtSix());
      const fn = vi.fn();
      const route = vercelCron(f.name(), fn, { onMissed: () => {} });
      for (const schedule of [FULL, undefined, undefined])
        expect((await route(vercelRequest(schedule, EXTRA_RUN))).status).toBe(200);
      expect(fn).toHaveBeenCalledTimes(2);
    });

    it.each([
      [FULL, 55],
      ["0 6,18 * * *", 14],
    ])(
      "after an extra run, still lets schedule %s be %i minutes late before reporting it as missed",
      async (schedule, minutes) => {
        const [job, six] = [f.name(), tomorrowAtSix()];
        const route = vercelCron(job, () => {}, { schedule });
        const state = async () => (await cronClient(f).cron.status({ prefix: job })).jobs[0]?.state;
        await sleepUntil(six);
        await route(vercelRequest(schedule));
        await sleepUntil(six + 20 * HOUR_MS);
        await route(vercelRequest(undefined, EXTRA_RUN));
        await sleepUntil(six + DAY_MS + minutes * MINUTE_MS);
        expect(await state()).toBe("succeeded");
        await work(10 * MINUTE_MS);
        expect(await state()).toBe("missed");
      },
    );

    it("runs a daily job each day even if Vercel's free plan triggers it earlier in the scheduled hour", async () => {
      const [six, ran] = [tomorrowAtSix(), [] as unknown[]];
      const route = vercelCron(f.name(), ({ scheduledAt }) => void ran.push(scheduledAt?.getTime()));
      const startMinutes = [50, 0, 44, 59];
      for (const [day, minute] of startMinutes.entries()) {
        await sleepUntil(six + day * DAY_MS + minute * MINUTE_MS);
        expect((await route(vercelRequest("45 6 * * *"))).status).toBe(200);
      }
      expect(ran).toEqual(startMinutes.map((_, day) => six + day * DAY_MS + 45 * MINUTE_MS));
    });

    it.each([
      ["*/2 * * * *", "early", 2 * MINUTE_MS],
      ["* * * * *", "in the last second of its minute", MINUTE_MS],
    ])(
      "assigns each delivery of %s to its own scheduled time, even if it arrives %s",
      async (schedule, _, intervalMs) => {
        const at = tomorrowAtSix();
        const fn = vi.fn();
        const route = vercelCron(f.name(), fn);
        for (const ms of [0, 2 * MINUTE_MS - 300]) {
          await sleepUntil(at + ms);
          await route(vercelRequest(schedule));
        }
        expect(fn.mock.calls.map(([run]) => run.scheduledAt)).toEqual([
          new Date(at),
          new Date(at + intervalMs),
        ]);
      },
    );

    it("runs once for each path that is called at the same time with the same expression", async () => {
      await sleepUntil(tomorrowAtSix());
      const fn = vi.fn();
      const route = vercelCron(f.name(), fn);
      const long = `/sync/${"x".repeat(200)}`;
      const paths = ["/sync/a", "/sync/b", "/sync/b?full=1", `${long}1`, `${long}2`];
      for (const path of [...paths, ...paths]) await route(vercelRequest(FULL, {}, path));
      expect(fn).toHaveBeenCalledTimes(paths.length);
    });

    it("runs once for each named schedule that fires at the same time", async () => {
      await sleepUntil(tomorrowAtSix());
      const fn = vi.fn();
      const route = vercelCron(f.name(), fn);
      for (const name of ["full", "small", "full", "small"]) await route(namedRequest(name));
      expect(fn).toHaveBeenCalledTimes(2);
    });

    it("reports a named schedule as missed if it stops firing", async () => {
      await sleepUntil(tomorrowAtSix());
      const job = f.name();
      await vercelCron(job, () => {})(namedRequest("full"));
      await work(DAY_MS + HOUR_MS);
      expect((await cronClient(f).cron.status({ prefix: job })).jobs).toMatchObject([{ state: "missed" }]);
    });

    it("runs separately in preview and production deployments", async () => {
      const fn = vi.fn();
      const route = vercelCron(f.name(), fn);
      for (const environment of ["preview", "production"]) {
        vi.stubEnv("VERCEL_ENV", environment);
        await route(vercelRequest(FULL));
      }
      expect(fn).toHaveBeenCalledTimes(2);
    });

    it("doesn't record a named schedule's non-UTC cron expression unless timeZone is set", async () => {
      const [job, at] = [f.name(), tomorrowAtSix() + 5 * HOUR_MS];
      await sleepUntil(at);
      const named = {
        "x-vercel-schedule-name": "a",
        "x-vercel-schedule-scheduled-at": new Date(at).toISOString(),
      };
      const statusWith = async (options: { timeZone?: string }) => {
        await vercelCron(job, () => {}, options)(vercelRequest(FULL, named));
        return (await cronClient(f).cron.status({ prefix: job })).jobs[0];
      };
      expect(await statusWith({})).toMatchObject({ state: "succeeded", schedule: null });
      await f.gateway.command("FLUSHALL");
      expect(await statusWith({ timeZone: "Etc/GMT+5" })).toMatchObject({ schedule: FULL });
    });
  });

  it.each([{}, { schedule: FULL }])(
    "fromVercel with %j runs each delivery once and skips duplicates on a route with two schedules",
    async (more) => {
      const [job, at] = [f.name(), tomorrowAtSix()];
      const { cron } = cronClient(f);
      const firings = [
        [2, SMALL],
        [3, FULL],
        [902, SMALL],
        [1802, SMALL],
      ] as const;
      for (const [seconds, schedule] of firings) {
        await sleepUntil(at + seconds * 1000);
        const deliver = () => cron.run({ ...fromVercel(vercelRequest(schedule)), job, ...more }, () => {});
        const outcomes = [await deliver(), await deliver()];
        expect(outcomes.map((one) => [one.outcome, answerFor(one).status])).toEqual([
          ["ran", 200],
          ["skipped", 200],
        ]);
      }
    },
  );
});
