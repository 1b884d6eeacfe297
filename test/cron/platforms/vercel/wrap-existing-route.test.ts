import { type Context, Hono } from "hono";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { restStore } from "../../../../packages/sdk/core/index.ts";
import { answerFor, vercelCron, withVercelCron } from "../../../../packages/sdk/cron/platforms/index.ts";
import { DAY_MS, HOUR_MS, MINUTE_MS } from "../../../../packages/sdk/runs/limits-and-validation.ts";
import { onEveryEngine, TOKEN } from "../../../support/fixture.ts";
import { cronClient, throwing } from "../../client-helpers.ts";
import { sleepUntil } from "../../schedule/virtual-time-helpers.ts";

// Tests wrapping an app's existing cron routes. node-routes.apps.test.ts covers `(req, res)` routes.

const CRON_SECRET = "0123456789abcdef";
const NIGHTLY = "0 0 * * *";

function delivery(headers: Record<string, string> = { "x-vercel-cron-schedule": NIGHTLY }): Request {
  return new Request("https://app.example/cron", {
    headers: { authorization: `Bearer ${CRON_SECRET}`, ...headers },
  });
}

onEveryEngine("wrapping an existing cron route", (f) => {
  const options = () => ({
    env: { UPSTASH_REDIS_REST_URL: f.gateway.url, UPSTASH_REDIS_REST_TOKEN: TOKEN, CRON_SECRET },
  });
  const stateOf = async (job: string) => (await cronClient(f).cron.status({ prefix: job })).jobs[0]?.state;
  beforeEach(async () => {
    for (const level of ["info", "error"] as const) vi.spyOn(console, level).mockImplementation(() => {});
    await sleepUntil(Math.ceil(Date.now() / DAY_MS) * DAY_MS);
  });
  afterEach(() => {
    vi.restoreAllMocks();
    vi.unstubAllEnvs();
  });

  describe.each([
    ["vercelCron", vercelCron],
    ["withVercelCron", withVercelCron as typeof vercelCron],
  ])("with %s", (_, wrap) => {
    it("returns the handler's response and records the run as failed if the status is 5xx", async () => {
      const job = f.name();
      const responses = [503, 500, 202].map((status) => new Response("mine", { status }));
      const fn = vi.fn(() => responses[fn.mock.calls.length - 1] as Response);
      const route = wrap(job, fn as () => Response, options());
      for (const response of responses) {
        expect(await route(delivery())).toBe(response);
        expect(await stateOf(job)).toBe(response.ok ? "succeeded" : "failed");
      }
      expect(await (await route(delivery())).json()).toMatchObject({ outcome: "skipped" });
      expect(fn).toHaveBeenCalledTimes(3);
    });

    it("retries the handler within one delivery if attempts is set", async () => {
      const fn = vi.fn(() => new Response(null, { status: 500 }));
      expect((await wrap(f.name(), fn, { ...options(), attempts: 2 })(delivery())).status).toBe(500);
      expect(fn).toHaveBeenCalledTimes(2);
    });

    it("returns 503 if the database is unreachable, or 500 if it isn't configured, with the reason", async () => {
      const store = restStore({
        url: f.gateway.url,
        token: TOKEN,
        fetch: () => Promise.reject(new TypeError("down")),
        retry: { retries: 0 },
      });
      const env = { CRON_SECRET };
      const answers = [
        await wrap("report", () => expect.unreachable(), { store, env })(delivery()),
        await wrap("report", () => expect.unreachable(), { env })(delivery()),
      ];
      expect(answers.map(({ status }) => status)).toEqual([503, 500]);
      expect(await Promise.all(answers.map((answer) => answer.json()))).toMatchObject([
        { job: "report", outcome: "error", code: "unavailable" },
        { detail: expect.stringContaining("UPSTASH_REDIS_REST_URL") },
      ]);
    });

    it("rethrows a Next.js redirect and records the run as succeeded", async () => {
      const job = f.name();
      const redirect = Object.assign(new Error("NEXT_REDIRECT"), {
        digest: "NEXT_REDIRECT;replace;/done;307;",
      });
      await expect(wrap(job, () => Promise.reject(redirect), options())(delivery())).rejects.toBe(redirect);
      expect(await stateOf(job)).toBe("succeeded");
    });

    it("lets the handler run for longer than five minutes", async () => {
      const slow = () => sleepUntil(Date.now() + 13 * MINUTE_MS).then(() => new Response("done"));
      const job = f.name();
      expect(await (await wrap(job, slow, options())(delivery())).text()).toBe("done");
      expect(await stateOf(job)).toBe("succeeded");
    });

    it("throws an error that lists the accepted arguments if called without a request", async () => {
      await expect(wrap("report", () => {})({} as never)).rejects.toThrow(
        "It accepts a Request, Node's (req, res)",
      );
    });
  });

  it.each([
    ["Next.js", () => [delivery(), { params: Promise.resolve({}) }]],
    [
      "SvelteKit and Astro",
      () => [{ request: delivery(), url: new URL("https://app.example/cron"), locals: {} }],
    ],
    [
      "h3 2",
      () => [{ req: delivery(), headers: delivery().headers, url: new URL("https://app.example/cron") }],
    ],
  ])(
    "passes %s arguments to the handler unchanged and skips a duplicate delivery",
    async (_, createArguments) => {
      const handler = vi.fn((..._args: unknown[]) => "mine");
      const route: (...args: never[]) => Promise<unknown> = withVercelCron(f.name(), handler, options());
      const args = createArguments() as never[];
      expect(await route(...args)).toBe("mine");
      expect(await route(...args)).toBeInstanceOf(Response);
      expect(handler).toHaveBeenCalledOnce();
      expect(handler.mock.calls[0]?.every((arg, i) => arg === args[i])).toBe(true);
    },
  );

  it("passes Hono's context to the handler, skips a duplicate, and returns 401 without the secret", async () => {
    const app = new Hono().get(
      "/cron",
      withVercelCron(f.name(), (c: Context) => c.json({ path: c.req.path }), options()),
    );
    expect(await (await app.request(delivery())).json()).toEqual({ path: "/cron" });
    expect(await (await app.request(delivery())).json()).toMatchObject({ outcome: "skipped" });
    expect((await app.request("/cron")).status).toBe(401);
  });

  it("records a failed run if an h3 handler sets status 500 and returns data", async () => {
    const job = f.name();
    const handler = (event: { req: Request; res: { status?: number } }) => {
      event.res.status = 500;
      return { ok: false };
    };
    expect(await withVercelCron(job, handler, options())({ req: delivery(), res: {} })).toEqual({
      ok: false,
    });
    expect(await stateOf(job)).toBe("failed");
  });

  it("rethrows the handler's error and records a failed run after one attempt", async () => {
    const [job, handler] = [f.name(), vi.fn(throwing("no rows"))];
    await expect(withVercelCron(job, handler, options())(delivery())).rejects.toThrow("no rows");
    expect([await stateOf(job), handler.mock.calls.length]).toEqual(["failed", 1]);
  });

  it("vercelCron returns the job's result, even to a duplicate, and omits a result it can't serialize", async () => {
    const route = vercelCron(f.name(), () => ({ removed: 7, bytes: 10n }), options());
    for (const outcome of ["ran", "skipped"])
      expect(await (await route(delivery())).json()).toMatchObject({
        outcome,
        result: { removed: 7, bytes: "10" },
      });
    const circle: unknown[] = [];
    circle.push(circle);
    const answer = await vercelCron(f.name(), () => circle, options())(delivery());
    expect([answer.status, await answer.text()]).toEqual([200, expect.stringContaining("was omitted")]);
  });

  it("reads VERCEL_ENV from process.env to detect a preview deployment, even if the env option is set", async () => {
    vi.stubEnv("VERCEL_ENV", "preview");
    const answer = await vercelCron("report", () => {}, { ...options(), namespace: f.name() })(delivery());
    expect(await answer.json()).toMatchObject({ job: "report@preview" });
  });

  it("returns 409 for an off-schedule request with schedule headers, says to name an extra run, and runs one", async () => {
    const fn = vi.fn();
    const route = vercelCron(f.name(), fn, options());
    await route(delivery());
    await sleepUntil(Date.now() + 6 * HOUR_MS);
    const refused = await route(delivery());
    expect([refused.status, await refused.text()]).toEqual([
      409,
      expect.stringContaining("name an extra run in the holdfast-extra-run header"),
    ]);
    expect((await route(delivery({ "holdfast-extra-run": "rerun" }))).status).toBe(200);
    expect(fn).toHaveBeenCalledTimes(2);
  });

  it("treats a backup trigger with the same schedule name and expression as the scheduled run", async () => {
    const fn = vi.fn();
    const route = vercelCron(f.name(), fn, { ...options(), timeZone: "UTC" });
    const backup = { "x-vercel-schedule-name": "nightly", "x-vercel-schedule-expression": NIGHTLY };
    await route(delivery({ ...backup, "x-vercel-schedule-scheduled-at": new Date().toISOString() }));
    await sleepUntil(Date.now() + 30 * MINUTE_MS);
    expect((await route(delivery(backup))).status).toBe(200);
    expect(fn).toHaveBeenCalledOnce();
    // Vercel skips the next night.
    await sleepUntil(Date.now() + DAY_MS);
    await route(delivery(backup));
    expect(fn).toHaveBeenCalledTimes(2);
  });

  it.each(["x-vercel-schedule-expression", "x-vercel-cron-schedule"])(
    "rejects a named schedule's backup trigger with %s unless timeZone is set",
    async (header) => {
      const fn = vi.fn();
      const backup = () => delivery({ "x-vercel-schedule-name": "nightly", [header]: NIGHTLY });
      const rejected = await vercelCron(f.name(), fn, options())(backup());
      expect([rejected.status, await rejected.text()]).toEqual([500, expect.stringContaining("timeZone")]);
      expect(fn).not.toHaveBeenCalled();
      await vercelCron(f.name(), fn, { ...options(), timeZone: "Europe/Berlin" })(backup());
      expect(fn).toHaveBeenCalledOnce();
    },
  );

  it("cron.run treats a returned 503 response as a failure, and answerFor returns that response", async () => {
    const { cron } = cronClient(f);
    const run = { job: f.name(), occurrence: "msg_1" };
    const response = new Response("later", { status: 503 });
    await expect(cron.run(run, () => response)).rejects.toMatchObject({ response });
    expect(answerFor(await cron.run({ ...run, throwOnFailure: false }, () => response))).toBe(response);
    expect(await cron.run(run, () => new Response())).toMatchObject({ outcome: "ran", attempt: 3 });
  });
});
