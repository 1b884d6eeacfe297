import { expect, it, vi } from "vitest";
import { manualClock } from "../../../packages/dev/testing/index.ts";
import { mutex, UNQUEUED_TERMS } from "../../../packages/sdk/core/commands/acquire-attempt-fields.ts";
import { lockCommands } from "../../../packages/sdk/core/commands/lock-scripts.ts";
import { createLocks, systemClock } from "../../../packages/sdk/core/index.ts";
import { createCron, createOnce } from "../../../packages/sdk/cron/index.ts";
import { objectControls, objectStore, START_MS, WAIT_OPTIONS } from "./support/object-helpers.ts";
import { withRuntime } from "./support/workerd-process.ts";

const MINUTE_MS = 60_000;
const HOUR_MS = 3_600_000;
const DAY_MS = 86_400_000;

const runtime = withRuntime();
let namespaces = 0;

/** Creates a namespace whose clock only jumps from alarm to alarm. */
function newNamespace() {
  const namespace = `idle-${++namespaces}`;
  let time = START_MS;
  const now = () => time;
  const object = objectControls(runtime, namespace, { now });
  const options = { store: objectStore(runtime, { now }), namespace, clock: { ...systemClock, wall: now } };

  /** Fires every alarm due within `ms` and returns the remaining state. */
  async function idleFor(ms: number) {
    const end = time + ms;
    for (let rings = 0; rings < 50; rings++) {
      const { rows, alarmAt } = await object.look();
      if (alarmAt === null || alarmAt > end) {
        time = end;
        return { rows, alarmAt };
      }
      // Alarms can be late. Firing years of daily alarms on time would be too slow.
      time = Math.max(alarmAt, Math.min(time + ms / 8, end));
      await object.ring();
    }
    throw new Error("the alarm rings again and again");
  }
  return {
    object,
    options,
    idleFor,
    locks: createLocks(options),
    cron: createCron(options),
    once: createOnce(options),
  };
}

const EMPTY = { rows: 0, alarmAt: null };

it("P9 locks leave no rows or alarm after a day, even if their holders and waiters died", async () => {
  const { object, options, locks, idleFor } = newNamespace();
  await locks.request("released", () => {});
  // This client's clock is frozen, so it sends no follow-up requests.
  const dead = createLocks({ ...options, clock: manualClock() });
  await dead.acquire("held", { ttlMs: MINUTE_MS, lockDelayMs: MINUTE_MS });
  await dead.acquireAll(["first", "second"]);
  await dead.semaphore("pool", { permits: 2 }).acquire();
  void dead.acquire("held");
  await vi.waitFor(async () => expect((await locks.inspect("held")).waiting).toBe(1), WAIT_OPTIONS);

  expect((await object.look()).rows).toBeGreaterThan(0);
  expect(await idleFor(DAY_MS)).toEqual(EMPTY);
});

it("P9 a lock that stays in use eventually drops its entries for dead and canceled waiters", async () => {
  const { object, options, idleFor } = newNamespace();
  const commands = lockCommands(options.store, options.namespace, undefined);
  const target = mutex("busy");
  const claim = (attempt: string) => ({ attempt, owner: attempt });
  const terms = { ...UNQUEUED_TERMS, ttlMs: DAY_MS, claimMs: 2000 };
  const ask = (attempt: string) => commands.acquire(target, claim(attempt), terms, "wait", 0, {});
  const stored = async () => JSON.stringify(await object.sql("SELECT text FROM holdfast"));

  for (const attempt of ["holder", "reserved", "skipped", "next"]) await ask(attempt);
  await commands.takeBack([target], claim("gave-up"), terms, {});
  await commands.release([{ name: "busy", fence: START_MS * 1000 }], claim("holder"), {});
  await idleFor(3000);
  expect(await ask("next")).toMatchObject({ status: "granted" });
  for (const attempt of ["skipped", "gave-up"]) expect(await stored()).toContain(attempt);

  await idleFor(5 * MINUTE_MS);
  await ask("next");
  for (const attempt of ["skipped", "gave-up"]) expect.soft(await stored()).not.toContain(attempt);
});

it("P9 results, jobs, latches, and values leave no rows or alarm after their retention period", async () => {
  const { locks, cron, once, idleFor } = newNamespace();
  const large = "€".repeat(900_000);
  await once("small", () => "first", { keepForMs: DAY_MS });
  await once("large", () => large, { keepForMs: DAY_MS, maxResultLength: 1_000_000 });
  await expect(once("failed", () => Promise.reject(new Error("no luck")))).rejects.toThrow("no luck");
  await cron.run({ job: "report", schedule: "0 0 * * *", timeZone: "UTC" }, () => 1);
  await locks.latch("gate", { count: 2, keepMs: 3_600_000 }).countDown();
  await locks.update("value", () => "1", { valueTtlMs: DAY_MS });

  expect((await idleFor(DAY_MS - MINUTE_MS)).rows).toBeGreaterThan(0);
  expect(await once("small", () => "second")).toMatchObject({ result: "first" });
  expect((await once("large", () => "second")).result === large).toBe(true);
  expect(await cron.history("report")).toMatchObject([{ state: "succeeded" }]);
  expect(await idleFor(1000 * DAY_MS)).toEqual(EMPTY);
});

it("cleanup never deletes a value that has no TTL, or sets another alarm for it", async () => {
  const { locks, idleFor } = newNamespace();
  await locks.update("balance", () => "42");
  const { alarmAt } = await idleFor(1000 * DAY_MS);
  expect(await locks.update("balance", (stored) => stored ?? "lost")).toBe("42");
  expect(alarmAt).toBeNull();
});

it("P1 cleanup keeps a lease and a result that are about to expire", async () => {
  const { object, options, locks, once, idleFor } = newNamespace();
  const lease = await createLocks({ ...options, clock: manualClock() }).acquire("held", { ttlMs: MINUTE_MS });
  await lease.extend(DAY_MS);
  await once("mail", () => "first", { keepForMs: DAY_MS });
  await idleFor(DAY_MS - 1);
  await object.ring();
  expect(await locks.tryAcquire("held")).toBeNull();
  expect(await once("mail", () => "second")).toMatchObject({ result: "first" });
});

it("P9 cleanup deletes an expired row within a day, even if the last sweep saw only long-lived rows", async () => {
  const { locks, once, idleFor } = newNamespace();
  await once("mail", () => {}, { keepForMs: 30 * DAY_MS });
  const { rows } = await idleFor(DAY_MS);
  await locks.request("name", () => {});
  expect((await idleFor(DAY_MS)).rows).toBe(rows);
});

it("P9 writes don't postpone cleanup", async () => {
  const { object, locks, idleFor } = newNamespace();
  await locks.request("name", () => {});
  const { alarmAt } = await idleFor(HOUR_MS);
  await locks.request("name", () => {});
  expect((await object.look()).alarmAt).toBe(alarmAt);
});

it("P9 cleanup deletes all expired rows even if they don't fit in one batch", async () => {
  const { object, idleFor } = newNamespace();
  await object.fill(0, 1100);
  expect(await idleFor(1000 * DAY_MS)).toEqual(EMPTY);
});

it("cleanup averages at most five reads per row per day, even if rows expire every hour", async () => {
  const { object, once, idleFor } = newNamespace();
  const keys = 48;
  for (let key = 1; key <= keys; key++) await once(`event:${key}`, () => 1, { keepForMs: key * HOUR_MS });
  await object.takeRows();
  // In steps of an hour, so that no alarm is late.
  for (let hour = 0; hour < 24; hour++) await idleFor(HOUR_MS);
  const { read, written } = await object.takeRows();
  expect(written).toBeGreaterThan(keys / 4);
  expect(read).toBeLessThanOrEqual(5 * keys);
});

it("P9 a job is listed until 90 days after its next scheduled time, and then removed", async () => {
  const { cron, idleFor } = newNamespace();
  await cron.run({ job: "invoices", schedule: "0 0 1 * *", timeZone: "UTC", keepForMs: DAY_MS }, () => 1);
  await idleFor((31 + 90) * DAY_MS - MINUTE_MS);
  expect((await cron.status()).jobs).toMatchObject([{ job: "invoices", schedule: "0 0 1 * *" }]);
  await idleFor(2 * MINUTE_MS);
  expect((await cron.status()).jobs).toEqual([]);
});

it("P9 a fully cleaned-up namespace issues higher fencing tokens when reused, and is cleaned up again", async () => {
  const { locks, idleFor } = newNamespace();
  const first = await locks.request("name", ({ fence }) => fence);
  expect(await idleFor(DAY_MS)).toEqual(EMPTY);
  expect(await locks.request("name", ({ fence }) => fence)).toBeGreaterThan(first);
  expect(await idleFor(DAY_MS)).toEqual(EMPTY);
});

it("reading an unused namespace creates no rows or alarm", async () => {
  const { locks, cron, once, idleFor } = newNamespace();
  await Promise.all([
    locks.inspect("name"),
    locks.list(),
    once.peek("key"),
    cron.history("job"),
    cron.status(),
  ]);
  expect(await idleFor(0)).toEqual(EMPTY);
});
