import { type Store, systemClock } from "@holdfast/sdk";
import { atMost } from "@holdfast/sdk/internal";
import { createStore, type SendOutcome, scanBy, traitsOf } from "@holdfast/sdk/store";
import type { Requester, UpstashRequest } from "@upstash/redis/cloudflare";
import { type CommandReply, RedisClient } from "./client.ts";
import { type Command, DatabaseUnavailable } from "./database.ts";
import type { Service } from "./service.ts";

/** A Worker on the free plan may send 50 requests. The others are left for authentication and the lock itself. */
const MAX_REQUESTS = 40;
/** Limits the size of a request and of its reply. */
const MAX_ARGUMENTS = 20_000;
/** Commands wait no longer than this for the reply to earlier ones. */
const MAX_WAIT_MS = 1000;

/**
 * The databases as one HTTP request uses them for lists, metrics, the history and alerts. Commands that are issued
 * together share a request, so reading a thousand tenants takes about as many requests as reading one.
 */
export class Batch {
  readonly redis: RedisClient;
  readonly store: Store;
  /** The databases with locks: the nodes, or else the one database. */
  readonly lockStores: readonly Store[];
  #requests = 0;

  constructor({ redis, nodes }: Service) {
    const send = this.#combine(redis);
    this.redis = new RedisClient(redis.address, createRequester(send));
    this.store = createBatchedStore(redis, send);
    this.lockStores = nodes?.clients.map((node) => createBatchedStore(node, this.#combine(node))) ?? [
      this.store,
    ];
  }

  /** Work that can be continued later asks this before each step. */
  hasRequests(count: number): boolean {
    return this.#requests + count <= MAX_REQUESTS;
  }

  /** Counts requests that are sent in another way. */
  reserve(count: number): void {
    this.#requests += count;
  }

  /** Collects commands until the next turn of the event loop, and while earlier ones are on their way. */
  #combine(client: RedisClient): Send {
    let waiting: Waiting[] = [];
    let previous: Promise<unknown> = Promise.resolve();
    const flush = async () => {
      await atMost(systemClock, MAX_WAIT_MS, previous, undefined);
      await new Promise((resolve) => setTimeout(resolve, 0));
      const groups = groupBySize(waiting);
      waiting = [];
      this.#requests += groups.length;
      previous = Promise.all(groups.map((group) => sendTogether(client, group)));
    };
    return (commands) =>
      new Promise((resolve, reject) => {
        waiting.push({ commands, resolve, reject });
        if (waiting.length === 1) void flush();
      });
  }
}

type Send = (commands: readonly Command[]) => Promise<CommandReply[]>;

interface Waiting {
  readonly commands: readonly Command[];
  resolve(replies: CommandReply[]): void;
  reject(error: unknown): void;
}

function groupBySize(waiting: readonly Waiting[]): Waiting[][] {
  const groups: Waiting[][] = [];
  let size = Number.POSITIVE_INFINITY;
  for (const one of waiting) {
    const added = one.commands.reduce((sum, command) => sum + command.length, 0);
    if (size + added > MAX_ARGUMENTS) {
      groups.push([]);
      size = 0;
    }
    groups.at(-1)?.push(one);
    size += added;
  }
  return groups;
}

async function sendTogether(client: RedisClient, group: readonly Waiting[]): Promise<void> {
  try {
    const replies = await client.sendAll(group.flatMap(({ commands }) => commands));
    for (const { commands, resolve } of group) resolve(replies.splice(0, commands.length));
  } catch (error) {
    for (const { reject } of group) reject(error);
  }
}

function createRequester(send: Send): Requester {
  async function request({ path = [], body }: UpstashRequest) {
    if (path[0] === "pipeline") return send(body as Command[]);
    if (path.length > 0) throw new TypeError("A batch has no transactions or subscriptions.");
    const [reply] = await send([body as Command]);
    return reply;
  }
  return { request } as Requester;
}

function createBatchedStore({ address }: RedisClient, send: Send): Store {
  // The client's own errors contain the commands, so only our own description is passed on.
  const failed = (error: unknown): SendOutcome[] => [
    {
      retry: "network",
      text: (error instanceof DatabaseUnavailable && error.explanation) || "the request failed",
    },
  ];
  return createStore({
    send: (commands) => (send(commands) as Promise<SendOutcome[]>).catch(failed),
    traits: traitsOf(new URL(address.url ?? "").href),
    scan: scanBy,
  });
}
