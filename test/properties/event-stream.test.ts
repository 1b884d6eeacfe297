import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { HoldfastError, restStore } from "../../packages/sdk/core/index.ts";
import { readEventStream } from "../../packages/sdk/core/store/rest-protocol.ts";
import { SECRET } from "./fast-check-generators.ts";
import { recordingClock } from "./invalid-delay-detecting-clock.ts";
import {
  expectDocumentedError,
  type StreamEnd,
  settleWithClock,
  splitBytes,
  splitPositions,
  streamOf,
} from "./outcome-helpers.ts";

describe("server-sent event streams", () => {
  const CHANNEL = "holdfast:wake:abc";
  const encoder = new TextEncoder();
  /** Any single-line string. */
  const line = fc.oneof(
    fc.string({ unit: "binary", maxLength: 40 }).map((text) => text.replaceAll(/[\r\n]/g, "")),
    fc.constantFrom(
      "",
      "granted nonce 1 2 3",
      `message,${CHANNEL},x`,
      "ключ 🔑",
      "a,b,,c",
      "data: data: x",
      " ",
      "\u2028",
      "\0",
    ),
  );
  const field = fc.constantFrom("data: ", "event: ", "id: ", ": ", "retry: ", "data", "data:", " data: ", "");
  /** Stream lines, each with a field and a value. */
  const lines = fc.array(fc.tuple(field, line, fc.constantFrom("\n", "\n", "\n\n", "\r\n")), {
    maxLength: 20,
  });
  const endings = fc.constantFrom<StreamEnd[]>("ends", "breaks", "stays open");
  /** Arbitrary bytes, often line endings or the start of a message. */
  const garbage = fc
    .array(
      fc.oneof(
        fc.uint8Array({ maxLength: 30 }),
        fc
          .constantFrom(
            "\n",
            "\r",
            "data: ",
            `data: subscribe,${CHANNEL}d,1`,
            `data: message,${CHANNEL}d,`,
            `data: subscribe,${CHANNEL},1`,
            `data: message,${CHANNEL},`,
          )
          .map((text) => encoder.encode(text)),
      ),
      { maxLength: 20 },
    )
    .map((parts) => Uint8Array.from(parts.flatMap((part) => [...part])));
  /** The expected result for the whole stream: the text of each complete data line. */
  function dataOf(bytes: Uint8Array): string[] {
    const lines = new TextDecoder().decode(bytes).split("\n").slice(0, -1);
    return lines.filter((line) => line.startsWith("data: ")).map((line) => line.slice(6).replace(/\r$/, ""));
  }

  it("readEventStream emits every complete data line, for any bytes and chunk boundaries", async () => {
    await fc.assert(
      fc.property(garbage, splitPositions, async (bytes, cuts) => {
        const heard: string[] = [];
        await readEventStream(
          streamOf(splitBytes(bytes, cuts)),
          (data) => void heard.push(data),
          new AbortController().signal,
        );
        expect(heard).toEqual(dataOf(bytes));
      }),
      { numRuns: 500 },
    );
  });

  it("subscribe resolves only once confirmed, delivers only its channel's messages, and closes with the stream", async () => {
    let made = 0;
    const answers = fc.record({
      status: fc.constantFrom(200, 200, 200, 200, 400, 401, 404, 500),
      type: fc.constantFrom("text/event-stream", "text/html", "application/json"),
      confirmed: fc.constantFrom(true, true, false),
      bytes: fc.oneof(
        garbage,
        lines.map((lines) => encoder.encode(lines.flat().join(""))),
      ),
      ending: endings,
      cuts: splitPositions,
    });
    await fc.assert(
      fc.property(answers, async ({ status, type, confirmed, bytes, ending, cuts }) => {
        const clock = recordingClock();
        const before = encoder.encode(confirmed ? `data: subscribe,${CHANNEL},1\n\n` : "");
        const all = Uint8Array.from([...before, ...bytes]);
        const fetch = async () =>
          new Response(streamOf(splitBytes(all, cuts), ending), {
            status,
            headers: { "content-type": type },
          });
        const store = restStore({ url: "http://127.0.0.1:1", token: SECRET, fetch, clock });
        const heard: string[] = [];
        const leave = new AbortController();
        const work = store.subscribe?.(CHANNEL, (message) => void heard.push(message), leave.signal);
        const outcome = await settleWithClock(clock, work ?? Promise.resolve());

        const data = status === 200 ? dataOf(all) : [];
        const confirmation = data.some((text) => text.startsWith(`subscribe,${CHANNEL},`));
        const prefix = `message,${CHANNEL},`;
        const mine = data.filter((text) => text.startsWith(prefix)).map((text) => text.slice(prefix.length));
        if ("error" in outcome) {
          // If a stream breaks, unread lines may be lost.
          expect(confirmation && ending !== "breaks").toBe(false);
          expect(expectDocumentedError(outcome.error).code).toBe("unavailable");
          return;
        }
        made++;
        expect(confirmation).toBe(true);
        const { closed } = outcome.value as { closed: Promise<void> };
        if (ending === "stays open") leave.abort();
        expect(await settleWithClock(clock, closed)).toEqual({ value: undefined });
        if (ending === "breaks") expect(mine.slice(0, heard.length)).toEqual(heard);
        else expect(heard).toEqual(mine);
        expect(clock.badDelays).toEqual([]);
      }),
      { numRuns: 500 },
    );
    expect(made).toBeGreaterThan(50);
  });

  it("subscribe rejects with a HoldfastError if the stream sends a line that never ends", async () => {
    const clock = recordingClock();
    const endless = () =>
      new ReadableStream<Uint8Array>({
        pull(controller) {
          controller.enqueue(new Uint8Array(65_536).fill(120));
        },
      });
    const fetch = async () => new Response(endless());
    const store = restStore({ url: "http://127.0.0.1:1", token: "t", fetch, clock });
    const work = store.subscribe?.(CHANNEL, () => {}, new AbortController().signal);
    const outcome = await settleWithClock(clock, work ?? Promise.resolve());
    expect("error" in outcome && outcome.error).toBeInstanceOf(HoldfastError);
  });
});
