import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import worker from "../../examples/recipes/src/polling/cloudflare.ts";
import { GET } from "../../examples/recipes/src/polling/vercel.ts";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";
import { sleep } from "../support/virtual-time/sleep.ts";

// Runs the polling examples for Cloudflare and Vercel with a fake clock.

const MINUTE_MS = 60_000;
const POLL_URL = "https://feeds.test/poll";
const SECRET = "0123456789abcdef";

onEveryEngine("the polling examples", (f) => {
  let polls: number;
  /** The start of the current minute, which is 58 seconds old when a test begins. */
  let minute: number;

  beforeEach(async () => {
    polls = 0;
    minute = Math.ceil(Date.now() / MINUTE_MS) * MINUTE_MS;
    await sleep(minute + 58_000 - Date.now());
    vi.stubEnv("UPSTASH_REDIS_REST_URL", f.gateway.url);
    vi.stubEnv("UPSTASH_REDIS_REST_TOKEN", TOKEN);
    vi.stubEnv("HOLDFAST_NAMESPACE", f.name());
    vi.stubEnv("POLL_URL", POLL_URL);
    vi.stubEnv("CRON_SECRET", SECRET);
    const toDatabase = fetch;
    vi.stubGlobal("fetch", async (url: string, init?: RequestInit) => {
      if (url !== POLL_URL) return toDatabase(url, init);
      polls++;
      return new Response();
    });
  });
  afterEach(() => {
    vi.unstubAllEnvs();
    vi.unstubAllGlobals();
    vi.restoreAllMocks();
  });

  const trigger = (scheduledTime: number, cron = "* * * * *") =>
    worker.scheduled({ cron, scheduledTime }, { ...process.env, POLL_URL });
  const request = (authorization: string): Promise<Response> =>
    GET(new Request("https://app.example/cron/poll", { headers: { authorization } }));

  describe.each([
    { platform: "Cloudflare", deliver: trigger },
    { platform: "Vercel", deliver: () => request(`Bearer ${SECRET}`) },
  ])("on $platform", ({ deliver }) => {
    it("polls once per minute, even if a duplicate delivery arrives in the next minute", async () => {
      for (const count of [1, 2, 3]) {
        await deliver(minute);
        await sleep(5000);
        // Cloudflare's scheduled time may be a few seconds past the minute.
        await deliver(minute + 2000);
        expect(polls).toBe(count);
        minute += MINUTE_MS;
        await sleep(MINUTE_MS - 5000);
      }
    });

    it("rejects with the code unauthorized and doesn't poll if the Redis token is invalid", async () => {
      vi.stubEnv("UPSTASH_REDIS_REST_TOKEN", "another-token");
      await expect(deliver(minute)).rejects.toMatchObject({ code: "unauthorized" });
      expect(polls).toBe(0);
    });
  });

  it("polls twice if two different Cloudflare triggers fire in the same minute", async () => {
    await trigger(minute);
    await trigger(minute, "*/1 * * * *");
    expect(polls).toBe(2);
  });

  it("returns 401 on Vercel without consuming the minute's run if the secret is wrong or CRON_SECRET is unset", async () => {
    expect((await request("Bearer another")).status).toBe(401);
    vi.stubEnv("CRON_SECRET", undefined);
    for (const header of ["Bearer undefined", "Bearer ", ""])
      expect((await request(header)).status).toBe(401);
    vi.stubEnv("CRON_SECRET", SECRET);
    expect(polls).toBe(0);
    expect(await (await request(`Bearer ${SECRET}`)).json()).toEqual({ ran: true });
  });
});
