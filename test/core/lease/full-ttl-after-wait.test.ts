import { setTimeout as sleep } from "node:timers/promises";
import { describe, expect, it } from "vitest";
import { createLocksOver, storeConnection } from "../../../packages/sdk/core/commands/index.ts";
import { type Lease, type Locks, restStore } from "../../../packages/sdk/core/index.ts";
import { onEveryEngine } from "../../support/fixture.ts";
import {
  enqueue,
  killableNetwork,
  onEveryWaitMode,
  readState,
  restOptions,
} from "../waiting/waiter-and-queue-helpers.ts";

const TTL_MS = 60_000;
const options = { ttlMs: TTL_MS };

type Take = (locks: Locks, name: string) => Promise<Pick<Lease, "remainingMs">>;

const KINDS: Record<string, Take> = {
  "a mutex": (locks, name) => locks.acquire(name, options),
  "a write lease": (locks, name) => locks.readWrite(name).write.acquire(options),
  "a permit": (locks, name) => locks.semaphore(name, { permits: 1 }).acquire(options),
  "several names": (locks, name) => locks.acquireAll([name, `${name}:${crypto.randomUUID()}`], options),
  "a leadership": (locks, name) => locks.election(name).campaign(options),
};

onEveryWaitMode("P14 a lease acquired after waiting", (fixture, client) => {
  it.each(Object.entries(KINDS))(
    "has its full TTL on the server, even if the client sends no more requests: %s",
    async (_, take) => {
      const name = fixture.name();
      await take(fixture.client().locks, name);
      const network = killableNetwork();
      const { locks } = client({ fetch: network.fetch });
      const [waiting] = await enqueue(fixture, name, [() => take(locks, name)]);
      await fixture.client().locks.forceRelease(name);
      const lease = await waiting;
      network.die();
      expect(lease.remainingMs()).toBeGreaterThan(0.95 * TTL_MS);
      const { holders } = await readState(fixture, name);
      expect((holders[0]?.expiresAt ?? 0) - Date.now()).toBeGreaterThan(0.95 * TTL_MS);
    },
  );
});

onEveryEngine("P14 a lease granted with much less than its TTL remaining", (fixture) => {
  describe.each([
    ["acquire", (locks: Locks) => locks.acquire(fixture.name(), { ttlMs: 10_000 })],
    ["acquireAll", (locks: Locks) => locks.acquireAll([fixture.name(), fixture.name()], { ttlMs: 10_000 })],
  ])("%s", (_, take) => {
    it("is extended before it's returned if the reply was delayed", async () => {
      const { locks, network } = fixture.client({ timeoutMs: 5000 });
      await (await take(locks)).release();
      network.fail({ action: "delay-reply", delayMs: 3000 });
      expect((await take(locks)).remainingMs()).toBeGreaterThan(9500);
    });

    it("is extended if the backend granted a shorter TTL", async () => {
      const connection = storeConnection(restStore(restOptions(fixture)), "holdfast");
      const { commands } = connection;
      const locks = createLocksOver({
        commands: {
          ...commands,
          acquire: (target, claim, terms, ...rest) =>
            commands.acquire(target, claim, { ...terms, ttlMs: 1500 }, ...rest),
          acquireAll: (names, claim, terms, run) =>
            commands.acquireAll(names, claim, { ...terms, ttlMs: 1500 }, run),
        },
      });
      const lease = await take(locks);
      await sleep(5000);
      expect(lease.remainingMs()).toBeGreaterThan(4500);
      expect((await readState(fixture, lease.name)).held).toBe(true);
    });
  });
});
