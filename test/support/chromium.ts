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
  return chromium.launch({ executablePath, args: CHROMIUM_FLAGS, ignoreDefaultArgs });
}
