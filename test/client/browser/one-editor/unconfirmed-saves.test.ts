import { request as forward } from "node:http";
import { setTimeout as sleep } from "node:timers/promises";
import type { HTTPRequest } from "puppeteer-core";
import { describe, expect, it } from "vitest";
import { startGateway } from "../../../../packages/dev/gateway/index.ts";
import { chromiumPath } from "../../../../scripts/system-packages.ts";
import { startApp } from "../../../platforms/start-example-apps.ts";
import { serve } from "../../../support/http-server.ts";
import { createUser, intercept, isSave, loseResponse, type Tab } from "./app-driver.ts";
import { useEditorInChromium } from "./chromium-fixture.ts";
import { startNetwork } from "./network-fault-proxy.ts";

const WARNING = "Your last save may have been stored";
const headers = { "x-demo-user": "Ann" };

const isOpen = (request: HTTPRequest) => request.url().endsWith("/open");
const isRead = (request: HTTPRequest) => request.method() === "GET" && request.url().includes("/documents/");

/** Sends a request to the server, and resolves to its status. */
type Delivery = () => Promise<number>;

/** Fails a request in the page, although it can still reach the server later. */
async function strand(request: HTTPRequest): Promise<Delivery> {
  const body = (await request.fetchPostData()) ?? "";
  await request.abort();
  return async () => (await fetch(request.url(), { method: request.method(), headers, body })).status;
}

/** Returns a function that waits for the next request that matches, which the test must then answer. */
async function catchRequests(tab: Tab) {
  const traps: { matches: typeof isSave; resolve: (request: HTTPRequest) => void }[] = [];
  let blocksPolls = true;
  await intercept(tab.page, (request) => {
    const index = traps.findIndex(({ matches }) => matches(request));
    if (index >= 0) return Promise.resolve(traps.splice(index, 1)[0]?.resolve(request));
    // A poll would tell the page what happened, so only the read that follows a rejected save gets through.
    if (isSave(request)) blocksPolls = false;
    return blocksPolls && isRead(request) ? request.abort() : undefined;
  });
  return (matches: typeof isSave) => new Promise<HTTPRequest>((resolve) => traps.push({ matches, resolve }));
}

async function questionAfter(tab: Tab, button: string): Promise<string> {
  const question = new Promise<string>((resolve) =>
    tab.page.once("dialog", (dialog) => dialog.dismiss().then(() => resolve(dialog.message()))),
  );
  await tab.click(button);
  return question;
}

describe.skipIf(chromiumPath() === null && !process.env.CI)("unconfirmed saves in the example editor", () => {
  const f = useEditorInChromium();

  const storedText = async (id: string, { url } = f.app) =>
    (await fetch(`${url}/api/documents/${id}`, { headers })).text();

  /** Discards a save that's still in flight. The request that reopens the document hasn't reached the server. */
  async function discardPendingSave(tab: Tab) {
    tab.page.on("dialog", (dialog) => dialog.accept());
    await tab.append(" Discarded");
    const next = await catchRequests(tab);
    const [save, open] = [next(isSave).then(strand), next(isOpen)];
    await tab.click("Save");
    await tab.showsLabel("Save not confirmed");
    await tab.click("Discard");
    return { deliverSave: await save, open: await open, next };
  }

  async function saveAndFinish(tab: Tab): Promise<void> {
    await tab.click("Done");
    await tab.page.waitForSelector(".banner.idle, [role=alert]:not(:empty)");
    expect(await tab.page.$eval("[role=alert]", ({ textContent }) => textContent)).toBe("");
    await tab.showsLabel("Saved");
  }

  it("rejects a discarded save that arrives after the user has typed again", async () => {
    await using ann = await createUser(f.browser, f.app, "Ann");
    const tab = await ann.open("roadmap");
    const { deliverSave, open } = await discardPendingSave(tab);
    await open.continue();
    await tab.append(" New");
    expect(await deliverSave()).toBe(409);
    await saveAndFinish(tab);
    expect(await storedText("roadmap")).toMatch(/reading\. New$/);
  });

  it("shows a discarded save before the user can type if it arrives before the document is reopened", async () => {
    await using ann = await createUser(f.browser, f.app, "Ann");
    const tab = await ann.open("press-kit");
    const { deliverSave, open } = await discardPendingSave(tab);
    await tab.showsText("colors.", "read-only");
    expect(await deliverSave()).toBe(204);
    await open.continue();
    await tab.showsText(" Discarded", "editable");
    await tab.append(" New");
    await saveAndFinish(tab);
    expect(await storedText("press-kit")).toMatch(/colors\. Discarded New$/);
  });

  it("rejects a discarded save if the response to reopening is lost", async () => {
    await using ann = await createUser(f.browser, f.app, "Ann");
    const tab = await ann.open("price-list");
    const { deliverSave, open, next } = await discardPendingSave(tab);
    const retry = next(isOpen);
    expect(await (await strand(open))()).toBe(200);
    expect(await deliverSave()).toBe(409);
    await tab.showsText("free.", "read-only");
    await (await retry).continue();
    await tab.append(" New");
    await saveAndFinish(tab);
    expect(await storedText("price-list")).toMatch(/free\. New$/);
  });

  it("saves new text if a failed request to reopen arrives after its retry", async () => {
    await using ann = await createUser(f.browser, f.app, "Ann");
    const tab = await ann.open("onboarding");
    const { deliverSave, open } = await discardPendingSave(tab);
    const deliverOpen = await strand(open);
    await tab.append(" New");
    expect([await deliverOpen(), await deliverSave()]).toEqual([200, 409]);
    await saveAndFinish(tab);
    expect(await storedText("onboarding")).toMatch(/team\. New$/);
  });

  it("warns on sign-out, as on Discard, if a save may have been stored", async () => {
    await using ann = await createUser(f.browser, f.app, "Ann");
    const tab = await ann.open("meeting-notes");
    await tab.append(" One");
    expect(await questionAfter(tab, "Sign out")).not.toContain(WARNING);
    const save = (await catchRequests(tab))(isSave);
    await tab.click("Save");
    await tab.showsLabel("Saving…");
    expect(await questionAfter(tab, "Sign out")).toContain(WARNING);
    await loseResponse(await save);
    await tab.showsLabel("Save not confirmed");
    expect(await questionAfter(tab, "Discard")).toContain(WARNING);
    expect(await questionAfter(tab, "Sign out")).toContain(WARNING);
    await tab.page.click('a[href="#style-guide"]');
    await tab.showsText("what to do.", "editable");
    expect(await questionAfter(tab, "Sign out")).toContain(WARNING);
  });

  it("keeps warning about a save if only the one before it turns out to be stored", async () => {
    await using ann = await createUser(f.browser, f.app, "Ann");
    const tab = await ann.open("terms-of-use");
    const next = await catchRequests(tab);
    const deliveries: Delivery[] = [];
    for (const word of [" One", " Two"]) {
      await tab.append(word);
      const save = next(isSave).then(strand);
      await tab.click("Save");
      deliveries.push(await save);
      await tab.showsLabel("Save not confirmed");
    }
    expect(await deliveries[0]?.()).toBe(204);
    await (await next(isRead)).continue();
    await tab.showsFailure("The save couldn't be confirmed.");
    expect(await questionAfter(tab, "Discard")).toContain(WARNING);
  });

  it("stops reporting a save as unconfirmed if it lands after the user has typed more", async () => {
    await using ann = await createUser(f.browser, f.app, "Ann");
    const tab = await ann.open("release-notes");
    await tab.append(" One");
    const next = await catchRequests(tab);
    const save = next(isSave).then(strand);
    await tab.click("Save");
    await tab.showsLabel("Save not confirmed");
    await tab.append(" Two");
    expect(await (await save)()).toBe(204);
    await (await next(isRead)).continue();
    await tab.showsLabel("Not saved");
    await tab.showsFailure("");
    await tab.showsText(" One Two", "editable");
  });

  it("rejects a late save after the user has gone back to the text that's stored", async () => {
    await using ann = await createUser(f.browser, f.app, "Ann");
    const tab = await ann.open("style-guide");
    const next = await catchRequests(tab);
    await tab.append(" One");
    const storedSave = next(isSave);
    await tab.click("Save");
    await loseResponse(await storedSave);
    await tab.showsLabel("Save not confirmed");

    await tab.append("!");
    const [outdatedSave, retry] = [next(isSave), next(isSave).then(strand)];
    await tab.click("Save");
    const request = await outdatedSave;
    const read = next(isRead);
    await request.continue();
    await (await read).continue();
    const deliverRetry = await retry;
    await tab.showsLabel("Save not confirmed");

    await tab.page.focus("textarea");
    await tab.page.keyboard.press("Backspace");
    await tab.click("Save");
    await tab.showsLabel("Saved");
    expect(await deliverRetry()).toBe(409);
    expect(await storedText("style-guide")).toMatch(/ One$/);
  });

  it("never stores discarded text under new text if the lock database hangs for 11 seconds", {
    tags: ["nightly"],
    timeout: 120_000,
  }, async () => {
    await using stack = new AsyncDisposableStack();
    const gateway = stack.adopt(await startGateway({ port: 0, tokens: "redis-token" }), (it) => it.close());
    let isHanging = false;
    const database = stack.use(
      await serve((request, response) => {
        if (isHanging) return;
        const options = { method: request.method, headers: request.headers, agent: false };
        const upstream = forward(gateway.url + request.url, options, (reply) =>
          reply.pipe(response.writeHead(reply.statusCode ?? 502, reply.headers)),
        );
        request.pipe(upstream.on("error", () => response.destroy()));
        response.on("close", () => upstream.destroy());
      }),
    );
    const env = { UPSTASH_REDIS_REST_URL: database.url, UPSTASH_REDIS_REST_TOKEN: "redis-token" };
    const app = stack.adopt(await startApp("one-editor", process.execPath, ["server/main.ts"], env), (it) =>
      it.stop(),
    );
    const network = stack.use(await startNetwork(app.url, () => {}));
    await using ann = await createUser(f.browser, { ...app, url: network.url }, "Ann");
    const tab = await ann.open("roadmap");
    tab.page.on("dialog", (dialog) => dialog.accept());
    await tab.append(" Discarded");

    isHanging = true;
    await tab.click("Save");
    await sleep(11_000);
    isHanging = false;
    await tab.showsLabel("Save not confirmed");
    await tab.click("Discard");
    await tab.append(" New");
    await expect.poll(network.hasSaveInFlight, { timeout: 60_000 }).toBe(false);
    // On a slow machine, the save can arrive before the page reopens the document. The page must then show it.
    const shown = await tab.page.$eval("textarea", ({ value }) => value);
    expect(shown).toBe(`${await storedText("roadmap", app)} New`);
    await saveAndFinish(tab);
    expect(await storedText("roadmap", app)).toBe(shown);
  });
});
