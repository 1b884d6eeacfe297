import { expect, it, vi } from "vitest";
import { DAY_MS, HOUR_MS } from "../../packages/sdk/runs/limits-and-validation.ts";
import { nextMinute, sleepUntil } from "../cron/schedule/virtual-time-helpers.ts";
import { onEveryEngine } from "../support/fixture.ts";
import { read } from "./fault-injection/code-samples.ts";
import { loadSample, useNewNamespace } from "./recipe-helpers.ts";

// Checks the Cloudflare guide's figures for the billing Worker under the free plan's limit of 50 subrequests.

const FIGURES = /(\d+) tenants take (\d+) of the day's 24 triggers, and about (\d+) fit/;
const [, tenants = 0, triggers = 0, tenantsPerDay = 0] =
  FIGURES.exec(read("docs/guides/cron/cloudflare.md"))?.map(Number) ?? [];
const sample = await loadSample("examples/cloudflare-worker/src/billing.ts", {
  '["acme", "globex"]': "tenantIds",
});

onEveryEngine("the billing Worker on the free plan", (f) => {
  useNewNamespace(f);

  /** Returns how many hourly triggers it takes to finish the month, or infinity if the day's 24 aren't enough. */
  async function countTriggers(tenantCount: number): Promise<number> {
    const [databaseFetch, charges] = [fetch, new Map<string, object>()];
    let subrequests = 0;
    const limited =
      (send: typeof fetch): typeof fetch =>
      async (...request) => {
        if (++subrequests > 50) throw new Error("Too many subrequests by single Worker invocation.");
        return send(...request);
      };
    const provider: typeof fetch = async (url, { body } = {}) => {
      const reference = body ? JSON.parse(String(body)).reference : String(url).split("=")[1];
      if (body) charges.set(reference, { reference, status: "succeeded" });
      return Response.json(body ? charges.get(reference) : { data: [charges.get(reference) ?? []].flat() });
    };
    vi.stubGlobal("fetch", limited(databaseFetch));
    const tenantIds = Array.from({ length: tenantCount }, (_, i) => `t${i}`);
    const globals = { tenantIds, fetch: limited(provider), console: { error() {} } };
    const { default: worker } = await sample({ modules: {}, globals });
    const dueAt = nextMinute(Date.now() + DAY_MS, (time) => time.toISOString().includes("-01T00:00"));
    for (let hour = 0; hour < 24; hour++) {
      const trigger = { cron: hour ? "0 1-23 1 * *" : "0 0 1 * *", scheduledTime: dueAt + hour * HOUR_MS };
      await sleepUntil(trigger.scheduledTime);
      subrequests = 0;
      const [{ status }] = await Promise.allSettled([
        worker.scheduled(trigger, { ...process.env }, { waitUntil() {} }),
      ]);
      if (status === "fulfilled" && charges.size === tenantCount) return hour + 1;
    }
    return Number.POSITIVE_INFINITY;
  }

  it(`charges ${tenants} tenants within ${triggers} triggers`, async () => {
    expect(await countTriggers(tenants)).toBeLessThanOrEqual(triggers);
  });

  it(`charges ${tenantsPerDay} tenants within the day`, async () => {
    expect(await countTriggers(tenantsPerDay)).toBeLessThanOrEqual(24);
  });

  it("doesn't finish 10% more tenants than that", async () => {
    expect(await countTriggers(Math.round(tenantsPerDay * 1.1))).toBeGreaterThan(24);
  });
});
