import type { Browser } from "puppeteer-core";
import { chromiumPath, firefoxPath, webKitDriverPath, xvfbPath } from "../../scripts/system-packages.ts";
import { startFirefox, startThrottledChromium } from "./puppeteer-browsers.ts";
import { startWebKit } from "./webkit.ts";

/** Tab operations that every browser supports. */
export interface TestTab {
  /** Runs a function in the page. Arguments and results are serialized as JSON. */
  evaluate<Args extends unknown[], T>(fn: (...args: Args) => T, ...args: Args): Promise<Awaited<T>>;
  goto(url: string): Promise<unknown>;
  reload(): Promise<unknown>;
  close(): Promise<void>;
}

export interface TestBrowser {
  /** Opens a tab, and resolves when its page has loaded. */
  open(url: string): Promise<TestTab>;
  close(): Promise<void>;
}

/** With `HOLDFAST_ALL_TESTS=1`, `npm test -- apps` installs all of these browsers or reports that it can't. */
export const BROWSERS = [
  {
    name: "Chromium",
    isInstalled: chromiumPath() !== null,
    start: async () => fromPuppeteer(await startThrottledChromium()),
  },
  {
    name: "Firefox",
    isInstalled: firefoxPath() !== null,
    start: async () => fromPuppeteer(await startFirefox()),
  },
  { name: "WebKit", isInstalled: webKitDriverPath() !== null && xvfbPath() !== null, start: startWebKit },
];

function fromPuppeteer(browser: Browser): TestBrowser {
  return {
    async open(url) {
      const page = await browser.newPage();
      await page.goto(url);
      return page as TestTab;
    },
    close: () => browser.close(),
  };
}
