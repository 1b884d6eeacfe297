import { type Browser, chromium } from "playwright-core";
import { chromiumPath } from "../../scripts/system-packages.ts";

/** These also work as root in a container, and prevent requests to the browser's vendor. */
export const FLAGS = [
  "--no-sandbox",
  "--disable-gpu",
  "--disable-quic",
  "--no-first-run",
  "--disable-background-networking",
  "--disable-component-update",
  "--disable-sync",
];

export interface ChromiumOptions {
  /** Keeps pages in the back/forward cache, like browsers of users do. Default false. */
  readonly backForwardCache?: boolean;
}

/** Starts the installed Chromium without a window. */
export async function startChromium({ backForwardCache = false }: ChromiumOptions = {}): Promise<Browser> {
  const executablePath = chromiumPath();
  if (executablePath === null) throw new Error("Chromium is not installed");
  // Playwright disables that cache with this flag.
  const ignoreDefaultArgs = backForwardCache ? ["--disable-back-forward-cache"] : [];
  return chromium.launch({ executablePath, args: FLAGS, ignoreDefaultArgs });
}
