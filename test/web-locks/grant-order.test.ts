import { expect, it, vi } from "vitest";
import { type FaultyFetch, faultyFetch } from "../../packages/dev/testing/index.ts";
import { type RetryPolicy, restStore } from "../../packages/sdk/core/index.ts";
import { createLockManager, type Lock as FencedLock } from "../../packages/sdk/web-locks/index.ts";
import { WAIT_OPTIONS } from "../core/waiting/waiter-and-queue-helpers.ts";
import { type Gate, gate } from "../support/event-order.ts";
import { type Fixture, onEveryEngine, TOKEN } from "../support/fixture.ts";
import { hold, isFree, queryModes, requestLock } from "./request-helpers.ts";

// A manager's calls must take effect in order, even though concurrent requests can be reordered. These tests delay one
// request long enough for the next to overtake it.

const LATE_MS = 150;

onEveryEngine("LockManager with delayed or lost messages", (f) => {
  it("a request aborted in flight leaves no queue entry or held lock", async () => {
    for (const action of ["delay-request", "delay-reply"] as const) {
      const { manager, network } = await warm(f);
      const name = f.name();
      const held = await hold(manager, name);
      const stop = new AbortController();
      network.fail({ action, delayMs: LATE_MS });
      const waiting = requestLock(manager, name, { signal: stop.signal });
      await vi.waitFor(() => expect(network.requests.at(-1)?.faults).toEqual([action]), { interval: 1 });
      stop.abort("changed my mind");
      await expect(waiting.done).rejects.toBe("changed my mind");
      expect(await queryModes(manager, name)).toEqual({ held: ["exclusive"], pending: [] });
      held.release();
      await held.done;
      expect(await isFree(manager, name)).toBe(true);
      expect(waiting.called()).toBe(false);
    }
  });

  it("a lock granted to an already aborted request is released without running the callback", async () => {
    const { manager, network } = await warm(f);
    const name = f.name();
    const stop = new AbortController();
    network.fail({ action: "delay-reply", delayMs: LATE_MS });
    const granted = requestLock(manager, name, { signal: stop.signal });
    await vi.waitFor(() => expect(network.requests).toHaveLength(1), { interval: 1 });
    stop.abort();
    await expect(granted.done).rejects.toThrow();
    expect(await isFree(manager, name)).toBe(true);
    expect(granted.called()).toBe(false);
  });

  it("a request aborted before it's sent never reaches the store", async () => {
    const { manager, network } = await warm(f);
    const stop = new AbortController();
    const first = requestLock(manager, f.name());
    const second = requestLock(manager, f.name(), { signal: stop.signal });
    stop.abort();
    (await first.granted).release();
    await first.done;
    await expect(second.done).rejects.toThrow();
    expect(network.requests).toHaveLength(2);
  });

  it("a waiter keeps waiting if the lock reserved for it is stolen before it's notified", async () => {
    const stream = heldStream();
    const { manager } = await warm(f, {}, stream.fetch);
    const name = f.name();
    const held = await hold(manager, name);
    const lost: boolean[] = [];
    const next = manager.request(name, (lock) => lost.push((lock as FencedLock).signal.aborted));
    next.catch(() => {});
    await manager.query();
    const told = stream.keepBack();
    held.release();
    await held.until;
    const stealer = await hold(manager, name, { steal: true });
    told.open();
    await vi.waitFor(
      async () => expect((await queryModes(manager, name)).pending).toHaveLength(1),
      WAIT_OPTIONS,
    );
    expect(lost).toEqual([]);
    stealer.release("kept");
    expect(await stealer.done).toBe("kept");
    await next;
    expect(lost).toEqual([false]);
  });

  it("request() and query() reject with unavailable while the store is unreachable, and later requests work", async () => {
    const { manager, network } = await warm(f, { retries: 0 });
    network.fail({ action: "drop-request", times: Number.POSITIVE_INFINITY });
    const outcomes = await Promise.allSettled([
      manager.request(f.name(), () => {}),
      manager.request(f.name(), { ifAvailable: true }, () => {}),
      manager.request(f.name(), { steal: true }, () => {}),
      manager.query(),
    ]);
    for (const outcome of outcomes) expect(outcome).toMatchObject({ reason: { code: "unavailable" } });
    network.clear();
    expect(await manager.request(f.name(), () => "again")).toBe("again");
  });

  it("request() resolves with the callback's result even if the release request is dropped", async () => {
    const { manager, network } = await warm(f, { retries: 0 });
    const name = f.name();
    const held = await hold(manager, name);
    network.fail({ action: "drop-request" });
    held.release("the result");
    expect(await held.done).toBe("the result");
    // The release continues in the background.
    expect(await manager.request(name, () => "free")).toBe("free");
  });
});

/**
 * Creates a manager whose client has loaded the scripts and opened its stream, so each subsequent call sends one
 * request.
 */
async function warm(
  f: Fixture,
  retry: RetryPolicy = {},
  fetch?: typeof globalThis.fetch,
): Promise<{ manager: LockManager; network: FaultyFetch }> {
  const network = faultyFetch(fetch);
  const store = restStore({ url: f.gateway.url, token: TOKEN, fetch: network.fetch, retry });
  const manager = createLockManager(f.client({ store, namespace: f.name() }).locks);
  const name = f.name();
  const held = await hold(manager, name);
  const waiting = requestLock(manager, name);
  await manager.query();
  held.release();
  (await waiting.granted).release();
  await waiting.done;
  network.clear();
  return { manager, network };
}

/** A stream that can be paused and resumed. */
function heldStream(): { fetch: typeof fetch; keepBack(): Gate } {
  let back: Gate | undefined;
  return {
    keepBack() {
      back = gate();
      return back;
    },
    async fetch(input, init) {
      const response = await fetch(input, init);
      if (!new URL(String(input)).pathname.startsWith("/subscribe/") || !response.body) return response;
      const held = new TransformStream<Uint8Array<ArrayBuffer>, Uint8Array<ArrayBuffer>>({
        async transform(chunk, controller) {
          await back?.opened;
          controller.enqueue(chunk);
        },
      });
      const { status, headers } = response;
      return new Response(response.body.pipeThrough(held), { status, headers });
    },
  };
}
