import { expect, it } from "vitest";
import { onEveryEngine } from "../../support/fixture.ts";

onEveryEngine("forceRelease() with the fence option", (fixture) => {
  it("releases only the lease with that fencing token, not a later holder's lease", async () => {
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

  it("releases only the matching lease of a semaphore with 12 holders, whether oldest or newest", async () => {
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
