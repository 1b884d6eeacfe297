import { expect, it } from "vitest";
import { onEveryEngine } from "../../support/fixture.ts";

onEveryEngine("a forced release of one lease", (fixture) => {
  it("ends the lease with this fencing token, and not that of the next holder", async () => {
    const { locks } = fixture.client();
    const name = fixture.name();
    const shown = await fixture.client().locks.acquire(name);
    await shown.release();
    const next = await fixture.client().locks.acquire(name);

    expect(await locks.forceRelease(name, { fence: shown.fence })).toBe(false);
    expect(await locks.inspect(name)).toMatchObject({ held: true, holders: [{ fence: next.fence }] });
    expect(await locks.forceRelease(name, { fence: next.fence })).toBe(true);
    expect((await locks.inspect(name)).held).toBe(false);
  });

  it("ends one of the leases of a semaphore, wherever it is stored", async () => {
    const { locks } = fixture.client();
    const name = fixture.name();
    const pool = locks.semaphore(name, { permits: 12 });
    const fences: number[] = [];
    // With more than eight holders, the older ones are stored outside the record.
    for (let i = 0; i < 12; i++) fences.push((await pool.acquire()).fence);
    const [first = 0, ...others] = fences;
    const last = others.pop();
    for (const fence of [first, last]) {
      expect(await locks.forceRelease(name, { fence: fence ?? 0 })).toBe(true);
      expect(await locks.forceRelease(name, { fence: fence ?? 0 })).toBe(false);
    }
    const held = (await locks.inspect(name)).holders.map(({ fence }) => fence);
    expect(held.sort()).toEqual(others.sort());
  });
});
