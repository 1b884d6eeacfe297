import { expect, it, vi } from "vitest";
import { lockedResponse, type RequestOptions } from "../../../packages/sdk/core/index.ts";
import { onEveryEngine } from "../../support/fixture.ts";
import { sleep } from "../../support/virtual-time/sleep.ts";

// Next.js neither reads nor cancels the response to a client that has already disconnected.

const MB = 1_048_576;

onEveryEngine("a lockedResponse body that nobody reads", (f) => {
  async function start(chunks: number, chunkBytes: number, options: RequestOptions = {}) {
    const [{ locks }, name, chunk] = [f.client(), f.name(), new Uint8Array(chunkBytes)];
    const source = { pulls: 0, cancel: vi.fn() };
    const body = new ReadableStream({
      pull: (output) => (source.pulls++ < chunks ? output.enqueue(chunk) : output.close()),
      cancel: source.cancel,
    });
    const response = await lockedResponse(locks, name, options, () => new Response(body));
    return { response, source, isHeld: async () => (await locks.inspect(name)).held };
  }

  it.each([
    [1, 1_200_000],
    [1, 40 * MB],
    [30, MB],
    [50_000, 30],
  ])("releases the lock, and a late reader still gets %i chunks of %i bytes", async (chunks, chunkBytes) => {
    const { response, isHeld } = await start(chunks, chunkBytes);
    await sleep(15_000);
    expect(await isHeld()).toBe(false);
    await sleep(600_000);
    expect((await response.arrayBuffer()).byteLength).toBe(chunks * chunkBytes);
  });

  it("releases the lock immediately if the body is under 1 MB, even with tiny chunks", async () => {
    const { isHeld } = await start(30_000, 30);
    await sleep(1000);
    expect(await isHeld()).toBe(false);
  });

  it("stops buffering at the size limit and holds the lock until a late reader finishes", async () => {
    const { response, source, isHeld } = await start(40, MB);
    await sleep(60_000);
    expect([await isHeld(), source.pulls]).toEqual([true, 34]);
    expect((await response.arrayBuffer()).byteLength).toBe(40 * MB);
    expect(await isHeld()).toBe(false);
  });

  it.each([0, 30_000])(
    "is drained and discarded if it exceeds the buffer limit and the signal aborts after %i ms",
    async (ms) => {
      const client = new AbortController();
      const { response, source, isHeld } = await start(100, MB, { signal: client.signal });
      await sleep(ms);
      client.abort();
      await sleep(15_000);
      expect([await isHeld(), source.pulls]).toEqual([false, 101]);
      expect(source.cancel).not.toHaveBeenCalled();
      await expect(response.text()).rejects.toBe(client.signal.reason);
    },
  );

  it("stays readable after the signal aborts if it fits within the buffer limit", async () => {
    const timeout = new AbortController();
    const { response } = await start(3, MB, { signal: timeout.signal });
    timeout.abort();
    await sleep(60_000);
    expect((await response.arrayBuffer()).byteLength).toBe(3 * MB);
  });

  it("isn't buffered in full once a slow reader has started reading", async () => {
    const { response, source, isHeld } = await start(20, MB);
    await response.body?.getReader().read();
    await sleep(60_000);
    expect([await isHeld(), source.pulls]).toEqual([true, 3]);
  });
});
