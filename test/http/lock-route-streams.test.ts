import { Hono } from "hono";
import { expect, it, vi } from "vitest";
import { type Lease, LockLostError } from "../../packages/sdk/core/index.ts";
import { lockRoute } from "../../packages/sdk/http/hono/index.ts";
import { onEveryEngine } from "../support/fixture.ts";
import { sleep } from "../support/virtual-time/sleep.ts";

const MB = 1_048_576;
const EVENTS = { "content-type": "text/event-stream" };

onEveryEngine("lockRoute with a streamed response", (f) => {
  /** Delays the release, so an assertion would see the lock held unless the release is awaited. */
  const slowFetch: typeof fetch = (...request) => sleep(200).then(() => fetch(...request));

  /** Sends a request whose response starts with a chunk of `bytes`. The test writes the rest. */
  async function start(headers: Record<string, string>, bytes: number) {
    const [name, cancel, client] = [f.name(), vi.fn(), new AbortController()];
    const [started, granted] = [
      Promise.withResolvers<ReadableStreamDefaultController>(),
      Promise.withResolvers<Lease>(),
    ];
    const body = new ReadableStream<Uint8Array>({ start: started.resolve, cancel });
    const app = new Hono().get(
      "/",
      lockRoute(name, { locks: f.client({ fetch: slowFetch }).locks }, (c) => {
        granted.resolve(c.var.lease);
        return new Response(body, { headers });
      }),
    );
    const source = await started.promise;
    source.enqueue(new Uint8Array(bytes));
    const response = await app.request("/", { signal: client.signal });
    const { locks } = f.client();
    async function loseLease(): Promise<void> {
      await locks.forceRelease(name);
      await sleep(30_000);
      expect((await granted.promise).signal.reason).toBeInstanceOf(LockLostError);
    }
    const isHeld = async () => (await locks.inspect(name)).held;
    return { response, source, cancel, client, loseLease, isHeld };
  }

  it.each([
    ["a file", {}, 200_000],
    ["an event stream", EVENTS, 10],
  ])(
    "releases the lock before sending the last byte of %s that has a Content-Length",
    async (_, type, bytes) => {
      const { response, source, isHeld } = await start(
        { ...type, "content-length": String(bytes + 1) },
        bytes,
      );
      const reader = response.body?.getReader();
      await reader?.read();
      source.enqueue(new Uint8Array(1));
      source.enqueue(new Uint8Array(0));
      source.close();
      expect([(await reader?.read())?.value?.length, await isHeld()]).toEqual([1, false]);
    },
  );

  it.each([
    ["a file", {}],
    ["an event stream", EVENTS],
  ])("ends %s with an error and cancels its source if the lease is lost", async (_, headers) => {
    const { response, cancel, loseLease } = await start(headers, 100_000);
    const failure = response.arrayBuffer().catch((error: unknown) => error);
    await loseLease();
    expect(await failure).toBeInstanceOf(LockLostError);
    expect(cancel).toHaveBeenCalledExactlyOnceWith(expect.any(LockLostError));
  });

  it.each(["before", "after"])(
    "cancels the source if the client disconnects %s the lease is lost",
    async (when) => {
      const { response, cancel, loseLease } = await start(EVENTS, 1);
      if (when === "after") await loseLease();
      await response.body?.cancel();
      if (when === "before") await loseLease();
      expect(cancel).toHaveBeenCalledExactlyOnceWith(expect.any(LockLostError));
    },
  );

  it("releases the lock if the client cancels an unread body whose source has already ended", async () => {
    const { response, source, isHeld } = await start(EVENTS, 2 * MB);
    source.close();
    await response.body?.cancel();
    await expect.poll(isHeld, { timeout: 1000 }).toBe(false);
  });

  it("releases the lock if nobody reads the body, and keeps the body readable for later", async () => {
    const { response, source, isHeld } = await start({}, 2 * MB);
    source.close();
    await sleep(15_000);
    expect(await isHeld()).toBe(false);
    expect((await response.arrayBuffer()).byteLength).toBe(2 * MB);
  });

  it("releases the lock after the request aborts if the unread body is too large to buffer", async () => {
    const [{ source, client, isHeld }, chunk] = [await start({}, MB), new Uint8Array(MB)];
    for (let i = 0; i < 100; i++) source.enqueue(chunk);
    source.close();
    client.abort();
    await sleep(15_000);
    expect(await isHeld()).toBe(false);
  });
});
