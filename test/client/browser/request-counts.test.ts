import type { ServerResponse } from "node:http";
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { BROWSERS, type TestBrowser, type TestTab } from "../../support/browser-launchers.ts";
import { serve } from "../../support/http-server.ts";
import { KEY, type RunningService, startService } from "../start-lock-service.ts";
import type { CallsPage } from "./pages/page-and-worker.ts";
import { type Site, startSite } from "./serve-test-pages.ts";

// Counts a browser's requests at a cross-origin server, because a page can't see its own preflights.

declare const page: CallsPage;

const PATIENCE = { timeout: 20_000, interval: 50 };

const stack = new AsyncDisposableStack();
let site: Site;
let service: RunningService;
beforeAll(async () => {
  site = stack.use(await startSite());
  service = stack.use(await startService({ allowedOrigins: [site.url] }));
});
afterAll(() => stack.disposeAsync());

// In CI, a missing browser is a failure.
for (const { name: browserName, isInstalled, start } of BROWSERS.filter(({ name }) => name !== "WebKit"))
  describe.skipIf(!isInstalled && !process.env.CI)(
    `requests from ${browserName}`,
    { timeout: 90_000, tags: browserName === "Chromium" ? [] : ["nightly"] },
    () => {
      let browser: TestBrowser;
      beforeAll(async () => {
        browser = await start();
      });
      afterAll(() => browser?.close());

      async function open(serviceUrl = service.url): Promise<TestTab> {
        const query = new URLSearchParams({ service: serviceUrl, key: KEY });
        const tab = await browser.open(`${site.url}/page-and-worker.html?${query}`);
        // The test may have closed it already.
        onTestFinished(() => tab.close().catch(() => {}));
        await vi.waitUntil(() => tab.evaluate(() => "page" in globalThis), PATIENCE);
        service.requests.length = 0;
        return tab;
      }
      const sent = (method: string) => service.requests.filter((request) => request.startsWith(method));

      it.each(["inPage", "inWorker"] as const)("preflights each URL only once (%s)", async (where) => {
        const tab = await open();
        const lockRepeatedly = () =>
          tab.evaluate((where, name) => page[where]("lockRepeatedly", [name]), where, service.name());
        // A Firefox that has just started drops its first few cached preflights, even for a plain `fetch`.
        await lockRepeatedly();
        service.requests.length = 0;
        await lockRepeatedly();
        expect(sent("POST").length).toBeGreaterThanOrEqual(30);
        expect(sent("OPTIONS")).toEqual([...new Set(sent("OPTIONS"))]);
        expect(sent("OPTIONS")).not.toEqual([]);
      });

      it("sends a read while another tab's identical read is unanswered", async () => {
        const unanswered: ServerResponse[] = [];
        await using silent = await serve((request, response) => {
          if (request.method === "GET") return void unanswered.push(response);
          const headers = {
            "access-control-allow-origin": "*",
            "access-control-allow-headers": "authorization",
          };
          response.writeHead(204, headers).end();
        });
        const tabs = [await open(silent.url), await open(silent.url)];
        for (const tab of tabs) await tab.evaluate(() => void page.inPage("inspect", ["a"]).catch(() => {}));
        // A read that times out closes its connection, so these two are in flight together.
        await vi.waitFor(() => expect(unanswered.filter(({ closed }) => !closed)).toHaveLength(2), PATIENCE);
      });

      it("frees the locks of a worker's waiting acquireAll in a few requests when the tab closes", async () => {
        const prefix = service.name();
        const names = Array.from({ length: 99 }, (_, i) => `${prefix}:row:${i}`);
        await using busy = await service.directLocks.acquire(`${prefix}:total`, { ttlMs: 600_000 });
        const countHeld = async () =>
          (await Promise.all(names.map((name) => service.directLocks.inspect(name)))).filter(
            ({ held }) => held,
          ).length;
        const tab = await open();
        await tab.evaluate((names) => page.inWorker("waitForAll", names), [...names, busy.name]);
        expect(await countHeld()).toBe(99);
        service.requests.length = 0;
        await tab.close();
        await vi.waitFor(async () => expect(await countHeld()).toBe(0), PATIENCE);
        expect(sent("POST").length).toBeLessThan(10);
      });
    },
  );
