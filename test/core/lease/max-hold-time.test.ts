import { setTimeout as sleep } from "node:timers/promises";
import { expect, it } from "vitest";
import type { Locks } from "../../../packages/sdk/core/index.ts";
import { createLockManager } from "../../../packages/sdk/web-locks/index.ts";
import { onEveryEngine } from "../../support/fixture.ts";
import { eventually, readState } from "../waiting/waiter-and-queue-helpers.ts";

const maxHoldMs = 2000;
const renew = { maxHoldMs };
const hang = () => new Promise<never>(() => {});

const HOLDERS: Record<string, (locks: Locks, name: string) => Promise<unknown>> = {
  request: (locks, name) => locks.request(name, { renew }, hang),
  acquireAll: (locks, name) => locks.acquireAll([name, `${name}-2`], { renew }),
  update: (locks, name) => locks.update(name, hang, { renew }),
  campaign: (locks, name) => locks.election(name).campaign({ maxHoldMs }),
  createLockManager: (locks, name) => createLockManager(locks, { maxHoldMs }).request(name, hang),
};

onEveryEngine("a maxHoldMs below the default ttlMs", (fixture) => {
  it.each(Object.entries(HOLDERS))("unlocks on time if %s never releases the lock", async (_, hold) => {
    const name = fixture.name();
    const isHeld = async () => (await readState(fixture, name)).held;
    hold(fixture.client().locks, name).catch(() => {});
    await eventually(isHeld, true);
    await sleep(maxHoldMs - 100);
    expect(await isHeld()).toBe(true);
    await sleep(200);
    expect(await isHeld()).toBe(false);
  });
});
