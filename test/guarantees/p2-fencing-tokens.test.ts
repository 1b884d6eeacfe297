import { expect, it } from "vitest";
import type { Locks } from "../../packages/sdk/core/index.ts";
import { type Fixture, onEveryEngine } from "../support/fixture.ts";
import { lockRecordKey, recordExpiresAt } from "../support/redis-server-state.ts";

const HOUR_MS = 3_600_000;

/** Acquires and releases. Returns the fencing token. */
async function grant(locks: Locks, name: string): Promise<number> {
  const lease = await locks.acquire(name);
  await lease.release();
  return lease.fence;
}

function expectGrowth(fences: readonly number[]): void {
  expect(fences).toEqual([...new Set(fences)].sort((a, b) => a - b));
  expect(fences.every(Number.isSafeInteger)).toBe(true);
}

/** Sets a lock's last fencing token as if the server's clock had been set back by `ms`. */
async function putFenceAhead({ gateway }: Fixture, name: string, fence: number, ms: number): Promise<number> {
  const ahead = fence + ms * 1000;
  const record = String(await gateway.command("GET", lockRecordKey(name)));
  expect(record).toContain(String(fence));
  await gateway.command("SET", lockRecordKey(name), record.replace(String(fence), String(ahead)), "KEEPTTL");
  return ahead;
}

onEveryEngine("P2 fencing tokens", (fixture) => {
  const losses: [string, () => Promise<unknown>][] = [
    ["all keys are lost", () => fixture.gateway.command("FLUSHALL")],
    ["the database restarts without its data", () => fixture.restartEngine()],
  ];
  it.each(losses)("P2 tokens keep increasing even if %s", async (_, lose) => {
    const name = fixture.name();
    const { locks } = fixture.client();
    const fences: number[] = [];
    for (let i = 0; i < 3; i++) {
      const lease = await locks.acquire(name);
      await lose();
      expect(await fixture.gateway.command("DBSIZE")).toBe(0);
      fences.push(lease.fence, await grant(locks, name));
      // The old holder is notified of the loss.
      expect(await lease.release()).toBe("lost");
      await lose();
    }
    expectGrowth(fences);
  });

  it("P2 a token ahead of the server clock is stored until the clock passes it, and later tokens are higher", async () => {
    const name = fixture.name();
    const { locks } = fixture.client();
    const ahead = await putFenceAhead(fixture, name, await grant(locks, name), HOUR_MS);
    const lease = await locks.acquire(name);
    expectGrowth([ahead, lease.fence]);
    const keptUntilPassed = async (fence: number) =>
      expect((await recordExpiresAt(fixture, name)) * 1000).toBeGreaterThan(fence);

    await keptUntilPassed(lease.fence);
    await lease.extend(10);
    await keptUntilPassed(lease.fence);
    await lease.release();
    await keptUntilPassed(lease.fence);
    const next = await grant(locks, name);
    expectGrowth([lease.fence, next]);
    await keptUntilPassed(next);
    await locks.acquire(name);
    await locks.forceRelease(name);
    await keptUntilPassed(next + 1);
  });
});
