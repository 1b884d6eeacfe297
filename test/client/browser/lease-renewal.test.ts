import type { Dialog, Page } from "puppeteer-core";
import { describe, expect, it, vi } from "vitest";
import { chromiumPath } from "../../../scripts/system-packages.ts";
import { freezeTab, visibilityOf } from "../../support/puppeteer-browsers.ts";
import type { RenewalPage } from "./pages/renewal.ts";
import { setupRenewalFixture, WAIT_OPTIONS } from "./renewal-fixture.ts";

// Tests that a page keeps locks held through `useLock`, `keepInPage`, and Web Locks.

declare const renewalPage: RenewalPage;

const TTL_MS = 8000;

describe.skipIf(chromiumPath() === null && !process.env.CI)(
  "lease renewal in a browser page",
  { timeout: 200_000 },
  () => {
    const scene = setupRenewalFixture();

    async function keepAll(page: Page, ttlMs = TTL_MS) {
      const names = [scene.service.name(), scene.service.name(), scene.service.name()] as const;
      await page.evaluate((names, ttlMs) => renewalPage.keepAll(names, ttlMs), names, ttlMs);
      await scene.waitForStatus(page, "held");
      return names;
    }
    const stateOf = (page: Page) =>
      page.evaluate(() => ({ shown: renewalPage.shown(), lost: renewalPage.lost }));

    /** Waits until a full TTL has passed and the server has renewed each lease after that. */
    async function outlastTtl(names: readonly string[]): Promise<void> {
      const expiredAt = Date.now() + TTL_MS;
      for (const name of names)
        await vi.waitFor(async () => {
          const [holder] = (await scene.service.directLocks.inspect(name)).holders;
          expect(holder?.expiresAt).toBeGreaterThan(expiredAt + TTL_MS);
        }, WAIT_OPTIONS);
    }

    it("keeps leases in a hidden tab with throttled timers, even if the page's policy forbids workers", async () => {
      // Chromium throttles the fifth chained timer. A shorter lease would renew before then, restarting the chain.
      const ttlMs = 24_000;
      const tabs = [];
      for (const query of [{}, { noWorkers: "1" }]) {
        const page = await scene.open(query);
        tabs.push({ page, names: await keepAll(page, ttlMs) });
      }
      await scene.open();
      expect(tabs.map(({ page }) => page.workers().length)).toEqual([1, 0]);
      await Promise.all(
        tabs.map(async ({ page, names }) => {
          const isLongThrottled = async () =>
            (await page.evaluate(() => renewalPage.throttledMs())) > ttlMs + 10_000;
          await vi.waitUntil(isLongThrottled, { timeout: 130_000, interval: 500 });
          for (const name of names)
            expect(await scene.service.directLocks.inspect(name)).toMatchObject({ held: true });
          expect(await stateOf(page)).toEqual({ shown: "held", lost: [] });
        }),
      );
    });

    it.each(["beforeunload", "confirm"])(
      "keeps leases while a %s dialog stays open for longer than the TTL",
      async (type) => {
        const page = await scene.open();
        const names = await keepAll(page);
        const asked = new Promise<Dialog>((resolve) => page.once("dialog", resolve));
        // Browsers only prompt before unloading after a user interaction.
        await page.click("#root");
        await page.evaluate((type) => {
          addEventListener("beforeunload", (event) => event.preventDefault());
          setTimeout(() => (type === "confirm" ? confirm("Really?") : location.reload()));
        }, type);
        const dialog = await asked;
        expect(dialog.type()).toBe(type);
        await outlastTtl(names);
        await dialog.dismiss();
        await outlastTtl(names.slice(0, 1));
        expect(await stateOf(page)).toEqual({ shown: "held", lost: [] });
      },
    );

    it("reports a lease as lost after a dialog closes if it was force-released while the dialog was open", async () => {
      const page = await scene.open();
      const [hooked, ...others] = await keepAll(page);
      const asked = new Promise<Dialog>((resolve) => page.once("dialog", resolve));
      await page.evaluate(() => void setTimeout(() => confirm("Really?")));
      const dialog = await asked;
      await scene.service.directLocks.forceRelease(hooked);
      await outlastTtl(others);
      await dialog.dismiss();
      await scene.waitForStatus(page, "lost");
      expect(await page.evaluate(() => renewalPage.lock?.status === "lost" && renewalPage.lock.reason)).toBe(
        "taken",
      );
    });

    it("reports leases that expired in a frozen tab as lost before the page's resume handler runs", async () => {
      const page = await scene.open();
      await page.evaluate(() =>
        document.addEventListener("resume", () => {
          document.title = `${renewalPage.shown()} ${renewalPage.lost.length}`;
        }),
      );
      const names = await keepAll(page);
      await scene.open();
      const resume = await freezeTab(page);
      for (const name of names) await scene.waitForLock(name, { held: false });
      await resume();
      await vi.waitFor(async () => expect(await page.title()).toBe("lost 2"), WAIT_OPTIONS);
    });

    it("keeps leases while seven other windows wait over HTTP/1.1, and each window gets its lock", async () => {
      const editor = await scene.open();
      const names = await keepAll(editor);
      const waits = [];
      for (let i = 0; i < 7; i++) {
        const lease = await scene.service.directLocks.acquire(scene.service.name(), { ttlMs: 600_000 });
        const page = await scene.open({}, "window");
        await page.evaluate((name) => renewalPage.render(name), lease.name);
        await scene.waitForLock(lease.name, { waiting: 1 });
        waits.push({ page, lease });
      }
      await outlastTtl(names);
      expect(await stateOf(editor)).toEqual({ shown: "held", lost: [] });
      for (const { page, lease } of waits) {
        expect(await visibilityOf(page)).toBe("visible");
        await lease.release();
        await scene.waitForStatus(page, "held");
      }
    });

    it("releases leases when the tab is closed, even after its first access token has expired", async () => {
      const name = scene.service.name();
      const page = await scene.open({ tokenSeconds: "8" });
      await page.evaluate(
        async (name) => void (await renewalPage.client.acquire(name, { ttlMs: 60_000 })),
        name,
      );
      const expiredAt = Date.now() + 8000;
      await vi.waitUntil(() => Date.now() > expiredAt, WAIT_OPTIONS);
      await page.close({ runBeforeUnload: true });
      await scene.waitForLock(name, { held: false });
    });
  },
);
