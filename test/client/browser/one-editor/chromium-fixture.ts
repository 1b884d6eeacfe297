import type { Browser } from "puppeteer-core";
import { afterAll, beforeAll } from "vitest";
import type { AppProcess } from "../../../platforms/start-example-apps.ts";
import { startThrottledChromium } from "../../../support/puppeteer-browsers.ts";
import { startOneEditor } from "./app-driver.ts";

/** Its properties are set once the suite has started. */
export interface EditorFixture {
  readonly browser: Browser;
  readonly app: AppProcess;
}

/** Runs Chromium and the example editor for the enclosing suite. */
export function useEditorInChromium(): EditorFixture {
  const fixture = {} as EditorFixture;
  const stack = new AsyncDisposableStack();
  beforeAll(async () => {
    const browser = stack.adopt(await startThrottledChromium(), (browser) => browser.close());
    const app = stack.adopt(await startOneEditor(), (app) => app.stop());
    Object.assign(fixture, { browser, app });
  });
  afterAll(() => stack.disposeAsync());
  return fixture;
}
