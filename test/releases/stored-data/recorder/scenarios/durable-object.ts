import type { Store } from "../../../../../packages/sdk/core/index.ts";
import { createBilling, decline } from "../../../billing-job.ts";
import { HELD, HOUR_MS, LATCH } from "../../inputs.ts";
import type { Build } from "../import-commit.ts";
import { advance } from "../scenario.ts";
import { rerunOnce } from "./jobs.ts";

/** Makes every call with this command fail before it reaches the object. */
type FailCommand = (command: string | undefined) => void;

export const DAILY_RUN = { job: "daily", oncePer: "day", schedule: "0 0 * * *", timeZone: "UTC" } as const;

/** Sends each of the Durable Object's commands at least once. */
export async function useEveryCommand(build: Build, store: Store, failCommand: FailCommand): Promise<void> {
  await useLocks(build, store);
  await useJobs(build, store, failCommand);
  // Last, because this waiter would otherwise keep polling.
  void build.createLocks({ store }).acquire("held", { ...HELD, waitMs: HOUR_MS });
  await advance(1);
}

async function useLocks(build: Build, store: Store): Promise<void> {
  const locks = build.createLocks({ store });
  const held = await locks.acquire("held", { ...HELD, metadata: { by: "ada" } });
  await locks.acquire("held", { signal: AbortSignal.timeout(1) }).catch(() => {});
  await held.extend();
  await (await locks.acquireAll(["first", "second"], HELD)).release();
  await locks.acquire("first", HELD);
  await locks.forceRelease("first");
  await locks.forceRelease("second", { fence: (await locks.acquire("second", HELD)).fence });
  const doc = locks.readWrite("doc");
  await doc.downgrade(await doc.write.acquire(HELD));
  await locks.semaphore("pool", { permits: 2 }).resize(3);
  await locks.latch("gate", LATCH).countDown();
  await locks.tryAcquire("gate").catch(() => {});
  await locks.inspect("held");
  await locks.list({ prefix: "he" });
  await build.listLocks(store, "holdfast", { prefix: "he" });
  await locks.update("counter", () => "41");
  await build.createGuard({ store, namespace: "holdfast" }).set("guarded", "new", { fence: 7 });
  await build.isFirst("poll", { forMs: HOUR_MS, store });
}

async function useJobs(build: Build, store: Store, failCommand: FailCommand): Promise<void> {
  const once = build.createOnce({ store });
  await once("charge", () => ({ at: new Date(0), euro: "€" }));
  await once("forgotten", () => 1);
  await once.forget("forgotten");

  const cron = build.createCron({ store });
  const report = { job: "report", schedule: "0 0 * * *", timeZone: "UTC", metadata: { $: "Map" } };
  await cron.run({ ...report, occurrence: "2100-01-01T00:00:00.000Z" }, () => "sent");
  // With its own lock client, a job begins and finishes in separate commands.
  const separateCron = build.createCron({ store, locks: build.createLocks({ store }) });
  await separateCron.run({ job: "sync", occurrence: "a" }, () => "synced");
  const flaky = { job: "flaky", occurrence: "a", attempts: 1, throwOnFailure: false };
  await cron.run(flaky, () => Promise.reject(new Error("no luck")));
  await cron.run({ ...flaky, force: true }, () => {});
  await cron.run(
    { job: "billing", occurrence: "a", throwOnFailure: false },
    createBilling(build.step, decline).job,
  );
  await cron.run({ ...DAILY_RUN, occurrence: "2100-01-01T00:00:00.000Z" }, () => "done");
  await rerunOnce(build, store);
  await cron.look("flaky", "a");
  await cron.history("report");
  await cron.status();

  // A call withdraws its start if it can't tell whether the start arrived.
  failCommand("acquire-and-begin");
  await once("withdrawn", () => {}, { waitMs: 0 }).catch(() => {});
  failCommand("acquire-and-begin-job");
  await cron.run({ job: "flaky", occurrence: "b" }, () => {}).catch(() => {});
  failCommand(undefined);
  await advance(1000);
  await cron.remove("flaky");
}
