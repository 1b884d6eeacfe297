import type { BrowserContext, Locator, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { startGateway } from "../../../packages/dev/gateway/index.ts";
import { routes } from "../../../packages/service/protocol/index.ts";
import { chromiumPath } from "../../../scripts/system-packages.ts";
import { startChromium } from "../../support/chromium.ts";
import { startWorker } from "../../support/start-built-worker.ts";
import { startLossyProxy } from "./lossy-proxy.ts";

// One Send in /docs is one action. The nightly cases are in cases/api-explorer.ts.

const KEY = "operator-key-of-the-explorer-tests";
const WAIT_OPTIONS = { timeout: 10_000 };

describe.skipIf(chromiumPath() === null && !process.env.CI)("the API explorer", () => {
  const stack = new AsyncDisposableStack();
  let url: string;
  let context: BrowserContext;

  beforeAll(async () => {
    const gateway = stack.adopt(await startGateway({ port: 0, tokens: "store-token" }), (it) => it.close());
    const env = { UPSTASH_REDIS_REST_URL: gateway.url, UPSTASH_REDIS_REST_TOKEN: "store-token" };
    ({ url } = stack.adopt(await startWorker({ ...env, HOLDFAST_API_KEY: KEY }), (it) => it.stop()));
    context = await stack.adopt(await startChromium(), (it) => it.close()).newContext();
    context.setDefaultTimeout(WAIT_OPTIONS.timeout);
  });
  afterAll(() => stack.disposeAsync());

  async function call(path: string, body?: object) {
    const headers = { authorization: `Bearer ${KEY}`, "content-type": "application/json" };
    const init = body && { method: "POST", body: JSON.stringify(body) };
    return (await fetch(`${url}/v1/${path}`, { headers, ...init })).json();
  }
  const hold = async (name: string) =>
    (await call(`locks/${name}/acquire`, { ttlMs: 600_000, waitMs: 25_000 })).lease;
  const pollLock = (name: string) => expect.poll(() => call(`locks/${name}`), WAIT_OPTIONS);

  async function openExplorer(origin = url): Promise<Page> {
    const page = await context.newPage();
    onTestFinished(() => page.close());
    await page.goto(`${origin}/docs`);
    await page.getByLabel("API key for requests").fill(KEY);
    await page.locator(".operation").evaluateAll((all) => all.map((it) => it.setAttribute("open", "")));
    return page;
  }

  async function fill(page: Page, operationId: string, fields: Record<string, string | object> = {}) {
    const form = page.locator(`#${operationId} form`);
    for (const [name, value] of Object.entries(fields))
      await form.locator(`[name='${name}']`).fill(typeof value === "string" ? value : JSON.stringify(value));
    return form;
  }
  const click = (form: Locator, name: string) => form.locator("button", { hasText: name }).click();
  const shownLeases = async (form: Locator) =>
    (await form.locator("pre", { hasText: '"lease"' }).allTextContents()).map(
      (text) => JSON.parse(text.slice(text.indexOf("{"))).lease,
    );

  async function stop(form: Locator): Promise<void> {
    const withdrawal = form.page().waitForResponse("**/withdraw");
    await click(form, "Stop");
    expect((await withdrawal).status()).toBe(204);
  }

  /** The ways to fill in an ID. */
  const ids = Object.entries({
    header: (id: string) => ({ "header:idempotency-key": id, body: { waitMs: 25_000 } }),
    attemptId: (id: string) => ({ body: { waitMs: 25_000, attemptId: id } }),
    owner: (id: string) => ({ body: { waitMs: 25_000, owner: id } }),
    both: (id: string) => ({ body: { waitMs: 25_000, attemptId: id, owner: `${id}-owner` } }),
  });

  it.each(ids)(
    "takes a stopped acquire out of the queue if the user chose an ID (%s)",
    async (way, withId) => {
      const name = `stopped-${way}`;
      const { owner } = await hold(name);
      const form = await fill(await openExplorer(), "acquireLock", { "path:name": name, ...withId(name) });
      await click(form, "Send");
      await pollLock(name).toMatchObject({ waiting: 1 });
      await stop(form);
      await pollLock(name).toMatchObject({ waiting: 0 });
      await call(`locks/${name}/release`, { owner });
      expect(await call(`locks/${name}`)).toMatchObject({ held: false, waiting: 0 });
    },
  );

  it.each(ids)(
    "keeps the lease of an earlier Send if a repeat of it is stopped (%s)",
    async (way, withId) => {
      const name = `repeated-${way}`;
      const page = await openExplorer();
      const form = await fill(page, "acquireLock", { "path:name": name, ...withId(name) });
      await click(form, "Send");
      await form.getByText('"lease"').waitFor();
      const handled = Promise.withResolvers<unknown>();
      await page.route("**/acquire", (route) => handled.resolve(route.fetch()));
      await click(form, "Send");
      await handled.promise;
      await stop(form);
      expect(await call(`locks/${name}`)).toMatchObject({ held: true });
      expect(await shownLeases(form)).toHaveLength(1);
    },
  );

  it("releases a lease that it never showed if the user chose the attempt ID", async () => {
    const page = await openExplorer();
    const form = await fill(page, "acquireLock", {
      "path:name": "unseen",
      body: { attemptId: "unseen-lease" },
    });
    await page.route("**/acquire", (route) => route.fetch());
    await click(form, "Send");
    await pollLock("unseen").toMatchObject({ held: true });
    await stop(form);
    expect(await call("locks/unseen")).toMatchObject({ held: false });
  });

  it("says that a lease may still be held if the user chose its owner", async () => {
    const page = await openExplorer();
    const form = await fill(page, "acquireLock", { "path:name": "owned", body: { owner: "chosen-owner" } });
    await page.route("**/acquire", (route) => route.fetch());
    await click(form, "Send");
    await pollLock("owned").toMatchObject({ held: true });
    await stop(form);
    expect(await form.locator("pre").textContent()).toContain("still held");
    expect(await call("locks/owned/release", { owner: "chosen-owner" })).toEqual({ outcome: "released" });
  });

  it("never grants the lock to a stopped acquire that was behind another waiter", async () => {
    const first = await hold("behind");
    const second = hold("behind");
    await pollLock("behind").toMatchObject({ waiting: 1 });
    const body = { waitMs: 25_000, attemptId: "second-in-the-queue" };
    const form = await fill(await openExplorer(), "acquireLock", { "path:name": "behind", body });
    await click(form, "Send");
    await pollLock("behind").toMatchObject({ waiting: 2 });
    await stop(form);
    await call("locks/behind/release", { owner: first.owner });
    await call("locks/behind/release", { owner: (await second).owner });
    expect(await call("locks/behind")).toMatchObject({ held: false, waiting: 0 });
  });

  it("counts a latch down once per Send, even if Chromium resends the request", async () => {
    using proxy = await startLossyProxy(url);
    const form = await fill(await openExplorer(proxy.url), "countDownLatch", { "path:name": "resent" });
    proxy.responsesToLose = 1;
    await click(form, "Send");
    expect(await form.getByText('"remaining"').textContent()).toContain('"remaining": 2');
    expect(proxy.lostCount).toBe(1);
    await click(form, "Send");
    await form.getByText('"remaining": 1').waitFor();
  });

  it("shows every lease, and releases each with the fields of the release sample", async () => {
    const page = await openExplorer();
    const form = await fill(page, "acquireLock", { "path:name": "readers", body: { kind: "read" } });
    for (const [i, id] of ["", "", "chosen-by-the-user"].entries()) {
      await fill(page, "acquireLock", { "header:idempotency-key": id });
      await form.locator("[name='path:name']").press("Enter");
      await expect.poll(() => shownLeases(form), WAIT_OPTIONS).toHaveLength(i + 1);
    }
    const sample = JSON.parse(await page.locator("#releaseLock textarea").inputValue());
    for (const lease of await shownLeases(form)) {
      const body = Object.fromEntries(Object.keys(sample).map((field) => [field, lease[field]]));
      const response = page.waitForResponse("**/release");
      await click(await fill(page, "releaseLock", { "path:name": "readers", body }), "Send");
      await response;
    }
    expect(await call("locks/readers")).toMatchObject({ held: false });
  });

  it("follows new events, unless the user has scrolled up", async () => {
    const form = await fill(await openExplorer(), "streamEvents");
    await click(form, "Send");
    const box = form.locator("pre", { hasText: "HTTP 200" });
    await box.waitFor();
    const scrollAfter = async (...names: string[]) => {
      for (const name of names) await hold(name);
      for (const name of names) await form.getByText(name).waitFor();
      return box.evaluate((it) => ({
        above: it.scrollTop,
        below: it.scrollHeight - it.clientHeight - it.scrollTop,
      }));
    };
    const { above, below } = await scrollAfter(...Array.from({ length: 10 }, (_, i) => `followed-${i}`));
    expect(above).toBeGreaterThan(0);
    expect(below).toBeLessThan(2);
    await box.evaluate((it) => it.scrollTo(0, 0));
    expect(await scrollAfter("not-followed")).toMatchObject({ above: 0 });
  });

  it("has a valid sample for every operation, and no two samples use one name for different kinds of lock", async () => {
    const page = await openExplorer();
    const rejected: string[] = [];
    for (const { operationId } of Object.values(routes)) {
      const form = await fill(page, operationId);
      if (!(await form.evaluate((it: HTMLFormElement) => it.checkValidity()))) {
        rejected.push(`${operationId}: a required field is empty`);
        continue;
      }
      await form.evaluate((it: HTMLFormElement) => it.requestSubmit());
      const text = String(await form.getByText(/^HTTP \d+\s+\S|^HTTP 204/).textContent());
      if (/^HTTP (400|422|5)|kind-mismatch/.test(text)) rejected.push(`${operationId}: ${text}`);
      // Chromium opens only six connections, so end each stream.
      await form.locator("button", { hasText: "Stop" }).dispatchEvent("click");
    }
    expect(rejected).toEqual([]);
    const sampleName = (id: string) => page.locator(`#${id} [name='path:name']`).inputValue();
    const names = await Promise.all(
      ["acquireLock", "convertLock", "resizeSemaphore", "countDownLatch"].map(sampleName),
    );
    expect(new Set(names).size).toBe(names.length);
  });
});
