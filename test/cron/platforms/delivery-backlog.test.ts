import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { cloudflareCron, vercelCron } from "../../../packages/sdk/cron/platforms/index.ts";
import { DAY_MS, MINUTE_MS } from "../../../packages/sdk/runs/limits-and-validation.ts";
import { onEveryEngine, TOKEN } from "../../support/fixture.ts";
import { sleepUntil } from "../schedule/virtual-time-helpers.ts";

const CRON_SECRET = "0123456789abcdef";
const EVERY_MINUTE = "* * * * *";
const RUN_MS = 200_000;

onEveryEngine("a cron job that runs longer than its schedule's interval", (f) => {
  const env = () => ({ UPSTASH_REDIS_REST_URL: f.gateway.url, UPSTASH_REDIS_REST_TOKEN: TOKEN, CRON_SECRET });
  beforeEach(() => void vi.spyOn(console, "info").mockImplementation(() => {}));
  afterEach(() => void vi.restoreAllMocks());

  /** Each returns a function that delivers the current minute's run and resolves to whether it completed. */
  const platforms = {
    Vercel(work: () => unknown, options: { waitMs?: number }) {
      const route = vercelCron(f.name(), work, { env: env(), ...options });
      const headers = { authorization: `Bearer ${CRON_SECRET}`, "x-vercel-cron-schedule": EVERY_MINUTE };
      return async () => (await route(new Request("https://app.example/cron", { headers }))).ok;
    },
    Cloudflare(work: () => unknown, options: { waitMs?: number }) {
      const scheduled = cloudflareCron(f.name(), work, options);
      return () =>
        scheduled({ cron: EVERY_MINUTE, scheduledTime: Date.now() }, env(), { waitUntil() {} }).then(
          () => true,
          () => false,
        );
    },
  };

  /** Fires the job for four consecutive minutes. Returns each delivery's outcome and the minute it ended. */
  async function deliverFourMinutes(platform: keyof typeof platforms, options: { waitMs?: number } = {}) {
    const midnight = Math.ceil(Date.now() / DAY_MS) * DAY_MS;
    const deliver = platforms[platform](() => sleepUntil(Date.now() + RUN_MS), options);
    const minute = () => Math.floor((Date.now() - midnight + 1000) / MINUTE_MS);
    const endings: Promise<string>[] = [];
    for (const minutes of [0, 1, 2, 3]) {
      await sleepUntil(midnight + minutes * MINUTE_MS + 2000);
      endings.push(deliver().then((isDone) => (isDone ? "done" : `gave way at ${minute()}`)));
    }
    return Promise.all(endings);
  }

  it.each(["Vercel", "Cloudflare"] as const)(
    "doesn't build a backlog on %s, because a waiting delivery gives up when the next one is due",
    async (platform) => {
      expect(await deliverFourMinutes(platform)).toEqual(["done", "gave way at 2", "gave way at 3", "done"]);
    },
  );

  it("runs every delivery if waitMs is long enough", async () => {
    expect(await deliverFourMinutes("Vercel", { waitMs: 10 * MINUTE_MS })).toEqual(Array(4).fill("done"));
  });
});
