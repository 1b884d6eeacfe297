import { getEventListeners } from "node:events";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { type Client, createClient } from "../index.ts";
import { LockSession } from "../react/lock-session.ts";

let page: EventTarget & { prerendering: boolean; visibilityState: string };
let client: Client;
let acquireCount: number;

beforeEach(() => {
  vi.useFakeTimers();
  page = Object.assign(new EventTarget(), { prerendering: true, visibilityState: "hidden" });
  vi.stubGlobal("document", page);
  acquireCount = 0;
  const fetch = async (url: RequestInfo | URL, init?: RequestInit) => {
    if (!String(url).endsWith("/acquire")) return Response.json({ outcome: "released" });
    acquireCount++;
    const { owner } = JSON.parse(String(init?.body));
    return Response.json({ lease: { fence: 1, remainingMs: 30_000, owner, storeTime: Date.now() } });
  };
  client = createClient({ url: "https://locks.example", token: "key", fetch, releaseOnPageHide: false });
});
afterEach(() => {
  vi.unstubAllGlobals();
  vi.useRealTimers();
});

async function openPage(): Promise<void> {
  Object.assign(page, { prerendering: false, visibilityState: "visible" });
  page.dispatchEvent(new Event("prerenderingchange"));
  await vi.advanceTimersByTimeAsync(100);
}

it("acquire gets a free lock with a full lease if the page is opened after waitMs", async () => {
  const acquiring = client.acquire("a", { waitMs: 1000, ttlMs: 30_000 });
  await vi.advanceTimersByTimeAsync(60_000);
  expect(acquireCount).toBe(0);
  await openPage();
  expect((await acquiring).remainingMs()).toBeGreaterThan(29_000);
  expect(getEventListeners(page, "prerenderingchange")).toEqual([]);
});

it("a call in a prerendered page rejects if its signal aborts or the client is closed", async () => {
  const controller = new AbortController();
  const errors: unknown[] = [];
  for (const options of [{ signal: controller.signal }, {}])
    client.tryAcquire("a", options).catch((error) => errors.push(error));
  await vi.advanceTimersByTimeAsync(100);
  controller.abort("no longer wanted");
  await vi.advanceTimersByTimeAsync(0);
  expect(errors).toEqual(["no longer wanted"]);
  void client.close();
  await vi.advanceTimersByTimeAsync(100);
  expect(errors[1]).toMatchObject({ code: "invalid-argument" });
  expect(getEventListeners(page, "prerenderingchange")).toEqual([]);
  await openPage();
  expect(acquireCount).toBe(0);
});

it("useLock gets the lock if the page is opened after idleMs", async () => {
  const session = new LockSession(
    { locks: client, name: "a", options: {}, idleMs: 5000, onIdle() {} },
    () => {},
  );
  session.start();
  await vi.advanceTimersByTimeAsync(10_000);
  expect(session.state.status).toBe("waiting");
  await openPage();
  expect(session.state.status).toBe("held");
  await session.end();
});
