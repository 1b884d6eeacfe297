import { it } from "vitest";
import { firefoxPath } from "../../../../scripts/system-packages.ts";
import { RUNS_ALL_TESTS } from "../../../support/all-tests.ts";
import { startFirefox } from "../../../support/puppeteer-browsers.ts";
import { runHappyPath, startOneEditor } from "./app-driver.ts";

// With `HOLDFAST_ALL_TESTS=1`, `npm test -- apps` tries to install Firefox. In CI, a missing browser is a failure.
it.skipIf(!RUNS_ALL_TESTS || (firefoxPath() === null && !process.env.CI))(
  "the example editor in Firefox lets two users queue for a document, hand over the lock, and take it over",
  { tags: "nightly", timeout: 240_000 },
  async () => {
    await using stack = new AsyncDisposableStack();
    const app = stack.adopt(await startOneEditor(), (app) => app.stop());
    await runHappyPath(
      stack.adopt(await startFirefox(), (browser) => browser.close()),
      app,
    );
  },
);
