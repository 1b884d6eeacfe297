import { expect, it } from "vitest";
import { readEvents } from "./event-stream.ts";

async function read(text: string, chunkBytes = Number.POSITIVE_INFINITY) {
  const bytes = new TextEncoder().encode(text);
  const body = new ReadableStream<Uint8Array>({
    start(controller) {
      for (let i = 0; i < bytes.length; i += chunkBytes) controller.enqueue(bytes.slice(i, i + chunkBytes));
      controller.close();
    },
  });
  const events: string[][] = [];
  let idleResets = 0;
  const { signal } = new AbortController();
  await readEvents(
    body,
    (...event) => events.push(event),
    () => idleResets++,
    signal,
  );
  return { events, idleResets };
}

it.each(["\n", "\r\n", "\r"])("reads events with %j line endings, however they're split", async (newline) => {
  const text = "event: open\ndata: \n\nevent: state\ndata: 🔒\ndata:b\n\nevent: state\ndata: unfinished\n";
  for (const chunkBytes of [1, 2, 7, 1000])
    expect((await read(text.replaceAll("\n", newline), chunkBytes)).events).toEqual([
      ["open", ""],
      ["state", "🔒\nb"],
    ]);
});

it("resets the idle timer but reports no event for a keep-alive comment", async () => {
  expect(await read(": alive\n\n")).toEqual({ events: [], idleResets: 1 });
});

it("ignores IDs, retry delays, unknown fields, and events without data", async () => {
  const text = "retry: 1000\n\nretry: soon\n\nevent: open\n\nid: 7\ncolor: red\ndata: a\n\n";
  expect((await read(text)).events).toEqual([["", "a"]]);
});

it.each([
  ["one line", (length: number) => `data: ${"x".repeat(length)}`],
  ["many lines", (length: number) => `data: ${"x".repeat(999)}\n`.repeat(length / 1000)],
])("rejects if an unfinished event of %s is too long", async (_, eventOf) => {
  expect((await read(`${eventOf(262_000)}\n\n`, 4096)).events).toHaveLength(1);
  await expect(read(eventOf(263_000))).rejects.toMatchObject({ type: "max-buffer-size-exceeded" });
});
