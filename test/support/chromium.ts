import { type Browser, chromium } from "playwright-core";
import { chromiumPath } from "../../scripts/system-packages.ts";

/** Flags that let Chromium run as root in a container and prevent requests to its vendor. */
export const CHROMIUM_FLAGS = [
  "--no-sandbox",
  "--disable-gpu",
  "--disable-quic",
  "--no-first-run",
  "--disable-background-networking",
  "--disable-component-update",
  "--disable-sync",
];

/** The address bar's popups. Each new window would load them, which takes over a second of CPU time. */
const UNUSED_FEATURES = ["WebUIOmniboxPopup", "WebUIOmniboxAimPopup"];

/**
 * Our `--disable-features` replaces Playwright's, so this repeats its list, without the Edge and Windows features. Some
 * of these contact the vendor, and the others interfere with controlling a page. Check it when you upgrade Playwright.
 */
const DISABLED_BY_PLAYWRIGHT = [
  "AimEnabled",
  "AvoidCorsURLLoaderRestartOnRedirect",
  "AvoidUnnecessaryBeforeUnloadCheckSync",
  "DestroyProfileOnBrowserClose",
  "HttpsFirstBalancedModeAutoEnable",
  "HttpsUpgrades",
  "LensOverlay",
  "MediaRouter",
  "NetworkTimeServiceQuerying",
  "OptimizationHints",
  "PaintHolding",
  "PreconnectToSearch",
  "ThirdPartyStoragePartitioning",
];

export interface ChromiumOptions {
  /** Enables the back/forward cache, as in users' browsers. Default: false. */
  readonly backForwardCache?: boolean;
}

/** Starts the installed Chromium in headless mode. */
export async function startChromium({ backForwardCache = false }: ChromiumOptions = {}): Promise<Browser> {
  const executablePath = chromiumPath();
  if (executablePath === null) throw new Error("Chromium is not installed");
  // Playwright disables that cache with this flag.
  const ignoreDefaultArgs = backForwardCache ? ["--disable-back-forward-cache"] : [];
  const args = [...CHROMIUM_FLAGS, `--disable-features=${[...DISABLED_BY_PLAYWRIGHT, ...UNUSED_FEATURES]}`];
  return chromium.launch({ executablePath, args, ignoreDefaultArgs });
}
