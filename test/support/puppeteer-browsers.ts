import { type Browser, launch, type Page } from "puppeteer-core";
import { chromiumPath, firefoxPath } from "../../scripts/system-packages.ts";
import { CHROMIUM_FLAGS } from "./chromium.ts";

// Browsers with realistic tab behavior. Playwright keeps every page visible and can't drive stock Firefox.

/** Puppeteer passes these by default. */
const NO_THROTTLING_FLAGS = [
  "--disable-background-timer-throttling",
  "--disable-backgrounding-occluded-windows",
  "--disable-renderer-backgrounding",
];
/** Throttles a hidden tab's timers to once a minute after five seconds instead of several minutes. */
const EARLY_THROTTLING_FLAG = "--enable-features=IntensiveWakeUpThrottling:grace_period_seconds/5";

/** Starts Chromium so that each new tab hides the others in its context. */
export function startThrottledChromium(): Promise<Browser> {
  const executablePath = chromiumPath();
  if (executablePath === null) throw new Error("Chromium is not installed");
  return launch({
    executablePath,
    args: [...CHROMIUM_FLAGS, EARLY_THROTTLING_FLAG],
    ignoreDefaultArgs: NO_THROTTLING_FLAGS,
  });
}

/** Firefox has no flag to disable background requests, so this disables DNS. The tests use 127.0.0.1. */
const FIREFOX_OFFLINE_PREFS = {
  "network.dns.disabled": true,
  "network.trr.mode": 5,
  "network.proxy.type": 0,
  "network.captive-portal-service.enabled": false,
  "network.connectivity-service.enabled": false,
  "dom.push.connection.enabled": false,
};

/** Starts the installed Firefox in headless mode, using WebDriver BiDi. */
export function startFirefox(): Promise<Browser> {
  const executablePath = firefoxPath();
  if (executablePath === null) throw new Error("Firefox is not installed");
  return launch({
    browser: "firefox",
    executablePath,
    extraPrefsFirefox: FIREFOX_OFFLINE_PREFS,
    timeout: 90_000,
  });
}

/** Freezes a hidden Chromium tab, as a phone would. Returns a function that resumes it. */
export async function freezeTab(page: Page): Promise<() => Promise<unknown>> {
  const session = await page.createCDPSession();
  await session.send("Page.setWebLifecycleState", { state: "frozen" });
  return () => session.send("Page.setWebLifecycleState", { state: "active" });
}

export const visibilityOf = (page: Page): Promise<string> => page.evaluate(() => document.visibilityState);
