import { afterAll, beforeAll, expect, it, onTestFinished, vi } from "vitest";
import { UseLockStore } from "../../packages/sdk/client/react/use-lock-external-store.ts";
import { ISSUER, signToken } from "./sign-jwt.ts";
import { type RunningService, startService } from "./start-lock-service.ts";

// Tests the state behind `useLock` with slow or duplicate requests. test/client/browser covers the hook itself.

const AT_ONCE = { timeout: 10_000, interval: 20 };
/** These leases aren't renewed, so only the watch can detect their loss. */
const options = { ttlMs: 60_000 };

let service: RunningService;
beforeAll(async () => {
  service = await startService({ jwt: [ISSUER], history: {} });
});
afterAll(() => service[Symbol.asyncDispose]());

function clientOf(user: string, fetch: typeof globalThis.fetch = globalThis.fetch) {
  const scope = "locks:acquire locks:read locks:take-over";
  return service.client({ getToken: () => signToken(user, { scope }), fetch, timeoutMs: 20_000 }).client;
}

/** Mounts Bob's component. `onTakeOver` intercepts each takeover request. */
function mount(name: string, onTakeOver = (send: () => Promise<Response>) => send()) {
  const locks = clientOf("bob", (url, init) => {
    const send = () => fetch(url, init);
    return String(init?.body).includes('"steal":true') ? onTakeOver(send) : send();
  });
  const store = new UseLockStore({ locks, name, options, idleMs: undefined, onIdle() {} });
  onTestFinished(store.subscribe(() => {}));
  const shows = (state: object) =>
    vi.waitFor(() => expect(store.getSnapshot()).toMatchObject(state), AT_ONCE);
  return { store, shows };
}

it("the useLock status becomes lost when an operator force-releases the lock", async () => {
  const name = service.name();
  const { shows } = mount(name);
  await shows({ status: "held" });
  // Once the component sees the waiter, its watch has also reported its own lease.
  const leave = new AbortController();
  const waiting = clientOf("ann").acquire(name, { waitMs: 30_000, signal: leave.signal });
  await shows({ waiters: [{ user: "ann" }] });
  leave.abort();
  await waiting.catch(() => {});
  await shows({ waiters: [] });
  await service.client().client.forceRelease(name);
  await shows({ status: "lost", reason: "taken" });
});

it("the status becomes lost if another user takes the lock before takeOver() gets its response", async () => {
  const name = service.name();
  await clientOf("ann").acquire(name, options);
  const { store, shows } = mount(name, async (send) => {
    const response = await send();
    await clientOf("carol").acquire(name, { ...options, steal: true });
    await shows({ holder: { user: "carol" } });
    return response;
  });
  await shows({ status: "waiting", holder: { user: "ann" } });
  await store.takeOver();
  await shows({ status: "lost", takenBy: { user: "carol" } });
});

it("release() cancels a pending takeOver(), so the current holder keeps the lock", async () => {
  const name = service.name();
  const anns = await clientOf("ann").acquire(name, options);
  let isOffline = true;
  const network = vi.fn((send: () => Promise<Response>) =>
    isOffline ? Promise.reject(new TypeError("failed")) : send(),
  );
  const { store, shows } = mount(name, network);
  await shows({ status: "waiting", position: 1 });
  const takingOver = store.takeOver();
  await vi.waitFor(() => expect(network).toHaveBeenCalled(), AT_ONCE);
  const released = store.release();
  isOffline = false;
  await Promise.all([released, takingOver]);
  expect((await service.directLocks.inspect(name)).holders).toMatchObject([{ fence: anns.fence }]);
});

it("two concurrent takeOver() calls send one takeover request", async () => {
  const name = service.name();
  await clientOf("ann").acquire(name, options);
  const network = vi.fn((send: () => Promise<Response>) => send());
  const { store, shows } = mount(name, network);
  await shows({ status: "waiting", position: 1 });
  await Promise.all([store.takeOver(), store.takeOver()]);
  expect(network).toHaveBeenCalledOnce();
  await shows({ status: "held" });
});
