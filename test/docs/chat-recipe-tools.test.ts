import {
  AbstractChat,
  type ChatInit,
  type ChatState,
  DefaultChatTransport,
  isToolUIPart,
  jsonSchema,
  lastAssistantMessageIsCompleteWithToolCalls,
  simulateReadableStream,
  type UIMessage,
} from "ai";
import { MockLanguageModelV4 } from "ai/test";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";
import { importChatExample } from "./chat-example.ts";

// Connects the AI SDK's client to the chat example. It answers a tool call by resending the assistant's message.

const INPUT = { seats: 2 };
const inputSchema = jsonSchema({ type: "object" });

function modelTurn(unified: string, ...parts: object[]) {
  const finish = { type: "finish", finishReason: { unified }, usage: { inputTokens: {}, outputTokens: {} } };
  return { stream: simulateReadableStream({ chunks: [...parts, finish] as never[] }) };
}
/** A turn that sends these parts and never finishes. */
function stalledTurn(...parts: object[]) {
  const stream = new ReadableStream<never>({
    start(controller) {
      for (const part of parts) controller.enqueue(part as never);
    },
  });
  return { stream };
}
const text = (delta: string) => [
  { type: "text-start", id: "1" },
  { type: "text-delta", id: "1", delta },
  { type: "text-end", id: "1" },
];
const toolCall = (toolName: string, toolCallId: string) => ({
  type: "tool-call",
  toolCallId,
  toolName,
  input: JSON.stringify(INPUT),
});
const callTool = (toolName: string, toolCallId = "call", ...laterParts: object[]) =>
  modelTurn("tool-calls", ...text("Checking."), toolCall(toolName, toolCallId), ...laterParts);

class BrowserChat extends AbstractChat<UIMessage> {
  constructor(
    post: (message: UIMessage) => Promise<Response>,
    options: Omit<ChatInit<UIMessage>, "messages"> = {},
  ) {
    const state: ChatState<UIMessage> = {
      status: "ready",
      error: undefined,
      messages: [],
      snapshot: (value) => structuredClone(value),
      pushMessage: (message) => state.messages.push(message),
      popMessage: () => state.messages.pop(),
      replaceMessage: (index, message) => state.messages.splice(index, 1, message),
    };
    const transport = new DefaultChatTransport({
      async fetch(_url, init) {
        const response = await post(JSON.parse(String(init?.body)).messages.at(-1));
        // As with a real connection, aborting fails the client's read and cancels the server's body.
        const body = response.body?.pipeThrough(
          new TransformStream(),
          init?.signal ? { signal: init.signal } : {},
        );
        return new Response(body, response);
      },
    });
    super({ ...options, state, transport });
  }

  /** Answers the latest tool call, and returns the message that the client would send. */
  async respond(approved = true): Promise<UIMessage> {
    const { approval, toolCallId = "" } =
      this.lastMessage?.parts.filter(isToolUIPart).findLast(({ output }) => !output) ?? {};
    if (approval) await this.addToolApprovalResponse({ id: approval.id, approved });
    else await this.addToolOutput({ tool: "locate", toolCallId, output: "Paris" });
    return structuredClone(this.lastMessage as UIMessage);
  }
}

onEveryEngine("the chat example's tool calls", (f) => {
  beforeEach(() => {
    vi.stubEnv("UPSTASH_REDIS_REST_URL", f.gateway.url);
    vi.stubEnv("UPSTASH_REDIS_REST_TOKEN", TOKEN);
    vi.spyOn(console, "error").mockImplementation(() => {});
  });
  afterEach(() => {
    vi.unstubAllEnvs();
    vi.unstubAllGlobals();
    vi.restoreAllMocks();
  });

  /** Opens a thread whose reply waits for a tool. `book` needs approval, and `locate` runs in the browser. */
  async function openChat(tool: "book" | "locate" | "weather", ...laterParts: object[]) {
    const { answer, stop } = await importChatExample("chat.ts");
    const doStream = vi
      .fn(async () => modelTurn("stop", ...text("Done.")))
      .mockResolvedValueOnce(callTool(tool, "call", ...laterParts));
    const model = new MockLanguageModelV4({ doStream });
    const execute = vi.fn(async (_input: unknown) => "Table 7");
    const tools = {
      book: { inputSchema, needsApproval: true, execute },
      locate: { inputSchema },
      weather: { inputSchema, execute: () => "Sunny" },
    };
    let saved = "[]";
    const save = vi.fn(async (all: UIMessage[]) => (saved = JSON.stringify(all)));
    const thread = { id: f.name(), load: async () => JSON.parse(saved), save };
    const post = (message: object): Promise<Response> => answer(thread, message, model, tools);
    async function send(message: object): Promise<number> {
      const response = await post(message);
      await response.text();
      return response.status;
    }
    const chat = new BrowserChat(post);
    await chat.sendMessage({ text: "Book a table." });
    const prompt = () => JSON.stringify(model.doStreamCalls.at(-1)?.prompt);
    return { chat, send, doStream, execute, save, prompt, saved: () => saved, stop: () => stop(thread.id) };
  }

  it.each([
    ["the user approves a call", "book", true, "Table 7", 1],
    ["the user denies a call", "book", false, "execution-denied", 0],
    ["the browser runs a tool", "locate", true, "Paris", 0],
  ] as const)("continues and saves the reply if %s", async (_, tool, approved, result, runs) => {
    const { chat, execute, prompt, saved } = await openChat(tool);
    await chat.respond(approved);
    await chat.sendMessage();
    expect(prompt()).toContain(result);
    expect(execute).toHaveBeenCalledTimes(runs);
    expect(saved()).toContain("Done.");
    expect(JSON.parse(saved())).toEqual(chat.messages);
  });

  it("passes the error to the model if a browser-side tool fails", async () => {
    const { chat, prompt } = await openChat("locate");
    await chat.addToolOutput({
      tool: "locate",
      toolCallId: "call",
      state: "output-error",
      errorText: "No GPS",
    });
    await chat.sendMessage();
    expect(prompt()).toContain("No GPS");
  });

  it("continues twice if the reply calls a second tool", async () => {
    const { chat, send, doStream, saved } = await openChat("locate");
    doStream.mockResolvedValueOnce(callTool("book", "second"));
    const first = await chat.respond();
    await chat.sendMessage();
    expect([await send(first), await send(await chat.respond())]).toEqual([400, 200]);
    expect(saved()).toMatch(/Paris.*Table 7.*Done/);
  });

  it("runs the tool once if two tabs approve it", async () => {
    const { chat, send, execute } = await openChat("book");
    const approval = await chat.respond();
    expect((await Promise.all([send(approval), send(approval)])).toSorted()).toEqual([200, 400]);
    expect(execute).toHaveBeenCalledOnce();
  });

  it.each([
    ["an approval", "book", true, 1],
    ["a denial", "book", false, 0],
    ["a result", "locate", true, 0],
  ] as const)(
    "continues without rerunning the tool if %s is resent after a model error",
    async (_, tool, approved, runs) => {
      const { chat, send, doStream, execute, saved } = await openChat(tool);
      const message = await chat.respond(approved);
      doStream.mockRejectedValueOnce(new Error("down"));
      await send(message);
      expect(await send(message)).toBe(200);
      expect(saved()).toContain("Done.");
      expect(execute).toHaveBeenCalledTimes(runs);
    },
  );

  it("doesn't rerun an approved tool if its result couldn't be saved", async () => {
    const { chat, send, execute, save } = await openChat("book");
    execute.mockImplementationOnce(async () => {
      save.mockRejectedValueOnce(new Error("disk full"));
      return "Table 7";
    });
    const approval = await chat.respond();
    await expect(send(approval)).rejects.toThrow("disk full");
    expect(await send(approval)).toBe(400);
    expect(execute).toHaveBeenCalledOnce();
  });

  it("omits an approved call from later prompts if it was stopped before returning", async () => {
    const { chat, send, execute, prompt, stop } = await openChat("book");
    execute.mockImplementationOnce(() => stop().then(() => new Promise(() => {})));
    expect(await send(await chat.respond())).toBe(200);
    await chat.sendMessage({ text: "Never mind." });
    expect(prompt()).toContain("Never mind.");
    expect(prompt()).not.toContain("tool-call");
  });

  it("doesn't rerun a stopped tool if its approval is resent and another call has a result", async () => {
    const { chat, send, execute, stop } = await openChat("book", toolCall("weather", "second"));
    execute.mockImplementationOnce(() => stop().then(() => new Promise(() => {})));
    const approval = await chat.respond();
    expect([await send(approval), await send(approval)]).toEqual([200, 400]);
    expect(execute).toHaveBeenCalledOnce();
  });

  it("doesn't rerun a stopped tool if its approval is resent with another call's result", async () => {
    const { chat, send, execute, stop } = await openChat("book", toolCall("book", "second"));
    execute.mockImplementation(() => stop().then(() => new Promise(() => {})));
    for (const { approval } of chat.lastMessage?.parts.filter(isToolUIPart) ?? [])
      await chat.addToolApprovalResponse({ id: approval?.id ?? "", approved: true });
    expect(await send({ ...chat.lastMessage })).toBe(200);
    await chat.addToolOutput({ tool: "book", toolCallId: "second", output: "Table 7" });
    expect(await send({ ...chat.lastMessage })).toBe(400);
    expect(execute).toHaveBeenCalledTimes(2);
  });

  it("continues after a server-side tool if text follows its call", async () => {
    const { chat, saved } = await openChat("weather", ...text("One moment."));
    await chat.sendMessage();
    expect(saved()).toMatch(/Sunny.*One moment.*Done/);
  });

  /** Sends a message from a client that submits tool results automatically, and serves the stop route. */
  async function startReply(turns: ReturnType<typeof modelTurn>[], onToolCall = async () => {}) {
    const { answer, stop } = await importChatExample("chat.ts");
    const { stopReply } = await importChatExample("stop-button.ts");
    const doStream = vi.fn(async () => turns.shift() ?? modelTurn("stop", ...text("Done.")));
    const model = new MockLanguageModelV4({ doStream });
    const book = vi.fn(() => "Table 7");
    const tools = {
      book: { inputSchema, execute: book },
      locate: { inputSchema },
      weather: { inputSchema, execute: () => "Sunny" },
    };
    const id = f.name();
    let saved = "[]";
    const save = async (all: UIMessage[]) => (saved = JSON.stringify(all));
    const thread = { id, load: async () => JSON.parse(saved), save };
    const stopRoute = vi.fn(() => stop(id));
    const toDatabase = fetch;
    vi.stubGlobal("fetch", (url: string, init?: RequestInit) =>
      url === `/api/chat/${encodeURIComponent(id)}/stop` ? stopRoute() : toDatabase(url, init),
    );
    const chat = new BrowserChat((message) => answer(thread, message, model, tools), {
      id,
      onToolCall,
      sendAutomaticallyWhen: lastAssistantMessageIsCompleteWithToolCalls,
    });
    // Settles only after any automatic resubmissions.
    const finished = chat.sendMessage({ text: "Book a table." });
    async function stopAndWaitForRelease() {
      await stopReply(chat);
      const { locks } = f.client();
      await vi.waitFor(async () => expect((await locks.inspect(`chat:${id}`)).held).toBe(false), 5000);
    }
    return { doStream, book, stopRoute, finished, stopAndWaitForRelease, saved: () => saved };
  }

  it("stopReply prevents a resubmission if the model is thinking about a tool result", async () => {
    const reply = await startReply([callTool("weather"), stalledTurn(), callTool("book", "second")]);
    await vi.waitFor(() => expect(reply.doStream).toHaveBeenCalledTimes(2));
    await reply.stopAndWaitForRelease();
    await reply.finished;
    expect(reply.book).not.toHaveBeenCalled();
    expect(reply.doStream).toHaveBeenCalledTimes(2);
    expect(reply.saved()).toContain("Sunny");
  });

  it("stopReply ends the run and saves the partial reply while a browser-side tool is running", async () => {
    const onToolCall = vi.fn(() => new Promise<void>(() => {}));
    const reply = await startReply(
      [stalledTurn(...text("Checking."), toolCall("locate", "call"))],
      onToolCall,
    );
    await vi.waitFor(() => expect(onToolCall).toHaveBeenCalled());
    await reply.stopAndWaitForRelease();
    expect(reply.saved()).toContain("Checking.");
  });

  it("stopReply rejects and can be retried if the stop route fails", async () => {
    const reply = await startReply([stalledTurn()]);
    await vi.waitFor(() => expect(reply.doStream).toHaveBeenCalled());
    reply.stopRoute.mockResolvedValueOnce(new Response(null, { status: 500 }));
    await expect(reply.stopAndWaitForRelease()).rejects.toThrow("500");
    await reply.stopAndWaitForRelease();
  });

  const editParts = ({ parts }: UIMessage, change: object) => ({
    parts: parts.map((part) => ({ ...part, ...change })),
  });

  it.each<[string, (message: UIMessage, question?: UIMessage) => object]>([
    ["has the system role", () => ({ role: "system" })],
    ["has a new ID", () => ({ id: "new" })],
    ["has the question's ID", (_, question) => ({ id: question?.id })],
    ["has no parts", () => ({ parts: undefined })],
    ["is for another call", (message) => editParts(message, { toolCallId: "other" })],
    ["leaves the call pending", (message) => editParts(message, { state: "input-available" })],
  ])("returns 400 and saves nothing if an approval %s", async (_, change) => {
    const { chat, send, saved } = await openChat("book");
    const [approval, before] = [await chat.respond(), saved()];
    expect(await send({ ...approval, ...change(approval, chat.messages[0]) })).toBe(400);
    expect(saved()).toBe(before);
    expect(await send(approval)).toBe(200);
  });

  it("doesn't run the tool if its approval arrives after a newer message", async () => {
    const { chat, send, execute } = await openChat("book");
    const approval = await chat.respond();
    await chat.sendMessage({ text: "Never mind." });
    expect(await send(approval)).toBe(400);
    expect(execute).not.toHaveBeenCalled();
  });

  it("keeps the saved text and tool input if the browser changes them", async () => {
    const { chat, send, execute, prompt, saved } = await openChat("book");
    const approval = await chat.respond();
    const { parts } = editParts(approval, { text: "edited", input: { seats: "edited" } });
    await send({ ...approval, parts: [...parts, { type: "text", text: "edited" }] });
    expect(execute).toHaveBeenCalledExactlyOnceWith(INPUT, expect.anything());
    expect(prompt() + saved()).not.toContain("edited");
  });
});
