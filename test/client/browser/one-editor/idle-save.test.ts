import { describe, expect, it } from "vitest";
import { chromiumPath } from "../../../../scripts/system-packages.ts";
import { createUser, intercept, isSave } from "./app-driver.ts";
import { useEditorInChromium } from "./chromium-fixture.ts";

/** Dates the user's last activity five minutes back. Moving the clocks forward would expire the lease too. */
function becomeIdle(): void {
  const clocks = [Date, performance].map((clock) => ({ clock, now: clock.now, past: clock.now() - 300_000 }));
  for (const { clock, past } of clocks) clock.now = () => past;
  dispatchEvent(new Event("pointermove"));
  for (const { clock, now } of clocks) clock.now = now;
}

describe.skipIf(chromiumPath() === null && !process.env.CI)("the example editor's idle save", () => {
  const f = useEditorInChromium();

  it("keeps the draft and throws no uncaught error if the save fails", async () => {
    await using ann = await createUser(f.browser, f.app, "Ann");
    const tab = await ann.open("roadmap");
    const errors: unknown[] = [];
    tab.page.on("pageerror", (error) => errors.push(error));
    await tab.append(" One");
    await intercept(tab.page, (request) => (isSave(request) ? request.respond({ status: 502 }) : undefined));
    await tab.page.evaluate(becomeIdle);
    await tab.showsStatus("You were away, so others may edit now.");
    await tab.showsLabel("Save not confirmed");
    await tab.showsText(" One", "read-only");
    expect(errors).toEqual([]);
  });
});
