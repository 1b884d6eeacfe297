import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import * as tasks from "../../examples/next/app/cron/tasks/route.ts";
import { cleanUp } from "../../examples/recipes/src/vercel-schedule/clean-up.ts";
import { createCron } from "../../packages/sdk/cron/index.ts";
import { vercelCron } from "../../packages/sdk/cron/platforms/index.ts";
import { DAY_MS, HOUR_MS } from "../../packages/sdk/runs/limits-and-validation.ts";
import { sleepUntil } from "../cron/schedule/virtual-time-helpers.ts";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";

// Runs the cron examples for multiple tasks, private functions, and fallback schedules with a fake clock.

const API_URL = "https://api.test";
const SECRET = "0123456789abcdef";

onEveryEngine("the cron guides' samples", (f) => {
  let work: string[];
  let workStatus: number;
  let midnight: number;

  beforeEach(async () => {
    [work, workStatus] = [[], 200];
    midnight = Math.ceil(Date.now() / DAY_MS) * DAY_MS;
    vi.stubEnv("UPSTASH_REDIS_REST_URL", f.gateway.url);
    vi.stubEnv("UPSTASH_REDIS_REST_TOKEN", TOKEN);
    vi.stubEnv("HOLDFAST_NAMESPACE", f.name());
    vi.stubEnv("API_URL", API_URL);
    vi.stubEnv("CRON_SECRET", SECRET);
    for (const level of ["info", "error"] as const) vi.spyOn(console, level).mockImplementation(() => {});
    const toDatabase = fetch;
    vi.stubGlobal("fetch", async (url: string, init?: RequestInit) => {
      if (!url.startsWith(API_URL)) return toDatabase(url, init);
      work.push(url.slice(API_URL.length));
      return new Response(null, { status: workStatus });
    });
  });
  afterEach(() => {
    vi.unstubAllEnvs();
    vi.unstubAllGlobals();
    vi.restoreAllMocks();
  });

  /** Sends Vercel's request for a daily schedule at this hour, and returns the response status. */
  async function fire(route: typeof tasks, day: number, hour: number, query = ""): Promise<number> {
    await sleepUntil(Math.max(midnight + day * DAY_MS + hour * HOUR_MS, Date.now()));
    const headers = { authorization: `Bearer ${SECRET}`, "x-vercel-cron-schedule": `0 ${hour} * * *` };
    return (await route.GET(new Request(`https://app.example/api/cron${query}`, { headers }))).status;
  }

  it("the multi-task route runs each task once as its own job and returns 400 for an unknown task", async () => {
    const statuses: number[] = [];
    for (const query of ["?task=backup", "?task=cleanup", "?task=backup", "?task=bakcup", ""])
      statuses.push(await fire(tasks, 0, 2, query));
    expect(statuses).toEqual([200, 200, 200, 400, 400]);
    expect(work).toEqual(["/backup", "/cleanup"]);
    const { jobs } = await createCron().status();
    expect(jobs.map(({ job }) => job).sort()).toEqual(["backup", "cleanup"]);
  });

  it("the Vercel private function runs once per tenant if tenants use the same schedule name", async () => {
    await sleepUntil(midnight);
    const outcomes: string[] = [];
    for (const namespace of ["tenant-a", "tenant-b", "default", "tenant-a"]) {
      const run = { name: "digest", namespace, executionId: namespace, scheduledAt: new Date(midnight) };
      outcomes.push((await cleanUp(run)).outcome);
    }
    expect(outcomes).toEqual(["ran", "ran", "ran", "skipped"]);
    const { jobs } = await createCron().status();
    expect(jobs.map(({ job }) => job).sort()).toEqual(["digest", "tenant-a/digest", "tenant-b/digest"]);
  });

  describe("a fallback schedule with oncePer", () => {
    const options = { schedule: "0 2 * * *", oncePer: "day", missedAfterMs: 3 * HOUR_MS } as const;
    const digest = { GET: vercelCron("digest", () => fetch(`${API_URL}/digest`), options) };

    it("runs the job only on days when the first trigger is dropped or fails", async () => {
      expect([await fire(digest, 0, 2), await fire(digest, 0, 4), work.length]).toEqual([200, 200, 1]);

      await sleepUntil(midnight + DAY_MS + 3.9 * HOUR_MS);
      expect((await createCron().status()).jobs).toMatchObject([{ state: "succeeded", overdue: false }]);
      expect([await fire(digest, 1, 4), work.length]).toEqual([200, 2]);

      workStatus = 500;
      expect([await fire(digest, 2, 2), work.length]).toEqual([500, 3]);
      workStatus = 200;
      expect([await fire(digest, 2, 4), work.length]).toEqual([200, 4]);

      await sleepUntil(midnight + 3 * DAY_MS + 6 * HOUR_MS);
      expect((await createCron().status()).jobs).toMatchObject([{ state: "missed" }]);
    });

    it("rejects a request without the secret", async () => {
      expect((await digest.GET(new Request("https://app.example/api/cron"))).status).toBe(401);
      expect(work).toEqual([]);
    });
  });
});
