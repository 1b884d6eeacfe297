import type { Page } from "puppeteer-core";
import type { Network } from "./network-fault-proxy.ts";

/** A user who types unique words. Each action is one browser task, so renders can't interrupt it. */
export class SimulatedUser {
  readonly name: string;
  readonly page: Page;
  readonly network: Network;
  #wordCount = 0;

  constructor(name: string, page: Page, network: Network) {
    this.name = name;
    this.page = page;
    this.network = network;
  }

  readState() {
    return this.page.evaluate(() => {
      const textOf = (selector: string) => document.querySelector(selector)?.textContent ?? "";
      const area = document.querySelector("textarea");
      const links = [...document.querySelectorAll("nav a")];
      const idOf = (link: Element | null) => link?.getAttribute("href")?.slice(1) ?? "";
      return {
        id: idOf(document.querySelector("nav [aria-current]")),
        text: area?.value ?? "",
        isEditable: area?.readOnly === false,
        banner: textOf("[role=status]"),
        label: textOf("footer span"),
        markedUnsaved: links
          .filter((link) => /Not saved|Save not confirmed/.test(link.textContent))
          .map(idOf),
        buttons: [...document.querySelectorAll("article button:enabled")].map((button) => button.textContent),
      };
    });
  }

  /** Returns the typed word, unless the editor was read-only. */
  async type(): Promise<string | undefined> {
    const word = `<${this.name}${++this.#wordCount}>`;
    const isTyped = await this.page.$eval(
      "textarea",
      (area, word) => {
        area.focus();
        area.setSelectionRange(area.value.length, area.value.length);
        return !area.readOnly && document.execCommand("insertText", false, word);
      },
      word,
    );
    return isTyped ? word : undefined;
  }

  /** Returns the text visible when the button was clicked, unless it was missing or disabled. */
  click(label: string): Promise<{ own: string; conflicting: string } | undefined> {
    return this.page.evaluate((label) => {
      const buttons = [...document.querySelectorAll<HTMLElement>("button:enabled")];
      const button = buttons.find(({ textContent }) => textContent === label);
      const own = document.querySelector("textarea")?.value ?? "";
      const conflicting = document.querySelector("blockquote")?.textContent ?? "";
      button?.click();
      return button && { own, conflicting };
    }, label);
  }

  async open(id: string): Promise<void> {
    await this.page.$eval(`a[href="#${id}"]`, (link) => link.click());
    await this.page.waitForSelector(`a[href="#${id}"][aria-current]`);
  }
}
