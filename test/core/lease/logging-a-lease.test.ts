import { format, inspect } from "node:util";
import { describe, expect, it } from "vitest";
import type { Lease, Locks } from "../../../packages/sdk/core/index.ts";
import { onEveryEngine } from "../../support/fixture.ts";

const ACQUIRE: Readonly<Record<string, (locks: Locks, name: string) => Promise<Lease>>> = {
  "a mutex's lease": (locks, name) => locks.acquire(name),
  "a multi-lock lease": (locks, name) => locks.acquireAll([name, `${name}:other`]),
  "a permit": (locks, name) => locks.semaphore(name, { permits: 2 }).acquire(),
  "a nested lease": async (locks, name) => locks.acquire(name, { within: await locks.acquire(name) }),
};

function logEveryWay(lease: Lease): string {
  const copy = { ...lease };
  return [JSON.stringify({ lease, copy }), inspect(lease), inspect(copy), format("%o", lease)].join("\n");
}

onEveryEngine("logging a lease", (f) => {
  describe.each(Object.entries(ACQUIRE))("%s", (_, acquire) => {
    it("P10 shows its name and fencing token, but no secret", async () => {
      const lease = await acquire(f.client().locks, f.name());
      const log = logEveryWay(lease);
      expect(JSON.parse(JSON.stringify(lease))).toMatchObject({ name: lease.name, fence: lease.fence });
      const { owner, attemptId } = lease.handOver();
      expect(log).not.toContain(owner);
      expect(log).not.toContain(attemptId);
    });

    it("doesn't stop close() from releasing the lock", async () => {
      const [{ locks }, name] = [f.client(), f.name()];
      const lease = await acquire(locks, name);
      logEveryWay(lease);
      await locks.close({ until: AbortSignal.abort() });
      expect([lease.signal.aborted, (await f.client().locks.inspect(name)).held]).toEqual([true, false]);
    });

    it("makes adopt name handOver if it's given the log", async () => {
      const { locks } = f.client();
      const lease = await acquire(locks, f.name());
      for (const mistake of [lease, JSON.parse(JSON.stringify(lease))])
        expect(() => locks.adopt(mistake)).toThrow("lease.handOver()");
      expect(await locks.adopt(lease.handOver()).extend()).toBeGreaterThan(0);
    });
  });

  it("has no toJSON in its type, so an old handover fails to compile", async () => {
    const lease = await f.client().locks.acquire(f.name());
    // @ts-expect-error
    expect(lease.toJSON()).not.toHaveProperty("owner");
  });
});
