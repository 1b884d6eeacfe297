import { afterAll, beforeAll, expect, it, onTestFinished, vi } from "vitest";
import { type Client, type WatchedLock, watchLocks } from "../../packages/sdk/client/index.ts";
import { ISSUER, signToken, type TokenPermissions } from "./sign-jwt.ts";
import { type RunningService, startService } from "./start-lock-service.ts";

/** Shorter than the service's 15 s polling interval. */
const AT_ONCE = { timeout: 10_000, interval: 20 };

let service: RunningService;
beforeAll(async () => {
  service = await startService({ jwt: [ISSUER], history: {} });
});
afterAll(() => service[Symbol.asyncDispose]());

const clientOf = (
  user: string,
  rights?: TokenPermissions,
  fetch: typeof globalThis.fetch = globalThis.fetch,
) => service.client({ getToken: () => signToken(user, rights), fetch }).client;

function watch(client: Client, names: readonly string[]) {
  let latest: readonly WatchedLock[] = [];
  const stop = watchLocks(client, names, (locks) => {
    latest = locks;
  });
  onTestFinished(stop);
  return {
    stop,
    shows: (expected: object[]) => vi.waitFor(() => expect(latest).toMatchObject(expected), AT_ONCE),
  };
}

/** A `fetch` that tracks open streams. */
function countingStreams() {
  const streams: { path: string; signal: AbortSignal }[] = [];
  const counting: typeof fetch = (url, init) => {
    const path = new URL(String(url)).pathname;
    if (/\/(watch|wake-ups)$/.test(path) && init?.signal) streams.push({ path, signal: init.signal });
    return fetch(url, init);
  };
  return { counting, open: () => streams.filter(({ signal }) => !signal.aborted).map(({ path }) => path) };
}

it("watchLocks reports the holder and waiters as a lock changes hands, without joining the queue", async () => {
  const [name, other] = [service.name(), service.name()];
  const { shows } = watch(clientOf("bob"), [name, other]);
  await shows([
    { name, status: "free" },
    { name: other, status: "free" },
  ]);
  const metadata = { text: "line\u2028break\n" };
  const first = await clientOf("ann").acquire(name, { metadata });
  const holder = { user: "ann", isYou: false, metadata, fence: first.fence };
  await shows([{ status: "held", holder, waiting: 0 }, { status: "free" }]);
  const turn = clientOf("bob").acquire(name, { waitMs: 30_000 });
  await shows([{ holder, waiters: [{ user: "bob", isYou: true }], waiting: 1 }, {}]);
  await first.release();
  await shows([{ holder: { user: "bob", isYou: true }, waiting: 0 }, {}]);
  await (await turn).release();
  await shows([{ status: "free", holder: undefined }, {}]);
});

it("watchLocks marks a holder that stole the lock with tookOver", async () => {
  const name = service.name();
  const ann = clientOf("ann");
  await ann.acquire(name);
  const { shows } = watch(ann, [name]);
  await shows([{ holder: { user: "ann" } }]);
  await clientOf("bob", { scope: "locks:acquire locks:take-over" }).acquire(name, { steal: true });
  await shows([{ holder: { user: "bob", tookOver: true } }]);
});

it("watchLocks reports unauthorized for a name outside the token's prefixes, and shows the rest", async () => {
  await clientOf("ann").acquire("theirs:1");
  const { shows } = watch(clientOf("bob", { prefixes: ["mine:"] }), ["theirs:1", "mine:1"]);
  await shows([{ status: "unknown", holders: [], error: { code: "unauthorized" } }, { status: "free" }]);
});

it("a client's watches and waits share one stream, which closes when the last one ends", async () => {
  const [first, second, awaited] = [service.name(), service.name(), service.name()];
  const { counting, open } = countingStreams();
  const bob = clientOf("bob", {}, counting);
  const held = await clientOf("ann").acquire(awaited, { ttlMs: 60_000 });
  const turn = bob.acquire(awaited, { waitMs: 60_000 });
  await vi.waitFor(() => expect(open()).toEqual(["/v1/wake-ups"]), AT_ONCE);
  const watches = [watch(bob, [first]), watch(bob, [second])];
  for (const { shows } of watches) await shows([{ status: "free" }]);
  expect(open()).toEqual(["/v1/watch"]);
  expect(await service.gateway.command("PUBSUB", "CHANNELS", "*:wake:*")).toHaveLength(1);
  await held.release();
  await turn;
  for (const { stop } of watches) stop();
  await vi.waitFor(() => expect(open()).toEqual([]), AT_ONCE);
});

it("a waiter still uses the wake-up stream if watchLocks fails for lack of the locks:read scope", async () => {
  const name = service.name();
  const { counting, open } = countingStreams();
  const bob = clientOf("bob", { scope: "locks:acquire" }, counting);
  const held = await clientOf("ann").acquire(name);
  const turn = bob.acquire(name, { waitMs: 30_000 });
  const error = { code: "unauthorized", message: expect.stringContaining("locks:read") };
  await watch(bob, [name]).shows([{ status: "unknown", error }]);
  await vi.waitFor(() => expect(open().at(-1)).toBe("/v1/wake-ups"), AT_ONCE);
  await held.release();
  await turn;
});

it("watchLocks polls if it can't open a stream, and reports unknown while offline", async () => {
  const name = service.name();
  let isOffline = false;
  const withoutStreams: typeof fetch = (url, init) =>
    isOffline || String(url).endsWith("/watch") ? Promise.reject(new TypeError("failed")) : fetch(url, init);
  const lease = await clientOf("ann").acquire(name, { ttlMs: 60_000 });
  const { shows } = watch(clientOf("bob", {}, withoutStreams), [name]);
  await shows([{ holder: { user: "ann" } }]);
  isOffline = true;
  await shows([{ status: "unknown", holder: undefined, error: { code: "unavailable" } }]);
  await lease.release();
  isOffline = false;
  await shows([{ status: "free" }]);
});

it("watchLocks polls if a proxy buffers the stream", async () => {
  const holdingBack: typeof fetch = (url, init) =>
    String(url).endsWith("/watch") ? Promise.resolve(new Response(new ReadableStream())) : fetch(url, init);
  await watch(clientOf("bob", {}, holdingBack), [service.name()]).shows([{ status: "free" }]);
});

it("watchLocks handles more names than fit in one request", async () => {
  const names = Array.from({ length: 1500 }, (_, i) => `a-long-list:${i}`);
  await clientOf("ann").acquire("a-long-list:1499");
  await watch(clientOf("bob"), names).shows(names.map((_, i) => ({ status: i === 1499 ? "held" : "free" })));
});

it("watchLocks throws synchronously for invalid lock names", () => {
  for (const names of [[""], ["\ud800"], "document:1"])
    expect(() => watchLocks(clientOf("bob"), names as string[], () => {})).toThrow(/name/);
});
