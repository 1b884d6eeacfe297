import { simulateReadableStream, type UIMessage } from "ai";
import { MockLanguageModelV4 } from "ai/test";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";
import { importChatExample } from "./chat-example.ts";

// Checks what the chat example saves, under virtual time. chat-guide.servers.test.ts runs it over HTTP.

const start = (delta: string) => [
  { type: "text-start", id: "1" },
  { type: "text-delta", id: "1", delta },
];
const finish = {
  type: "finish",
  finishReason: { unified: "stop" },
  usage: { inputTokens: {}, outputTokens: {} },
};
const streaming = (...chunks: object[]) =>
  new MockLanguageModelV4({
    doStream: async () => ({ stream: simulateReadableStream({ chunks: chunks as never[] }) }),
  });
const replying = (text: string) => streaming(...start(text), { type: "text-end", id: "1" }, finish);
const question = (text: string) => ({ id: text, role: "user", parts: [{ type: "text", text }] });

onEveryEngine("the chat example's answer() function", (f) => {
  beforeEach(() => {
    vi.stubEnv("UPSTASH_REDIS_REST_URL", f.gateway.url);
    vi.stubEnv("UPSTASH_REDIS_REST_TOKEN", TOKEN);
    vi.spyOn(console, "error").mockImplementation(() => {});
  });
  afterEach(() => {
    vi.unstubAllEnvs();
    vi.restoreAllMocks();
  });

  /** Opens a thread that has one question and its reply. */
  async function openThread() {
    const { answer, stop } = await importChatExample("chat.ts");
    let saved: UIMessage[] = [];
    const thread = { id: f.name(), load: async () => saved, save: async (all: UIMessage[]) => (saved = all) };
    async function send(message: object | undefined, model = replying("reply")): Promise<number> {
      const response: Response = await answer(thread, message, model);
      await response.text();
      return response.status;
    }
    await send(question("one"));
    const texts = () =>
      saved.flatMap(({ parts }) => parts.flatMap((part) => ("text" in part ? part.text : [])));
    return { send, texts, stop: () => stop(thread.id) };
  }

  it("replaces the reply if the latest message is resent", async () => {
    const { send, texts } = await openThread();
    await send(question("one"), replying("new reply"));
    expect(texts()).toEqual(["one", "new reply"]);
  });

  it.each([
    ["is down", new MockLanguageModelV4({ doStream: () => Promise.reject(new Error("down")) })],
    ["fails midway", streaming(...start("partial"), { type: "error", error: "overloaded" })],
  ])("keeps the saved reply if a message is resent and the model %s", async (_, model) => {
    const { send, texts } = await openThread();
    await send(question("one"), model);
    expect(texts()).toEqual(["one", "reply"]);
  });

  it("keeps the saved reply if a message is resent and then stopped", async () => {
    const { send, texts, stop } = await openThread();
    const stopped = new MockLanguageModelV4({
      async doStream({ abortSignal }) {
        const stream = new ReadableStream({
          start: (parts) => abortSignal?.addEventListener("abort", () => parts.error(abortSignal.reason)),
        });
        await stop();
        return { stream };
      },
    });
    await send(question("one"), stopped);
    expect(texts()).toEqual(["one", "reply"]);
  });

  it.each([
    ["is missing", undefined],
    ["has no ID", { ...question("two"), id: undefined }],
    ["has the system role", { ...question("two"), role: "system" }],
  ])("returns 400 and saves nothing if the message %s", async (_, message) => {
    const { send, texts } = await openThread();
    expect([await send(message), texts()]).toEqual([400, ["one", "reply"]]);
  });

  it("keeps a new message and its partial reply if the model fails midway", async () => {
    const { send, texts } = await openThread();
    await send(question("two"), streaming(...start("partial"), { type: "error", error: "overloaded" }));
    expect(texts()).toEqual(["one", "reply", "two", "partial"]);
  });

  it("keeps a new message if the model is down, and replies when the message is resent", async () => {
    const { send, texts } = await openThread();
    await send(
      question("two"),
      new MockLanguageModelV4({ doStream: () => Promise.reject(new Error("down")) }),
    );
    expect(texts()).toEqual(["one", "reply", "two"]);
    await send(question("two"), streaming(...start("partial"), { type: "error", error: "overloaded" }));
    expect(texts()).toEqual(["one", "reply", "two", "partial"]);
    await send(question("two"));
    expect(texts()).toEqual(["one", "reply", "two", "reply"]);
  });
});
