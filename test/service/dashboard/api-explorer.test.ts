import type { BrowserContext, Locator, Page } from "playwright-core";
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished } from "vitest";
import { type Gateway, startGateway } from "../../../packages/dev/gateway/index.ts";
import { routes } from "../../../packages/service/protocol/index.ts";
import { chromiumPath } from "../../../scripts/system-packages.ts";
import { startChromium } from "../../support/chromium.ts";
import { startWorker } from "../../support/start-built-worker.ts";
import { startLossyProxy } from "./lossy-proxy.ts";

// One Send in /docs is one action. The nightly cases are in cases/api-explorer.ts.

const KEY = "operator-key-of-the-explorer-tests";
const WAIT_OPTIONS = { timeout: 10_000 };
const ADVICE_PATTERN = /send POST (\S+) with this body:\n(.+)/;

describe.skipIf(chromiumPath() === null && !process.env.CI)("the API explorer", () => {
  const stack = new AsyncDisposableStack();
  let gateway: Gateway;
  let url: string;
  let context: BrowserContext;

  beforeAll(async () => {
    gateway = stack.adopt(await startGateway({ port: 0, tokens: "store-token" }), (it) => it.close());
    const env = { UPSTASH_REDIS_REST_URL: gateway.url, UPSTASH_REDIS_REST_TOKEN: "store-token" };
    ({ url } = stack.adopt(await startWorker({ ...env, HOLDFAST_API_KEY: KEY }), (it) => it.stop()));
    context = await stack.adopt(await startChromium(), (it) => it.close()).newContext();
    context.setDefaultTimeout(WAIT_OPTIONS.timeout);
  });
  afterAll(() => stack.disposeAsync());
  // A test's second try must not find the locks of its first.
  beforeEach(() => gateway.command("FLUSHALL"));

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

  async function followAdvice(form: Locator): Promise<void> {
    const advice = String(await form.locator("pre").textContent());
    expect(advice).toMatch(ADVICE_PATTERN);
    const [, path = "", body = ""] = ADVICE_PATTERN.exec(advice) ?? [];
    const name = /^\/v1\/locks\/(.+)\//.exec(path)?.[1];
    const page = form.page();
    const withdrawForm = await (name
      ? fill(page, "withdrawAcquire", { "path:name": name, body })
      : fill(page, "withdrawAcquireOfLocks", { body }));
    const response = page.waitForResponse(url + path);
    await click(withdrawForm, "Send");
    expect((await response).status()).toBe(204);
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
      await click(form, "Send");
      expect(await form.getByText('"code"').textContent()).toContain('"code": "attempt-ended"');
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

  it.each(["acquireLock", "acquireLocks"])(
    "gives a request that releases what a stopped acquire holds if the user chose its owner and ID (%s)",
    async (operationId) => {
      const page = await openExplorer();
      const { key } = await call("keys", { label: "user", prefixes: [""], scopes: ["locks:acquire"] });
      await page.getByLabel("API key for requests").fill(key);
      const names = operationId === "acquireLock" ? ["a"] : ["a", "b"];
      const body = { owner: "chosen-owner", ttlMs: 600_000 };
      const form = await fill(page, operationId, {
        "header:idempotency-key": "chosen-attempt",
        ...(names.length > 1 ? { body: { ...body, names } } : { "path:name": "a", body }),
      });
      await page.route("**/acquire", (route) => route.fetch());
      await click(form, "Send");
      for (const name of names) await pollLock(name).toMatchObject({ held: true });
      await stop(form);
      for (const name of names) expect(await call(`locks/${name}`)).toMatchObject({ held: true });
      await followAdvice(form);
      for (const name of names) expect(await call(`locks/${name}`)).toMatchObject({ held: false });
    },
  );

  it("gives a request that frees the first lock if a stopped acquire was waiting for the second", async () => {
    await hold("b");
    const body = { names: ["a", "b"], owner: "chosen-owner", ttlMs: 600_000, waitMs: 25_000 };
    const form = await fill(await openExplorer(), "acquireLocks", { body });
    await click(form, "Send");
    await pollLock("b").toMatchObject({ waiting: 1 });
    await stop(form);
    await followAdvice(form);
    expect(await call("locks/a")).toMatchObject({ held: false, waiting: 0 });
    expect(await call("locks/b")).toMatchObject({ held: true, waiting: 0 });
  });

  it("warns that a stopped acquire may take the lock until its withdrawal gets through", async () => {
    const { owner } = await hold("proxied");
    const page = await openExplorer();
    const form = await fill(page, "acquireLock", { "path:name": "proxied", body: { waitMs: 25_000 } });
    // Like a proxy that keeps the first request open, and fails new ones.
    await page.route("**/acquire", (route) => route.fetch());
    await page.route("**/withdraw", (route) => route.fulfill({ status: 502 }));
    await click(form, "Send");
    await pollLock("proxied").toMatchObject({ waiting: 1 });
    const warning = form.getByText("may still take the lock");
    expect(await warning.count()).toBe(0);
    const failure = page.waitForResponse("**/withdraw");
    await click(form, "Stop");
    await failure;
    await call("locks/proxied/release", { owner });
    await page.waitForResponse("**/withdraw");
    expect(await call("locks/proxied")).toMatchObject({ held: true });
    expect(await warning.count()).toBe(1);

    await page.unroute("**/withdraw");
    await warning.waitFor({ state: "detached" });
    expect(await call("locks/proxied")).toMatchObject({ held: false, waiting: 0 });
  });

  it("warns that a stopped acquire may take the lock if its withdrawal is rejected", async () => {
    const { owner } = await hold("revoked");
    const { id, key } = await call("keys", { label: "user", prefixes: [""], scopes: ["locks:acquire"] });
    const page = await openExplorer();
    await page.getByLabel("API key for requests").fill(key);
    const form = await fill(page, "acquireLock", { "path:name": "revoked", body: { waitMs: 25_000 } });
    // Like a proxy that hides the disconnect.
    await page.route("**/acquire", (route) => route.fetch());
    await click(form, "Send");
    await pollLock("revoked").toMatchObject({ waiting: 1 });
    await fetch(`${url}/v1/keys/${id}`, { method: "DELETE", headers: { authorization: `Bearer ${KEY}` } });
    const withdrawal = page.waitForResponse("**/withdraw");
    await click(form, "Stop");
    expect((await withdrawal).status()).toBe(401);
    await call("locks/revoked/release", { owner });
    await pollLock("revoked").toMatchObject({ held: true });
    const warning = form.getByText("may still take the lock");
    await warning.filter({ hasText: "rejected" }).waitFor();
    expect(await warning.textContent()).not.toContain("retries");

    await page.unroute("**/acquire");
    await page.getByLabel("API key for requests").fill(KEY);
    await click(await fill(page, "acquireLock", { "path:name": "next" }), "Send");
    await form.getByText('"lease"').waitFor();
    await warning.waitFor({ state: "detached" });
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

  it("warns that a write may have taken effect if its response is lost, but not a read", async () => {
    const page = await openExplorer();
    await page.route("**/v1/**", (route) => route.fetch().then(() => route.abort()));
    const outcomeOf = async (form: Locator) => {
      await click(form, "Send");
      return form.locator("pre").textContent();
    };
    expect(await outcomeOf(await fill(page, "countDownLatch"))).toContain("may have taken effect");
    for (const read of ["getMe", "readLockStates", "lookAtTasks"])
      expect(await outcomeOf(await fill(page, read))).not.toContain("may have taken effect");
  });

  it("warns that a write may have taken effect if a proxy answers 504, but not a read or a rejected write", async () => {
    const page = await openExplorer();
    const outcomeOf = async (form: Locator, status: number) => {
      await click(form, "Send");
      await form.getByText(`HTTP ${status}`).waitFor();
      await form.locator("button:disabled", { hasText: "Stop" }).waitFor();
      return form.locator("pre").textContent();
    };
    const invalid = await fill(page, "countDownLatch", { body: {} });
    expect(await outcomeOf(invalid, 422)).not.toContain("may have taken effect");

    await page.route("**/v1/**", (route) => route.fetch().then(() => route.fulfill({ status: 504 })));
    const body = { count: 3, keepMs: 60_000 };
    const form = await fill(page, "countDownLatch", { "path:name": "timed-out", body });
    expect(await outcomeOf(form, 504)).toContain("may have taken effect");
    expect(await call("latches/timed-out/count-down", { ...body, n: 0 })).toEqual({ remaining: 2 });
    expect(await outcomeOf(await fill(page, "readLockStates"), 504)).not.toContain("may have taken effect");
  });

  it.each(["watchLocks", "streamWakeUps", "streamEvents"])(
    "says only that a stream was stopped or has ended (%s)",
    async (operationId) => {
      using proxy = await startLossyProxy(url);
      const page = await openExplorer(proxy.url);
      const form = await fill(page, operationId);
      const lastLineAfter = async (end: () => unknown) => {
        await click(form, "Send");
        await form.locator("button:enabled", { hasText: "Stop" }).waitFor();
        await form.getByText(/^HTTP 200\s+\S/).waitFor();
        await end();
        await form.locator("button:disabled", { hasText: "Stop" }).waitFor();
        return (await form.locator("pre").textContent())?.split("\n").at(-1);
      };
      expect(await lastLineAfter(() => click(form, "Stop"))).toBe("Stopped.");
      expect(await lastLineAfter(() => proxy[Symbol.dispose]())).toMatch(/^The stream ended: /);

      await page.route("**/v1/**", (route) =>
        route.fulfill({ contentType: "text/event-stream", body: ":\n\n" }),
      );
      await click(form, "Send");
      await form.getByText("The stream ended.").waitFor();
    },
  );

  it("names the fields to replace in the sample that extends several locks", async () => {
    const page = await openExplorer();
    const acquireForm = await fill(page, "acquireLocks");
    await click(acquireForm, "Send");
    await acquireForm.getByText(/"lease".*}/s).waitFor();
    const [lease] = await shownLeases(acquireForm);
    const form = await fill(page, "extendLeases");
    await click(form, "Send");
    await form.getByText(/"remainingMs": \[\s+0,\s+0/).waitFor();

    const named = await form.locator("p", { hasText: "Replace" }).locator("code").allTextContents();
    const sample = await form.locator("textarea").inputValue();
    const body = JSON.parse(sample, (field, value) => (named.includes(field) ? lease[field] : value));
    await click(await fill(page, "extendLeases", { body }), "Send");
    await form.getByText(/"remainingMs": \[\s+[1-9]\d+,\s+[1-9]/).waitFor();
  });

  it("shows every lease, and accepts each one's owner and fence in the convert, extend, and release samples", async () => {
    const page = await openExplorer();
    const name = "invoice:readers";
    const form = await fill(page, "acquireLock", { "path:name": name, body: { kind: "read" } });
    for (const [i, id] of ["", "chosen-by-the-user", ""].entries()) {
      await fill(page, "acquireLock", { "header:idempotency-key": id });
      await form.locator("[name='path:name']").press("Enter");
      await expect.poll(() => shownLeases(form), WAIT_OPTIONS).toHaveLength(i + 1);
    }
    const sendSample = async (operationId: string, pasted: object) => {
      const textarea = page.locator(`#${operationId} textarea`);
      const sample = JSON.parse(await textarea.evaluate((it: HTMLTextAreaElement) => it.defaultValue));
      const body = { ...sample, ...pasted };
      const form = await fill(page, operationId, { "path:name": name, body });
      await click(form, "Send");
      const text = String(await form.getByText(/^HTTP.*}/s).textContent());
      return JSON.parse(text.slice(text.indexOf("{")));
    };
    for (const { owner, fence } of await shownLeases(form)) {
      expect(await sendSample("extendLock", { owner })).toMatchObject({ lease: { fence } });
      const converted = await sendSample("convertLock", { owner, fence, mode: "shared" });
      expect(converted).toHaveProperty("fence");
      expect(await sendSample("releaseLock", { owner, fence: converted.fence })).toEqual({
        outcome: "released",
      });
    }
    expect(await call(`locks/${name}`)).toMatchObject({ held: false });
  });

  it.each(["", "chosen-for-several"])(
    "releases several locks with the sample's fields (ID: %j)",
    async (id) => {
      const page = await openExplorer();
      const names = [`first-${id}`, `second-${id}`];
      const form = await fill(page, "acquireLocks", { "header:idempotency-key": id, body: { names } });
      await click(form, "Send");
      await form.getByText(/"lease".*}/s).waitFor();
      const [{ owner, fences }] = await shownLeases(form);
      const sample = JSON.parse(await page.locator("#releaseLeases textarea").inputValue());
      const leases = names.map((name, i) => ({ name, fence: fences[i] }));
      const releaseForm = await fill(page, "releaseLeases", { body: { ...sample, owner, leases } });
      await click(releaseForm, "Send");
      expect(await releaseForm.getByText('"outcome"').textContent()).toContain('"released"');
    },
  );

  it("sends one request while Enter is held, but repeats line breaks in the body", async () => {
    const page = await openExplorer();
    const fields = { "path:name": "held-enter", body: { count: 100, keepMs: 60_000 } };
    const form = await fill(page, "countDownLatch", fields);
    const submits = await form.evaluateHandle((it) => {
      const submits = { count: 0 };
      it.addEventListener("submit", () => submits.count++);
      return submits;
    });
    for (const [i, selector] of ["[type=submit]", "[name='path:name']", "textarea"].entries()) {
      await form.locator(selector).focus();
      for (let presses = 0; presses < 3; presses++) await page.keyboard.down("Enter");
      await page.keyboard.up("Enter");
      if (selector !== "textarea") await form.getByText(`"remaining": ${99 - i}`).waitFor();
    }
    expect(await submits.jsonValue()).toEqual({ count: 2 });
    expect(await form.locator("textarea").inputValue()).toContain("\n\n\n");
  });

  it("shows a lease once if several Sends return it", async () => {
    const fields = { "path:name": "same-lease", "header:idempotency-key": "same-lease" };
    const form = await fill(await openExplorer(), "acquireLock", fields);
    for (let sends = 0; sends < 3; sends++) {
      await click(form, "Send");
      await form.getByText(/^HTTP 200.*"lease"/s).waitFor();
    }
    expect(await shownLeases(form)).toHaveLength(1);
  });

  it("removes every secret from the page when its API key changes", async () => {
    const page = await openExplorer();
    for (const operationId of ["createKey", "createKey", "acquireLock"]) {
      const form = await fill(
        page,
        operationId,
        operationId === "acquireLock" ? { "path:name": "secret" } : {},
      );
      await click(form, "Send");
      await form.getByText(/^HTTP 20.*}/s).waitFor();
    }
    const responses = page.locator("form pre");
    expect(await responses.count()).toBe(3);
    await page.getByLabel("API key for requests").clear();
    await expect.poll(() => responses.count(), WAIT_OPTIONS).toBe(0);
  });

  it("removes an extended lease from the page when its API key changes", async () => {
    const page = await openExplorer();
    const { owner } = await hold("extended");
    const form = await fill(page, "extendLock", { "path:name": "extended", body: { owner, ttlMs: 60_000 } });
    await click(form, "Send");
    await form.locator("pre", { hasText: owner }).waitFor();
    await page.getByLabel("API key for requests").clear();
    await expect.poll(() => form.locator("pre").count(), WAIT_OPTIONS).toBe(0);
  });

  it("stops a waiting acquire when its API key changes", async () => {
    const page = await openExplorer();
    const { owner } = await hold("key-change");
    const form = await fill(page, "acquireLock", { "path:name": "key-change", body: { waitMs: 25_000 } });
    await click(form, "Send");
    await pollLock("key-change").toMatchObject({ waiting: 1 });
    await page.getByLabel("API key for requests").clear();
    await form.getByText("Stopped.").waitFor();
    await call("locks/key-change/release", { owner });
    await pollLock("key-change").toMatchObject({ held: false, waiting: 0 });
    expect(await shownLeases(form)).toEqual([]);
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
