import { readFileSync } from "node:fs";
import type { ServerResponse } from "node:http";
import { json } from "node:stream/consumers";
import { getRequestListener } from "@hono/node-server";
import { jsonSchema, simulateReadableStream, type UIMessage } from "ai";
import { MockLanguageModelV4 } from "ai/test";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { bundleApp } from "../support/bundle-app.ts";
import { onRealEngine, TOKEN } from "../support/fixture.ts";
import { type RunningServer, serve } from "../support/http-server.ts";
import { deployedCompatibility } from "../support/start-built-worker.ts";
import { type RunningWorker, startWorkerd } from "../support/workerd.ts";
import { chatApp } from "./chat-app.ts";
import { chatExample, importChatExample } from "./chat-example.ts";
import { writePageModules } from "./write-snippet-modules.ts";

// Runs the chat example verbatim, with the real AI SDK, over HTTP.

const { write } = writePageModules([]);
const PATIENCE = { timeout: 20_000, interval: 50 };
const NAMESPACE = "staging";

type Start = (env: Record<string, string>, backend: string) => Promise<RunningWorker>;

const inNode: Start = async (env, backend) => {
  for (const [name, value] of Object.entries(env)) vi.stubEnv(name, value);
  vi.spyOn(console, "error").mockImplementation(() => {});
  const app = chatApp(await importChatExample("chat.ts"), backend);
  return serve(getRequestListener(app, { overrideGlobalObjects: false }));
};

const inWorkerd: Start = async (env, backend) => {
  const page = readFileSync(chatExample("README.md"), "utf8");
  const [forWorkers = ""] = /^import .* "cloudflare:workers";[^`]+/m.exec(page) ?? [];
  write(
    "chat-worker.ts",
    readFileSync(chatExample("chat.ts"), "utf8").replace(
      /^const locks = .*?^const stops = .*?;/ms,
      forWorkers,
    ),
  );
  const main = `import * as guide from "./chat-worker.ts";
    import { chatApp } from "../chat-app.ts";
    export default { fetch: chatApp(guide, "${backend}") };`;
  const modules = new Map([["index.js", await bundleApp(write("worker.js", main), "browser")]]);
  return startWorkerd({ name: "chat", modules, env, compatibility: await deployedCompatibility() });
};

interface Thread {
  messages: UIMessage[];
  /** Model responses, which stream until the test ends them. */
  readonly runs: ServerResponse[];
  failsOnce: string | undefined;
}

const threads = new Map<string, Thread>();

const startBackend = () =>
  serve(async (request, response) => {
    const [, step, id = ""] = String(request.url).split("/");
    const thread = threads.get(id) as Thread;
    if (step === thread.failsOnce) {
      thread.failsOnce = undefined;
      response.writeHead(503).end();
    } else if (step === "model") {
      thread.runs.push(response);
      response.write("Hello");
    } else {
      if (step === "save") thread.messages = (await json(request)) as UIMessage[];
      response.end(JSON.stringify(thread.messages));
    }
  });

onRealEngine("the chat example", (f) => {
  describe.each([
    ["Node", inNode],
    ["workerd", inWorkerd],
  ])("in %s", { timeout: 60_000 }, (_, start) => {
    let backend: RunningServer;
    let app: RunningWorker;
    beforeAll(async () => {
      backend = await startBackend();
      const database = { UPSTASH_REDIS_REST_URL: f.gateway.url, UPSTASH_REDIS_REST_TOKEN: TOKEN };
      app = await start({ ...database, HOLDFAST_NAMESPACE: NAMESPACE }, backend.url);
    }, 60_000);
    afterAll(async () => {
      await Promise.all([app.stop(), backend.stop()]);
      vi.unstubAllEnvs();
      vi.restoreAllMocks();
    });
    const startOutage = () =>
      f.gateway.faults.inject({ action: "status", status: 503, times: Number.POSITIVE_INFINITY });

    async function channelsLike(pattern: string): Promise<string[]> {
      const body = JSON.stringify(["PUBSUB", "CHANNELS", pattern]);
      const reply = await fetch(f.gateway.url, {
        method: "POST",
        headers: { authorization: `Bearer ${TOKEN}` },
        body,
      });
      return ((await reply.json()) as { result: string[] }).result;
    }

    function openChat(failsOnce?: string) {
      const id = f.name();
      const thread: Thread = { messages: [], runs: [], failsOnce };
      threads.set(id, thread);
      const { locks } = f.client({ namespace: NAMESPACE });
      const lock = `chat:${id}`;
      const post = (text?: string) => fetch(app.url, { method: "POST", body: JSON.stringify({ id, text }) });
      const holder = async () => (await locks.inspect(lock)).holders[0];
      return {
        lock,
        id,
        thread,
        runs: thread.runs,
        post,
        holder,
        send: async (text: string) => follow(await post(text)),
        follow,
        stopChannels: () => channelsLike(`*chat-stop*${id}*`),
        takeLockAway: () => locks.forceRelease(lock),
        becomesFree: () => vi.waitFor(async () => expect(await holder()).toBeUndefined(), PATIENCE),
        saved: () =>
          thread.messages.flatMap(({ parts }) => parts.flatMap((part) => ("text" in part ? part.text : []))),
      };

      /** Resolves when the model's first word has arrived. */
      async function follow({ status, body }: Response) {
        expect(status).toBe(200);
        const [received, tab] = [[] as Uint8Array[], new AbortController()];
        const screen = new WritableStream({ write: (chunk) => void received.push(chunk) });
        const ended = body
          ?.pipeTo(screen, { signal: tab.signal })
          .then(() => `${Buffer.concat(received)}`, String);
        await vi.waitFor(() => expect(`${Buffer.concat(received)}`).toContain("Hello"), PATIENCE);
        const model = thread.runs.at(-1) as ServerResponse;
        async function finish() {
          model.end(" there");
          expect(await ended).toContain("[DONE]");
        }
        return { model, ended, finish, leave: () => tab.abort() };
      }
    }

    it("accepts one of three concurrent messages, and accepts the next message as soon as the reply ends", async () => {
      const chat = openChat();
      const all = await Promise.all([1, 2, 3].map(() => chat.post("one")));
      expect(all.map(({ status }) => status).sort()).toEqual([200, 409, 409]);
      await (await chat.follow(all.find(({ ok }) => ok) as Response)).finish();
      await (await chat.send("two")).finish();
      expect(chat.saved()).toEqual(["one", "Hello there", "two", "Hello there"]);
      expect(chat.runs).toHaveLength(2);
    });

    it.each(["load", "save", "model"])(
      "reports the error and releases the thread's lock if the %s step fails",
      async (step) => {
        const chat = openChat(step);
        expect(await (await chat.post("one")).text()).toMatch(/answered 503|"type":"error"/);
        await (await chat.send("two")).finish();
      },
    );

    it("saves a message only once if it's resent after a model error", async () => {
      const chat = openChat();
      await (await chat.send("one")).finish();
      chat.thread.failsOnce = "model";
      await (await chat.post("two")).text();
      await (await chat.send("two")).finish();
      expect(chat.saved()).toEqual(["one", "Hello there", "two", "Hello there"]);
    });

    it("keeps the later turns if a stale tab sends an earlier message again", async () => {
      const chat = openChat();
      for (const text of ["one", "two"]) await (await chat.send(text)).finish();
      expect((await chat.post("one")).status).toBe(409);
      expect(chat.saved()).toEqual(["one", "Hello there", "two", "Hello there"]);
    });

    it("replies in a thread whose previous run was stopped during a tool call", async () => {
      const chat = openChat();
      const call = { type: "tool-weather", toolCallId: "call", state: "input-available", input: {} } as const;
      chat.thread.messages = [{ id: "stopped", role: "assistant", parts: [call] }];
      await (await chat.send("two")).finish();
      expect(chat.saved()).toEqual(["two", "Hello there"]);
    });

    // AI SDK 5 and 6 don't react to an abort while a tool is running. Withholding the signal makes 7 do the same.
    if (start === inNode)
      it.each(["reacts to", "misses"])(
        "releases the thread's lock when stopped during a tool call if the AI SDK %s the abort signal",
        async (sdk) => {
          const printed = readFileSync(chatExample("chat.ts"), "utf8");
          expect(printed).toContain("abortSignal: run.signal");
          const source = sdk === "misses" ? printed.replace(/abortSignal: run\.signal,?/, "") : printed;
          const [chat, guide] = [openChat(), await import(write(`chat-${crypto.randomUUID()}.ts`, source))];
          const call = { type: "tool-call", toolCallId: "call", toolName: "weather", input: "{}" };
          const usage = { inputTokens: {}, outputTokens: {} };
          const chunks = [
            call,
            { type: "finish", finishReason: { unified: "tool-calls" }, usage },
          ] as never[];
          const model = new MockLanguageModelV4({
            doStream: async () => ({ stream: simulateReadableStream({ chunks }) }),
          });
          const execute = vi.fn(() => new Promise(() => {}));
          const tools = { weather: { inputSchema: jsonSchema({ type: "object" }), execute } };
          const thread = {
            id: chat.id,
            load: async () => [],
            save: async (messages: UIMessage[]) => Object.assign(chat.thread, { messages }),
          };
          const message = { id: "one", role: "user", parts: [{ type: "text", text: "one" }] };
          const ended = (await guide.answer(thread, message, model, tools)).text();
          await vi.waitFor(() => expect(execute).toHaveBeenCalled(), PATIENCE);
          await chat.post();
          await chat.becomesFree();
          expect(await ended).toContain('"type":"abort"');
          expect(chat.thread.messages.at(-1)?.parts.at(-1)).toMatchObject({ type: "tool-weather" });
          await (await chat.send("two")).finish();
        },
      );

    // Workers aren't notified of shutdown.
    if (start === inNode)
      it("saves the partial reply and releases the lock at the shutdown deadline", async () => {
        const source = `${readFileSync(chatExample("chat.ts"), "utf8")}\nexport { locks };`;
        const [chat, guide] = [openChat(), await import(write(`chat-${crypto.randomUUID()}.ts`, source))];
        const body = JSON.stringify({ id: chat.id, text: "one" });
        const request = new Request(app.url, { method: "POST", body });
        const { ended } = await chat.follow(await chatApp(guide, backend.url)(request));
        await guide.locks.close({ until: AbortSignal.timeout(100) });
        expect(await ended).toMatch(/^LockLostError: .* its client was closed/);
        expect([chat.saved(), await chat.holder()]).toEqual([["one", "Hello"], undefined]);
      });

    it.each(["the model disconnects", "saving fails"])(
      "releases the thread's lock and unsubscribes from stop requests if %s",
      async (trouble) => {
        const chat = openChat();
        const { model, ended } = await chat.send("one");
        await vi.waitFor(async () => expect(await chat.stopChannels()).toHaveLength(1), PATIENCE);
        chat.thread.failsOnce = trouble === "saving fails" ? "save" : undefined;
        if (trouble === "saving fails") model.end();
        else model.destroy();
        await vi.waitFor(async () => expect(await chat.stopChannels()).toEqual([]), PATIENCE);
        expect(await ended).not.toContain("[DONE]");
        await (await chat.send("two")).finish();
      },
    );

    it("keeps renewing the lock and saves the full reply if the page reloads during a slow run", async () => {
      const chat = openChat();
      const { model, leave } = await chat.send("one");
      leave();
      expect(chat.saved()).toEqual(["one"]);
      model.write(" from");
      await vi.waitFor(async () => expect((await chat.holder())?.renewedAt).toBeDefined(), PATIENCE);
      expect((await chat.post("two")).status).toBe(409);
      model.end(" afar");
      await chat.becomesFree();
      expect(chat.saved()).toEqual(["one", "Hello from afar"]);
    });

    it.each(["open", "reloaded"])(
      "stops only the current run on a stop request if the browser tab is %s",
      async (tab) => {
        const chat = openChat();
        expect((await chat.post()).status).toBe(204);
        const { model, ended, leave } = await chat.send("one");
        if (tab === "reloaded") leave();
        await chat.post();
        if (tab === "reloaded") await chat.becomesFree();
        else expect(await ended).toContain('"type":"abort"');
        await (await chat.send("two")).finish();
        expect(model.destroyed).toBe(true);
        expect(chat.saved()).toEqual(["one", "Hello", "two", "Hello there"]);
      },
    );

    it("stops a run that lost its lease without overwriting the next run's messages", async () => {
      const chat = openChat();
      const { model, ended } = await chat.send("one");
      await chat.takeLockAway();
      await (await chat.send("two")).finish();
      expect(await ended).not.toContain("[DONE]");
      await vi.waitFor(() => expect(model.destroyed).toBe(true), PATIENCE);
      await (await chat.send("three")).finish();
      expect(chat.saved()).toEqual(["one", "two", "Hello there", "three", "Hello there"]);
    });

    it("isn't blocked by a lock on the same thread ID in another namespace", async () => {
      const chat = openChat();
      await using _production = await f.client({ namespace: "production" }).locks.acquire(chat.lock);
      const run = await chat.send("one");
      expect(await chat.holder()).toBeDefined();
      await run.finish();
    });

    it("delivers and saves the reply if the database goes down while the reply is streaming", async () => {
      const chat = openChat();
      const run = await chat.send("one");
      startOutage();
      await run.finish();
      expect(chat.saved()).toEqual(["one", "Hello there"]);
      f.gateway.faults.clear();
      await chat.becomesFree();
    });

    it("doesn't call the model while the database is down", async () => {
      const chat = openChat();
      startOutage();
      expect([await (await chat.post("one")).text(), chat.runs]).toEqual(["unavailable", []]);
    });
  });
});
