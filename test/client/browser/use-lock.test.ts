import { describe, expect, it, vi } from "vitest";
import { chromiumPath } from "../../../scripts/system-packages.ts";
import { freezeTab, visibilityOf } from "../../support/puppeteer-browsers.ts";
import type { RenewalPage } from "./pages/renewal.ts";
import { setupRenewalFixture, WAIT_OPTIONS } from "./renewal-fixture.ts";

declare const renewalPage: RenewalPage;

describe.skipIf(chromiumPath() === null && !process.env.CI)("useLock", { timeout: 90_000 }, () => {
  const scene = setupRenewalFixture();

  async function holding(options: { idleMs?: number } = {}) {
    const name = scene.service.name();
    const page = await scene.open();
    await page.evaluate((name, options) => renewalPage.render(name, options), name, options);
    await scene.waitForStatus(page, "held");
    return { page, name };
  }
  const takeNext = (name: string) =>
    scene.service.directLocks.acquire(name, { ttlMs: 60_000, waitMs: 30_000 });

  it("becomes idle immediately when lease.release() is called directly", async () => {
    const { page } = await holding();
    const shown = await page.evaluate(async () => {
      if (renewalPage.lock?.status === "held") void renewalPage.lock.lease.release();
      await null;
      return renewalPage.shown();
    });
    expect(shown).toBe("idle");
  });

  it("reports the lock as lost after maxHoldMs, even if that is shorter than the default ttlMs", async () => {
    const page = await scene.open();
    await page.evaluate(
      (name) => renewalPage.render(name, { renew: { maxHoldMs: 3000 } }),
      scene.service.name(),
    );
    await scene.waitForStatus(page, "lost");
  });

  it("does not report its old lease as held when a hidden <Activity> becomes visible again", async () => {
    const { page, name } = await holding();
    await page.evaluate((name) => renewalPage.render(name, {}, "hidden"), name);
    const next = await takeNext(name);
    expect(await page.evaluate((name) => renewalPage.render(name), name)).toBe("waiting");
    await next.release();
    await scene.waitForStatus(page, "held");
  });

  it("does not report its old lease as held when the lock name changes and then changes back", async () => {
    const { page, name } = await holding();
    await takeNext(`${name}-other`);
    await page.evaluate((name) => renewalPage.render(`${name}-other`), name);
    await takeNext(name);
    expect(await page.evaluate((name) => renewalPage.render(name), name)).toBe("waiting");
  });

  it("reports offline if mounted without a network, and acquires the lock when back online", async () => {
    const page = await scene.open();
    await page.setOfflineMode(true);
    await page.evaluate((name) => renewalPage.render(name), scene.service.name());
    await scene.waitForStatus(page, "offline");
    await page.setOfflineMode(false);
    await scene.waitForStatus(page, "held");
  });

  it("fails if the network does not come back within waitMs", async () => {
    const page = await scene.open();
    await page.setOfflineMode(true);
    await page.evaluate((name) => renewalPage.render(name, { waitMs: 2000 }), scene.service.name());
    await scene.waitForStatus(page, "failed");
  });

  it("keeps its queue position if takeOver() is rejected for lack of permission", async () => {
    const name = scene.service.name();
    const other = await takeNext(name);
    const page = await scene.open();
    await page.evaluate((name) => renewalPage.render(name), name);
    await scene.waitForLock(name, { waiting: 1 });
    await expect(page.evaluate(() => renewalPage.lock?.takeOver())).rejects.toThrow("locks:take-over");
    await other.release();
    await scene.waitForStatus(page, "held");
  });

  it("never reports held for a lease that was granted and expired while the tab was frozen", async () => {
    const name = scene.service.name();
    const first = await takeNext(name);
    const page = await scene.open();
    await page.evaluate((name) => renewalPage.render(name, { ttlMs: 3000 }), name);
    await vi.waitFor(
      async () => expect(await page.evaluate(() => renewalPage.lock?.holder)).toBeDefined(),
      WAIT_OPTIONS,
    );
    await scene.open();
    const resume = await freezeTab(page);
    await first.release();
    await takeNext(name);
    await resume();
    await scene.waitForLock(name, { waiting: 1 });
    expect(await page.evaluate(() => [...renewalPage.statuses])).not.toContain("held");
  });

  it('saves and releases the lock after idleMs, with the reason "inactivity"', async () => {
    const { page, name } = await holding({ idleMs: 3000 });
    await scene.waitForStatus(page, "idle");
    const state = await page.evaluate(() => ({
      saves: renewalPage.saves,
      reason: renewalPage.lock?.status === "idle" && renewalPage.lock.reason,
    }));
    expect(state).toEqual({ saves: [true], reason: "inactivity" });
    await scene.waitForLock(name, { held: false });
  });

  it("leaves the queue after idleMs in a hidden tab, but not in a visible tab", async () => {
    const { name } = await takeNext(scene.service.name());
    const [seen, forgotten] = [await scene.open({}, "window"), await scene.open({}, "window")];
    for (const page of [seen, forgotten])
      await page.evaluate((name) => renewalPage.render(name, { idleMs: 1000 }), name);
    await scene.waitForLock(name, { waiting: 2 });
    await scene.open();
    expect([await visibilityOf(seen), await visibilityOf(forgotten)]).toEqual(["visible", "hidden"]);
    await scene.waitForStatus(forgotten, "idle");
    await scene.waitForLock(name, { waiting: 1 });
    await scene.waitForStatus(seen, "waiting");
  });
});

describe.skipIf(chromiumPath() === null && !process.env.CI)(
  "useLock with a lease limit",
  { timeout: 90_000 },
  () => {
    const scene = setupRenewalFixture(10_000);

    it.each([
      ["held", {}],
      ["failed", { ttlMs: 30_000 }],
    ])("becomes %s with the options %j", async (status, options) => {
      const page = await scene.open();
      await page.evaluate(
        (name, options) => renewalPage.render(name, options),
        scene.service.name(),
        options,
      );
      await scene.waitForStatus(page, status);
    });
  },
);
