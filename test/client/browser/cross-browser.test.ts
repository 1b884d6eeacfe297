import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from "vitest";
import { BROWSERS, type TestBrowser, type TestTab } from "../../support/browser-launchers.ts";
import { KEY, type RunningService, startService } from "../start-lock-service.ts";
import { startNetwork } from "./one-editor/network-fault-proxy.ts";
import type { CrossBrowserPage } from "./pages/cross-browser.ts";
import { type Site, startSite } from "./serve-test-pages.ts";
import { startSlowNetwork } from "./slow-network-proxy.ts";

// Smoke tests for Chromium, Firefox, and WebKit against a cross-origin lock service. Leases last ten minutes, so even
// on a slow machine, only a release can free a lock.

declare const page: CrossBrowserPage;

const PATIENCE = { timeout: 40_000, interval: 50 };

const stack = new AsyncDisposableStack();
let site: Site;
let service: RunningService;
beforeAll(async () => {
  site = stack.use(await startSite());
  service = stack.use(await startService({ allowedOrigins: [site.url] }));
});
afterAll(() => stack.disposeAsync());

const shows = (tab: TestTab, name: string, state: string) =>
  vi.waitFor(async () => expect(await tab.evaluate((name) => page.state(name), name)).toBe(state), PATIENCE);
const until = (name: string, expected: { held?: boolean; waiting?: number }) =>
  vi.waitFor(async () => expect(await service.directLocks.inspect(name)).toMatchObject(expected), PATIENCE);

/**
 * Gives a tab leases from both clients, a Web Lock, and a queue entry. The returned function waits until they're all
 * gone.
 */
async function takeOneOfEach(tab: TestTab): Promise<() => Promise<void>> {
  const held = [service.name(), service.name(), service.name(), service.name()] as const;
  const { name: queue } = await service.directLocks.acquire(service.name(), { ttlMs: 600_000 });
  await tab.evaluate(
    ([first, further, second, webLock], queue) => {
      for (const name of [first, further, queue]) page.acquire(name);
      page.acquire(second, { client: "second" });
      page.request(webLock);
    },
    held,
    queue,
  );
  for (const name of held) await shows(tab, name, "held");
  await until(queue, { waiting: 1 });
  return async () => {
    for (const name of held) await until(name, { held: false });
    await until(queue, { waiting: 0 });
  };
}

// In CI, a missing browser is a failure.
for (const { name: browserName, isInstalled, start } of BROWSERS)
  describe.skipIf(!isInstalled && !process.env.CI)(
    `the client in ${browserName}`,
    { timeout: 180_000, tags: browserName === "Chromium" ? [] : ["nightly"] },
    () => {
      let browser: TestBrowser;
      const openTabs = new Set<TestTab>();
      beforeAll(async () => {
        browser = await start();
      });
      afterEach(async () => {
        for (const tab of openTabs) await close(tab);
      });
      afterAll(() => browser?.close());

      async function open(serviceUrl = service.url): Promise<TestTab> {
        const query = new URLSearchParams({ service: serviceUrl, key: KEY });
        const tab = await browser.open(`${site.url}/cross-browser.html?${query}`);
        openTabs.add(tab);
        await vi.waitUntil(() => tab.evaluate(() => "page" in globalThis), PATIENCE);
        return tab;
      }
      function close(tab: TestTab): Promise<void> {
        openTabs.delete(tab);
        return tab.close();
      }

      it("passes a lock to a waiting tab when the holding tab releases it", async () => {
        const name = service.name();
        const [first, second] = [await open(), await open()];
        await first.evaluate((name) => page.acquire(name), name);
        await shows(first, name, "held");
        await second.evaluate((name) => page.acquire(name), name);
        await until(name, { held: true, waiting: 1 });
        await shows(second, name, "queued");
        await first.evaluate((name) => page.release(name), name);
        await shows(first, name, "released");
        await shows(second, name, "held");
        await until(name, { held: true, waiting: 0 });
      });

      it.each(["normally", "while its script is slow"])(
        "releases all leases and leaves all queues when the tab is closed %s",
        async (how) => {
          const tab = await open();
          const allEnded = await takeOneOfEach(tab);
          if (how !== "normally") await tab.evaluate(() => page.sendSlowly());
          await close(tab);
          await allEnded();
        },
      );

      it("releases all leases and leaves all queues when the page is reloaded", async () => {
        const tab = await open();
        const allEnded = await takeOneOfEach(tab);
        await tab.reload();
        await allEnded();
      });

      it("releases all leases and leaves all queues when a redirect follows close() or releaseAll()", async () => {
        await using network = await startSlowNetwork(service.url);
        const tab = await open(network.url);
        const allEnded = await takeOneOfEach(tab);
        await network.delayDuring(async () => {
          await tab.evaluate(() => void setTimeout(page.signOut));
          await vi.waitFor(
            async () => expect(await tab.evaluate(() => document.title)).toBe("elsewhere"),
            PATIENCE,
          );
        });
        await allEnded();
      });

      it("loses a held lease while offline, but keeps waiting for another lock and gets it when back online", async () => {
        await using network = await startNetwork(service.url, () => {});
        const tab = await open(network.url);
        const kept = service.name();
        const awaited = await service.directLocks.acquire(service.name(), { ttlMs: 600_000 });
        await tab.evaluate((name) => page.acquire(name), awaited.name);
        await shows(tab, awaited.name, "queued");
        await tab.evaluate((name) => page.acquire(name, { ttlMs: 8000 }), kept);
        await shows(tab, kept, "held");
        network.setOnline(false);
        await awaited.release();
        await shows(tab, kept, "lost: expired");
        await until(kept, { held: false });
        network.setOnline(true);
        await shows(tab, awaited.name, "held");
      });

      it("makes Web Locks exclusive across tabs, and passes the lock to the waiter when the callback ends", async () => {
        const name = service.name();
        const [first, second] = [await open(), await open()];
        await first.evaluate((name) => page.request(name), name);
        await shows(first, name, "held");
        await second.evaluate((name) => page.request(name, { ifAvailable: true }), name);
        await shows(second, name, "not available");
        await second.evaluate((name) => page.request(name), name);
        await until(name, { held: true, waiting: 1 });
        await first.evaluate((name) => page.release(name), name);
        await shows(first, name, "released");
        await shows(second, name, "held");
      });
    },
  );
