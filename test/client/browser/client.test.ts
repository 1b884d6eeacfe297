import type { Browser, BrowserContext, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, vi } from "vitest";
import { chromiumPath } from "../../../scripts/system-packages.ts";
import { startChromium } from "../../support/chromium.ts";
import { KEY, type RunningService, startService } from "../start-lock-service.ts";
import type { Tab } from "./pages/tab.ts";
import { type Site, startSite } from "./serve-test-pages.ts";
import { startSlowNetwork } from "./slow-network-proxy.ts";

// Tests holdfast/client in Chromium against a cross-origin lock service.

declare const tab: Tab;

/** Takes about a second on an idle machine. */
const SOON_MS = 5000;
const PATIENCE = { timeout: 20_000, interval: 20 };

// `npm test` tries to install Chromium. In CI, a missing browser is a failure.
describe.skipIf(chromiumPath() === null && !process.env.CI)(
  "the client in a browser",
  { timeout: 90_000 },
  () => {
    let site: Site;
    let service: RunningService;
    let browser: Browser;
    let context: BrowserContext;
    let name = "";

    beforeAll(async () => {
      site = await startSite();
      service = await startService({ allowedOrigins: [site.url] });
      browser = await startChromium({ backForwardCache: true });
    });
    beforeEach(async () => {
      name = service.name();
      context = await browser.newContext();
    });
    afterEach(() => context.close());
    afterAll(async () => {
      await browser?.close();
      await service?.[Symbol.asyncDispose]();
      await site?.stop();
    });

    async function open(page: string, more: Record<string, string> = {}): Promise<Page> {
      const opened = await context.newPage();
      await opened.goto(
        `${site.url}/${page}.html?${new URLSearchParams({ service: service.url, key: KEY, ...more })}`,
      );
      return opened;
    }
    const openTab = async (more?: Record<string, string>) => {
      const page = await open("tab", more);
      await page.waitForFunction(() => "tab" in globalThis);
      return page;
    };
    const take = (page: Page, name: string, options: object = {}) =>
      page.evaluate(([name, options]) => tab.take(name, options), [name, options] as const);
    const want = (page: Page, name: string) => page.evaluate((name) => void tab.want(name), name);
    const found = async (name: string) => {
      const { held, waiting } = await service.directLocks.inspect(name);
      return { held, waiting };
    };
    const until = (
      name: string,
      expected: { held?: boolean; waiting?: number },
      timeout = PATIENCE.timeout,
    ) => vi.waitFor(async () => expect(await found(name)).toMatchObject(expected), { timeout, interval: 10 });

    it("rejects with an error that names the page's origin if it is not in allowedOrigins", async () => {
      await using strict = await startService({ allowedOrigins: ["https://app.example"] });
      const page = await openTab({ service: strict.url });
      await expect(take(page, name, { waitMs: 0 })).rejects.toThrow(
        `does not allow requests from ${site.url}: add this origin to its allowedOrigins`,
      );
      await strict[Symbol.asyncDispose]();
      const silent = await openTab({ service: strict.url });
      await expect(take(silent, name, { waitMs: 0 })).rejects.toThrow("didn't respond");
    });

    it("releases its locks and leaves all queues promptly when the user navigates away", async () => {
      const page = await openTab();
      const queue = `${name}-queue`;
      await using _held = await service.directLocks.acquire(queue, { ttlMs: 60_000 });
      await take(page, name);
      await want(page, queue);
      await until(queue, { waiting: 1 });
      const left = page.goto("about:blank");
      await Promise.all([until(name, { held: false }, SOON_MS), until(queue, { waiting: 0 }, SOON_MS)]);
      await left;
    });

    it("releases its locks when the tab is closed, unless it is configured to keep them", async () => {
      const [page, keeps] = [await openTab(), await openTab({ keep: "1" })];
      const kept = `${name}-kept`;
      await take(page, name);
      await take(keeps, kept);
      await Promise.all([page.close({ runBeforeUnload: true }), keeps.close({ runBeforeUnload: true })]);
      await until(name, { held: false }, SOON_MS);
      expect(await found(kept)).toMatchObject({ held: true });
    });

    it("finishes close() if the app calls it on pagehide, even with releaseOnPageHide off", async () => {
      await using network = await startSlowNetwork(service.url);
      const page = await openTab({ service: network.url, keep: "1" });
      await take(page, name);
      await page.evaluate(() => addEventListener("pagehide", () => tab.close().catch(() => {})));
      await network.delayDuring(() => page.reload());
      await until(name, { held: false }, SOON_MS);
    });

    it("reports its lease as lost and rejoins the queue when restored from the back/forward cache", async () => {
      const page = await openTab();
      const queue = `${name}-queue`;
      const held = await service.directLocks.acquire(queue, { ttlMs: 60_000 });
      await take(page, name);
      // Chromium won't cache a page that navigates away during the few milliseconds spent requesting a stream slot.
      const listening = page.waitForResponse((response) => response.url().endsWith("/v1/wake-ups"));
      await want(page, queue);
      await listening;
      await until(queue, { waiting: 1 });
      await page.goto(`${site.url}/elsewhere.html`);
      await until(name, { held: false }, SOON_MS);
      await until(queue, { waiting: 0 }, SOON_MS);
      const next = await service.directLocks.acquire(name);
      await page.evaluate(() => history.back());
      const reported = (name: string, state: string) =>
        vi.waitFor(() => expect(site.reports[name]).toBe(state), PATIENCE);
      await reported(name, "lost: taken");
      expect(await next.release()).toBe("released");
      await until(queue, { waiting: 1 });
      await held.release();
      await reported(queue, "true");
    });

    it("rejects an acquire after its iframe is removed", async () => {
      const page = await open("elsewhere");
      const outcome = await page.evaluate(async (name) => {
        const frame = Object.assign(document.createElement("iframe"), { src: `tab.html${location.search}` });
        await new Promise((loaded) => document.body.appendChild(frame).addEventListener("load", loaded));
        const inFrame = (frame.contentWindow as unknown as { tab: Tab }).tab;
        await inFrame.take(name, {});
        frame.remove();
        const pending = new Promise((resolve) => setTimeout(resolve, 5000, "still pending"));
        return Promise.race([inFrame.take(`${name}-later`, {}).catch(({ message }) => message), pending]);
      }, name);
      expect(outcome).toContain("this client's frame was removed");
      await until(name, { held: false }, SOON_MS);
    });

    it("releases a worker's locks and leaves its queues when the worker is terminated", async () => {
      const page = await openTab();
      const queue = `${name}-queue`;
      await using _held = await service.directLocks.acquire(queue, { ttlMs: 60_000 });
      await page.evaluate(([name, queue]) => tab.startWorker(name, queue), [name, queue] as const);
      expect([await found(name), await found(queue)]).toMatchObject([{ held: true }, { waiting: 1 }]);
      await page.evaluate(() => tab.terminate());
      await Promise.all([until(name, { held: false }, SOON_MS), until(queue, { waiting: 0 }, SOON_MS)]);
    });

    it("releases a worker's locks when the tab is closed", async () => {
      const page = await openTab();
      await page.evaluate((name) => tab.startWorker(name), name);
      await page.close({ runBeforeUnload: true });
      await until(name, { held: false }, SOON_MS);
    });

    it("releases a worker's locks when the user leaves after the page's client was closed", async () => {
      const page = await openTab();
      await page.evaluate((name) => tab.startWorker(name), name);
      await page.evaluate(() => tab.close());
      await page.reload();
      await until(name, { held: false }, SOON_MS);
    });

    describe("useLock", () => {
      const lock = (page: Page) => page.textContent("#lock");
      const shows = (page: Page, text: string | RegExp) =>
        vi.waitFor(async () => expect(await lock(page)).toMatch(text), PATIENCE);

      it("shows the queue position and then the lease, and sends only one acquire request in StrictMode", async () => {
        const ahead = [0, 1].map(() => service.client().client);
        const first = await service.directLocks.acquire(name, { ttlMs: 60_000 });
        const turns = [];
        for (const [i, client] of ahead.entries()) {
          turns.push(client.acquire(name, { waitMs: 60_000, ttlMs: 60_000 }));
          await until(name, { waiting: i + 1 });
        }
        const asked: string[] = [];
        context.on("request", (request) => request.url().endsWith("/acquire") && asked.push(request.url()));
        const page = await open("react", { name });
        await shows(page, `${name} waiting 3`);
        expect(asked.length).toBe(1);
        await first.release();
        await shows(page, `${name} waiting 2`);
        await (await turns[0])?.release();
        await shows(page, `${name} waiting 1`);
        await (await turns[1])?.release();
        await shows(page, new RegExp(`^${name} held [0-9]+$`));
        expect(await found(name)).toEqual({ held: true, waiting: 0 });
      });

      it("uses a default TTL of 30 s", async () => {
        const openedAt = Date.now();
        const page = await open("react", { name, ttl: "" });
        await shows(page, `${name} held`);
        const [holder] = (await service.directLocks.inspect(name)).holders;
        expect(holder?.expiresAt).toBeGreaterThanOrEqual(openedAt + 30_000);
        expect(holder?.expiresAt).toBeLessThanOrEqual(Date.now() + 30_000);
      });

      it("releases the lock on release(), when the name changes, and on unmount", async () => {
        const page = await open("react", { name });
        await shows(page, `${name} held`);
        await page.click("#release");
        await shows(page, `${name} idle`);
        await until(name, { held: false });
        await page.click("#retry");
        await shows(page, `${name} held`);
        await page.click("#other");
        await shows(page, `${name}-other held`);
        await until(name, { held: false });
        // Calls a handler created before the lock name changed.
        await page.click("#first");
        await page.click("#release");
        await shows(page, `${name}-other idle`);
        await page.click("#retry");
        await shows(page, `${name}-other held`);
        await page.click("#unmount");
        await until(`${name}-other`, { held: false });
      });

      it("reports the lock as lost after a force-release or network outage, and reacquires it on retry", async () => {
        const page = await open("react", { name, ttl: "4000" });
        await shows(page, `${name} held`);
        expect(await service.directLocks.forceRelease(name)).toBe(true);
        await shows(page, `${name} lost taken`);
        await page.click("#retry");
        await shows(page, `${name} held`);
        await context.setOffline(true);
        await shows(page, `${name} lost expired`);
        await page.click("#retry");
        await shows(page, `${name} offline`);
        await context.setOffline(false);
        await shows(page, `${name} held`);
      });
    });
  },
);
