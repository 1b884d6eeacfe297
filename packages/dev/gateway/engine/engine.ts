import { setTimeout as sleep } from "node:timers/promises";
import type { GatewayOptions } from "../options.ts";
import type { Reply } from "../reply.ts";
import {
  type Argument,
  type CommandRunner,
  Connection,
  type ConnectionOptions,
  EngineUnavailableError,
  greeting,
} from "./connection.ts";
import { EmbeddedValkey } from "./embedded.ts";

/** Maximum idle connections kept for requests that need a dedicated one. */
const IDLE_CONNECTIONS = 4;
/** A healthy engine responds to PING within this time, even on a busy machine. */
const PROBE_MS = 1_000;
const CONNECT_ATTEMPTS = 20;
const CONNECT_PAUSE_MS = 25;

type EngineOptions = Pick<GatewayOptions, "redisUrl" | "redisServer"> & { engineTimeoutMs: number };

export interface CommandEngine {
  /** The connection for all normal commands. */
  shared(): Promise<CommandRunner>;
  /** Runs `use` with exclusive access to a connection. */
  isolated<T>(use: (connection: CommandRunner) => Promise<T>): Promise<T>;
  /** Runs an internal command, which isn't metered. */
  own(connection: CommandRunner, args: readonly Argument[]): Promise<Reply>;
}

export class Engine implements CommandEngine {
  readonly kind: "embedded" | "redis";
  readonly #options: EngineOptions;
  readonly #embedded: EmbeddedValkey | undefined;
  #shared: Promise<Connection> | undefined;
  #idle: Connection[] = [];
  #all = new Set<Connection>();
  #closed = false;
  /** The number of internal commands the current engine has run. */
  ownCalls = 0;

  constructor(options: EngineOptions) {
    this.#options = options;
    this.kind = options.redisUrl === undefined ? "embedded" : "redis";
    if (options.redisUrl !== undefined) return;
    this.#embedded = new EmbeddedValkey(options.redisServer, () => {
      this.ownCalls = 1;
    });
  }

  get origin(): string {
    return this.#embedded?.name ?? `at ${new URL(this.#options.redisUrl as string).host}`;
  }

  /** Reconnects if the connection was lost. */
  shared(): Promise<Connection> {
    if (this.#shared === undefined) {
      const opening = this.open();
      this.#shared = opening;
      const forget = () => {
        if (this.#shared === opening) this.#shared = undefined;
      };
      opening.then((connection) => connection.onClose(forget), forget);
    }
    return this.#shared;
  }

  async isolated<T>(use: (connection: Connection) => Promise<T>): Promise<T> {
    const connection = this.#idle.pop() ?? (await this.open());
    try {
      const result = await use(connection);
      if (connection.isOpen && this.#idle.length < IDLE_CONNECTIONS) this.#idle.push(connection);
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
    if (this.#closed) throw new EngineUnavailableError("the gateway is closed");
    const connection: Connection = await this.#connect({
      silenceMs: this.#options.engineTimeoutMs,
      onSilence: () => void this.#silent(connection),
    });
    this.#all.add(connection);
    connection.onClose(() => {
      this.#all.delete(connection);
      this.#idle = this.#idle.filter((idle) => idle !== connection);
    });
    if (this.#closed) connection.close();
    return connection;
  }

  own(connection: CommandRunner, args: readonly Argument[]): Promise<Reply> {
    this.ownCalls++;
    return connection.send(args);
  }

  /** Replaces an embedded engine with an empty one. With `redisUrl`, closes all connections and reconnects. */
  async restart(): Promise<void> {
    this.#drop();
    await this.#embedded?.restart();
    await this.shared();
  }

  async close(): Promise<void> {
    this.#closed = true;
    this.#drop();
    await this.#embedded?.close();
  }

  async #connect(options: ConnectionOptions): Promise<Connection> {
    if (!this.#embedded) {
      const url = this.#options.redisUrl as string;
      this.ownCalls += greeting(url).length;
      return Connection.open(url, options);
    }
    // After a crash, `url()` returns the dead server's URL until its exit is reported, so retry refused connections.
    for (let attempt = 1; ; attempt++) {
      const url = await this.#embedded.url();
      try {
        return await Connection.open(url, options);
      } catch (error) {
        if (attempt === CONNECT_ATTEMPTS || this.#closed) throw error;
        await sleep(CONNECT_PAUSE_MS, undefined, { ref: false });
      }
    }
  }

  #drop(): void {
    this.#shared = undefined;
    this.#idle = [];
    for (const connection of this.#all) connection.close();
    this.#all.clear();
  }

  /** Handles a command that got no reply in time. Either it's a blocking command (WAIT), or the engine is stuck. */
  async #silent(connection: Connection): Promise<void> {
    connection.close();
    // If the engine doesn't respond to PING either, it's stuck, for example in a script's infinite loop. Restart it,
    // which is only possible for an embedded engine.
    if (!this.#embedded || this.#closed || (await this.#answers())) return;
    if (!this.#closed) await this.restart().catch(() => {});
  }

  async #answers(): Promise<boolean> {
    const answered = this.open().then(async (probe) => {
      const reply = await this.own(probe, ["PING"]).finally(() => probe.close());
      return !(reply instanceof Error);
    });
    return Promise.race([answered, sleep(PROBE_MS, false, { ref: false })]).catch(() => false);
  }
}
