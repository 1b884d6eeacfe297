import type { Dialog, Page } from "puppeteer-core";
import { describe, expect, it, vi } from "vitest";
import { chromiumPath } from "../../../scripts/system-packages.ts";
import { freeze, visibilityOf } from "../../support/real-browsers.ts";
import type { Lab } from "./pages/renewal.ts";
import { PATIENCE, useLab } from "./renewal-fixture.ts";

// Tests that a page keeps locks held through `useLock`, `keepInPage`, and Web Locks.

declare const lab: Lab;

const TTL_MS = 8000;

describe.skipIf(chromiumPath() === null && !process.env.CI)("a page's leases", { timeout: 200_000 }, () => {
  const scene = useLab();

  async function keepAll(page: Page, ttlMs = TTL_MS) {
    const names = [scene.service.name(), scene.service.name(), scene.service.name()] as const;
    await page.evaluate((names, ttlMs) => lab.keepAll(names, ttlMs), names, ttlMs);
    await scene.shows(page, "held");
    return names;
  }
  const stateOf = (page: Page) => page.evaluate(() => ({ shown: lab.shown(), lost: lab.lost }));

  /** Waits until a full TTL has passed and the server has renewed each lease after that. */
  async function outlastTtl(names: readonly string[]): Promise<void> {
    const expiredAt = Date.now() + TTL_MS;
    for (const name of names)
      await vi.waitFor(async () => {
        const [holder] = (await scene.service.beside.inspect(name)).holders;
        expect(holder?.expiresAt).toBeGreaterThan(expiredAt + TTL_MS);
      }, PATIENCE);
  }

  it("are kept in a hidden tab whose timers run once a minute, also if its policy forbids workers", async () => {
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
        const isLongThrottled = async () => (await page.evaluate(() => lab.throttledMs())) > ttlMs + 10_000;
        await vi.waitUntil(isLongThrottled, { timeout: 130_000, interval: 500 });
        for (const name of names)
          expect(await scene.service.beside.inspect(name)).toMatchObject({ held: true });
        expect(await stateOf(page)).toEqual({ shown: "held", lost: [] });
      }),
    );
  });

  it.each(["beforeunload", "confirm"])(
    "are kept during a dialog that lasts longer than they do: %s",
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

  it("are lost if they are taken during a dialog, and the page says so afterwards", async () => {
    const page = await scene.open();
    const [hooked, ...others] = await keepAll(page);
    const asked = new Promise<Dialog>((resolve) => page.once("dialog", resolve));
    await page.evaluate(() => void setTimeout(() => confirm("Really?")));
    const dialog = await asked;
    await scene.service.beside.forceRelease(hooked);
    await outlastTtl(others);
    await dialog.dismiss();
    await scene.shows(page, "lost");
    expect(await page.evaluate(() => lab.lock?.status === "lost" && lab.lock.reason)).toBe("taken");
  });

  it("are lost in a frozen tab, which shows that before its own code runs", async () => {
    const page = await scene.open();
    await page.evaluate(() =>
      document.addEventListener("resume", () => {
        document.title = `${lab.shown()} ${lab.lost.length}`;
      }),
    );
    const names = await keepAll(page);
    await scene.open();
    const resume = await freeze(page);
    for (const name of names) await scene.until(name, { held: false });
    await resume();
    await vi.waitFor(async () => expect(await page.title()).toBe("lost 2"), PATIENCE);
  });

  it("are renewed while seven other windows wait over HTTP/1.1, and each of those gets its turn", async () => {
    const editor = await scene.open();
    const names = await keepAll(editor);
    const waits = [];
    for (let i = 0; i < 7; i++) {
      const lease = await scene.service.beside.acquire(scene.service.name(), { ttlMs: 600_000 });
      const page = await scene.open({}, "window");
      await page.evaluate((name) => lab.render(name), lease.name);
      await scene.until(lease.name, { waiting: 1 });
      waits.push({ page, lease });
    }
    await outlastTtl(names);
    expect(await stateOf(editor)).toEqual({ shown: "held", lost: [] });
    for (const { page, lease } of waits) {
      expect(await visibilityOf(page)).toBe("visible");
      await lease.release();
      await scene.shows(page, "held");
    }
  });

  it("are released by a tab that is closed after its first token has expired", async () => {
    const name = scene.service.name();
    const page = await scene.open({ tokenSeconds: "8" });
    await page.evaluate(async (name) => void (await lab.client.acquire(name, { ttlMs: 60_000 })), name);
    const expiredAt = Date.now() + 8000;
    await vi.waitUntil(() => Date.now() > expiredAt, PATIENCE);
    await page.close({ runBeforeUnload: true });
    await scene.until(name, { held: false });
  });
});
