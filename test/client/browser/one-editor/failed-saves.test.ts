/** @module-tag nightly */

import type { HTTPRequest } from "puppeteer-core";
import { describe, expect, it } from "vitest";
import { chromiumPath } from "../../../../scripts/system-packages.ts";
import { RUNS_ALL_TESTS } from "../../../support/all-tests.ts";
import { createUser, deliver, intercept, isSave, loseResponse } from "./app-driver.ts";
import { useEditorInChromium } from "./chromium-fixture.ts";

const PROXY_PAGE = { contentType: "text/html", body: "<html><body><h1>From the proxy</h1></body></html>" };

const isRead = (request: HTTPRequest) => request.method() === "GET" && request.url().includes("/documents/");

describe.skipIf(!RUNS_ALL_TESTS || (chromiumPath() === null && !process.env.CI))(
  "failed saves in the example editor",
  { timeout: 120_000 },
  () => {
    const f = useEditorInChromium();

    const storedText = async (id: string) =>
      (await fetch(`${f.app.url}/api/documents/${id}`, { headers: { "x-demo-user": "Ann" } })).text();

    it("stops saying that the user is editing if a save is refused because the lock is gone", async () => {
      await using ann = await createUser(f.browser, f.app, "Ann");
      await using bob = await createUser(f.browser, f.app, "Bob");
      // Without timers or a stream, the refusal is the only way for the page to learn of the loss.
      const anns = await ann.open("roadmap", async (page) => {
        await page.evaluateOnNewDocument(() => {
          const { fetch, setTimeout } = globalThis;
          Object.assign(globalThis, {
            Worker: undefined,
            setTimeout: (run: () => void, ms = 0) => setTimeout(run, ms > 100 ? 600_000 : ms),
            fetch: (url: string, init: RequestInit) =>
              String(url).includes("/watch") ? new Promise(() => {}) : fetch(url, init),
          });
        });
      });
      await anns.append(" By Ann");
      const bobs = await bob.open("roadmap");
      await bobs.click("Take over");
      await bobs.showsText("", "editable");
      await anns.showsStatus("You are editing.");

      await anns.click("Save");
      await anns.showsFailure("Saving failed. You no longer hold the lock of this document.");
      await anns.showsStatus("You lost the lock.");
      await anns.showsText(" By Ann", "read-only");
    });

    it("makes the text read-only if a save is refused while the lock service isn't responding", async () => {
      await using ann = await createUser(f.browser, f.app, "Ann");
      await using bob = await createUser(f.browser, f.app, "Bob");
      let isHanging = false;
      const anns = await ann.open("release-notes", (page) =>
        intercept(page, (request) => {
          const url = request.url();
          return url.includes("/watch") || (isHanging && url.includes("/locks/"))
            ? Promise.resolve()
            : undefined;
        }),
      );
      await anns.append(" By Ann");
      isHanging = true;
      const bobs = await bob.open("release-notes");
      await bobs.click("Take over");
      await bobs.showsText("", "editable");
      await anns.click("Save");
      await anns.showsStatus("You no longer hold the lock of this document.");
      await anns.showsText(" By Ann", "read-only");
      await bobs.click("Done");
      await bobs.showsStatus("You are reading.");
    });

    it("keeps a stored save that the user discarded, and adds new text to it", async () => {
      await using ann = await createUser(f.browser, f.app, "Ann");
      const tab = await ann.open("roadmap");
      tab.page.on("dialog", (dialog) => dialog.accept());
      await tab.append(" One");
      const original = await storedText("roadmap");
      let saves = 0;
      await intercept(tab.page, (request) => {
        if (isSave(request) && ++saves === 1) return loseResponse(request);
        // No poll gets through, so only the discard can reload the text.
        return saves === 1 && isRead(request) ? request.abort() : undefined;
      });
      await tab.click("Save");
      await tab.showsLabel("Save not confirmed");
      await tab.click("Discard");
      await tab.showsText(" One", "editable");
      await tab.append(" Two");
      await tab.click("Save");
      await tab.showsLabel("Saved");
      expect(await storedText("roadmap")).toBe(`${original} One Two`);
      await tab.click("Done");
      await tab.showsStatus("You are reading.");
    });

    it('shows "Saved" if the server stored a save whose response was lost', async () => {
      await using ann = await createUser(f.browser, f.app, "Ann");
      const tab = await ann.open("press-kit");
      await tab.append(" One");
      await intercept(tab.page, (request) => (isSave(request) ? loseResponse(request) : undefined));
      await tab.click("Save");
      await tab.showsLabel("Saved");
      await tab.showsFailure("");
      await tab.showsText(" One", "editable");
    });

    it("hands over after a save that the browser sent twice", async () => {
      await using ann = await createUser(f.browser, f.app, "Ann");
      const tab = await ann.open("price-list");
      await tab.append(" One");
      await intercept(tab.page, (request) =>
        isSave(request) ? deliver(request).then(() => request.continue()) : undefined,
      );
      await tab.click("Done");
      await tab.showsStatus("You are reading.");
      await tab.showsFailure("");
      expect(await storedText("price-list")).toMatch(/free\. One$/);
    });

    it.each([
      ["after", "onboarding"],
      ["before", "style-guide"],
    ])(
      "saves more text without a conflict %s the page polls a save whose response was lost",
      async (when, id) => {
        await using ann = await createUser(f.browser, f.app, "Ann");
        const tab = await ann.open(id);
        await tab.append(" One");
        let saves = 0;
        let isOffline = false;
        await intercept(tab.page, (request) => {
          if (isSave(request)) isOffline = ++saves === 1;
          if (isOffline && isSave(request)) return loseResponse(request);
          return isOffline && isRead(request) ? request.abort() : undefined;
        });
        await tab.click("Save");
        await tab.showsFailure("The save couldn't be confirmed. The server cannot be reached.");
        await tab.append(" Two");
        if (when === "after") {
          isOffline = false;
          await tab.showsLabel("Not saved");
          await tab.showsFailure("");
          expect(await tab.page.$("aside")).toBeNull();
        }
        await tab.click("Save");
        await tab.showsLabel("Saved");
        expect(await storedText(id)).toMatch(/\. One Two$/);
      },
    );

    it("shows a conflict if another user saved after a save whose response was lost", async () => {
      await using ann = await createUser(f.browser, f.app, "Ann");
      await using bob = await createUser(f.browser, f.app, "Bob");
      const anns = await ann.open("meeting-notes");
      await anns.append(" By Ann");
      let isOffline = true;
      await intercept(anns.page, (request) => {
        if (isSave(request)) return loseResponse(request);
        return isOffline && isRead(request) ? request.abort() : undefined;
      });
      await anns.click("Save");
      await anns.showsFailure("The save couldn't be confirmed. The server cannot be reached.");
      const bobs = await bob.open("meeting-notes");
      await bobs.click("Take over");
      await bobs.append(" By Bob");
      await bobs.click("Done");
      await bobs.showsStatus("You are reading.");
      isOffline = false;
      await anns.page.bringToFront();
      await anns.page.waitForSelector("blockquote::-p-text(By Ann By Bob)");
      await anns.showsLabel("Save not confirmed");
    });

    it.each([
      [502, "The save couldn't be confirmed. The server cannot be reached.", "release-notes"],
      [200, "The save couldn't be confirmed. The server cannot be reached.", "terms-of-use"],
      [413, "Saving failed. The request was rejected (HTTP 413).", "salaries"],
    ])(
      "keeps the draft and shows no HTML if a proxy returns a page with status %i",
      async (status, failure, id) => {
        await using ann = await createUser(f.browser, f.app, "Ann");
        const tab = await ann.open(id);
        await tab.append(" One");
        await intercept(tab.page, (request) =>
          isSave(request) || isRead(request) ? request.respond({ status, ...PROXY_PAGE }) : undefined,
        );
        await tab.click("Save");
        await tab.showsFailure(failure);
        await tab.showsLabel(status === 413 ? "Not saved" : "Save not confirmed");
        await tab.showsText(" One", "editable");
      },
    );

    it.each(["/locks/", "/api/lock-token"])(
      "shows no HTML if a proxy rejects requests to %s",
      async (path) => {
        await using ann = await createUser(f.browser, f.app, "Ann");
        const tab = await ann.open("roadmap", (page) =>
          intercept(page, (request) =>
            request.url().includes(path) ? request.respond({ status: 403, ...PROXY_PAGE }) : undefined,
          ),
        );
        const banner = await tab.page.waitForSelector(".banner.failed, .banner.offline");
        expect(await banner?.evaluate(({ textContent }) => textContent)).not.toMatch(/<|From the proxy/);
      },
    );
  },
);
