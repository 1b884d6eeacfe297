import { describe, expect, it, vi } from "vitest";
import { chromiumPath } from "../../../scripts/system-packages.ts";
import { startThrottledChromium } from "../../support/puppeteer-browsers.ts";
import { KEY, startService } from "../start-lock-service.ts";
import { WAIT_OPTIONS } from "./renewal-fixture.ts";
import { startSite } from "./serve-test-pages.ts";

const CALLS = ["acquire", "try", "all", "web"];

describe.skipIf(chromiumPath() === null && !process.env.CI)("a prerendered page", { timeout: 90_000 }, () => {
  it("takes no locks until the user opens it", async () => {
    await using site = await startSite();
    await using service = await startService({ allowedOrigins: [site.url] });
    await using browser = await startThrottledChromium();
    const name = service.name();
    const url = `prerendered.html?${new URLSearchParams({ service: service.url, key: KEY, name })}`;
    const page = await browser.newPage();
    await page.goto(`${site.url}/elsewhere.html`);
    await page.evaluate((url) => {
      const text = JSON.stringify({ prerender: [{ urls: [url] }] });
      document.head.append(
        Object.assign(document.createElement("script"), { type: "speculationrules", text }),
      );
    }, url);
    await vi.waitFor(() => expect(site.reports[`${name}-inspect`]).toBe("prerendering"), WAIT_OPTIONS);
    expect((await service.directLocks.list()).locks).toEqual([]);

    await page.evaluate((url) => void setTimeout(() => location.assign(url)), url);
    for (const call of CALLS) {
      await vi.waitFor(() => expect(site.reports[`${name}-${call}`]).toBe("opened"), WAIT_OPTIONS);
      expect(await service.directLocks.inspect(`${name}-${call}`)).toMatchObject({ held: true });
    }
    // A page that was loaded again instead of being activated would have overwritten this report.
    expect(site.reports[`${name}-inspect`]).toBe("prerendering");
  });
});
