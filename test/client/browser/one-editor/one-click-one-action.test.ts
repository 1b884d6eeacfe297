import type { HTTPRequest } from "puppeteer-core";
import { describe, expect, it } from "vitest";
import { chromiumPath } from "../../../../scripts/system-packages.ts";
import { createUser, intercept, isSave, loseResponse, type Tab } from "./app-driver.ts";
import { useEditorInChromium } from "./chromium-fixture.ts";

/** Double-clicks so slowly that the second click lands on `next`. Returns the clicks that reached that button. */
async function doubleClick(tab: Tab, label: string, next: string): Promise<string[]> {
  await tab.click(label);
  const button = await tab.page.waitForSelector(`button::-p-text(${next})`);
  const clicks = await button?.evaluateHandle((button) => {
    const clicks: string[] = [];
    button.addEventListener("click", () => clicks.push(button.textContent));
    return clicks;
  });
  await button?.hover();
  await tab.page.mouse.down({ clickCount: 2 } as object);
  await tab.page.mouse.up({ clickCount: 2 } as object);
  return (await clicks?.jsonValue()) ?? [];
}

/** Clicks Save and opens another document. Returns the save, which hasn't reached the server yet. */
async function leaveDuringSave(tab: Tab, otherId: string): Promise<HTTPRequest> {
  const save = Promise.withResolvers<HTTPRequest>();
  await intercept(tab.page, (request) =>
    isSave(request) ? Promise.resolve(save.resolve(request)) : undefined,
  );
  await tab.click("Save");
  await tab.page.click(`a[href="#${otherId}"]`);
  await tab.showsBadge(otherId, "You");
  return save.promise;
}

describe.skipIf(chromiumPath() === null && !process.env.CI)("the example editor", () => {
  const f = useEditorInChromium();

  const storedText = async (id: string) =>
    (await fetch(`${f.app.url}/api/documents/${id}`, { headers: { "x-demo-user": "Ann" } })).text();
  const hasFocusOnEditor = (tab: Tab) => tab.page.$eval("article", (it) => it === document.activeElement);

  it("ignores the second click of a double-click, which lands on the button that appears next", async () => {
    await using ann = await createUser(f.browser, f.app, "Ann");
    await using bob = await createUser(f.browser, f.app, "Bob");
    const anns = await ann.open("roadmap");
    await anns.showsText("", "editable");
    expect(await doubleClick(anns, "Done", "Edit again")).toEqual([]);
    await anns.showsStatus("You are reading.");

    const bobs = await bob.open("roadmap");
    await bobs.showsText("", "editable");
    expect(await doubleClick(anns, "Edit again", "Take over")).toEqual([]);
    await bobs.showsStatus("You are editing. Ann is waiting.");

    expect(await doubleClick(anns, "Take over", "Done")).toEqual([]);
    await bobs.showsStatus("Ann took over.");
    await anns.showsText("", "editable");
    // With the focus on Done, the first space that Ann types would release the lock.
    expect(await hasFocusOnEditor(anns)).toBe(true);

    await anns.append(" One");
    await doubleClick(anns, "Save", "Discard");
    expect(await hasFocusOnEditor(anns)).toBe(true);
  });

  it.each(["Enter", "Space"] as const)(
    "acts once and types nothing if %s is held or pressed again",
    async (key) => {
      await using ann = await createUser(f.browser, f.app, "Ann");
      await using bob = await createUser(f.browser, f.app, "Bob");
      const tab = await ann.open("roadmap");
      const press = async (label: string, hasActed: () => Promise<void>) => {
        await tab.page.bringToFront();
        await (await tab.page.waitForSelector(`button:enabled::-p-text(${label})`))?.focus();
        await tab.page.keyboard.down(key);
        // Enter acts when it goes down, and Space when it comes up.
        if (key === "Space") await tab.page.keyboard.up(key);
        await hasActed();
        for (let repeats = 0; repeats < 3; repeats++) await tab.page.keyboard.down(key);
        await tab.page.keyboard.up(key);
        await tab.page.keyboard.press(key);
        expect(await tab.page.$eval("textarea", ({ value }) => value)).toMatch(new RegExp(`By ${key}$`));
        await hasActed();
      };
      await tab.append(`By ${key}`);
      await tab.page.$eval("textarea", (area) => area.select());
      await press("Save", () => tab.showsLabel("Saved"));
      await press("Done", () => tab.showsStatus("You are reading."));
      await (await bob.open("roadmap")).showsText("", "editable");
      await press("Edit again", () => tab.showsStatus("Bob is editing. You are number 1 in the queue."));
      await press("Take over", () => tab.showsStatus("You are editing."));
      await tab.click("Done");
      await tab.showsStatus("You are reading.");
    },
  );

  it("keeps the lock until a slow save completes if the user opens another document", async () => {
    await using ann = await createUser(f.browser, f.app, "Ann");
    const tab = await ann.open("press-kit");
    await tab.append(" One");
    await (await leaveDuringSave(tab, "price-list")).continue();
    await expect.poll(() => storedText("press-kit"), { timeout: 10_000 }).toMatch(/ One$/);
    await tab.showsBadge("press-kit", null);
    await tab.showsNote("press-kit", null);
  });

  it("says that a save is unconfirmed if it gets no response after the user opened another document, and keeps the draft", async () => {
    await using ann = await createUser(f.browser, f.app, "Ann");
    const tab = await ann.open("onboarding");
    await tab.append(" One");
    await (await leaveDuringSave(tab, "style-guide")).abort();
    await tab.showsNote("onboarding", "Save not confirmed");
    await tab.showsBadge("onboarding", null);
    await tab.page.click('a[href="#onboarding"]');
    await tab.showsText(" One", "editable");
  });

  it("shows a failure to open the document until a retry succeeds", async () => {
    await using ann = await createUser(f.browser, f.app, "Ann");
    let isFailing = true;
    const tab = await ann.open("meeting-notes", (page) =>
      intercept(page, (request) =>
        isFailing && request.url().endsWith("/open") ? request.respond({ status: 500 }) : undefined,
      ),
    );
    await tab.showsStatus("Opening failed. The server cannot be reached. Retrying…");
    expect(await tab.page.$(".banner.held")).toBeNull();
    isFailing = false;
    await tab.showsStatus("You are editing.");
    await tab.showsText("Thursday.", "editable");
  });

  it("names the size limit if the text exceeds it", async () => {
    await using ann = await createUser(f.browser, f.app, "Ann");
    const tab = await ann.open("salaries");
    await tab.append("");
    await tab.page.$eval("textarea", (area) => area.select());
    await tab.page.keyboard.sendCharacter("word ".repeat(20_000).concat("!"));
    await tab.click("Save");
    await tab.showsFailure("Saving failed. A document can have at most 100,000 characters.");
    await tab.showsNote("salaries", "Not saved: saving failed");
    // On a phone, the failure must not squeeze the label beside it.
    await tab.page.setViewport({ width: 390, height: 800 });
    const labelLines = await tab.page.$eval("footer span", (label) => {
      const range = document.createRange();
      range.selectNodeContents(label);
      return range.getClientRects().length;
    });
    expect(labelLines).toBe(1);
    await tab.append("");
    await tab.page.keyboard.press("Backspace");
    await tab.click("Save");
    await tab.showsLabel("Saved");
  });

  it("shows a save in progress, keeps the focus, and recognizes its own text if that starts with U+FEFF", async () => {
    await using ann = await createUser(f.browser, f.app, "Ann");
    const tab = await ann.open("terms-of-use");
    await tab.append("");
    await tab.page.$eval("textarea", (area) => area.select());
    await tab.page.keyboard.sendCharacter("\uFEFFPasted");
    const seen = Promise.withResolvers<void>();
    await intercept(tab.page, (request) =>
      isSave(request) ? seen.promise.then(() => loseResponse(request)) : undefined,
    );
    await tab.click("Save");
    await tab.showsLabel("Saving…");
    expect(await hasFocusOnEditor(tab)).toBe(true);
    seen.resolve();
    await tab.showsLabel("Saved");
  });

  it("stays signed in as the latest user after a reload, even after going back", async () => {
    await using ann = await createUser(f.browser, f.app, "Ann");
    const tab = await ann.open();
    await tab.page.evaluate(() => location.assign("#none"));
    await tab.click("Sign out");
    await tab.click("Sign in as Bob");
    const userAfterReload = async () => {
      await tab.page.reload();
      return (await tab.page.waitForSelector("header p"))?.evaluate(({ textContent }) => textContent);
    };
    expect(await userAfterReload()).toBe("Signed in as Bob");
    await tab.page.goBack();
    expect(await userAfterReload()).toBe("Signed in as Bob");
  });

  it("lets a user edit and save if their name isn't in Latin-1", async () => {
    await using user = await createUser(f.browser, f.app, "Łukasz 李雷");
    await using bob = await createUser(f.browser, f.app, "Bob");
    const tab = await user.open("price-list");
    await tab.append(" One");
    await (await bob.open()).showsBadge("price-list", "Łukasz 李雷");
    await tab.click("Done");
    await tab.showsStatus("You are reading.");
  });

  it("fits a long name in the sidebar and the page", async () => {
    await using first = await createUser(f.browser, f.app, "W".repeat(80));
    await using bob = await createUser(f.browser, f.app, "Bob");
    await (await first.open("release-notes")).showsText("", "editable");
    const tab = await bob.open("release-notes");
    await tab.showsBadge("release-notes", `${"W".repeat(80)} · 1 waiting`);
    for (const width of [800, 375]) {
      await tab.page.setViewport({ width, height: 600 });
      const overflows = await tab.page.$$eval("nav, html", (all) =>
        all.map((it) => it.scrollWidth - it.clientWidth),
      );
      expect(overflows).toEqual([0, 0]);
    }
  });
});
