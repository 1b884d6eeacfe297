import { type Billing, createBilling, decline } from "../../../billing-job.ts";
import { CRASHED_NAMESPACE, CRASHED_RUN, DECLINED_RUN } from "../../inputs.ts";
import { PLATFORMS } from "../../run-sources.ts";
import type { Scenarios } from "../scenario.ts";

export const STEP_AND_SOURCE_SCENARIOS = {
  steps: {
    since: "0b54be75",
    async record({ build, store }) {
      const declined = createBilling(build.step, decline);
      await build.createCron({ store }).run({ ...DECLINED_RUN, throwOnFailure: false }, declined.job);
      const crashed = await new Promise<Billing>((started) => {
        const billing = createBilling(build.step, () => new Promise(() => started(billing)));
        void build.createCron({ store, namespace: CRASHED_NAMESPACE }).run(CRASHED_RUN, billing.job);
      });
      return { declined: declined.calls, crashed: crashed.calls };
    },
  },

  runSources: {
    since: "0b54be75",
    async record({ build, store }) {
      for (const { deliver } of Object.values(PLATFORMS)) await deliver(build, store, () => "done");
    },
  },

  stepSources: {
    since: "0b54be75",
    async record({ build, store }) {
      const calls: Record<string, Billing["calls"]> = {};
      for (const [name, { deliver }] of Object.entries(PLATFORMS)) {
        const billing = createBilling(build.step, decline);
        await deliver(build, store, billing.job).catch(() => {});
        calls[name] = billing.calls;
      }
      return calls;
    },
  },
} satisfies Scenarios;
