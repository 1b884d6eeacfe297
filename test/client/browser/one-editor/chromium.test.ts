/** @module-tag nightly */

import { describe, expect, it } from "vitest";
import { chromiumPath } from "../../../../scripts/system-packages.ts";
import { RUNS_ALL_TESTS } from "../../../support/all-tests.ts";
import { freezeTab, visibilityOf } from "../../../support/puppeteer-browsers.ts";
import { createUser, runHappyPath, type Tab } from "./app-driver.ts";
import { useEditorInChromium } from "./chromium-fixture.ts";
import { startNetwork } from "./network-fault-proxy.ts";

describe.skipIf(!RUNS_ALL_TESTS || (chromiumPath() === null && !process.env.CI))(
  "the example editor in Chromium",
  { timeout: 180_000 },
  () => {
    const f = useEditorInChromium();

    it("lets two users queue for a document, hand over the lock, and take it over", () =>
      runHappyPath(f.browser, f.app));

    it("tells a user that their other tab is editing, and lets them take over in the new tab", async () => {
      await using ann = await createUser(f.browser, f.app, "Ann");
      const first = await ann.open("press-kit");
      await first.showsStatus("You are editing.");
      const second = await ann.open("press-kit");
      await second.showsStatus("Your other tab is editing. You are number 1 in the queue.");
      await second.click("Edit here");
      await second.showsStatus("You are editing.");
      await first.showsStatus("Your other tab took over.");
    });

    it("accepts a save only from the lock holder with the current fencing token", async () => {
      await using ann = await createUser(f.browser, f.app, "Ann");
      const tab = await ann.open("price-list");
      await tab.append(" Really");
      const saved = tab.page.waitForResponse((response) => response.request().method() === "PUT");
      await tab.click("Save");
      const response = await saved;
      expect(response.status()).toBe(204);
      const { version, fence } = JSON.parse((await response.request().fetchPostData()) ?? "");
      const save = async (user: string, fence: number) => {
        const body = JSON.stringify({ text: "overwritten", version: version + 1, fence });
        return (await fetch(response.url(), { method: "PUT", headers: { "x-demo-user": user }, body }))
          .status;
      };
      expect([await save("Bob", fence), await save("Ann", fence + 1)]).toEqual([409, 409]);
      await tab.click("Done");
      await tab.showsStatus("You are reading.");
      await tab.showsBadge("price-list", null);
      expect(await save("Ann", fence)).toBe(409);
    });

    it("does not show the previous user's draft or documents after sign-out", async () => {
      await using ann = await createUser(f.browser, f.app, "Ann");
      await using carol = await createUser(f.browser, f.app, "Carol");
      const [tab, carols] = [await ann.open("meeting-notes"), await carol.open()];
      await tab.append(" By Ann");
      tab.page.once("dialog", (dialog) => dialog.dismiss());
      await tab.click("Sign out");
      await tab.showsText(" By Ann", "editable");
      expect(await tab.page.$('a[href="#salaries"]')).not.toBeNull();

      tab.page.once("dialog", (dialog) => dialog.accept());
      await tab.click("Sign out");
      await carols.showsBadge("meeting-notes", null);
      await tab.click("Sign in as Bob");
      await tab.showsText("Thursday.", "editable");
      await carols.showsBadge("meeting-notes", "Bob");
      expect(await tab.page.$('a[href="#salaries"]')).toBeNull();
    });

    it("warns the editing user and shows lock status as Unknown when the network is down", async () => {
      await using network = await startNetwork(f.app.url, () => {});
      await using ann = await createUser(f.browser, { ...f.app, url: network.url }, "Ann");
      const tab = await ann.open("salaries");
      await tab.showsText("", "editable");
      await tab.showsBadge("press-kit", null);
      network.setOnline(false);
      await tab.showsStatus("The connection is failing. You may soon lose your turn to edit.");
      await tab.showsBadge("press-kit", "Unknown");
    });

    it("keeps the draft if a save fails offline, and shows the failure until a save succeeds", async () => {
      await using network = await startNetwork(f.app.url, () => {});
      await using ann = await createUser(f.browser, { ...f.app, url: network.url }, "Ann");
      const tab = await ann.open("roadmap");
      await tab.append(" Typed offline");
      network.setOnline(false);
      await tab.click("Save");
      await tab.showsFailure("The save couldn't be confirmed. The server cannot be reached.");
      network.setOnline(true);
      await tab.showsFailure("The save couldn't be confirmed.");
      expect(await tab.page.$eval("textarea", ({ value }) => value)).toMatch(/ Typed offline$/);
      expect(await tab.page.$eval("footer span", ({ textContent }) => textContent)).toBe(
        "Save not confirmed",
      );
      await tab.click("Save");
      await tab.showsFailure("");
    });

    it("clears the error from a failed takeover once the user gets the lock", async () => {
      await using ann = await createUser(f.browser, f.app, "Ann");
      await using bob = await createUser(f.browser, f.app, "Bob");
      const bobs = await bob.open("press-kit");
      await bobs.showsStatus("You are editing.");
      const anns = await ann.open("press-kit");
      await anns.showsStatus("Bob is editing. You are number 1 in the queue.");
      await anns.page.setRequestInterception(true);
      anns.page.on("request", async (request) => {
        const isTakeover = request.hasPostData() && (await request.fetchPostData())?.includes('"steal":true');
        await (isTakeover ? request.respond({ status: 403 }) : request.continue());
      });
      await anns.click("Take over");
      await anns.page.waitForSelector("[role=alert]::-p-text(Taking over failed.)");
      await bobs.click("Save and hand over");
      await anns.showsStatus("You are editing.");
      await anns.showsFailure("");
    });

    it("keeps locks in hidden tabs, and passes locks from closed, frozen, or offline tabs to waiters", async () => {
      await using ann = await createUser(f.browser, f.app, "Ann");
      await using bob = await createUser(f.browser, f.app, "Bob");
      const ids = ["release-notes", "style-guide", "terms-of-use", "onboarding"];
      const pairs: { editor: Tab; waiter: Tab }[] = [];
      for (const id of ids) {
        const editor = await ann.open(id);
        await editor.showsStatus("You are editing.");
        const waiter = await bob.open(id);
        await waiter.showsStatus("Ann is editing. You are number 1 in the queue.");
        pairs.push({ editor, waiter });
      }
      const [annsList, bobsList] = [await ann.open(), await bob.open()];
      for (const { editor, waiter } of pairs)
        expect([await visibilityOf(editor.page), await visibilityOf(waiter.page)]).toEqual([
          "hidden",
          "hidden",
        ]);
      for (const id of ids) await bobsList.showsBadge(id, "Ann · 1 waiting");

      type Pair = (typeof pairs)[number];
      const [hidden, closed, frozen, offline] = pairs as [Pair, Pair, Pair, Pair];
      await offline.editor.append(" Typed before the outage");
      await annsList.page.bringToFront();
      await closed.editor.page.close({ runBeforeUnload: true });
      const resume = await freezeTab(frozen.editor.page);
      await offline.editor.page.setOfflineMode(true);
      for (const { waiter } of [closed, frozen, offline]) await waiter.showsStatus("You are editing.");
      for (const id of ids.slice(1)) await annsList.showsBadge(id, "Bob");

      // The tab has now been hidden for longer than its TTL.
      await annsList.showsBadge("release-notes", "You · 1 waiting");
      await hidden.editor.showsText("", "editable");
      await resume();
      for (const { editor } of [frozen, offline]) await editor.showsStatus("You lost the lock.");

      await offline.editor.click("Edit again");
      await offline.editor.showsStatus("You are offline. You can edit as soon as the connection is back.");
      await offline.editor.page.setOfflineMode(false);
      await offline.editor.showsStatus("Bob is editing. You are number 1 in the queue.");
      await offline.waiter.click("Save and hand over");
      await offline.editor.showsText(" Typed before the outage", "editable");
    });
  },
);
