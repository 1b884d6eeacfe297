import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { LockLostError, lockedResponse } from "../../../packages/sdk/core/index.ts";
import { gate } from "../../support/event-order.ts";
import { onEveryEngine } from "../../support/fixture.ts";
import { sleep } from "../../support/virtual-time/sleep.ts";

onEveryEngine("lockedResponse with cancelOnDisconnect", (f) => {
  beforeEach(() => void vi.spyOn(console, "error").mockImplementation(() => {}));
  afterEach(() => {
    const logged = vi.mocked(console.error).mock.calls.flat();
    vi.restoreAllMocks();
    expect(logged).toEqual([]);
  });

  /** An endless stream guarded by a semaphore. */
  function createFeed(cleanUp: () => Promise<void> = async () => {}) {
    const [{ locks }, name, client, cancel] = [f.client(), f.name(), new AbortController(), vi.fn(cleanUp)];
    const options = { signal: client.signal, cancelOnDisconnect: true };
    const permits = locks.semaphore(name, { permits: 1 });
    const respond = () => new Response(new ReadableStream({ cancel }));
    return {
      client,
      cancel,
      permits,
      respond,
      open: (fn = respond) => lockedResponse(permits, options, fn),
      isHeld: async () => (await locks.inspect(name)).held,
      revoke: () => locks.forceRelease(name),
    };
  }

  it.each(["cancels the body", "aborts the signal", "does both"])(
    "cancels the source stream and then releases the lock when the server %s",
    async (how) => {
      const cleanup = gate();
      const { open, client, cancel, isHeld } = createFeed(() => cleanup.opened);
      const response = await open();
      if (how !== "cancels the body") client.abort();
      if (how !== "aborts the signal") void response.body?.cancel();
      await sleep(1000);
      expect([cancel.mock.calls.length, await isHeld()]).toEqual([1, true]);
      cleanup.open();
      await sleep(1000);
      expect(await isHeld()).toBe(false);
    },
  );

  it.each<[string, () => Promise<void>]>([
    ["resolves", async () => {}],
    ["rejects", () => Promise.reject(new Error("already closed"))],
    ["never settles", () => new Promise(() => {})],
  ])(
    "releases the lock before body.cancel() resolves if the source stream's cancel() %s",
    async (_, cleanUp) => {
      const { open, cancel, isHeld } = createFeed(cleanUp);
      const began = Date.now();
      await (await open()).body?.cancel("gone");
      expect(await isHeld()).toBe(false);
      expect(Date.now() - began).toBeLessThan(6000);
      expect(cancel).toHaveBeenCalledExactlyOnceWith("gone");
    },
  );

  it("errors the body after an abort, so that a reader can't mistake it for complete", async () => {
    const { open, client } = createFeed();
    const text = (await open()).text();
    client.abort();
    await expect(text).rejects.toBe(client.signal.reason);
  });

  it("doesn't log a source stream error that the disconnect caused", async () => {
    const { open, client, isHeld } = createFeed();
    const body = new ReadableStream({
      start: (source) => client.signal.addEventListener("abort", () => source.error(new Error("aborted"))),
    });
    const response = await open(() => new Response(body));
    client.abort();
    await response.body?.cancel();
    await sleep(1000);
    expect(await isHeld()).toBe(false);
  });

  it("doesn't call the handler or keep a permit if the client disconnects while waiting", async () => {
    const [{ open, client, permits, isHeld }, fn] = [createFeed(), vi.fn()];
    const holder = await permits.acquire();
    const waiting = open(fn);
    await sleep(1000);
    client.abort();
    await expect(waiting).rejects.toBe(client.signal.reason);
    await holder.release();
    await sleep(5000);
    expect([fn.mock.calls, await isHeld()]).toEqual([[], false]);
  });

  it("cancels the source stream if the client disconnected before the handler returned", async () => {
    const { open, client, cancel, respond, isHeld } = createFeed();
    await open(() => {
      client.abort();
      return respond();
    });
    await sleep(1000);
    expect([cancel.mock.calls, await isHeld()]).toEqual([[[client.signal.reason]], false]);
  });

  it("delivers a complete body normally, and errors the body with LockLostError if the lease is lost", async () => {
    const { open, revoke } = createFeed();
    expect(await (await open(() => new Response("all"))).text()).toBe("all");
    const response = await open();
    await revoke();
    await expect(response.text()).rejects.toThrow(LockLostError);
  });

  it.each([{}, { cancelOnDisconnect: false }])(
    "keeps the lock and the source stream after a disconnect if the options are %j",
    async (given) => {
      const { permits, client, respond, cancel, isHeld } = createFeed();
      const response = await lockedResponse(permits, { ...given, signal: client.signal }, respond);
      client.abort();
      await response.body?.cancel();
      await sleep(60_000);
      expect([cancel.mock.calls, await isHeld()]).toEqual([[], true]);
    },
  );

  it("rejects a non-boolean cancelOnDisconnect before sending a request", async () => {
    const send = vi.fn();
    const options = { cancelOnDisconnect: "yes" as never };
    await expect(lockedResponse(f.client({ fetch: send }).locks, "feed", options, vi.fn())).rejects.toThrow(
      "cancelOnDisconnect must be true or false",
    );
    expect(send).not.toHaveBeenCalled();
  });
});
