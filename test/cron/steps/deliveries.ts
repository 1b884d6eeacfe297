import { createLocks } from "../../../packages/sdk/core/index.ts";
import { createCron, createCronOver, type Run, storeCommands } from "../../../packages/sdk/cron/index.ts";
import * as platforms from "../../../packages/sdk/cron/platforms/index.ts";
import type { memoryStore } from "../../../packages/sdk/stores/memory/index.ts";
import { contextFor, RULE_ARN_PREFIX } from "../platforms/eventbridge/invoke-lambda.ts";

type Options = { store: ReturnType<typeof memoryStore>; namespace: string; signal?: AbortSignal };
type Job = (run: Run) => Promise<unknown>;

const TASK = { job: "billing", occurrence: "1" };
const NEW_YEAR = Date.UTC(2025, 0);
const request = () =>
  new Request("https://app.example/cron", {
    headers: {
      authorization: "Bearer secret",
      "x-vercel-cron-schedule": "0 0 1 1 *",
      "upstash-message-id": "msg_1",
    },
  });

/** Every way to deliver a job. Each always delivers the same occurrence. Routes need `CRON_SECRET`. */
export const DELIVERIES: [string, (job: Job, options: Options) => Promise<unknown>][] = [
  [
    "createCron with locks",
    (job, { signal, ...o }) =>
      createCron({ ...o, locks: createLocks(o) }).run({ ...TASK, ...(signal && { signal }) }, job),
  ],
  [
    "createCronOver",
    (job, { signal, ...o }) =>
      createCronOver({ commands: storeCommands(o.store, o.namespace), locks: createLocks(o) }).run(
        { ...TASK, ...(signal && { signal }) },
        job,
      ),
  ],
  ["vercelCron", (job, o) => platforms.vercelCron("billing", job, o)(request())],
  [
    "withQStash",
    (job, o) => platforms.withQStash("billing", ({ run }) => job(run), { ...o, overlap: "queue" })(request()),
  ],
  [
    "cloudflareCron",
    (job, o) =>
      platforms.cloudflareCron("billing", job, o)(
        { cron: "0 0 1 1 *", scheduledTime: NEW_YEAR },
        {},
        { waitUntil() {} },
      ),
  ],
  [
    "withEventBridge",
    (job, o) =>
      platforms.withEventBridge(
        "billing",
        (_, { run }) => job(run),
        o,
      )(
        { time: new Date(NEW_YEAR).toISOString(), resources: [`${RULE_ARN_PREFIX}billing`] },
        contextFor(30_000),
      ),
  ],
];
