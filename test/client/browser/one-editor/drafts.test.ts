import { describe, expect, it } from "vitest";
import { chromiumPath } from "../../../../scripts/system-packages.ts";
import { createUser, intercept, isSave } from "./app-driver.ts";
import { useEditorInChromium } from "./chromium-fixture.ts";

describe.skipIf(chromiumPath() === null && !process.env.CI)("drafts in the example editor", () => {
  const f = useEditorInChromium();

  it("shows another user's save without a conflict if the user has undone their change", async () => {
    await using ann = await createUser(f.browser, f.app, "Ann");
    await using bob = await createUser(f.browser, f.app, "Bob");
    const anns = await ann.open("roadmap");
    await anns.append("!");
    await anns.showsLabel("Not saved");
    await anns.page.keyboard.press("Backspace");
    const bobs = await bob.open("roadmap");
    await bobs.click("Take over");
    await bobs.append(" By Bob");
    await bobs.click("Save");
    await anns.showsText(" By Bob", "read-only");
    await anns.showsNote("roadmap", null);
    expect(await anns.page.$("aside")).toBeNull();
  });

  it("ends a draft if the user undoes a change that the server rejected", async () => {
    await using ann = await createUser(f.browser, f.app, "Ann");
    const tab = await ann.open("press-kit");
    await tab.append("!");
    await intercept(tab.page, (request) => (isSave(request) ? request.respond({ status: 413 }) : undefined));
    await tab.click("Save");
    await tab.showsFailure("Saving failed. The request was rejected (HTTP 413).");
    await tab.page.focus("textarea");
    await tab.page.keyboard.press("Backspace");
    await tab.showsLabel("Saved");
    await tab.showsFailure("");
  });

  it("keeps a draft if the user undoes a change that the server may still store", async () => {
    await using ann = await createUser(f.browser, f.app, "Ann");
    const tab = await ann.open("price-list");
    await tab.append("!");
    await intercept(tab.page, (request) => (isSave(request) ? request.respond({ status: 502 }) : undefined));
    await tab.click("Save");
    await tab.showsLabel("Save not confirmed");
    await tab.page.focus("textarea");
    await tab.page.keyboard.press("Backspace");
    await tab.showsText("free.", "editable");
    await tab.showsLabel("Save not confirmed");
  });
});
