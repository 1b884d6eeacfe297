/** @module-tag nightly */

import { expect, it, vi } from "vitest";
import { createRandom } from "../../../../packages/dev/testing/seeded-random.ts";
import { chromiumPath } from "../../../../scripts/system-packages.ts";
import { RUNS_ALL_TESTS } from "../../../support/all-tests.ts";
import { PROPERTY_SEED } from "../../../support/property-seed.ts";
import { startThrottledChromium } from "../../../support/puppeteer-browsers.ts";
import { startOneEditor } from "./app-driver.ts";
import { startNetwork } from "./network-fault-proxy.ts";
import { SimulatedUser } from "./simulated-user.ts";

// Two users act randomly in examples/one-editor, and no typed word may be lost. The seed fixes choices but not timing,
// so failures also print the steps. Set HOLDFAST_PROPERTY_SEED for different choices.

const STEPS = 120;
const DOCUMENTS = ["roadmap", "press-kit"];
/** Users rarely discard text, so drafts survive long enough to be lost. Other buttons have weight 6. */
const WEIGHTS: Record<string, number> = { Discard: 1, Done: 2, Save: 4, "Save and hand over": 2 };
const PATIENCE = { timeout: 20_000, interval: 25 };

interface Word {
  readonly word: string;
  readonly author: SimulatedUser;
  readonly id: string;
  isStored: boolean;
}

it.skipIf(!RUNS_ALL_TESTS || (chromiumPath() === null && !process.env.CI))(
  `random edits never lose text unless the user discards it, and "Saved" is accurate (seed ${PROPERTY_SEED})`,
  { timeout: 240_000 },
  async ({ onTestFailed }) => {
    await using stack = new AsyncDisposableStack();
    const app = stack.adopt(await startOneEditor(), (app) => app.stop());
    const browser = stack.adopt(await startThrottledChromium(), (browser) => browser.close());
    const steps: string[] = [];
    onTestFailed(() => console.error(steps.join("\n")));

    /** Every typed word that wasn't deliberately discarded. */
    let words: Word[] = [];
    const giveUp = (isMeant: (word: Word) => boolean) => {
      words = words.filter((word) => !isMeant(word));
    };
    const onStored = (text: string) => {
      for (const word of words) word.isStored ||= text.includes(word.word);
    };
    const storedText = async (id: string) =>
      (await fetch(`${app.url}/api/documents/${id}`, { headers: { "x-demo-user": "Judge" } })).text();

    const users: SimulatedUser[] = [];
    for (const name of ["Ann", "Bob"]) {
      const network = stack.use(await startNetwork(app.url, onStored));
      const page = await (await browser.createBrowserContext()).newPage();
      page.on("dialog", (dialog) => dialog.accept());
      await page.goto(`${network.url}/?user=${name}#roadmap`);
      await page.waitForSelector("textarea");
      users.push(new SimulatedUser(name, page, network));
    }

    async function type(user: SimulatedUser, id: string) {
      const word = await user.type();
      if (word) words.push({ word, author: user, id, isStored: false });
    }

    async function click(user: SimulatedUser, button: string) {
      const seen = await user.click(button);
      if (!seen) return;
      if (button === "Discard") giveUp(({ word, isStored }) => !isStored && seen.own.includes(word));
      if (button === "Keep my text")
        giveUp(({ word }) => seen.conflicting.includes(word) && !seen.own.includes(word));
    }

    /** Retrying is safe: a page may lag briefly, but a lost word never reappears. */
    const checkText = (user: SimulatedUser) =>
      vi.waitFor(async () => {
        expect(users.some(({ network }) => network.hasSaveInFlight())).toBe(false);
        const screen = await user.readState();
        const stored = await storedText(screen.id);
        const isKept = ({ word, author, id, isStored }: Word) => {
          if (isStored) return id !== screen.id || stored.includes(word);
          if (author !== user) return true;
          return id === screen.id ? screen.text.includes(word) : screen.markedUnsaved.includes(id);
        };
        const lost = words.filter((word) => !isKept(word)).map(({ word }) => word);
        expect(lost, `words that are lost, as ${user.name} sees it`).toEqual([]);
        if (screen.label === "Saved") expect(screen.text, `what ${user.name} sees as saved`).toBe(stored);
      }, PATIENCE);

    /** Without this wait, most steps would hit a page that's still loading. */
    const settle = (user: SimulatedUser) =>
      vi.waitFor(async () => {
        const { banner, isEditable } = await user.readState();
        if (!user.network.isOnline()) return;
        expect(banner).not.toMatch(/^(Connecting|You are offline)/);
        if (banner.startsWith("You are editing")) expect(isEditable).toBe(true);
      }, PATIENCE);

    async function actsOf(
      user: SimulatedUser,
    ): Promise<[name: string, weight: number, act: () => unknown][]> {
      const { id, isEditable, buttons } = await user.readState();
      const { network } = user;
      const duringSave = (button: string, meanwhile: () => unknown) => async () => {
        const answer = network.delayResponses();
        await click(user, button);
        await meanwhile();
        answer();
      };
      const loseAnswer = async () => {
        await checkText(user);
        network.setOnline(false);
      };
      const saving = buttons.includes("Save") ? buttons.filter((one) => /^(Save|Done)/.test(one)) : [];
      const other = DOCUMENTS.find((one) => one !== id) ?? id;
      type Act = [string, number, () => unknown];
      return [
        ["types", isEditable ? 10 : 0, () => type(user, id)],
        [`opens ${other}`, id === DOCUMENTS[0] ? 2 : 8, () => user.open(other)],
        network.isOnline()
          ? ["goes offline", 1, () => network.setOnline(false)]
          : ["goes online", 20, () => network.setOnline(true)],
        ...buttons.map((one): Act => [`clicks ${one}`, WEIGHTS[one] ?? 6, () => click(user, one)]),
        ...saving.flatMap((one): Act[] => [
          [`clicks ${one} and types on`, 4, duringSave(one, () => type(user, id))],
          [`clicks ${one} and loses the answer`, 1, duringSave(one, loseAnswer)],
        ]),
      ];
    }

    for (let step = 1; step <= STEPS; step++) {
      // Seed each step separately so timing differences don't shift all later choices.
      const random = createRandom(PROPERTY_SEED, `step ${step}`);
      const user = random.pick(users);
      await settle(user);
      const acts = await actsOf(user);
      const [name, , act] = random.pick(acts.flatMap((one) => Array.from({ length: one[1] }, () => one)));
      steps.push(`${step}. ${user.name} ${name}`);
      await act();
      for (const one of users) await checkText(one);
    }

    for (const user of users) {
      user.network.setOnline(true);
      for (const id of DOCUMENTS) {
        await user.open(id);
        await checkText(user);
      }
    }
    expect(words.filter(({ isStored }) => isStored)).not.toEqual([]);
  },
);
