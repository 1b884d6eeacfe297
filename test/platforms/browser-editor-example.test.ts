import type { Browser, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, vi } from "vitest";
import { startGateway } from "../../packages/dev/gateway/index.ts";
import { createLocks, type Locks, restStore } from "../../packages/sdk/core/index.ts";
import { chromiumPath } from "../../scripts/system-packages.ts";
import { startChromium } from "../support/chromium.ts";
import type { RunningServer } from "../support/http-server.ts";
import { startWorker } from "../support/start-built-worker.ts";
import { examplePath, JWT_SETTINGS, startSite } from "./start-example-apps.ts";

// Runs the built examples/browser-tab in Chromium, with the lock service in workerd.

const TOKEN = "test-token";
const SECRET = "what-the-site-signs-its-tokens-with";
const PATIENCE = { timeout: 10_000 };

// `npm test` installs Chromium, or reports that these tests cannot run. In CI, they fail without it.
describe.skipIf(chromiumPath() === null && !process.env.CI)(
  "the browser-tab example",
  { timeout: 30_000 },
  () => {
    const stack = new AsyncDisposableStack();
    let site: RunningServer;
    let browser: Browser;
    let locks: Locks;
    let documents = 0;
    let name = "";

    beforeAll(async () => {
      const gateway = await startGateway({ port: 0, tokens: TOKEN });
      stack.defer(() => gateway.close());
      let serviceUrl = "";
      const folder = `${examplePath("browser-tab")}/dist`;
      site = stack.use(await startSite({ folder, serviceUrl: () => serviceUrl, secret: SECRET }));
      const worker = await startWorker({
        UPSTASH_REDIS_REST_URL: gateway.url,
        UPSTASH_REDIS_REST_TOKEN: TOKEN,
        HOLDFAST_API_KEY: "test-api-key",
        HOLDFAST_JWT: JSON.stringify([JWT_SETTINGS]),
        HOLDFAST_JWT_SECRET: SECRET,
        HOLDFAST_ALLOWED_ORIGINS: site.url,
      });
      stack.defer(worker.stop);
      serviceUrl = worker.url;
      browser = stack.use(await startChromium());
      locks = createLocks({ store: restStore({ url: gateway.url, token: TOKEN }) });
    });
    beforeEach(() => {
      name = `document:${++documents}`;
    });
    afterEach(async () => {
      for (const context of browser.contexts()) await context.close();
    });
    afterAll(() => stack.disposeAsync());

    /** Opens a tab in its own browser, whose clock can be advanced. */
    async function tab(): Promise<Page> {
      const page = await (await browser.newContext()).newPage();
      await page.clock.install();
      await page.goto(`${site.url}?document=${documents}`);
      return page;
    }
    const edit = (page: Page) => page.click("#edit");
    const shows = (page: Page, state: string) => page.waitForSelector(`#state:text-is("${state}")`);
    const untilWaiting = (waiting: number) =>
      vi.waitFor(
        async () => expect(await locks.inspect(name)).toMatchObject({ held: true, waiting }),
        PATIENCE,
      );

    it("lets one tab edit at a time, and hands the lock to the waiting tab when the first is done", async () => {
      const [first, second] = [await tab(), await tab()];
      await edit(first);
      await shows(first, "yours");
      await edit(second);
      await untilWaiting(1);
      expect(await second.isDisabled("#text")).toBe(true);
      await first.click("#done");
      await shows(second, "yours");
      await shows(first, "reading");
      expect(await second.isEnabled("#text")).toBe(true);
    });

    it('shows "reading" while another client holds the lock, and shows the error if acquiring fails', async () => {
      await using _other = await locks.acquire(name);
      const page = await tab();
      await shows(page, "reading");
      await edit(page);
      await untilWaiting(1);
      await page.click("#done");
      await shows(page, "reading");
      await page.route("**/acquire", (route) =>
        route.fulfill({ status: 401, headers: { "access-control-allow-origin": site.url } }),
      );
      await edit(page);
      await page.waitForSelector('#state:text-matches("^failed: .*401")');
      expect(await page.isEnabled("#edit")).toBe(true);
    });

    it("becomes read-only as soon as the user clicks Done, even if the release request hangs", async () => {
      const page = await tab();
      await edit(page);
      await shows(page, "yours");
      await page.route("**/release", () => {});
      await page.click("#done");
      expect(await page.isDisabled("#text")).toBe(true);
    });

    it("keeps its lock for longer than one TTL", async () => {
      const page = await tab();
      await edit(page);
      await shows(page, "yours");
      const untilMs = async () => (await locks.inspect(name)).holders[0]?.expiresAt ?? 0;
      // While the page is visible, the lease lasts 15 s and renews every 5 s.
      for (let passedMs = 0; passedMs < 24_000; passedMs += 6000) {
        const before = await untilMs();
        const answered = page.waitForResponse((response) =>
          new URL(response.url()).pathname.endsWith("/v1/leases/extend"),
        );
        await page.clock.fastForward(6000);
        // Let the page read the response before advancing its clock again.
        await (await answered).finished();
        await page.evaluate(() => Promise.resolve());
        await vi.waitFor(async () => expect(await untilMs()).toBeGreaterThan(before), PATIENCE);
      }
      await shows(page, "yours");
    });

    it('shows "lost" and disables editing after the lock is force-released', async () => {
      const page = await tab();
      await edit(page);
      await shows(page, "yours");
      await locks.forceRelease(name);
      await page.clock.fastForward(60_000);
      await shows(page, "lost");
      expect(await page.isDisabled("#text")).toBe(true);
    });
  },
);
