import { afterAll, beforeAll, expect, it, onTestFinished, vi } from "vitest";
import { type WatchedLock, watchLocks } from "../../packages/sdk/client/index.ts";
import { UseLockStore } from "../../packages/sdk/client/react/use-lock-external-store.ts";
import type { AcquireOptions } from "../../packages/sdk/core/index.ts";
import { ISSUER, signToken } from "./sign-jwt.ts";
import { type RunningService, startService } from "./start-lock-service.ts";

// Tests what a page shows during and after a service outage.

const SOON = { timeout: 15_000, interval: 20 };
const OUTAGES: [string, () => Promise<Response>][] = [
  ["no network", () => Promise.reject(new TypeError("failed"))],
  ["a proxy's 404", async () => new Response("no backend", { status: 404 })],
  ["a proxy's redirect", async () => Response.redirect("http://127.0.0.1/maintenance", 302)],
];

let service: RunningService;
beforeAll(async () => {
  service = await startService({ jwt: [ISSUER], history: {} });
});
afterAll(() => service[Symbol.asyncDispose]());

function openPage(user: string) {
  let outage: (() => Promise<Response>) | undefined;
  let connections = new AbortController();
  const { client } = service.client({
    getToken: () => signToken(user),
    fetch: (url, init) =>
      outage?.() ??
      fetch(url, { ...init, signal: AbortSignal.any([connections.signal, init?.signal ?? []].flat()) }),
  });
  return {
    client,
    /** Starts an outage and drops open connections. Omit `answer` to end the outage. */
    answerWith(answer?: () => Promise<Response>) {
      outage = answer;
      if (answer) connections.abort();
      connections = new AbortController();
    },
    mount(name: string, options: AcquireOptions) {
      const store = new UseLockStore({ locks: client, name, options, idleMs: undefined, onIdle() {} });
      onTestFinished(store.subscribe(() => {}));
      return store.getSnapshot;
    },
  };
}

const shows = (read: () => unknown, expected: object) =>
  vi.waitFor(() => expect(read()).toMatchObject(expected), SOON);

it.each(OUTAGES)(
  "a holder keeps its lock and shows an error during a brief outage (%s)",
  async (_, outage) => {
    const page = openPage("ann");
    const lock = page.mount(service.name(), { ttlMs: 4500, renew: true });
    await shows(lock, { status: "held" });
    expect(lock()).not.toHaveProperty("error");
    page.answerWith(outage);
    await shows(lock, { status: "held", error: { code: "unavailable" } });
    page.answerWith();
    await vi.waitFor(() => expect(lock()).not.toHaveProperty("error"), SOON);
    expect(lock().status).toBe("held");
  },
);

it.each(OUTAGES.slice(1))("watchers and waiters recover after an outage (%s)", async (_, outage) => {
  const name = service.name();
  const lease = await openPage("ann").client.acquire(name, { ttlMs: 60_000 });
  const [waiter, watcher] = [openPage("bob"), openPage("cyd")];
  const lock = waiter.mount(name, {});
  let watched: readonly WatchedLock[] = [];
  onTestFinished(watchLocks(watcher.client, [name], (locks) => (watched = locks)));
  await shows(lock, { position: 1 });
  await shows(() => watched, [{ holder: { user: "ann" } }]);
  for (const page of [waiter, watcher]) page.answerWith(outage);
  await shows(() => watched, [{ status: "unknown", error: { code: "unavailable" } }]);
  await shows(lock, { status: "offline" });
  for (const page of [waiter, watcher]) page.answerWith();
  await shows(lock, { status: "waiting", position: 1 });
  await lease.release();
  await shows(lock, { status: "held" });
  await shows(() => watched, [{ holder: { user: "bob" } }]);
});

it("a 404 on the first request is reported as a wrong URL, and watchLocks recovers afterward", async () => {
  const page = openPage("ann");
  page.answerWith(async () => new Response("not found", { status: 404 }));
  await expect(page.client.inspect(service.name())).rejects.toThrow("check that the URL");
  let watched: readonly WatchedLock[] = [];
  onTestFinished(watchLocks(page.client, [service.name()], (locks) => (watched = locks)));
  await shows(() => watched, [{ status: "unknown", error: { code: "refused" } }]);
  page.answerWith();
  await shows(() => watched, [{ status: "free" }]);
});
