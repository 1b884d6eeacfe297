import type { Browser, BrowserContext, HTTPRequest, Page } from "puppeteer-core";
import { expect, vi } from "vitest";
import { type AppProcess, startApp } from "../../../platforms/start-example-apps.ts";

// Helpers for starting the built examples/one-editor app and driving it as a user.

/** Long enough for a frozen tab's 30-second lease to expire. */
const WAIT_OPTIONS = { timeout: 55_000, interval: 50 };

/** Starts the app with its own database, regardless of this process's environment variables. */
export function startOneEditor(): Promise<AppProcess> {
  return startApp("one-editor", process.execPath, ["server/main.ts"], { UPSTASH_REDIS_REST_URL: "" });
}

/** A user with a separate browser context. Each new tab hides their earlier ones. */
export async function createUser(browser: Browser, app: AppProcess, user: string) {
  const context: BrowserContext = await browser.createBrowserContext();
  return {
    /** Opens a document, or the list by default. `prepare` runs before the page loads. */
    async open(id = "", prepare?: (page: Page) => Promise<unknown>): Promise<Tab> {
      const page = await context.newPage();
      await prepare?.(page);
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

  showsStatus(text: string): Promise<void> {
    return this.#waitFor(() => this.#text("[role=status]"), text);
  }

  /** Pass `""` to expect no failure. */
  showsFailure(text: string): Promise<void> {
    return this.#waitFor(() => this.#text("[role=alert]"), text);
  }

  showsLabel(text: string): Promise<void> {
    return this.#waitFor(() => this.#text("footer span"), text);
  }

  /** Pass `null` to expect no badge. */
  showsBadge(id: string, text: string | null): Promise<void> {
    return this.#waitFor(() => this.#text(`a[href="#${id}"] .badge`), text);
  }

  /** The note under a document's title in the list. Pass `null` to expect none. */
  showsNote(id: string, text: string | null): Promise<void> {
    return this.#waitFor(() => this.#text(`a[href="#${id}"] small`), text);
  }

  async showsText(suffix: string, state: "editable" | "read-only"): Promise<void> {
    const read = () => this.page.$eval("textarea", ({ value, readOnly }) => ({ value, readOnly }));
    const value = expect.stringMatching(new RegExp(`${suffix}$`));
    await this.#waitFor(read, { value, readOnly: state === "read-only" });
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

  #waitFor(read: () => Promise<unknown>, expected: unknown): Promise<void> {
    return vi.waitFor(async () => expect(await read()).toEqual(expected), WAIT_OPTIONS);
  }
}

export const isSave = (request: HTTPRequest) => request.method() === "PUT";

/** Lets a test answer the tab's requests. If `handle` returns nothing, the request goes to the server. */
export async function intercept(page: Page, handle: (request: HTTPRequest) => Promise<unknown> | undefined) {
  await page.setRequestInterception(true);
  page.on("request", (request) => handle(request) ?? request.continue());
}

/** Sends a save to the server without answering the page. */
export async function deliver(request: HTTPRequest): Promise<void> {
  const body = (await request.fetchPostData()) ?? "";
  const { status } = await fetch(request.url(), { method: "PUT", headers: { "x-demo-user": "Ann" }, body });
  expect(status).toBe(204);
}

export const loseResponse = (request: HTTPRequest) => deliver(request).then(() => request.abort());

/** Ann edits, Bob waits, Ann hands over and takes the document back, and closes her tab. */
export async function runHappyPath(browser: Browser, app: AppProcess): Promise<void> {
  await using ann = await createUser(browser, app, "Ann");
  await using bob = await createUser(browser, app, "Bob");
  const [annTab, bobTab] = [await ann.open("roadmap"), await bob.open()];
  await annTab.showsStatus("You are editing.");
  await bobTab.showsBadge("roadmap", "Ann");

  await bobTab.page.bringToFront();
  await bobTab.page.click('a[href="#roadmap"]');
  await bobTab.showsStatus("Ann is editing. You are number 1 in the queue.");
  await bobTab.showsText("reading.", "read-only");
  await annTab.showsStatus("You are editing. Bob is waiting.");
  await annTab.showsBadge("roadmap", "You · 1 waiting");

  await annTab.append(" By Ann");
  await annTab.click("Save and hand over");
  await annTab.showsStatus("You are reading.");
  await bobTab.showsStatus("You are editing.");
  await bobTab.showsText(" By Ann", "editable");

  await bobTab.append(" Not saved");
  await annTab.click("Edit again");
  await annTab.click("Take over");
  await annTab.showsText(" By Ann", "editable");
  await bobTab.showsStatus("Ann took over.");
  await bobTab.showsText(" Not saved", "read-only");

  await annTab.page.close({ runBeforeUnload: true });
  await bobTab.showsBadge("roadmap", null);
}
