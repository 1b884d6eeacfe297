import { Connection, EngineUnavailableError } from "./redis-connection.ts";
import { type LocalServer, startLocalServer } from "./start-local-server.ts";

/** A database server owned by the gateway. If it exits, the next request starts an empty one. */
export class EmbeddedValkey {
  readonly #serverExecutable: string | undefined;
  readonly #onStart: () => void;
  #server: LocalServer | undefined;
  #url: Promise<string> | undefined;
  #isClosed = false;

  /**
   * @param serverExecutable - See {@link startLocalServer}.
   * @param onStart - Called after each server starts. At that point, the server's statistics show exactly one command.
   */
  constructor(serverExecutable: string | undefined, onStart: () => void) {
    this.#serverExecutable = serverExecutable;
    this.#onStart = onStart;
  }

  get name(): string {
    return this.#server?.name ?? "not running";
  }

  url(): Promise<string> {
    if (this.#server?.running === false) this.#url = undefined;
    this.#url ??= this.#start();
    return this.#url;
  }

  async restart(): Promise<void> {
    await this.#stop();
    await this.url();
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#stop();
  }

  async #start(): Promise<string> {
    try {
      const previousServer = this.#server;
      this.#server = undefined;
      await previousServer?.stop();
      if (this.#isClosed) throw new Error("the gateway is closed");
      this.#server = await startLocalServer(this.#serverExecutable);
      const { url } = this.#server;
      const connection = await Connection.open(url);
      // Don't attribute startup commands, such as configuration reads, to clients.
      await connection.send(["CONFIG", "RESETSTAT"]);
      connection.close();
      this.#onStart();
      return url;
    } catch (error) {
      this.#url = undefined;
      throw new EngineUnavailableError(`the Redis server failed to start: ${(error as Error).message}`);
    }
  }

  async #stop(): Promise<void> {
    // If the server is still starting, wait for it so that it can be stopped.
    await this.#url?.catch(() => {});
    this.#url = undefined;
    await this.#server?.stop();
    this.#server = undefined;
  }
}
