import { restStore, type Store, systemClock } from "@holdfast/sdk";
import { withTimeLimit } from "@holdfast/sdk/internal";
import { exchange, type Answer as HttpAnswer } from "@holdfast/sdk/store";
import { checkRedisUrl, loadIoredis } from "../tcp-store.ts";
import { kindOfHost, redactor } from "./redact.ts";

/** The server's reply. Secrets and addresses are redacted from errors. */
export type Answer = { readonly result: unknown } | { readonly error: string };

export interface Database {
  readonly over: "REST" | "TCP";
  /** The kind of host. The hostname is omitted because reports get published. */
  readonly host: string;
  /** Redacts secrets and addresses from server output. Errors are already redacted. */
  clean(text: string): string;
  /** @throws NoAnswer if the server is unreachable or doesn't respond within `limitMs` (default 5,000). */
  ask(command: readonly string[], limitMs?: number): Promise<Answer>;
  /** Sends multiple commands in one request, if the protocol supports it. */
  askPipelined?(commands: readonly (readonly string[])[]): Promise<readonly Answer[]>;
  /** Subscribes with a regular request to find out why a stream won't open. */
  askForStream(channel: string): Promise<Answer>;
  /** Creates a new client, as an application would. */
  newStore(): Promise<Store>;
  close(): void;
}

export class NoAnswer extends Error {}

const ASK_LIMIT_MS = 5000;

/** Returns the result or throws. Use for commands that an earlier check has verified. */
export function readResult(answer: Answer): unknown {
  if ("error" in answer) throw new ServerRefused(answer.error);
  return answer.result;
}

export class ServerRefused extends Error {}

/** Keep `source` constant so the server caches it only once. */
export function evaluate(
  { database }: { readonly database: Database },
  source: string,
  keys: readonly string[] = [],
  args: readonly string[] = [],
  limitMs?: number,
): Promise<Answer> {
  return database.ask(["EVAL", source, String(keys.length), ...keys, ...args], limitMs);
}

/**
 * Returns an INFO section's fields, or `undefined` if we aren't allowed to read the section. The map may be empty,
 * because some servers return only the section's heading.
 */
export async function readInfo(
  database: Database,
  section: string,
): Promise<ReadonlyMap<string, string> | undefined> {
  const answer = await database.ask(["INFO", section]);
  if ("error" in answer || typeof answer.result !== "string") return undefined;
  return new Map(
    answer.result.split(/\r?\n/).flatMap((line) => {
      const at = line.indexOf(":");
      return at > 0 ? [[line.slice(0, at), line.slice(at + 1)] as const] : [];
    }),
  );
}

/** ioredis options that disable reconnection, queuing, and the commands that ioredis sends on its own. */
const ONCE = {
  connectionName: "holdfast-doctor",
  lazyConnect: true,
  enableReadyCheck: false,
  maxRetriesPerRequest: 0,
  connectTimeout: ASK_LIMIT_MS,
  retryStrategy: () => null,
} as const;

/** Server errors start with a code. Other errors come from the client and mean there was no reply. */
function isServers(message: string): boolean {
  return /^[A-Z][A-Z0-9]+ /.test(message);
}

/** @throws Failure if the URL is invalid or ioredis isn't installed. */
export async function tcpDatabase(url: string): Promise<Database> {
  checkRedisUrl(url);
  const { Redis, ioredisStore } = await loadIoredis();
  const clean = redactor(url);
  const clients: InstanceType<typeof Redis>[] = [];
  const newClient = () => {
    const client = new Redis(url, ONCE);
    clients.push(client);
    let lastError = "";
    client.on("error", (error: NodeJS.ErrnoException) => {
      lastError = error.code ?? clean(error.message);
    });
    const connected = client.connect().then(
      () => {},
      () => {
        if (isServers(lastError)) throw new ServerRefused(lastError);
        throw new NoAnswer(`the connection failed${lastError && ` (${lastError})`}`);
      },
    );
    connected.catch(() => {});
    return { client, connected };
  };
  const first = newClient();

  async function answer(limitMs: number, call: () => Promise<unknown>): Promise<Answer> {
    const outcome = await withTimeLimit<Answer>(systemClock, limitMs, {}, async () => {
      try {
        await first.connected;
        return { result: await call() };
      } catch (error) {
        if (error instanceof NoAnswer) throw error;
        const { message } = error as Error;
        if (isServers(message)) return { error: clean(message) };
        throw new NoAnswer(`the connection failed (${clean(message)})`);
      }
    });
    if ("retry" in outcome) throw new NoAnswer(outcome.text ?? "no response");
    return outcome;
  }

  return {
    over: "TCP",
    host: kindOfHost(url),
    clean,
    ask: ([name = "", ...args], limitMs = ASK_LIMIT_MS) =>
      answer(limitMs, () => first.client.call(name, ...args)),
    async askForStream(channel) {
      const { client, connected } = newClient();
      try {
        return await answer(2000, async () => {
          await connected;
          return client.subscribe(channel);
        });
      } finally {
        client.disconnect();
      }
    },
    async newStore() {
      const { client, connected } = newClient();
      await connected;
      return ioredisStore(client, { retry: { retries: 1 } });
    },
    close() {
      for (const client of clients) client.disconnect();
    },
  };
}

/** @throws HoldfastError `invalid-argument` for an invalid URL or token. */
export function restDatabase(url: string, token: string): Database {
  const newStore = async () => restStore({ url, token, retry: { retries: 1 } });
  // Called only to validate the URL and token.
  restStore({ url, token });
  const base = new URL(url.trim());
  const clean = redactor(base.href, token.trim());

  async function send(
    path: string,
    body: unknown,
    limitMs = ASK_LIMIT_MS,
    accept = "application/json",
  ): Promise<unknown> {
    const headers = { authorization: `Bearer ${token.trim()}`, "content-type": "application/json", accept };
    const to = new URL(path, base.href.endsWith("/") ? base : `${base.href}/`).href;
    const answer = await exchange(systemClock, fetch, to, headers, JSON.stringify(body), limitMs, {});
    if ("retry" in answer) throw new NoAnswer(answer.text);
    return decode(answer);
  }
  const reply = (row: unknown): Answer => {
    const { error, result } = (row ?? {}) as { error?: unknown; result?: unknown };
    if (typeof error === "string") return { error: clean(error) };
    return result === undefined ? { error: "the response is not from a Redis REST endpoint" } : { result };
  };

  return {
    over: "REST",
    host: kindOfHost(base.href),
    clean,
    ask: async (command, limitMs) => reply(await send("", command, limitMs)),
    async askPipelined(commands) {
      const rows = await send("pipeline", commands);
      return Array.isArray(rows) ? rows.map(reply) : commands.map(() => reply(rows));
    },
    askForStream: async (channel) => reply(await send(`subscribe/${channel}`, [], 2000, "text/event-stream")),
    newStore,
    close() {},
  };
}

/** Parses a JSON response. Any status other than 200 or 400 becomes an error that starts with the status. */
function decode({ status, text }: HttpAnswer): unknown {
  let json: unknown;
  try {
    json = JSON.parse(text);
  } catch {}
  if (status === 200 || status === 400) return json;
  const { error } = (json ?? {}) as { error?: unknown };
  return { error: `HTTP ${status}${typeof error === "string" ? `: ${error}` : ""}` };
}
