import type { Redis } from "@upstash/redis";
import { parseUrl } from "../../core/parse-url.ts";
import { cloudflareError } from "../../core/store/cloudflare-error.ts";
import {
  checkEncrypted,
  createStore,
  fetchFailure,
  restListen,
  restReplies,
  type SendOutcome,
  type Sent,
  type Store,
  type StoreTiming,
  scanBy,
  type Transport,
  traitsOf,
  wrongClient,
} from "../../core/store/index.ts";
import { notConfigured } from "../../core/store/not-configured.ts";
import { explained, withoutToken } from "../../core/store/redact.ts";
import { passOnSyncToken, type SyncingRequester, sendsSyncToken } from "./sync-token.ts";

/** Time limit, retries and replica acknowledgement. The client's own retries count toward the time limit. */
export type UpstashStoreOptions = StoreTiming;

/**
 * Creates a store that uses an existing `@upstash/redis` client: its URL, token, agent, middleware and sync token.
 * Replies are read as the server sent them, with any options of the client. Waiters are notified over an event stream
 * with the same URL and token. If the client has its own requester (`new Redis({ request })`), they poll.
 *
 * Even if a replica answers, a holder that reads with this client sees what the holder before it wrote, unless the
 * client has `readYourWrites: false`. For that, a waiter confirms even a short lease, which costs it a round trip.
 *
 * The client's own `signal` does not abort requests of locks, because releases must get through.
 *
 * @param redis - A client of 1.34.5 or newer, from any entry point of the package.
 * @throws HoldfastError `invalid-argument` for another kind of client or an invalid option.
 * @example
 * ```ts
 * const locks = createLocks({ store: upstashStore(Redis.fromEnv()) });
 * ```
 */
export function upstashStore(redis: UpstashRedis, options: UpstashStoreOptions = {}): Store {
  const requester = findRequester(redis);
  const store = createStore(
    {
      maker: "upstashStore",
      check: () => checkCredentials(requester),
      send: sendOver(requester),
      opensConnections: true,
      ...describeServer(requester),
      scan: scanBy,
    },
    options,
  );
  return sendsSyncToken(requester) ? { ...store, syncsReads: true } : store;
}

/**
 * An `@upstash/redis` client, from any of its entry points. The type has public members only, so that it also accepts a
 * client from another copy of the package.
 */
export type UpstashRedis = Pick<Redis, "eval" | "evalsha" | "pipeline">;

/** The part of a client that sends requests: `Requester` of `@upstash/redis`. */
interface Requester extends SyncingRequester {
  request(request: { path?: string[]; body: readonly unknown[]; signal: AbortSignal }): Promise<unknown>;
}

/**
 * Returns the client's requester, which sends commands and replies unchanged.
 *
 * `redis.evalsha` and `redis.eval` do not: they use auto-pipelining, where commands share failures and cannot be
 * aborted separately, and they parse replies, so that metadata `"1"` would become a number. `client` is a protected
 * member that every 1.x version has.
 *
 * @throws HoldfastError `invalid-argument` for another kind of client.
 */
function findRequester(redis: UpstashRedis): Requester {
  const { client, subscribe } = (redis ?? {}) as { client?: Partial<Requester>; subscribe?: unknown };
  // A pipeline has a requester too, and so has a client before 1.34.5, which cannot abort a request. Neither subscribes.
  if (typeof client?.request !== "function" || typeof subscribe !== "function")
    throw wrongClient(
      "upstashStore needs a client of @upstash/redis 1.34.5 or newer: upstashStore(new Redis({ url, token })). " +
        "With only a URL and a token, use restStore",
      redis,
    );
  const { baseUrl = "" } = client as HttpClient;
  checkEncrypted("upstashStore", baseUrl);
  return client as Requester;
}

/** A build creates its clients without secrets, so only a call reports that they are missing. */
function checkCredentials(requester: Requester): void {
  if ((requester as HttpClient).hasCredentials === false)
    throw notConfigured(
      "upstashStore: the Redis client has no url or no token; are UPSTASH_REDIS_REST_URL and UPSTASH_REDIS_REST_TOKEN set here?",
    );
}

/** Returns the token that the client's requester sends. Empty if the client has its own requester. */
function findToken(requester: Requester): string {
  const { headers } = requester as { headers?: Readonly<Record<string, string>> };
  return /^Bearer (.+)$/.exec(headers?.authorization ?? "")?.[1] ?? "";
}

/**
 * Sends commands through the client: one alone, several as a pipeline. Errors of `fetch` that are no network failures
 * are thrown unchanged.
 */
function sendOver(requester: Requester): Transport["send"] {
  return async (commands, signal) => {
    const [single = [], ...others] = commands;
    const request = others.length > 0 ? { path: ["pipeline"], body: commands } : { body: single };
    const token = findToken(requester);
    try {
      const answer = await requester.request({ ...request, signal: signal() });
      passOnSyncToken(requester);
      return withoutToken(restReplies(answer, commands.length) ?? [NOT_THE_PROTOCOL], token);
    } catch (thrown) {
      return withoutToken([decodeError(thrown, { token, body: JSON.stringify(commands) })], token);
    }
  };
}

const NOT_THE_PROTOCOL = {
  retry: "network",
  text: "the answer was not the REST protocol's JSON",
  isOutage: false,
} as const;

/**
 * Decodes an error of the client without the secrets in its text. After a status other than 2xx, the text is
 * "<server's error>, command was: <the whole command>". After a response that is not JSON, it contains the response.
 */
function decodeError(thrown: unknown, sent: Sent): SendOutcome {
  const { name = "", message = "" } = (thrown ?? {}) as Partial<Error>;
  if (name === "UpstashError") return { error: message.split(", command was: ", 1)[0] ?? "" };
  if (name === "UpstashJSONParseError" || name === "SyntaxError")
    return { ...NOT_THE_PROTOCOL, text: explained(NOT_THE_PROTOCOL.text, cloudflareError(message)) };
  return fetchFailure(thrown, sent);
}

/** Members of the client's own requester that say where it sends requests. */
interface HttpClient {
  readonly baseUrl?: string;
  readonly hasCredentials?: boolean;
  readonly options?: { readonly backend?: string };
}

/**
 * Returns what is known about the client's server, and subscribes there with the client's URL and token, but without
 * its `Subscriber`. That does not report a broken stream, so a waiter would keep relying on it. It also parses messages
 * as JSON, which changes or (in 1.34.5) drops notifications, and writes errors to the console.
 *
 * Without a URL, since the client has its own requester, waiters poll.
 */
function describeServer(requester: Requester): Pick<Transport, "host" | "listen" | "traits"> {
  const { baseUrl = "", options } = requester as Requester & HttpClient;
  const url = parseUrl(baseUrl);
  if (!url) return {};
  const { host, origin, pathname, search, hash, username, password } = url;
  const traits = traitsOf(origin + pathname);
  const token = findToken(requester);
  // The client's commands work with such a URL, but a channel cannot be appended to it.
  if (!token || search || hash || username || password) return { host, traits };
  // On Fastly, `fetch` needs a back end. Other platforms ignore the option.
  const backend = options?.backend && { backend: options.backend };
  const fetch: typeof globalThis.fetch = (input, init) => globalThis.fetch(input, { ...init, ...backend });
  return { host, traits, listen: restListen(fetch, baseUrl, token) };
}
