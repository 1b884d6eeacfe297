import type { Store } from "../../../../../packages/sdk/core/index.ts";
import { KEYS, signedRequest } from "../../../../cron/platforms/qstash/signed-request.ts";
import { createBilling, decline } from "../../../billing-job.ts";
import {
  atHour,
  HOUR_MS,
  HOURLY,
  LAMBDA_EVENTS,
  lambdaContext,
  NEW_YORK_RUN,
  RERUN,
  UNNORMALIZED_RUNS,
  UTC_RUN,
} from "../../inputs.ts";
import type { Build } from "../import-commit.ts";
import { advance, type Scenarios } from "../scenario.ts";

/** More runs than `cron.status` reads. */
const FAILURE_COUNT = 13;

const fail = () => Promise.reject(new Error("no network"));

export async function rerunOnce(build: Build, store: Store): Promise<void> {
  const [cron, { job, occurrence }] = [build.createCron({ store }), RERUN];
  await cron.run({ job, occurrence }, () => "first");
  await build.storeCommands(store).reopen?.(RERUN, {});
  await cron.run({ job, occurrence }, () => "second");
}

export const JOB_SCENARIOS = {
  jobs: {
    async record({ build, store }) {
      const cron = build.createCron({ store });
      const occurrence = atHour(0);
      await cron.run({ ...HOURLY, job: "report", occurrence, metadata: { by: "ada" } }, () => ({ sent: 3 }));
      await cron.run({ ...HOURLY, job: "flaky", occurrence, attempts: 2 }, fail);
      await new Promise<void>((started) => {
        void cron.run({ ...HOURLY, job: "slow", occurrence }, () => new Promise(() => started()));
      });
    },
  },

  unnormalizedJobs: {
    async record({ build, store }) {
      for (const run of UNNORMALIZED_RUNS) await build.createCron({ store }).run(run, () => "done");
    },
  },

  overdueJobs: {
    async record({ build, store }) {
      const cron = build.createCron({ store });
      for (const job of ["backfilled", "failing"])
        await cron.run({ ...HOURLY, job, occurrence: atHour(0) }, () => {});
      await advance(3.5 * HOUR_MS);
      await cron.run({ ...HOURLY, job: "backfilled", occurrence: atHour(1) }, () => {});
      for (let i = 0; i < FAILURE_COUNT; i++)
        await cron.run({ ...HOURLY, job: "failing", occurrence: atHour(1), attempts: 100 }, fail);
    },
  },

  oncePerRuns: {
    since: "a95ae31f",
    async record({ build, store }) {
      const cron = build.createCron({ store });
      await cron.run(NEW_YORK_RUN, () => "done");
      // A duplicate adds a count of skips to the history.
      await cron.run(NEW_YORK_RUN, () => "again");
      await advance(6 * HOUR_MS);
      const { job, calls } = createBilling(build.step, decline);
      // From ce00f20b, this move leaves the day unclear until an operator forces its run.
      await cron.run(UTC_RUN, job).catch(() => cron.run({ ...UTC_RUN, force: true }, job));
      return { calls };
    },
  },

  storedOncePer: {
    since: "ce00f20b",
    async record({ build, store }) {
      const cron = build.createCron({ store });
      await advance(6 * HOUR_MS);
      await cron.run(UTC_RUN, () => "done");
      // The next day's run is missed.
      await advance(27 * HOUR_MS);
      await cron.run({ job: UTC_RUN.job, occurrence: "extra run: test" }, () => "extra");
    },
  },

  rerun: {
    since: "d2748f08",
    record: ({ build, store }) => rerunOnce(build, store),
  },

  platformJobs: {
    since: "59667d3f",
    async record({ build, store }) {
      const options = { store, env: KEYS, overlap: "skip" } as const;
      await build.withQStash("message", () => {}, options)(await signedRequest("msg_1"));
      for (const [job, event] of Object.entries(LAMBDA_EVENTS))
        await build.withEventBridge<object, ReturnType<typeof lambdaContext>, string>(
          job,
          async () => "done",
          {
            store,
          },
        )(event, lambdaContext());
    },
  },
} satisfies Scenarios;
