import { expect, it, onTestFinished, vi } from "vitest";
import {
  LockLostError,
  LockTimeoutError,
  lockedResponse,
  type RequestOptions,
} from "../../../packages/sdk/core/index.ts";
import { type ClientOptions, disconnect, onEveryEngine } from "../../support/fixture.ts";
import { sleep } from "../../support/virtual-time/sleep.ts";

const bytes = (text: string) => new TextEncoder().encode(text);
const readerOf = ({ body }: Response) => (body as ReadableStream<Uint8Array>).getReader();
const CHUNK_BYTES = 65_536;

/** A response whose chunks are always ready. */
function eager(chunks: number) {
  const source = { pulls: 0, cancel: vi.fn() };
  const body = new ReadableStream({
    pull: (output) =>
      source.pulls++ < chunks ? output.enqueue(new Uint8Array(CHUNK_BYTES)) : output.close(),
    cancel: source.cancel,
  });
  return { source, respond: () => new Response(body) };
}

onEveryEngine("lockedResponse", (f) => {
  const isHeld = async (name: string) => (await f.client().locks.inspect(name)).held;
  /** Delays requests so an assertion runs before any release that wasn't awaited. */
  const slowFetch: typeof fetch = (...request) => sleep(200).then(() => fetch(...request));

  /** Starts a response whose body the test writes. */
  async function start(options: RequestOptions = {}, init: ResponseInit = {}, own: ClientOptions = {}) {
    const [client, name, cancel] = [f.client({ fetch: slowFetch, ...own }), f.name(), vi.fn()];
    const { promise, resolve } = Promise.withResolvers<ReadableStreamDefaultController>();
    const body = new ReadableStream({ start: resolve, cancel });
    const response = await lockedResponse(client.locks, name, options, () => new Response(body, init));
    return { ...client, name, response, cancel, source: await promise };
  }

  it("forwards the status, headers, and chunks immediately, and releases the lock before the body ends", async () => {
    const headers = new Headers({ "set-cookie": "a=1" });
    headers.append("set-cookie", "b=2");
    const { response, source, name } = await start({}, { status: 201, statusText: "Made", headers });
    expect([response.status, response.statusText, [...response.headers]]).toEqual([
      201,
      "Made",
      [...headers],
    ]);
    const reader = readerOf(response);
    source.enqueue(bytes("one"));
    expect((await reader.read()).value).toEqual(bytes("one"));
    await sleep(100_000);
    await expect(lockedResponse(f.client().locks, name, { waitMs: 0 }, vi.fn())).rejects.toThrow(
      LockTimeoutError,
    );
    source.close();
    expect([(await reader.read()).done, await isHeld(name)]).toEqual([true, false]);
  });

  it("releases the lock before the body ends even if the client's default is release: 'background'", async () => {
    const { response, source, name } = await start({}, {}, { defaults: { release: "background" } });
    source.close();
    await response.text();
    expect(await isHeld(name)).toBe(false);
  });

  it("releases the lock before sending the last byte of a body with a Content-Length", async () => {
    const { response, source, name } = await start({}, { headers: { "content-length": "3" } });
    source.enqueue(bytes("one"));
    source.close();
    expect([(await readerOf(response).read()).value, await isHeld(name)]).toEqual([bytes("one"), false]);
  });

  it("forwards the whole body even if it's longer than its Content-Length", async () => {
    const { response, source } = await start({}, { headers: { "content-length": "3" } });
    for (const text of ["one", "two"]) source.enqueue(bytes(text));
    source.close();
    expect(await response.text()).toBe("onetwo");
  });

  it("releases the lock before returning a bodyless response or rethrowing the handler's error", async () => {
    const [{ locks }, name] = [f.client({ fetch: slowFetch }), f.name()];
    const [empty, error] = [new Response(null, { status: 204 }), new Error("busy")];
    expect(await lockedResponse(locks, name, () => empty)).toBe(empty);
    expect(await isHeld(name)).toBe(false);
    await expect(lockedResponse(locks, name, () => Promise.reject(error))).rejects.toBe(error);
    expect(await isHeld(name)).toBe(false);
  });

  it("holds the lock until the source ends if the reader cancels, then releases it within waitUntil", async () => {
    const kept: Promise<unknown>[] = [];
    const { response, source, name, cancel } = await start({}, {}, { waitUntil: (work) => kept.push(work) });
    const isHeldAtExit = Promise.all(kept).then(() => isHeld(name));
    await response.body?.cancel();
    source.enqueue(new Uint8Array(2_000_000));
    await sleep(100_000);
    expect(await isHeld(name)).toBe(true);
    source.close();
    expect(await isHeldAtExit).toBe(false);
    expect(cancel).not.toHaveBeenCalled();
  });

  it("releases the lock if the body errors, and gives a late reader the earlier chunks, then the error", async () => {
    const { response, source, name } = await start();
    source.enqueue(bytes("one"));
    await sleep(1);
    source.error(new Error("reset"));
    await sleep(1000);
    expect(await isHeld(name)).toBe(false);
    const reader = readerOf(response);
    expect((await reader.read()).value).toEqual(bytes("one"));
    await expect(reader.read()).rejects.toThrow("reset");
  });

  it("logs a source stream error if the reader has already canceled", async () => {
    const [log, error] = [vi.spyOn(console, "error").mockImplementation(() => {}), new Error("not saved")];
    onTestFinished(() => log.mockRestore());
    const { response, source } = await start();
    await response.body?.cancel();
    source.error(error);
    await sleep(1000);
    expect(log).toHaveBeenCalledExactlyOnceWith(expect.any(String), error);
  });

  it.each([
    { chunks: 15, staysHeld: false },
    { chunks: 100, staysHeld: true },
  ])(
    "buffers at most about 1 MB ahead of the reader if the body has $chunks chunks of 64 KB",
    async ({ chunks, staysHeld }) => {
      const [name, { source, respond }] = [f.name(), eager(chunks)];
      const response = await lockedResponse(f.client().locks, name, respond);
      await sleep(1000);
      expect(await isHeld(name)).toBe(staysHeld);
      expect(source.pulls).toBeLessThanOrEqual(17);
      expect((await response.arrayBuffer()).byteLength).toBe(chunks * CHUNK_BYTES);
    },
  );

  it("doesn't starve timers while draining a canceled body whose chunks are always ready", async () => {
    const [name, { source, respond }] = [f.name(), eager(1000)];
    const response = await lockedResponse(f.client().locks, name, respond);
    await sleep(1000);
    await Promise.all([sleep(0), response.body?.cancel()]);
    expect(source.pulls).toBeLessThan(1000);
    await sleep(1000);
    expect(await isHeld(name)).toBe(false);
  });

  it("cancels the source and settles waitUntil at the maximum hold time if the reader has stalled", async () => {
    const [kept, { source, respond }] = [[] as Promise<unknown>[], eager(100)];
    const { locks } = f.client({ waitUntil: (work) => kept.push(work) });
    const response = await lockedResponse(locks, f.name(), respond);
    const stalled = readerOf(response);
    await Promise.all(kept);
    expect(source.cancel).toHaveBeenCalledOnce();
    stalled.releaseLock();
    await expect(response.text()).rejects.toThrow(LockLostError);
  });

  it.each<[RequestOptions, number]>([
    [{}, 5],
    [{ ttlMs: 600_000 }, 10],
    [{ renew: { maxHoldMs: 1_200_000 } }, 20],
  ])("with options %j, errors an endless body with max-hold after %i minutes", async (options, minutes) => {
    const [{ response, name }, began] = [await start(options), Date.now()];
    await expect(response.text()).rejects.toMatchObject({ reason: "max-hold" });
    expect(Math.round((Date.now() - began) / 60_000)).toBe(minutes);
    // A lost lease is released in the background.
    await sleep(1000);
    expect(await isHeld(name)).toBe(false);
  });

  it.each([{ ttlMs: 600_000 }, { renew: { maxHoldMs: 600_000 } }])(
    "takes the maximum hold time from the client defaults %j",
    async (defaults) => {
      const [{ locks }, began] = [f.client({ defaults }), Date.now()];
      const response = await lockedResponse(locks, f.name(), () => new Response(new ReadableStream()));
      await expect(response.text()).rejects.toMatchObject({ reason: "max-hold" });
      expect(Math.round((Date.now() - began) / 60_000)).toBe(10);
    },
  );

  it("cancels the source stream and errors the body when the lease is lost", async () => {
    const { response, name, cancel } = await start();
    await f.client().locks.forceRelease(name);
    await expect(response.text()).rejects.toThrow(LockLostError);
    expect(cancel).toHaveBeenCalledWith(expect.any(LockLostError));
  });

  it("rejects with LockLostError if the lease was lost before the handler returned", async () => {
    const { source, respond } = eager(100);
    const call = lockedResponse(f.client().locks, f.name(), { renew: false }, () =>
      sleep(31_000).then(respond),
    );
    await expect(call).rejects.toThrow(LockLostError);
    expect(source.cancel).toHaveBeenCalledOnce();
  });

  it("delivers the complete body even if releasing the lock fails", async () => {
    const { response, source, network } = await start();
    disconnect(network);
    source.enqueue(bytes("whole"));
    source.close();
    expect(await response.text()).toBe("whole");
  });

  it("keeps the lock for an unfinished body after locks.close() is called", async () => {
    const { response, source, name, locks } = await start();
    const closed = locks.close();
    await sleep(1000);
    expect(await isHeld(name)).toBe(true);
    source.close();
    await Promise.all([response.text(), closed]);
  });

  it("holds a semaphore's permits until the body has been read", async () => {
    const [{ locks }, name] = [f.client(), f.name()];
    const response = await lockedResponse(
      locks.semaphore(name, { permits: 5 }),
      { weight: 2 },
      eager(20).respond,
    );
    expect((await locks.inspect(name)).used).toBe(2);
    await response.arrayBuffer();
    expect(await isHeld(name)).toBe(false);
  });

  it("rejects invalid arguments before sending any request", async () => {
    const [send, fn] = [vi.fn(), vi.fn()];
    const { locks } = f.client({ fetch: send });
    for (const [args, message] of [
      [["chat", {}, fn], /first argument/],
      [[locks, "chat", fn, {}], /last argument/],
      [[locks, undefined, {}, fn], /name/],
      [[locks, fn], /name/],
      [[locks, 42, fn], /name, not .*(42|number)/],
      [[locks, undefined, fn], /name, not undefined/],
      [[locks, null, fn], /name, not null/],
      [[locks, "chat", null, fn], /object/],
      [[locks, "chat", "0", fn], /object/],
      [[locks, "chat", { wait: 0 }, fn], /unknown option/],
      [[locks, "chat", { ttlMs: "long" }, fn], /ttlMs must/],
    ] as const)
      await expect(Reflect.apply(lockedResponse, undefined, args)).rejects.toThrow(message);
    expect(send).not.toHaveBeenCalled();
  });

  it("rejects and releases the lock if the handler returns a non-Response or an already read Response", async () => {
    const [name, used] = [f.name(), new Response("text")];
    await used.text();
    for (const result of [undefined, new ReadableStream(), used]) {
      const call = lockedResponse(f.client().locks, name, () => result as Response);
      await expect(call).rejects.toMatchObject({ code: "invalid-argument" });
      expect(await isHeld(name)).toBe(false);
    }
  });
});
