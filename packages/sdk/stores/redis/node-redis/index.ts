import { type Store, type StoreTiming, wrongClient } from "../../../core/store/index.ts";
import type { Connection, Send, SendTogether } from "../store/connection.ts";
import { watchErrors } from "../store/connection-errors.ts";
import { type Subscriber, type SubscriberEvents, tryServers } from "../store/subscriber.ts";
import { tcpStore } from "../store/tcp-store.ts";

/**
 * A node-redis client, version 5 or later, from `createClient`, `createClientPool`, `createCluster`, or
 * `createSentinel`. This type lists only the members Holdfast uses, so you don't need node-redis or its types
 * installed.
 */
export interface NodeRedisClient {
  readonly isOpen: boolean;
  /** The node-redis method that sends a command. */
  // biome-ignore lint/suspicious/noExplicitAny: the first parameters differ between kinds of clients.
  sendCommand(...args: any[]): Promise<unknown>;
}

/**
 * Timeout and retry options, plus replica acknowledgment for `createClient` and `createClientPool`. The client's own
 * retries count toward the timeout.
 */
export type NodeRedisStoreOptions = StoreTiming;

/**
 * Creates a store from an existing node-redis client (`createClient`, `createClientPool`, `createCluster`, or
 * `createSentinel`). TLS, RESP 2 and 3, and any other client options are supported, and `keyPrefix` also applies to
 * lock keys.
 *
 * Commands use the client's connection. Notifications use a second connection, created with `duplicate()`, that's open
 * only while callers are waiting. With `createSentinel`, waiters poll instead. You must connect the client, listen for
 * its errors, and close it.
 *
 * @param client - A node-redis 5+ client for Redis 6.2+ or Valkey.
 * @throws HoldfastError `invalid-argument` for an unsupported client or invalid option. The first request throws the
 * same error if the client isn't connected.
 * @example
 * ```ts
 * const redis = await createClient({ url: "redis://127.0.0.1:6379" }).connect();
 * const locks = createLocks({ store: nodeRedisStore(redis) });
 * ```
 */
export function nodeRedisStore(client: NodeRedisClient, options: NodeRedisStoreOptions = {}): Store {
  return tcpStore(nodeRedisConnection(client, detectKind(client)), options);
}

interface CommandOptions {
  readonly abortSignal: AbortSignal;
  readonly typeMapping: object;
  readonly timeout: undefined;
  readonly asap: false;
  readonly chainId: symbol | undefined;
}

interface NodeRedisNode extends NodeRedisClient {
  readonly isReady: boolean;
  readonly options?: { readonly socket?: object } | undefined;
  sendCommand(command: readonly string[], options?: CommandOptions): Promise<unknown>;
  duplicate(overrides?: object): NodeRedisNode;
  connect(): Promise<unknown>;
  subscribe(channel: string, listener: (message: string, channel: string) => void): Promise<unknown>;
  unsubscribe(channel: string, listener: (message: string, channel: string) => void): Promise<unknown>;
  on(event: string, listener: (...args: never[]) => void): unknown;
  unref(): void;
  destroy(): void;
}

interface NodeRedisPool extends NodeRedisClient {
  execute<T>(use: (client: NodeRedisNode) => T | Promise<T>): Promise<T>;
}

interface Master {
  readonly host: string;
  readonly port: number;
}

interface NodeRedisCluster extends NodeRedisClient {
  readonly masters: readonly Master[];
  nodeClient(master: Master): Promise<NodeRedisNode> | NodeRedisNode;
}

interface Kind {
  /** Does not add the key prefix. */
  readonly send: Send;
  /** See {@link Connection}. */
  readonly sendTogether: SendTogether | string;
  /** Clusters only. */
  masters?(): Promise<readonly Send[]>;
  /** Opens a subscriber connection. Sentinel clients have no connection to duplicate, so their waiters poll. */
  connect?(): Promise<NodeRedisNode>;
}

/** @throws HoldfastError `invalid-argument` if this isn't a node-redis client. */
function detectKind(client: NodeRedisClient): Kind {
  const has = (name: string) =>
    typeof (client as unknown as Record<string, unknown> | null | undefined)?.[name] === "function";
  // Requiring `destroy` rules out version 4, which would send commands after they've timed out.
  if (typeof client?.isOpen === "boolean" && has("sendCommand") && has("destroy")) {
    if (has("nodeClient")) return ofCluster(client as NodeRedisCluster);
    if (has("getMasterNode"))
      return {
        send: (command, signal) => client.sendCommand(false, command, createCommandOptions(signal)),
        sendTogether: severalConnections("createSentinel"),
      };
    if (has("execute")) return ofNodes(client, (use) => (client as NodeRedisPool).execute(use));
    if (has("duplicate")) return ofNodes(client, async (use) => use(client as NodeRedisNode));
  }
  throw wrongClient(
    "nodeRedisStore needs a node-redis client (v5 or newer): nodeRedisStore(await createClient({ url }).connect())",
    client,
  );
}

function nodeRedisConnection(client: NodeRedisClient, kind: Kind): Connection {
  const { send, sendTogether, masters, connect } = kind;
  const keyPrefix = String((client as { _keyPrefix?: unknown })._keyPrefix ?? "");
  const socket = (client as { options?: { socket?: { host?: unknown; port?: unknown } } }).options?.socket;
  const isReady = () => (client as { isReady?: boolean }).isReady !== false;
  const { connectionError, rejectIfRefused } = watchErrors(client, isReady);
  return {
    maker: "nodeRedisStore",
    host: socket?.host,
    port: socket?.port,
    isCluster: masters !== undefined,
    keyPrefix,
    unusable: () =>
      client.isOpen
        ? undefined
        : "the client is not connected: await client.connect() first, and close it after the last release.",
    connectionError,
    send: (command, signal) => rejectIfRefused(send(withPrefix(keyPrefix, command), signal)),
    sendTogether:
      typeof sendTogether === "string"
        ? sendTogether
        : ([script = [], ...others], signal) =>
            rejectIfRefused(sendTogether([withPrefix(keyPrefix, script), ...others], signal)),
    masters: masters ?? (async () => [send]),
    ...(connect && { openSubscriber: (events) => openNodeRedisSubscriber(connect, events) }),
  };
}

/**
 * Overrides the client's command options so that replies keep their types, only the store's timeout applies, and
 * commands that time out while queued aren't sent.
 */
function createCommandOptions(signal: () => AbortSignal, chainId?: symbol): CommandOptions {
  return { abortSignal: signal(), typeMapping: {}, timeout: undefined, asap: false, chainId };
}

function ofCluster(cluster: NodeRedisCluster): Kind {
  const sendTo =
    (master: Master): Send =>
    async (command, signal) =>
      (await cluster.nodeClient(master)).sendCommand(command, createCommandOptions(signal));
  const formatAddress = ({ host, port }: Master) => `${host}:${port}`;
  return {
    send(command, signal) {
      const [, , keys, first] = command;
      if (keys !== "0") return cluster.sendCommand(first, false, command, createCommandOptions(signal));
      // A keyless script may write, so don't let the client route it to a read-only replica.
      return sendTo(cluster.masters[0] as Master)(command, signal);
    },
    sendTogether: severalConnections("createCluster"),
    masters: async () =>
      [...cluster.masters].sort((a, b) => (formatAddress(a) < formatAddress(b) ? -1 : 1)).map(sendTo),
    // Any master works because messages are broadcast to all nodes.
    connect: () => tryServers(cluster.masters, async (master) => connect(await cluster.nodeClient(master))),
  };
}

/** Handles a single connection or a pool. `execute` passes a connection to its callback. */
function ofNodes(client: NodeRedisClient, execute: NodeRedisPool["execute"]): Kind {
  return {
    send: (command, signal) => client.sendCommand(command, createCommandOptions(signal)),
    sendTogether(commands, signal) {
      // Sharing a chain ID prevents the remaining commands from being sent on a new connection if this one drops.
      const chain = createCommandOptions(signal, Symbol("script and wait"));
      return execute((node) =>
        Promise.allSettled(commands.map((command) => node.sendCommand(command, chain))),
      );
    },
    connect: async () => connect(await execute((node) => node)),
  };
}

function severalConnections(maker: string): string {
  return `a ${maker} client may send WAIT and the script on different connections; use createClient with the primary's address.`;
}

/** Adds the client's key prefix, since `sendCommand` does not. */
function withPrefix(keyPrefix: string, command: readonly string[]): readonly string[] {
  if (keyPrefix === "") return command;
  const end = 3 + Number(command[2]);
  return command.map((part, i) => (i > 2 && i < end ? keyPrefix + part : part));
}

async function openNodeRedisSubscriber(
  connect: () => Promise<NodeRedisNode>,
  { onMessage, onClose }: SubscriberEvents,
): Promise<Subscriber> {
  const own = await connect();
  // With `reconnectStrategy: false`, every error closes the connection.
  own.on("error", onClose);
  own.on("end", onClose);
  const listener = (message: string, channel: string) => onMessage(channel, message);
  return {
    subscribe: (channel) => own.subscribe(channel, listener),
    // Pass `listener`, or node-redis would also drop any new subscription to this channel made while the UNSUBSCRIBE is
    // pending.
    unsubscribe: (channel) => void own.unsubscribe(channel, listener).catch(() => {}),
    close: () => own.destroy(),
  };
}

async function connect(client: NodeRedisNode): Promise<NodeRedisNode> {
  const own = client.duplicate({
    socket: { ...client.options?.socket, reconnectStrategy: false },
    clientSideCache: undefined,
    commandOptions: undefined,
    disableOfflineQueue: false,
    readonly: false,
  });
  // Without this listener, an error would crash the process.
  own.on("error", () => {});
  // Don't let this connection keep the process alive. A waiter's timer does that.
  own.unref();
  try {
    await own.connect();
    return own;
  } catch (error) {
    own.destroy();
    throw error;
  }
}
