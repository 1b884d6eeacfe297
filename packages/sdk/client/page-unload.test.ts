import { getEventListeners } from "node:events";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { systemClock } from "../core/index.ts";
import { createClient } from "./create-client.ts";
import { createAttemptTracker } from "./open-attempt-tracker.ts";
import { watchWorker } from "./watch-worker.ts";

// Simulates page unload to check the order of requests and which late responses are ignored.

interface Sent {
  readonly path: string;
  readonly body: { attemptId?: string; leases?: { name: string }[] };
  readonly keepalive: boolean;
  answer(body: object, status?: number): void;
}

let page: EventTarget;
let sent: Sent[];

beforeEach(() => {
  page = new EventTarget();
  sent = [];
  vi.stubGlobal("document", {});
  vi.stubGlobal("addEventListener", page.addEventListener.bind(page));
  vi.stubGlobal("removeEventListener", page.removeEventListener.bind(page));
});
afterEach(() => {
  vi.unstubAllGlobals();
  vi.useRealTimers();
});

const leave = () => page.dispatchEvent(new Event("pagehide"));
/** Dispatches a trusted event, which normally only the browser can do. */
const leaveReally = () =>
  page.dispatchEvent(Object.defineProperty(new Event("pagehide"), "isTrusted", { value: true }));
const lease = (owner: string | undefined, fence = 1) => ({
  lease: { fence, remainingMs: 30_000, owner, storeTime: Date.now() },
});
const until = (count: number) => vi.waitFor(() => expect(sent.length).toBe(count));
const clientOf = (options: object = {}) => {
  // Keep this client's late requests out of the next test.
  const own = sent;
  return createClient({
    url: "https://locks.example/",
    token: "key",
    retry: { retries: 0 },
    ...options,
    fetch: (input, init) =>
      new Promise((resolve, reject) => {
        init?.signal?.addEventListener("abort", () => reject(init.signal?.reason));
        own.push({
          path: new URL(String(input)).pathname,
          body: JSON.parse(String(init?.body)),
          keepalive: init?.keepalive === true,
          answer: (body, status = 200) =>
            resolve(status === 204 ? new Response(null, { status }) : Response.json(body, { status })),
        });
      }),
  });
};
const ownerOf = ({ body }: Sent) => (body as { owner?: string }).owner;

it("an in-flight acquire rejects with invalid-argument when the client is closed", async () => {
  const client = clientOf();
  const taking = client.acquire("a", { ttlMs: 30_000 });
  await until(1);
  client.close().catch(() => {});
  await expect(taking).rejects.toMatchObject({ code: "invalid-argument" });
});

it("acquire discards a grant that arrives after pagehide and retries with a new attempt ID", async () => {
  const client = clientOf();
  const taking = client.acquire("a", { ttlMs: 30_000 });
  await until(1);
  leave();
  sent[0]?.answer(lease(ownerOf(sent[0])));
  // The client queues again after releasing the ignored grant.
  await vi.waitFor(() => {
    for (const one of sent) if (one.path.endsWith("/withdraw")) one.answer({}, 204);
    expect(sent.filter(({ path }) => path.endsWith("/acquire")).length).toBe(2);
  });
  const [first, withdrawn] = sent;
  expect(withdrawn).toMatchObject({ path: "/v1/locks/a/withdraw", keepalive: true });
  expect(withdrawn?.body.attemptId).toBe(first?.body.attemptId);
  const again = sent.filter(({ path }) => path.endsWith("/acquire"))[1] as Sent;
  expect(again.body.attemptId).not.toBe(first?.body.attemptId);
  again.answer(lease(ownerOf(again), 2));
  expect((await taking).fence).toBe(2);
});

it.each([
  ["withdraws", "its own ID", { attemptId: "order-42" }, "/v1/locks/a/withdraw"],
  ["releases", "a generated ID", {}, "/v1/leases/release"],
])("pagehide %s a grant that a call with %s is still extending", async (_, __, options, path) => {
  const controller = new AbortController();
  // The lease is shorter than requested, so the call extends it.
  const taking = clientOf().acquire("a", { ...options, ttlMs: 60_000, signal: controller.signal });
  await until(1);
  sent[0]?.answer(lease(`${ownerOf(sent[0])}.try00001`));
  await until(2);
  leave();
  expect(sent.slice(2)).toMatchObject([{ path, keepalive: true }]);
  controller.abort();
  await expect(taking).rejects.toMatchObject({ name: "AbortError" });
  await until(4);
  for (const cleanup of sent.slice(2))
    cleanup.answer({ outcome: "released" }, path.endsWith("/release") ? 200 : 204);
});

it.each(["pagehide", "releaseAll"])(
  "P1 acquire discards a slow grant that %s released, even if its extension succeeded",
  async (cause) => {
    const client = clientOf();
    const taking = client.acquire("a", { ttlMs: 60_000, waitMs: 0 });
    await until(1);
    sent[0]?.answer(lease(ownerOf(sent[0])));
    await until(2);
    if (cause === "pagehide") leave();
    else void client.releaseAll();
    await until(3);
    sent[2]?.answer({ outcome: "released" });
    sent[1]?.answer({ remainingMs: [60_000] });
    await expect(taking).rejects.toMatchObject({ code: "unavailable" });
    await until(4);
    sent[3]?.answer({}, 204);
  },
);

it("a waiter stops polling with its old attempt ID after pagehide", async () => {
  const client = clientOf();
  const taking = client.acquire("a", { waitMs: 60_000, claimMs: 100 });
  await until(1);
  sent[0]?.answer({ queued: { position: 1, freeInMs: 9000, heldForMs: 1, storeTime: Date.now() } }, 202);
  const asked = () => sent.filter(({ path }) => path.endsWith("/acquire"));
  await vi.waitFor(() => expect(sent.some(({ path }) => path === "/v1/wake-ups")).toBe(true));
  const before = asked().length;
  leave();
  await vi.waitFor(() => expect(asked().length).toBeGreaterThan(before));
  const fresh = asked().at(-1) as Sent;
  expect(fresh.body.attemptId).not.toBe(sent[0]?.body.attemptId);
  for (const { body } of asked().slice(before)) expect(body.attemptId).toBe(fresh.body.attemptId);
  fresh.answer(lease(ownerOf(fresh)));
  await taking;
});

it("the client holds back acquire requests after pagehide and sends them on pageshow", async () => {
  vi.useFakeTimers();
  const client = clientOf();
  const asked = () => sent.filter(({ path }) => path.endsWith("/acquire"));
  const taking = client.acquire("a", { waitMs: Number.POSITIVE_INFINITY });
  await until(1);
  leaveReally();
  const trying = client.tryAcquire("b");
  await vi.advanceTimersByTimeAsync(2500);
  expect(asked().length).toBe(1);

  page.dispatchEvent(new Event("pageshow"));
  await vi.advanceTimersByTimeAsync(100);
  expect(asked().length).toBe(3);
  for (const one of asked().slice(1)) one.answer(lease(ownerOf(one), 2));
  expect([(await taking).fence, (await trying)?.fence]).toEqual([2, 2]);
});

it.each(["open", "closed meanwhile"])(
  "a web worker holds back acquire requests from pagehide until pageshow (page's client: %s)",
  async (state) => {
    const client = clientOf();
    const port = watchWorker(client);
    const worker = clientOf({ releasePort: port, releaseOnPageHide: false });
    const holding = worker.acquire("a");
    await until(1);
    sent[0]?.answer(lease(ownerOf(sent[0] as Sent)));
    const { signal } = await holding;
    leaveReally();
    if (state !== "open") await client.close();
    await vi.waitUntil(() => signal.aborted);

    vi.useFakeTimers();
    const trying = worker.tryAcquire("b");
    await vi.advanceTimersByTimeAsync(1000);
    const askedForB = () => sent.find(({ path }) => path === "/v1/locks/b/acquire");
    expect(askedForB()).toBeUndefined();
    page.dispatchEvent(new Event("pageshow"));
    // Shorter than the `PagehidePause` timeout.
    const asked = await vi.waitUntil(askedForB, { timeout: 1000 });
    asked.answer(lease(ownerOf(asked), 2));
    expect((await trying)?.fence).toBe(2);
    void worker.close().catch(() => {});
    port.close();
  },
);

it("the client resumes acquiring if the page is still running 3 seconds after pagehide", async () => {
  vi.useFakeTimers();
  const client = clientOf();
  leaveReally();
  const taking = client.acquire("a", { waitMs: Number.POSITIVE_INFINITY });
  await vi.advanceTimersByTimeAsync(3100);
  expect(sent).toMatchObject([{ path: "/v1/locks/a/acquire" }]);
  sent[0]?.answer(lease(ownerOf(sent[0])));
  expect((await taking).fence).toBe(1);
});

it("an acquire held back by pagehide rejects when its signal aborts or its waitMs elapses", async () => {
  vi.useFakeTimers();
  const client = clientOf();
  leaveReally();
  const controller = new AbortController();
  const errors: unknown[] = [];
  for (const options of [{ signal: controller.signal }, { waitMs: 500 }])
    client.acquire("a", options).catch((error) => errors.push(error));
  await vi.advanceTimersByTimeAsync(100);
  controller.abort("no longer wanted");
  await vi.advanceTimersByTimeAsync(0);
  expect(errors).toEqual(["no longer wanted"]);
  await vi.advanceTimersByTimeAsync(450);
  expect(errors[1]).toMatchObject({
    code: "unavailable",
    message: expect.stringContaining("user left the page"),
  });
  expect(sent.filter(({ path }) => path.endsWith("/acquire"))).toEqual([]);
});

it("acquire rejects immediately in a removed iframe, where timers no longer run", async () => {
  vi.useFakeTimers();
  const client = clientOf();
  leaveReally();
  vi.stubGlobal("document", { defaultView: null });
  const onError = vi.fn();
  client.acquire("a").catch(onError);
  await vi.advanceTimersByTimeAsync(0);
  expect(onError.mock.lastCall).toMatchObject([
    { code: "invalid-argument", message: expect.stringContaining("this client's frame was removed") },
  ]);
});

it("the client releases a held lease with a single keepalive request on pagehide", async () => {
  const client = clientOf();
  const taking = client.acquire("a");
  await until(1);
  sent[0]?.answer(lease(ownerOf(sent[0] as Sent)));
  await taking;
  leave();
  expect(sent.slice(1)).toMatchObject([{ path: "/v1/leases/release", keepalive: true }]);
});

it.each([true, false])(
  "close() uses keepalive only if the page leaves before the release is answered (releaseOnPageHide: %s)",
  async (releaseOnPageHide) => {
    const keepaliveFlags: boolean[] = [];
    const answered = Promise.withResolvers<void>();
    const fetch = async (url: RequestInfo | URL, { body, keepalive = false }: RequestInit = {}) => {
      if (String(url).endsWith("/acquire")) return Response.json(lease(JSON.parse(String(body)).owner));
      keepaliveFlags.push(keepalive);
      await answered.promise;
      return Response.json({ outcome: "released" });
    };
    const client = createClient({ url: "https://locks.example/", token: "key", releaseOnPageHide, fetch });
    await client.acquire("a");
    const closed = client.close();
    await vi.waitFor(() => expect(keepaliveFlags).toEqual([false]));
    page.dispatchEvent(new Event("pagehide"));
    answered.resolve();
    await closed;
    expect(keepaliveFlags).toEqual([false, true]);
    expect(getEventListeners(page, "pagehide")).toEqual([]);
  },
);

it("a closed client listens for pagehide until its watched worker's client is closed too", async () => {
  const client = clientOf();
  const port = watchWorker(client);
  const worker = clientOf({ releasePort: port, releaseOnPageHide: false });
  await client.close();
  expect(getEventListeners(page, "pagehide")).not.toEqual([]);
  await worker.close();
  await vi.waitFor(() => expect(getEventListeners(page, "pagehide")).toEqual([]));
});

it("the requests sent on pagehide stay within the browser's 64 KiB keepalive limit", async () => {
  const client = clientOf();
  const names = Array.from({ length: 300 }, (_, i) => `${i}-${"x".repeat(400)}`);
  const taking = names.map((name) => client.tryAcquire(name));
  await until(names.length);
  for (const one of sent) one.answer(lease(ownerOf(one)));
  await Promise.all(taking);
  sent.length = 0;
  leave();
  const bytes = sent.reduce((sum, { body }) => sum + JSON.stringify(body).length, 0);
  expect(sent.length).toBeGreaterThan(50);
  expect(bytes).toBeLessThanOrEqual(65_536);
});

it("the client remembers only the 10,000 most recent attempts that it released", () => {
  const attempts = createAttemptTracker(systemClock);
  const claims = Array.from({ length: 10_001 }, (_, i) => ({ attempt: `attempt-${i}`, owner: "owner" }));
  for (const claim of claims) attempts.granted("name", claim, 1, 30_000);
  attempts.abandon();
  expect(claims.filter((claim) => !attempts.isReleased("name", claim))).toEqual(claims.slice(0, 1));
});
