import { afterEach, beforeEach, vi } from "vitest";
import { type CronRunOptions, createCron, type Run, step } from "../../../packages/sdk/cron/index.ts";
import { memoryStore } from "../../../packages/sdk/stores/memory/index.ts";

export const WITHOUT_ONCE_PER = { job: "billing", schedule: "0 2 1 * *", timeZone: "UTC" } as const;
export const MONTHLY = { ...WITHOUT_ONCE_PER, oncePer: "month" } as const;
export const DAILY = { ...MONTHLY, schedule: "0 2 * * *", oncePer: "day" } as const;

/** Lets `goTo` set the date, which the memory store follows, and silences the wrappers' logs. */
export function useCalendar(): void {
  beforeEach(() => {
    vi.useFakeTimers({ toFake: ["Date"] });
    for (const method of ["info", "error"] as const) vi.spyOn(console, method).mockImplementation(() => {});
  });
  afterEach(() => void vi.useRealTimers().restoreAllMocks().unstubAllEnvs());
}

export const goTo = (time: string | number) => void vi.setSystemTime(new Date(time));

/** A job that charges three tenants through a provider that honors idempotency keys. Charging `broken` fails. */
export function createBilling(broken?: string) {
  const tenantsByKey = new Map<string, string>();
  const billing = {
    broken,
    charged: () => [...tenantsByKey.values()].sort().join(""),
    async work(run: Run): Promise<void> {
      for (const tenant of ["a", "b", "c"])
        await step(run, tenant, ({ idempotencyKey }) => {
          if (tenant === billing.broken) throw new Error("the provider is down");
          tenantsByKey.set(idempotencyKey, tenant);
        });
    },
  };
  return billing;
}

/** Creates a billing job on the memory store. `deliver` sets the date, so it needs `useCalendar`. */
export function setUp(broken?: string) {
  const store = memoryStore();
  const [cron, billing] = [createCron({ store }), createBilling(broken)];
  function deliver(time: string, options: CronRunOptions, work: (run: Run) => unknown = billing.work) {
    goTo(time);
    return cron.run({ throwOnFailure: false, ...options }, work);
  }
  return { store, cron, billing, deliver };
}
