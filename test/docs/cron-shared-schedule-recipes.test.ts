import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { createCron } from "../../packages/sdk/cron/index.ts";
import { MINUTE_MS } from "../../packages/sdk/runs/limits-and-validation.ts";
import { nextMinute, sleepUntil } from "../cron/schedule/virtual-time-helpers.ts";
import { onEveryEngine } from "../support/fixture.ts";
import { loadSample, useNewNamespace } from "./recipe-helpers.ts";

// Runs the cron guides' samples when multiple schedules, tenants, or projects fire at the same time.

const firedBySample = await loadSample("examples/recipes/src/cron/fired-by.ts", {
  "// Send": "await work(firedBy); //",
});
const vercelSample = await loadSample("cron-vercel-route", {
  "return Response": "await work(); return Response",
});
const tenantWork = { "// Send": "await work(event.tenant); //" };
const lambdaSamples = {
  "a job per tenant": await loadSample("examples/aws-lambda/src/job-per-tenant.ts", tenantWork),
  'one job with overlap: "allow"': await loadSample("examples/aws-lambda/src/job-per-tenant.ts", {
    ...tenantWork,
    "event.tenant": '"all"',
    "  },\n);": '}, { overlap: "allow" });',
  }),
};

onEveryEngine("triggers that fire together", (f) => {
  const work = vi.fn((_name?: string) => sleepUntil(Date.now() + 29_000));
  const environment = { modules: {}, globals: { work } };
  const workedOn = () => work.mock.calls.flat().sort();

  useNewNamespace(f);
  beforeEach(async () => {
    vi.spyOn(console, "info").mockImplementation(() => {});
    await sleepUntil(nextMinute(Date.now(), (time) => /^Mon.* 02:00:/.test(time.toUTCString())));
  });
  afterEach(() => {
    work.mockClear();
    vi.restoreAllMocks();
  });

  it.each([1, 3])("a daily and a weekly schedule each run once if %i servers fire both", async (servers) => {
    const schedules = ["0 2 * * *", "0 2 * * MON"];
    const fireBoth = async () => Promise.all(schedules.map((await firedBySample(environment)).report));
    await Promise.all(Array.from({ length: servers }, fireBoth));
    expect(workedOn()).toEqual(schedules);
  });

  it("a second Vercel project runs the job too only if it has its own namespace", async () => {
    const secret = "0123456789abcdef";
    vi.stubEnv("CRON_SECRET", secret);
    vi.stubEnv("VERCEL_ENV", "production");
    async function fireProject() {
      const headers = { authorization: `Bearer ${secret}`, "x-vercel-cron-schedule": "0 2 * * *" };
      await (await vercelSample(environment)).GET(new Request("https://app.example/cron", { headers }));
      return work.mock.calls.length;
    }
    expect([await fireProject(), await fireProject()]).toEqual([1, 1]);
    vi.stubEnv("HOLDFAST_NAMESPACE", f.name());
    expect(await fireProject()).toBe(2);
  });

  describe("on EventBridge", () => {
    const tenants = Array.from({ length: 10 }, (_, i) => `tenant-${i}`);
    const scheduleOf = (tenant: string) => `arn:aws:scheduler:us-east-1:1:schedule/default/${tenant}`;

    /** Invokes the function as Lambda does, with a one-minute timeout and two retries. */
    async function invoke(sample: typeof vercelSample, event: object): Promise<void> {
      const { handler } = await sample(environment);
      for (const delayMs of [0, MINUTE_MS, 2 * MINUTE_MS]) {
        await sleepUntil(Date.now() + delayMs);
        const deadline = Date.now() + MINUTE_MS;
        const context = { getRemainingTimeInMillis: () => deadline - Date.now() };
        const [{ status }] = await Promise.allSettled([handler(event, context)]);
        if (status === "fulfilled") return;
      }
    }

    async function fireTwice(sample: typeof vercelSample, arnOf: (tenant: string) => string): Promise<void> {
      const time = new Date().toISOString();
      const events = tenants.map((tenant) => ({ time, resources: [arnOf(tenant)], tenant }));
      await Promise.all([...events, ...events].map((event) => invoke(sample, event)));
    }

    it.each(Object.entries(lambdaSamples))("ten schedules each run once with %s", async (_, sample) => {
      await fireTwice(sample, scheduleOf);
      expect(workedOn()).toEqual(tenants);
    });

    it("each tenant runs once if one rule invokes the function for all of them", async () => {
      await fireTwice(lambdaSamples["a job per tenant"], () => "arn:aws:events:us-east-1:1:rule/report");
      expect(workedOn()).toEqual(tenants);
    });

    it("the invocation fails without running if the event has no tenant", async () => {
      const { handler } = await lambdaSamples["a job per tenant"](environment);
      const event = { time: new Date().toISOString(), resources: [scheduleOf("acme")] };
      const context = { getRemainingTimeInMillis: () => MINUTE_MS };
      await expect(handler(event, context)).rejects.toMatchObject({ code: "invalid-argument" });
      await handler({ ...event, tenant: "acme" }, context);
      expect(workedOn()).toEqual(["acme"]);
      expect((await createCron().status()).jobs).toMatchObject([{ job: "report:acme" }]);
    });
  });
});
