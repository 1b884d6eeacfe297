import { expect, it } from "vitest";
import { listLocks } from "../../../packages/sdk/core/commands/list-locks.ts";
import { createGuard, createLocks, systemClock } from "../../../packages/sdk/core/index.ts";
import { createCron, createOnce } from "../../../packages/sdk/cron/index.ts";
import { objectControls, objectStore, START_MS } from "./support/object-helpers.ts";
import { seedId } from "./support/seed-data.ts";
import { withRuntime } from "./support/workerd-process.ts";

const NAMESPACE = "holdfast";
const now = () => START_MS;

const runtime = withRuntime();
const object = objectControls(runtime, NAMESPACE, { now });
const store = objectStore(runtime, { now });
const clock = { ...systemClock, wall: now };
const locks = createLocks({ store, clock });
const cron = createCron({ store, clock });
const once = createOnce({ store, clock });
const guard = createGuard({ store, namespace: "holdfast" });

/** Each operation receives an unused name. */
const USES: Readonly<Record<string, (name: string) => Promise<unknown>>> = {
  "a lock": (name) => locks.request(name, (lease) => lease.extend()),
  "a busy lock": () => locks.tryAcquire(`once:${seedId(0)}`),
  "several names": async (name) => (await locks.acquireAll([name, `${name}-2`])).release(),
  "a permit": (name) => locks.semaphore(name, { permits: 2 }).request(() => {}),
  "a latch": (name) => locks.latch(name, { count: 1, keepMs: 3_600_000 }).countDown(),
  update: (name) => locks.update(name, () => "1"),
  "a guarded key": (name) => guard.set(name, "value", { fence: 1 }),
  inspect: () => locks.inspect(`once:${seedId(0)}`),
  // The holder doesn't know that it lost the lease, so its renewal would count toward a later operation.
  forceRelease: (name) => locks.acquire(name, { renew: false }).then(() => locks.forceRelease(name)),
  "a page of names": () => locks.list({ limit: 10 }),
  "a page of locks": () => listLocks(store, NAMESPACE, { limit: 10 }),
  once: (name) => once(name, () => 1),
  "a look at a running key": () => once.peek(seedId(0)),
  forget: (name) => once(name, () => 1).then(() => once.forget(name)),
  "a job": (name) => cron.run({ job: name, schedule: "0 0 * * *", timeZone: "UTC" }, () => 1),
  history: () => cron.history(seedId(0)),
  "a page of jobs": () => cron.status(),
};

async function countRows(round: string) {
  const counted: Record<string, { read: number; written: number }> = {};
  await object.takeRows();
  for (const [i, [what, use]] of Object.entries(USES).entries()) {
    await use(`used-${round}-${i}`);
    counted[what] = await object.takeRows();
  }
  return counted;
}

it("rows read and written per operation stay about the same from 1,000 to 10,000 locks, jobs, and keys", async () => {
  await object.fill(0, 1000);
  // The first use of a table or an alarm may cost more.
  await countRows("a");
  const few = await countRows("b");
  for (let from = 1000; from < 10_000; from += 1000) await object.fill(from, from + 1000);
  expect(await cron.history(seedId(9999))).toMatchObject([{ state: "running" }]);
  expect(await once.peek(seedId(9999))).toMatchObject({ state: "running" });

  const many = await countRows("c");
  for (const [what, rows] of Object.entries(few)) {
    // The page now contains different entries, so its read count can vary slightly.
    const isPage = what.startsWith("a page");
    if (isPage) expect.soft(many[what]?.read, what).toBeLessThan(1.5 * rows.read);
    expect.soft(many[what], what).toEqual(isPage ? { ...many[what], written: rows.written } : rows);
  }
  expect(few["a lock"]?.written).toBeGreaterThan(0);
  expect(few.history?.read).toBeGreaterThan(0);
}, 300_000);
