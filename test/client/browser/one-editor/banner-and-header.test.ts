import type { HTTPRequest } from "puppeteer-core";
import { describe, expect, it } from "vitest";
import { chromiumPath } from "../../../../scripts/system-packages.ts";
import { createUser, intercept, isSave } from "./app-driver.ts";
import { useEditorInChromium } from "./chromium-fixture.ts";

const isRead = (request: HTTPRequest) => request.method() === "GET" && request.url().includes("/documents/");

describe.skipIf(chromiumPath() === null && !process.env.CI)("the example editor's banner and header", () => {
  const f = useEditorInChromium();

  it("warns the holder while polls fail, even if no renewal has failed", async () => {
    await using ann = await createUser(f.browser, f.app, "Ann");
    const tab = await ann.open("roadmap");
    await tab.showsStatus("You are editing.");
    let isFailing = true;
    await intercept(tab.page, (request) => (isFailing && isRead(request) ? request.abort() : undefined));
    await tab.showsLabel("Checking for changes…");
    expect(await tab.page.$(".banner.at-risk")).not.toBeNull();
    await tab.showsStatus("The connection is failing. You may soon lose your turn to edit.");
    await tab.showsText("", "editable");
    isFailing = false;
    await tab.showsStatus("You are editing.");
  });

  it.each([
    ["at-risk", 502, "press-kit"],
    ["held", 413, "price-list"],
  ])("has the tone %s if a save gets status %i", async (tone, status, id) => {
    await using ann = await createUser(f.browser, f.app, "Ann");
    const tab = await ann.open(id);
    await tab.append(" One");
    await intercept(tab.page, (request) => {
      if (isSave(request)) return request.respond({ status });
      // A poll would replace what the save showed about the connection.
      return isRead(request) ? Promise.resolve() : undefined;
    });
    await tab.click("Save");
    await tab.page.waitForSelector("[role=alert]:not(:empty)");
    expect(await tab.page.$eval(".banner", ({ className }) => className)).toBe(`banner ${tone}`);
  });

  it.each(["Maria Gonzalez", "maria.gonzalez.fernandez@accounting.example.com"])(
    "keeps the heading on one line on a phone if the user is %s",
    async (user) => {
      await using maria = await createUser(f.browser, f.app, user);
      const { page } = await maria.open("", (page) => page.setViewport({ width: 390, height: 844 }));
      const heading = await page.waitForSelector("h1");
      const lineCount = await heading?.evaluate((it) =>
        Math.round(it.clientHeight / Number.parseFloat(getComputedStyle(it).lineHeight)),
      );
      expect(lineCount).toBe(1);
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
    },
  );
});
