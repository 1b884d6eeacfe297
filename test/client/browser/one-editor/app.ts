import type { Browser, BrowserContext, Page } from "puppeteer-core";
import { expect, vi } from "vitest";
import { type AppProcess, startApp } from "../../../platforms/site.ts";

// Helpers for starting the built examples/one-editor app and driving it as a user.

const PATIENCE = { timeout: 40_000, interval: 50 };

/** Starts the app with its own database, regardless of this process's environment variables. */
export function startOneEditor(): Promise<AppProcess> {
  return startApp("one-editor", process.execPath, ["server/main.ts"], { UPSTASH_REDIS_REST_URL: "" });
}

/** A user with a separate browser context. Each new tab hides their earlier ones. */
export async function userOf(browser: Browser, app: AppProcess, user: string) {
  const context: BrowserContext = await browser.createBrowserContext();
  return {
    /** Opens a document, or the list by default. */
    async open(id = ""): Promise<Tab> {
      const page = await context.newPage();
      await page.goto(`${app.url}/?user=${user}#${id}`);
      return new Tab(page);
    },
    [Symbol.asyncDispose]: () => context.close(),
  };
}

export class Tab {
  readonly page: Page;

  constructor(page: Page) {
    this.page = page;
  }

  says(text: string): Promise<void> {
    return this.#until(() => this.#text("[role=status]"), text);
  }

  /** Pass `""` to expect no failure. */
  showsFailure(text: string): Promise<void> {
    return this.#until(() => this.#text("[role=alert]"), text);
  }

  /** Pass `null` to expect no badge. */
  showsBadge(id: string, text: string | null): Promise<void> {
    return this.#until(() => this.#text(`a[href="#${id}"] .badge`), text);
  }

  async showsText(ending: string, state: "editable" | "read-only"): Promise<void> {
    const read = () => this.page.$eval("textarea", ({ value, readOnly }) => ({ value, readOnly }));
    const value = expect.stringMatching(new RegExp(`${ending}$`));
    await this.#until(read, { value, readOnly: state === "read-only" });
  }

  async append(text: string): Promise<void> {
    await this.showsText("", "editable");
    await this.page.bringToFront();
    await this.page.$eval("textarea", (area) => {
      area.focus();
      area.setSelectionRange(area.value.length, area.value.length);
    });
    await this.page.keyboard.type(text);
  }

  async click(button: string): Promise<void> {
    await this.page.bringToFront();
    await this.page.locator(`button::-p-text(${button})`).click();
  }

  #text(selector: string): Promise<string | null> {
    return this.page.evaluate((selector) => document.querySelector(selector)?.textContent ?? null, selector);
  }

  #until(read: () => Promise<unknown>, expected: unknown): Promise<void> {
    return vi.waitFor(async () => expect(await read()).toEqual(expected), PATIENCE);
  }
}

/** Ann edits, Bob waits, Ann hands over and takes the document back, and closes her tab. */
export async function walkMainPath(browser: Browser, app: AppProcess): Promise<void> {
  await using ann = await userOf(browser, app, "Ann");
  await using bob = await userOf(browser, app, "Bob");
  const [anns, bobs] = [await ann.open("roadmap"), await bob.open()];
  await anns.says("You are editing.");
  await bobs.showsBadge("roadmap", "Ann");

  await bobs.page.bringToFront();
  await bobs.page.click('a[href="#roadmap"]');
  await bobs.says("Ann is editing. You are number 1 in the queue.");
  await bobs.showsText("reading.", "read-only");
  await anns.says("You are editing. Bob is waiting.");
  await anns.showsBadge("roadmap", "You · 1 waiting");

  await anns.append(" By Ann");
  await anns.click("Save and hand over");
  await anns.says("You are reading.");
  await bobs.says("You are editing.");
  await bobs.showsText(" By Ann", "editable");

  await bobs.append(" Not saved");
  await anns.click("Edit again");
  await anns.click("Take over");
  await anns.showsText(" By Ann", "editable");
  await bobs.says("Ann took over.");
  await bobs.showsText(" Not saved", "read-only");

  await anns.page.close({ runBeforeUnload: true });
  await bobs.showsBadge("roadmap", null);
}
