import { expect, it, vi } from "vitest";
import { createCron } from "../../../packages/sdk/cron/index.ts";
import { objectStore } from "./support/object-helpers.ts";
import { withRuntime } from "./support/workerd-process.ts";

const runtime = withRuntime();
const RUN = { job: "report", occurrence: "monday", attempts: 1, throwOnFailure: false };

it.each([
  ["succeeds", () => {}],
  ["fails", () => Promise.reject(new Error("mail is down"))],
])("P3 force reruns a job once if its reply is lost, and another delivery's rerun %s", async (_, work) => {
  const namespace = crypto.randomUUID();
  const cron = createCron({ store: objectStore(runtime), namespace });
  await cron.run(RUN, () => {});
  const rerun = vi.fn(work);
  let hasLostReply = false;
  const store = objectStore(runtime, {
    async fetch(...request) {
      const response = await fetch(...request);
      if (hasLostReply || !(await response.clone().text()).includes("reopened")) return response;
      hasLostReply = true;
      await cron.run(RUN, rerun);
      throw new TypeError("fetch failed");
    },
  });
  await createCron({ store, namespace }).run({ ...RUN, force: true }, rerun);
  expect([hasLostReply, rerun.mock.calls.length]).toEqual([true, 1]);
  expect(await cron.run({ ...RUN, force: true }, () => {})).toMatchObject({ outcome: "ran" });
});
