import { createHmac } from "node:crypto";
import { once } from "node:events";
import { createServer, request as httpRequest, type RequestListener, Server } from "node:http";
import { duplexPair } from "node:stream";
import { text } from "node:stream/consumers";
import { simulateReadableStream } from "ai";
import { MockLanguageModelV4 } from "ai/test";
import { vi } from "vitest";
import { createClient } from "../../../packages/sdk/client/index.ts";
import { sleep } from "../../support/virtual-time/sleep.ts";
import type { RecipeExports } from "./load-recipe.ts";
import { callProvider, PROVIDER_URL, work } from "./mock-external-service.ts";

// Simulated clients, schedulers, and queues that call recipes.

export const SECRET = "a-secret-that-only-this-test-knows";
export const EVENT = {
  type: "purchase",
  customer: "ann",
  credits: 10,
  thread: "7",
  item: "book",
  url: `${PROVIDER_URL}/work`,
};
const ctx = { waitUntil() {} };

/** Calls a recipe. Throwing or returning a status of 400 or higher is a failure. */
export type Call = (app: RecipeExports, caller: Caller) => unknown;

/** Each test starts at this time on a new day. */
export const DAILY_CRON = "0 2 * * *";
export const scheduledAt = () => new Date(new Date().setUTCHours(2, 0, 0, 0));

export class Caller {
  readonly #abortController = new AbortController();
  /** Identifies the operation, wherever a recipe expects an ID. */
  readonly id: string;
  readonly scheduledAt: Date | undefined;

  constructor(id = "42", scheduledAt?: Date) {
    this.id = id;
    this.scheduledAt = scheduledAt;
  }

  get event() {
    return { ...EVENT, id: this.id, order: this.id };
  }

  disconnect(): void {
    this.#abortController.abort();
  }

  /** Builds a request with everything any recipe needs. */
  request(path = `/invoices/${this.id}/pay`, init: RequestInit = {}): Request {
    const body = JSON.stringify(this.event);
    const headers = {
      authorization: `Bearer ${SECRET}`,
      "content-type": "application/json",
      "idempotency-key": this.id,
      "upstash-message-id": this.id,
      "x-signature": createHmac("sha256", SECRET).update(body).digest("hex"),
      "x-vercel-cron-schedule": DAILY_CRON,
    };
    const { signal } = this.#abortController;
    return new Request(`https://app.test${path}`, { method: "POST", headers, body, signal, ...init });
  }

  form(): Request {
    return this.request("/buy", { headers: {}, body: new URLSearchParams({ key: this.id, item: "book" }) });
  }

  /** Sends the request to a Node server over an in-memory connection. */
  async send(target: Server | RequestListener, path = `/invoices/${this.id}/pay`): Promise<Response> {
    const [clientSocket, serverSocket] = duplexPair();
    clientSocket.once("close", () => serverSocket.destroy());
    (target instanceof Server ? target : createServer(target)).emit("connection", serverSocket);
    const headers = Object.fromEntries(this.request().headers);
    const { signal } = this.#abortController;
    const outgoing = httpRequest({
      method: "POST",
      path,
      headers,
      signal,
      createConnection: () => clientSocket,
    });
    const [response] = await once(outgoing.end(JSON.stringify(this.event)), "response");
    return new Response(await text(response), { status: response.statusCode });
  }
}

export const get: Call = (app, caller) => app.GET(caller.request("/cron?task=backup"));
export const post: Call = (app, caller) => app.POST(caller.request(), { params: { id: caller.id } });
export const postForm: Call = (app, caller) => app.POST(caller.form());
export const callServerAction: Call = async (app, caller) => app.buy(await caller.form().formData());
export const callWorker: Call = (app, caller) => app.default.fetch(caller.request(), process.env, ctx);
export const callRegisteredHandler: Call = (app, caller) => app.registered(caller.request());
export const callNodeServer =
  (path?: string): Call =>
  (app, caller) =>
    caller.send(app.registered, path);
export const fireCronTick: Call = (app) => app.registered({ date: scheduledAt() });

export const callWithEvent =
  (name: string): Call =>
  (app, caller) =>
    app[name]({ request: caller.request(), locals: { user: { id: "ann" } } });

/** What SvelteKit's `redirect()` throws. */
export class SvelteKitRedirect {
  readonly status: number;
  readonly location: string;

  constructor(status: number, location: string) {
    this.status = status;
    this.location = location;
  }
}

/** Resolves to a SvelteKit action's result or redirect. */
export const submitToFormAction = (app: RecipeExports, request: Request) =>
  app.actions.default({ request }).catch((thrown: unknown) => {
    if (thrown instanceof SvelteKitRedirect) return thrown;
    throw thrown;
  });

export const callHonoApp =
  (path: string, init?: RequestInit): Call =>
  ({ app }, caller) =>
    app.fetch(caller.request(path, init));

export const fireCronTrigger: Call = (app) => {
  const controller = { cron: DAILY_CRON, scheduledTime: scheduledAt().getTime() };
  return app.default.scheduled(controller, { ...process.env, DB: { exec: work } }, ctx);
};

export const invokeLambda: Call = ({ handler }, caller) => {
  const timeoutMs = 60_000;
  const deadline = Date.now() + timeoutMs;
  const resources = ["arn:aws:events:eu-central-1:1:rule/report"];
  const time = (caller.scheduledAt ?? scheduledAt()).toISOString();
  const event = { pathParameters: { id: caller.id }, time, resources };
  const invocation = handler(event, { getRemainingTimeInMillis: () => deadline - Date.now() });
  return Promise.race([invocation, sleep(timeoutMs).then(() => ({ statusCode: 504 }))]);
};

export const deliverQueueBatch: Call = async (app, caller) => {
  let status = 200;
  const malformed = { body: null, retry() {} };
  await app.default.queue({
    queue: "mail",
    messages: [malformed, { body: caller.event, ack() {}, retry: () => (status = 503) }],
  });
  return { status };
};

/** The sender already received a 200, so failures only appear in the log. Background rejections go unhandled. */
export const callAckFirstWebhook: Call = async ({ answerFirst }, { event }) => {
  const { calls: errors } = vi.mocked(console.error).mock;
  const errorCountBefore = errors.length;
  await new Promise<void>((resolve) =>
    answerFirst(event, callProvider, (reply: Promise<void>) => void reply.finally(resolve)),
  );
  return { status: errors.length > errorCountBefore ? 500 : 200 };
};

/** Runs each step as its final attempt. workflow-recipe.test.ts covers retries. */
export const runWorkflow: Call = ({ Import }, caller) =>
  new Import().run({ payload: caller.event }, { do: (...args: RecipeExports[]) => args.at(-1)() });

export const requestViaService =
  (name: string): Call =>
  (app) =>
    createClient({
      url: "https://app.test",
      token: SECRET,
      fetch: async (url, init) => app[name].fetch(new Request(url, init)),
    }).request("document:42", work);

/** A candidate that stops after one term as leader, or after a minute without being elected. */
export const runCandidate: Call = async ({ lead }) => {
  const stop = new AbortController();
  setTimeout(() => stop.abort(), 60_000);
  let leaderTerm: Promise<void> | undefined;
  await lead(() => (leaderTerm = work().finally(() => stop.abort())), stop.signal);
  return leaderTerm ?? { status: 503 };
};

export const callBunRoute: Call = ({ registered }, caller) =>
  registered.routes["/invoices/:id/pay"].POST(Object.assign(caller.request(), { params: { id: caller.id } }));

export const callVercelFunction: Call = (app, caller) =>
  caller.send((request, response) =>
    app.default(request, response).catch((error: Error) => response.writeHead(500).end(error.message)),
  );

export const postShipment: Call = (app, caller) => {
  app.server ??= app.serve(3000, () => work().then(() => "parcel"));
  return caller.send(app.server, "/shipments");
};

/** The model call does the work. It starts after the response, so failures appear as stream events. */
export const sendChatMessage: Call = async ({ answer }, caller) => {
  const model = new MockLanguageModelV4({
    async doStream() {
      await work();
      const finish = {
        type: "finish",
        finishReason: { unified: "stop" },
        usage: { inputTokens: {}, outputTokens: {} },
      };
      return { stream: simulateReadableStream<RecipeExports>({ chunks: [finish] }) };
    },
  });
  const thread = { id: "7", load: async () => [], save: async () => {} };
  const message = { id: caller.id, role: "user", parts: [{ type: "text", text: "Hello" }] };
  const response = await answer(thread, message, model);
  const { signal } = caller.request();
  const events = await text(response.body.pipeThrough(new TransformStream(), { signal }));
  return { status: events.includes('"type":"error"') ? 500 : response.status };
};
