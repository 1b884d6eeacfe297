import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { createLocks, restStore } from "../../packages/sdk/core/index.ts";
import { createCron } from "../../packages/sdk/cron/index.ts";
import { restOptions } from "../core/waiting/waiter-and-queue-helpers.ts";
import { range } from "../cron/steps/resume-helpers.ts";
import { hang, pass } from "../cron/steps/step-helpers.ts";
import { onEveryEngine } from "../support/fixture.ts";
import { loadRecipe } from "./fault-injection/load-recipe.ts";

const sample = await loadRecipe("cron-step-groups", { runs: "once", call: undefined });
const TENANTS = range(200).map((id) => `t${id}`);

beforeEach(() => void vi.spyOn(console, "error").mockImplementation(() => {}));
afterEach(() => void vi.restoreAllMocks());

onEveryEngine("the cron guide's groups of steps, on a store without pages", (f) => {
  /** Resolves to the outcome, or to `undefined` if the platform ends the invocation at its request limit. */
  async function invoke(
    job: string,
    charge: (tenant: string, key: string) => unknown,
    maxRequests = Number.POSITIVE_INFINITY,
    tenants = TENANTS,
  ) {
    const { billTenants } = await sample({ modules: {}, globals: { listTenants: () => tenants, charge } });
    const cutOff = Promise.withResolvers<undefined>();
    let requestCount = 0;
    const limitedFetch: typeof fetch = (...request) => {
      if (++requestCount <= maxRequests) return fetch(...request);
      cutOff.resolve(undefined);
      return hang();
    };
    const store = restStore({ ...restOptions(f), fetch: limitedFetch });
    const options = { job, occurrence: "1", ttlMs: 1500, attempts: 100, throwOnFailure: false };
    const run = createCron({ store, locks: createLocks({ store }) }).run(options, billTenants);
    return Promise.race([cutOff.promise, run.then(({ outcome }) => outcome)]);
  }

  it("finish under a request limit that replaying every step would exceed, with one key per tenant", async () => {
    const [job, charges] = [f.name(), new Set<string>()];
    const charge = (tenant: string, key: string) => charges.add(`${tenant} ${key}`).size;
    for (let count = 1; (await invoke(job, charge, 50)) !== "ran"; count++) {
      expect(count).toBeLessThan(60);
      await pass(2000);
    }
    expect(charges.size).toBe(TENANTS.length);
  });

  it("get their turn under a request limit that the first groups would use up by failing", async () => {
    const [job, charged] = [f.name(), new Set<string>()];
    // Three failing groups take over 50 requests. With more of them, bad luck could keep the healthy one from going first.
    const tenants = TENANTS.slice(0, 40);
    const healthyTenants = tenants.slice(30);
    const charge = (tenant: string) =>
      healthyTenants.includes(tenant) ? charged.add(tenant).size : Promise.reject(new Error("down"));
    for (let count = 0; charged.size < healthyTenants.length; count++) {
      expect(count).toBeLessThan(99);
      await invoke(job, charge, 50, tenants);
      await pass(2000);
    }
  });

  it("charge the rest of a group after a tenant fails, and retry only that tenant", async () => {
    const [job, retry] = [f.name(), vi.fn((_tenant: string) => "paid")];
    const charge = vi.fn((tenant: string) => (tenant === "t42" ? Promise.reject(new Error("down")) : "paid"));
    expect([await invoke(job, charge), charge.mock.calls.length]).toEqual(["failed", TENANTS.length]);
    expect(await invoke(job, retry)).toBe("ran");
    expect(retry.mock.calls.map(([tenant]) => tenant)).toEqual(["t42"]);
  });
});
