import type { Browser, BrowserContext, Page } from "puppeteer-core";
import { afterAll, afterEach, beforeAll, beforeEach, expect, vi } from "vitest";
import { startThrottledChromium } from "../../support/puppeteer-browsers.ts";
import { ISSUER } from "../sign-jwt.ts";
import { type RunningService, startService } from "../start-lock-service.ts";
import type { RenewalPage } from "./pages/renewal.ts";
import { type Site, startSite } from "./serve-test-pages.ts";

declare const renewalPage: RenewalPage;

export const WAIT_OPTIONS = { timeout: 30_000, interval: 50 };

/** Starts Chromium with `pages/renewal.ts` and a cross-origin lock service for one test file. */
export function setupRenewalFixture(maxTtlMs = 60_000) {
  const stack = new AsyncDisposableStack();
  let site: Site;
  let service: RunningService;
  let browser: Browser;
  let context: BrowserContext;
  beforeAll(async () => {
    site = stack.use(await startSite());
    service = stack.use(await startService({ allowedOrigins: [site.url], jwt: [{ ...ISSUER, maxTtlMs }] }));
    browser = stack.adopt(await startThrottledChromium(), (browser) => browser.close());
  });
  beforeEach(async () => {
    context = await browser.createBrowserContext();
  });
  afterEach(() => context.close());
  afterAll(() => stack.disposeAsync());

  return {
    get service() {
      return service;
    },
    /** Opens a tab, which hides earlier tabs, or a window, which doesn't. */
    async open(query: Record<string, string> = {}, type: "tab" | "window" = "tab"): Promise<Page> {
      const page = await context.newPage({ type });
      await page.goto(`${site.url}/renewal.html?${new URLSearchParams({ service: service.url, ...query })}`);
      return page;
    },
    waitForStatus: (page: Page, status: string) =>
      vi.waitFor(
        async () => expect(await page.evaluate(() => renewalPage.shown())).toBe(status),
        WAIT_OPTIONS,
      ),
    waitForLock: (name: string, expected: { held?: boolean; waiting?: number }) =>
      vi.waitFor(
        async () => expect(await service.directLocks.inspect(name)).toMatchObject(expected),
        WAIT_OPTIONS,
      ),
  };
}
