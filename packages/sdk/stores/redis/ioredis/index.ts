import { type Store, type StoreTiming, wrongClient } from "../../../core/store/index.ts";
import { type Connection, failFast, type Send } from "../store/connection.ts";
import { latestError } from "../store/connection-errors.ts";
import { ALREADY_SUBSCRIBED } from "../store/send.ts";
import { type Subscriber, type SubscriberEvents, tryServers } from "../store/subscriber.ts";
import { tcpStore } from "../store/tcp-store.ts";

/**
 * An ioredis client: `Redis` or `Cluster`, version 5 or newer. The type lists only the members that are used, so
 * neither ioredis nor its types need to be installed.
 */
export interface IoredisClient {
  readonly status: string;
  /** The client's method of this name, which makes a function that sends one command. */
  createBuiltinCommand(name: string): object;
  /** The client's method of this name, which opens another connection. */
  duplicate(): unknown;
}

/**
 * Time limit and retries, and replica acknowledgement for a `Redis` (with Sentinel, too). The client's own retries
 * count toward the time limit.
 */
export type IoredisStoreOptions = StoreTiming;

/**
 * Creates a store that uses an existing ioredis client: a `Redis` (with Sentinel and TLS, too) or a `Cluster`, with any
 * options. Its `keyPrefix` also applies to the keys of locks.
 *
 * Commands use the client's connection. Waiters are notified on a second connection, a `duplicate()` that is open only
 * while there are waiters. The store does not close your client.
 *
 * @param client - A client of ioredis 5 or newer, for Redis 6.2 or newer, or Valkey. One that connects lazily is connected.
 * @throws HoldfastError `invalid-argument` for another kind of client or an invalid option. The first request throws
 * it if the client is closed or subscribed.
 * @example
 * ```ts
 * const redis = new Redis("redis://127.0.0.1:6379");
 * const locks = createLocks({ store: ioredisStore(redis) });
 * ```
 */
export function ioredisStore(client: IoredisClient, options: IoredisStoreOptions = {}): Store {
  return tcpStore(ioredisConnection(checkIoredis(client)), options);
}

/** Members that ioredis has at run time. Its published types lack some of them. */
interface Ioredis extends IoredisClient {
  readonly isCluster?: boolean;
  /** True from the call of `disconnect()` until the connection is closed. */
  readonly manuallyClosing?: boolean;
  /** `subscriber` or `monitor` while a `Redis` is in that mode. */
  readonly mode?: string;
  readonly options: IoredisOptions;
  createBuiltinCommand(name: string): {
    buffer: (this: Ioredis | IoredisPipeline, ...args: readonly string[]) => unknown;
  };
  pipeline(): IoredisPipeline;
  on(event: string, listener: (...args: never[]) => void): unknown;
  connect(): Promise<unknown>;
}

interface IoredisPipeline {
  exec(): Promise<readonly (readonly [error: unknown, reply: unknown])[]>;
}

interface IoredisOptions {
  readonly host?: string;
  readonly port?: number;
  readonly path?: string;
  readonly sentinels?: unknown;
  readonly keyPrefix?: unknown;
}

interface IoredisNode extends Ioredis {
  readonly stream?: { unref?(): void };
  duplicate(override?: object): IoredisNode;
  subscribe(channel: string): Promise<unknown>;
  unsubscribe(channel: string): Promise<unknown>;
  disconnect(): void;
}

interface IoredisCluster extends Ioredis {
  ping(): Promise<unknown>;
  nodes(role: "master"): IoredisNode[];
}

/** @throws HoldfastError `invalid-argument` for anything but a client. */
function checkIoredis(client: IoredisClient): Ioredis {
  const { createBuiltinCommand, duplicate, options, status } = (client ?? {}) as Partial<Ioredis>;
  // A pipeline has the same functions, but no status.
  if (typeof createBuiltinCommand !== "function" || typeof duplicate !== "function" || !options || !status)
    throw wrongClient(
      "ioredisStore needs a client of ioredis 5 or newer: ioredisStore(new Redis(url))",
      client,
    );
  return client as Ioredis;
}

function ioredisConnection(client: Ioredis): Connection {
  const isReady = () => client.status === "ready";
  const rejectIfRefused = failFast(client, isReady);
  const send = sender(client);
  return {
    maker: "ioredisStore",
    // With Sentinel or a socket file, the options have a default host that is not used.
    host: client.options.sentinels || client.options.path ? undefined : client.options.host,
    port: client.options.port,
    isCluster: client.isCluster === true,
    keyPrefix: String(client.options.keyPrefix ?? ""),
    unusable() {
      // ioredis stays "reconnecting" forever if it is disconnected while it waits to reconnect.
      if (client.status === "end" || (client.status === "reconnecting" && client.manuallyClosing))
        return "the client is closed: it was quit or disconnected, or its retryStrategy gave up. Create a new one.";
      if (client.mode === "subscriber") return ALREADY_SUBSCRIBED;
      if (client.mode === "monitor")
        return "the client is in monitor mode; give the store a client of its own.";
      return undefined;
    },
    connectionError: () => (isReady() ? undefined : latestError(client)),
    send: (command, signal) => rejectIfRefused(send(command, signal)),
    sendTogether: client.isCluster
      ? "a Cluster may send WAIT on another connection than the script, and repeats both after a redirection. Leave out acks, or use a Redis client for one primary."
      : (commands) => rejectIfRefused(sendTogether(client, commands)),
    masters: async () => (client.isCluster ? listMasters(client as IoredisCluster) : [send]),
    openSubscriber: (events) => openIoredisSubscriber(client, events),
  };
}

/**
 * Sends a command with the client's own function for it, which adds the key prefix and finds the server.
 * `client.call` would use auto-pipelining, where a command waits for others.
 */
function sender(client: Ioredis): Send {
  // `createBuiltinCommand` creates two functions on every call.
  const functions = new Map<string, ReturnType<Ioredis["createBuiltinCommand"]>["buffer"]>();
  return ([name = "", ...args]) => {
    const run = functions.get(name) ?? client.createBuiltinCommand(name.toLowerCase()).buffer;
    functions.set(name, run);
    return (run.apply(client, args) as Promise<unknown>).then(decode);
  };
}

/** Sends the commands as a pipeline. After a broken connection, ioredis repeats a pipeline as a whole or not at all. */
async function sendTogether(
  client: Ioredis,
  commands: readonly (readonly string[])[],
): Promise<PromiseSettledResult<unknown>[]> {
  const pipeline = client.pipeline();
  for (const [name = "", ...args] of commands)
    client.createBuiltinCommand(name.toLowerCase()).buffer.call(pipeline, ...args);
  const rows = await pipeline.exec();
  return rows.map(([reason, reply]) =>
    reason ? { status: "rejected", reason } : { status: "fulfilled", value: decode(reply) },
  );
}

/** Text arrives as bytes. A string is therefore a number, from a client with `stringNumbers`. */
function decode(reply: unknown): unknown {
  if (Array.isArray(reply)) return reply.map(decode);
  if (typeof reply === "string") return Number(reply);
  return reply instanceof Uint8Array ? reply.toString() : reply;
}

async function listMasters(cluster: IoredisCluster): Promise<Send[]> {
  const masters = (await listReadyMasters(cluster)).map((node) => {
    const { host, port } = node.options;
    return { address: `${host}:${port}`, send: sender(node) };
  });
  return masters.sort((a, b) => (a.address < b.address ? -1 : 1)).map(({ send }) => send);
}

/** Options of the subscriber's connection: it does not reconnect, and the client's own options cannot block it. */
const SUBSCRIBER_OPTIONS = {
  lazyConnect: true,
  enableOfflineQueue: true,
  autoResubscribe: false,
  autoResendUnfulfilledCommands: false,
  retryStrategy: () => null,
  reconnectOnError: null,
  commandTimeout: undefined,
  socketTimeout: undefined,
  monitor: false,
  keyPrefix: "",
};

/** In a cluster any master will do, since every message is sent to all nodes. */
async function openIoredisSubscriber(
  client: Ioredis,
  { onMessage, onClose }: SubscriberEvents,
): Promise<Subscriber> {
  const nodes = client.isCluster ? await listReadyMasters(client as IoredisCluster) : [client as IoredisNode];
  const own = await tryServers(nodes, connect);
  own.on("close", onClose);
  own.on("message", onMessage as never);
  return {
    subscribe: (channel) => own.subscribe(channel),
    unsubscribe: (channel) => void own.unsubscribe(channel).catch(() => {}),
    close: () => own.disconnect(),
  };
}

async function connect(node: IoredisNode): Promise<IoredisNode> {
  const own = node.duplicate(SUBSCRIBER_OPTIONS);
  // Without this listener, ioredis writes errors to the console.
  own.on("error", () => {});
  // The connection must not keep a process alive. Waiting for a lock does, by a timer.
  own.on("connect", () => own.stream?.unref?.());
  await own.connect();
  return own;
}

async function listReadyMasters(cluster: IoredisCluster): Promise<IoredisNode[]> {
  // The client connects for this command if it must, and answers once it knows all masters.
  if (cluster.status !== "ready") await cluster.ping();
  return cluster.nodes("master");
}
