import { describe, expect, it } from "vitest";
import { createLocks, restStore, type Store } from "../../../packages/sdk/core/index.ts";
import { memoryStore } from "../../../packages/sdk/stores/memory/index.ts";
import { onEveryEngine, TOKEN } from "../../support/fixture.ts";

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

onEveryEngine("forceRelease() without a fence", (fixture) => {
  describe.each([
    ["Redis", (): Store => restStore({ url: fixture.gateway.url, token: TOKEN })],
    ["the memory store", (): Store => memoryStore()],
  ])("on %s", (_, createStore) => {
    /** `meanwhile` runs after the operator has read the lock, before its second request arrives. */
    function slowOperator(store: Store, meanwhile: () => Promise<unknown>) {
      const run: Store["run"] = async (script, ...rest) => {
        if (script.name === "force-release") await meanwhile();
        return store.run(script, ...rest);
      };
      return createLocks({ store: { ...store, run } });
    }

    it("P1 spares a holder that acquired the lock while the request was in flight", async () => {
      const [store, name] = [createStore(), fixture.name()];
      const locks = createLocks({ store });
      let lease = await locks.acquire(name, { ttlMs: 60_000 });
      const operator = slowOperator(store, async () => {
        await lease.release();
        lease = await locks.acquire(name, { ttlMs: 60_000 });
      });
      expect(await operator.forceRelease(name)).toBe(false);
      expect(await lease.release()).toBe("released");
    });

    it("P3 reports the revocation if each request executes twice", async () => {
      const [store, name] = [createStore(), fixture.name()];
      await createLocks({ store }).acquire(name, { ttlMs: 60_000 });
      const run: Store["run"] = (...args) => store.run(...args).then(() => store.run(...args));
      expect(await createLocks({ store: { ...store, run } }).forceRelease(name)).toBe(true);
    });

    it.each([3, 40])("revokes %i earlier permits, and none of as many later ones", async (count) => {
      const [store, name] = [createStore(), fixture.name()];
      const pool = createLocks({ store }).semaphore(name, { permits: 2 * count });
      const acquireMany = () =>
        Promise.all(Array.from({ length: count }, () => pool.acquire({ ttlMs: 60_000 })));
      const earlier = await acquireMany();
      let later = earlier;
      const operator = slowOperator(store, async () => {
        later = await acquireMany();
      });
      expect(await operator.forceRelease(name)).toBe(true);
      expect(await operator.inspect(name)).toMatchObject({ used: count });
      for (const lease of later) expect(await lease.release()).toBe("released");
      for (const lease of earlier) expect(await lease.release()).toBe("lost");
    });
  });
});
