import { setTimeout as sleep } from "node:timers/promises";
import { expect } from "vitest";
import { type Gateway, type GatewayOptions, startGateway } from "./index.ts";

export interface TestResponse {
  status: number;
  headers: Headers;
  text: string;
  json: unknown;
}

/** The method defaults to POST if there's a body. */
export interface RequestOptions {
  method?: string;
  headers?: Record<string, string>;
  /** Sent unchanged if it is a string, bytes or a stream, otherwise as JSON. */
  body?: unknown;
  signal?: AbortSignal;
}

const BASE64_HEADERS = { "Upstash-Encoding": "base64" };

/** A REST client that uses plain `fetch`, so tests see the raw requests and responses. */
export class RestClient {
  readonly url: string;
  readonly #token: string | undefined;

  constructor(url: string, token: string | undefined) {
    this.url = url;
    this.#token = token;
  }

  as(token: string | undefined): RestClient {
    return new RestClient(this.url, token);
  }

  /** Returns the response before its body is read, for streams. */
  fetch(path: string, { method, headers, body, signal }: RequestOptions = {}): Promise<Response> {
    return fetch(`${this.url}${path}`, {
      method: method ?? (body === undefined ? "GET" : "POST"),
      headers: {
        ...(this.#token === undefined ? {} : { authorization: `Bearer ${this.#token}` }),
        ...headers,
      },
      ...(body === undefined ? {} : { body: toRequestBody(body), duplex: "half" }),
      ...(signal === undefined ? {} : { signal }),
    } as RequestInit);
  }

  async ask(path: string, options: RequestOptions = {}): Promise<TestResponse> {
    const response = await this.fetch(path, options);
    const text = await response.text();
    const json: unknown = text === "" ? undefined : JSON.parse(text);
    return { status: response.status, headers: response.headers, text, json };
  }

  run(...command: unknown[]): Promise<TestResponse> {
    return this.ask("/", { body: command });
  }

  runBase64(...command: unknown[]): Promise<TestResponse> {
    return this.ask("/", { body: command, headers: BASE64_HEADERS });
  }

  pipeline(commands: unknown, headers: Record<string, string> = {}): Promise<TestResponse> {
    return this.ask("/pipeline", { body: commands, headers });
  }

  multiExec(commands: unknown, headers: Record<string, string> = {}): Promise<TestResponse> {
    return this.ask("/multi-exec", { body: commands, headers });
  }
}

const toRequestBody = (body: unknown): BodyInit =>
  typeof body === "string" || body instanceof Uint8Array || body instanceof ReadableStream
    ? (body as BodyInit)
    : JSON.stringify(body);

/** What a client has received from an event stream. */
export class SseStream {
  readonly response: Response;
  /** The raw text received so far. */
  text = "";
  /** "ended": the server closed the stream normally; "broken": the connection failed. */
  state: "open" | "ended" | "broken" = "open";
  readonly #abortController: AbortController;

  constructor(response: Response, abortController: AbortController) {
    this.response = response;
    this.#abortController = abortController;
    void this.#readBody();
  }

  /** The `data:` lines, without the prefix. */
  get data(): string[] {
    const completeLines = this.text.slice(0, this.text.lastIndexOf("\n") + 1);
    return completeLines.split("\n").flatMap((line) => (line.startsWith("data: ") ? [line.slice(6)] : []));
  }

  /** Waits for at least `count` `data:` lines. */
  async lines(count: number): Promise<string[]> {
    await expect.poll(() => this.data.length, { timeout: 5_000, interval: 5 }).toBeGreaterThanOrEqual(count);
    return this.data;
  }

  leave(): void {
    this.#abortController.abort();
  }

  async #readBody(): Promise<void> {
    const decoder = new TextDecoder();
    try {
      for await (const bytes of this.response.body ?? [])
        this.text += decoder.decode(bytes, { stream: true });
      this.state = "ended";
    } catch {
      this.state = "broken";
    }
  }
}

/** Opens `/subscribe/…`, `/psubscribe/…` or `/monitor` like the published client. */
export async function openStream(
  client: RestClient,
  path: string,
  options: RequestOptions = {},
): Promise<SseStream> {
  const abortController = new AbortController();
  const headers = { Accept: "text/event-stream", ...options.headers };
  const request = { method: "POST", body: [], ...options, headers, signal: abortController.signal };
  return new SseStream(await client.fetch(path, request), abortController);
}

export const TEST_TOKEN = "conformance-token";

export type TestGateway = Gateway & { readonly client: RestClient };

export async function startTestGateway(options: GatewayOptions = {}): Promise<TestGateway> {
  const gateway = await startGateway({ port: 0, tokens: TEST_TOKEN, ...options });
  return { ...gateway, client: new RestClient(gateway.url, TEST_TOKEN) };
}

export function isProcessAlive(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}

/** Resolves once a script is blocking the engine. */
export async function waitUntilBusy(gateway: Gateway): Promise<void> {
  while (await Promise.race([gateway.command("PING"), sleep(200)]).catch(() => false));
}
