import { expect, it, onTestFinished } from "vitest";
import { lockedResponse, type RequestOptions } from "../../../packages/sdk/core/index.ts";
import { onEveryEngine } from "../../support/fixture.ts";
import { sleep } from "../../support/virtual-time/sleep.ts";

const MB = 1_048_576;
const CHUNK = new Uint8Array(65_536);

onEveryEngine("the buffer budget shared by concurrent lockedResponse bodies", (f) => {
  async function start(
    bytes: number,
    options: RequestOptions & { cancelOnDisconnect?: true } = {},
    then: "ends" | "goes quiet" = "ends",
  ) {
    const [{ locks }, name, source] = [f.client(), f.name(), { bytes: 0 }];
    function pull(output: ReadableStreamDefaultController): void {
      if (source.bytes >= bytes) return;
      output.enqueue(CHUNK);
      source.bytes += CHUNK.length;
      if (source.bytes >= bytes && then === "ends") output.close();
    }
    const body = new ReadableStream({ pull }, { highWaterMark: 0 });
    const response = await lockedResponse(locks, name, options, () => new Response(body));
    // Return this body's share to the budget, which the tests also share.
    onTestFinished(() => response.body?.cancel().catch(() => {}));
    return { response, source, isHeld: async () => (await locks.inspect(name)).held };
  }
  type Started = Awaited<ReturnType<typeof start>>;
  const startMany = (count: number, bytes: number, options?: RequestOptions) =>
    Promise.all(Array.from({ length: count }, () => start(bytes, options)));
  const bufferedMb = (all: readonly Started[]) => all.reduce((sum, { source }) => sum + source.bytes / MB, 0);
  const countHeld = async (all: readonly Started[]) =>
    (await Promise.all(all.map(({ isHeld }) => isHeld()))).filter(Boolean).length;

  it("limits 20 unread bodies to 42 MB in total, and late readers still get every byte", async () => {
    const all = await startMany(20, 5 * MB);
    await sleep(30_000);
    expect(bufferedMb(all)).toBeLessThan(42);
    for (const { response } of all) expect((await response.arrayBuffer()).byteLength).toBe(5 * MB);
    expect(await countHeld(all)).toBe(0);
  });

  it("still counts unread bodies that are fully buffered and have released their locks", async () => {
    const all: Started[] = [];
    for (let i = 0; i < 20; i++) {
      all.push(await start(10 * MB));
      await sleep(400);
    }
    await sleep(30_000);
    expect(await countHeld(all)).toBeLessThan(20);
    expect(bufferedMb(all)).toBeLessThan(42);
  });

  it("limits 100 bodies with stalled readers to 56 MB in total", async () => {
    const all = await startMany(100, 2 * MB);
    const readers = all.map(({ response }) => response.body?.getReader());
    await sleep(20_000);
    expect(bufferedMb(all)).toBeLessThan(56);
    await Promise.all(readers.map((reader) => reader?.cancel()));
  });

  it("doesn't delay releasing any lock once the clients have disconnected", async () => {
    const client = new AbortController();
    const all = await startMany(20, 10 * MB, { signal: client.signal });
    client.abort();
    await sleep(15_000);
    expect(await countHeld(all)).toBe(0);
  });

  it("lets small bodies release their locks while large bodies fill the budget", async () => {
    await startMany(4, 100 * MB);
    await sleep(15_000);
    const short = await startMany(5, 0.9 * MB);
    await sleep(1000);
    expect(await countHeld(short)).toBe(0);
  });

  it("lets all unread bodies release their locks if they fit in the budget together", async () => {
    const all = await startMany(19, 2 * MB);
    await sleep(15_000);
    expect(await countHeld(all)).toBe(0);
  });

  it("still counts buffered bytes while a body's source stream is idle", async () => {
    const startQuiet = () => start(15 * MB, { cancelOnDisconnect: true }, "goes quiet");
    const all = [await startQuiet(), await startQuiet()];
    const late: Started[] = [];
    for (let i = 0; i < 4; i++) {
      await sleep(50_000);
      late.push(await startQuiet());
    }
    await sleep(20_000);
    expect(bufferedMb([...all, ...late])).toBeLessThan(48);
  });

  it("lets a 4 MB body release its lock while a 100 MB body is unread", async () => {
    await start(100 * MB);
    await sleep(15_000);
    const { isHeld } = await start(4 * MB);
    await sleep(12_000);
    expect(await isHeld()).toBe(false);
  });

  it("lets a small unread body release its lock when stalled readers have exhausted the budget", async () => {
    const readers = (await startMany(60, 2 * MB)).map(({ response }) => response.body?.getReader());
    await sleep(2000);
    const { isHeld } = await start(0.9 * MB);
    await sleep(12_000);
    expect(await isHeld()).toBe(false);
    await Promise.all(readers.map((reader) => reader?.cancel()));
  });

  it("lets a new body release its lock after earlier unread bodies are fully buffered", async () => {
    for (let i = 0; i < 5; i++) {
      const { isHeld } = await start(30 * MB);
      await sleep(12_000);
      expect(await isHeld()).toBe(false);
    }
  });

  it("lets a paused body resume buffering when another body is canceled", async () => {
    const first = await start(100 * MB);
    await sleep(15_000);
    const second = await start(20 * MB);
    await sleep(15_000);
    expect(await second.isHeld()).toBe(true);
    await first.response.body?.cancel();
    await sleep(2000);
    expect(await second.isHeld()).toBe(false);
  });
});
