import { setTimeout as sleep } from "node:timers/promises";
import type { Reply } from "../encode-reply.ts";
import type { GatewayOptions } from "../options.ts";
import { EmbeddedValkey } from "./embedded-server.ts";
import {
  type CommandArgument,
  type CommandRunner,
  Connection,
  type ConnectionOptions,
  EngineUnavailableError,
  handshakeCommands,
} from "./redis-connection.ts";

/** Maximum idle connections kept for requests that need a dedicated one. */
const MAX_IDLE_CONNECTIONS = 4;
/** A healthy engine responds to PING within this time, even on a busy machine. */
const PING_TIMEOUT_MS = 1_000;
const MAX_CONNECT_ATTEMPTS = 20;
const CONNECT_RETRY_DELAY_MS = 25;

type EngineOptions = Pick<GatewayOptions, "redisUrl" | "redisServer"> & { engineTimeoutMs: number };

export interface CommandEngine {
  /** The connection for all normal commands. */
  shared(): Promise<CommandRunner>;
  /** Runs `fn` with exclusive access to a connection. */
  withDedicatedConnection<T>(fn: (connection: CommandRunner) => Promise<T>): Promise<T>;
  /** Runs an internal command, which isn't metered. */
  sendInternal(connection: CommandRunner, args: readonly CommandArgument[]): Promise<Reply>;
}

export class Engine implements CommandEngine {
  readonly kind: "embedded" | "redis";
  readonly #options: EngineOptions;
  readonly #embeddedServer: EmbeddedValkey | undefined;
  #sharedConnection: Promise<Connection> | undefined;
  #idleConnections: Connection[] = [];
  #openConnections = new Set<Connection>();
  #isClosed = false;
  /** The number of internal commands the current engine has run. */
  internalCalls = 0;

  constructor(options: EngineOptions) {
    this.#options = options;
    this.kind = options.redisUrl === undefined ? "embedded" : "redis";
    if (options.redisUrl !== undefined) return;
    this.#embeddedServer = new EmbeddedValkey(options.redisServer, () => {
      this.internalCalls = 1;
    });
  }

  get origin(): string {
    return this.#embeddedServer?.name ?? `at ${new URL(this.#options.redisUrl as string).host}`;
  }

  /** Reconnects if the connection was lost. */
  shared(): Promise<Connection> {
    if (this.#sharedConnection === undefined) {
      const connectionPromise = this.open();
      this.#sharedConnection = connectionPromise;
      const clearSharedConnection = () => {
        if (this.#sharedConnection === connectionPromise) this.#sharedConnection = undefined;
      };
      connectionPromise.then(
        (connection) => connection.onClose(clearSharedConnection),
        clearSharedConnection,
      );
    }
    return this.#sharedConnection;
  }

  async withDedicatedConnection<T>(fn: (connection: Connection) => Promise<T>): Promise<T> {
    const connection = this.#idleConnections.pop() ?? (await this.open());
    try {
      const result = await fn(connection);
      if (connection.isOpen && this.#idleConnections.length < MAX_IDLE_CONNECTIONS)
        this.#idleConnections.push(connection);
      else connection.close();
      return result;
    } catch (error) {
      // The connection's state is unknown. For example, it could be inside a MULTI.
      connection.close();
      throw error;
    }
  }

  /** Opens a connection that the caller must close. */
  async open(): Promise<Connection> {
    if (this.#isClosed) throw new EngineUnavailableError("the gateway is closed");
    const connection: Connection = await this.#connect({
      replyTimeoutMs: this.#options.engineTimeoutMs,
      onReplyTimeout: () => void this.#handleReplyTimeout(connection),
    });
    this.#openConnections.add(connection);
    connection.onClose(() => {
      this.#openConnections.delete(connection);
      this.#idleConnections = this.#idleConnections.filter((idleConnection) => idleConnection !== connection);
    });
    if (this.#isClosed) connection.close();
    return connection;
  }

  sendInternal(connection: CommandRunner, args: readonly CommandArgument[]): Promise<Reply> {
    this.internalCalls++;
    return connection.send(args);
  }

  /** Replaces an embedded engine with an empty one. With `redisUrl`, closes all connections and reconnects. */
  async restart(): Promise<void> {
    this.#closeConnections();
    await this.#embeddedServer?.restart();
    await this.shared();
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    this.#closeConnections();
    await this.#embeddedServer?.close();
  }

  async #connect(options: ConnectionOptions): Promise<Connection> {
    if (!this.#embeddedServer) {
      const url = this.#options.redisUrl as string;
      this.internalCalls += handshakeCommands(url).length;
      return Connection.open(url, options);
    }
    // After a crash, `url()` returns the dead server's URL until its exit is reported, so retry refused connections.
    for (let attempt = 1; ; attempt++) {
      const url = await this.#embeddedServer.url();
      try {
        return await Connection.open(url, options);
      } catch (error) {
        if (attempt === MAX_CONNECT_ATTEMPTS || this.#isClosed) throw error;
        await sleep(CONNECT_RETRY_DELAY_MS, undefined, { ref: false });
      }
    }
  }

  #closeConnections(): void {
    this.#sharedConnection = undefined;
    this.#idleConnections = [];
    for (const connection of this.#openConnections) connection.close();
    this.#openConnections.clear();
  }

  /** Handles a command that got no reply in time. Either it's a blocking command (WAIT), or the engine is stuck. */
  async #handleReplyTimeout(connection: Connection): Promise<void> {
    connection.close();
    // If the engine doesn't respond to PING either, it's stuck, for example in a script's infinite loop. Restart it,
    // which is only possible for an embedded engine.
    if (!this.#embeddedServer || this.#isClosed || (await this.#isResponsive())) return;
    if (!this.#isClosed) await this.restart().catch(() => {});
  }

  async #isResponsive(): Promise<boolean> {
    const pingResultPromise = this.open().then(async (probeConnection) => {
      const reply = await this.sendInternal(probeConnection, ["PING"]).finally(() => probeConnection.close());
      return !(reply instanceof Error);
    });
    return Promise.race([pingResultPromise, sleep(PING_TIMEOUT_MS, false, { ref: false })]).catch(
      () => false,
    );
  }
}
