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

it("P3 force reruns a crashed job once if its first request arrives after the rerun", async () => {
  const namespace = crypto.randomUUID();
  const cron = createCron({ store: objectStore(runtime), namespace });
  let hasCrashed = false;
  const crashingStore = objectStore(runtime, {
    fetch: (...request) => (hasCrashed ? new Promise(() => {}) : fetch(...request)),
  });
  const crash = () => {
    hasCrashed = true;
    return new Promise(() => {});
  };
  void createCron({ store: crashingStore, namespace })
    .run({ ...RUN, ttlMs: 1000 }, crash)
    .catch(() => {});
  await vi.waitUntil(async () => (await cron.look(RUN.job, RUN.occurrence))?.state === "abandoned", 8000);

  let deliverLate: (() => Promise<Response>) | undefined;
  const store = objectStore(runtime, {
    async fetch(url, init) {
      if (deliverLate || !String(init?.body).includes("reopen")) return fetch(url, init);
      deliverLate = () => fetch(url, { ...init, signal: null });
      throw new TypeError("fetch failed");
    },
  });
  const rerun = vi.fn();
  await createCron({ store, namespace }).run({ ...RUN, force: true }, rerun);
  expect((await deliverLate?.())?.ok).toBe(true);
  await cron.run(RUN, rerun);
  expect(rerun).toHaveBeenCalledOnce();
});
