import { connect as connectTcp, isIP, type Socket } from "node:net";
import { connect as connectTls } from "node:tls";
import type { Reply } from "../encode-reply.ts";
import { type CommandArgument, ErrorReply, encodeCommands, ReplyReader } from "./resp-protocol.ts";

export { type CommandArgument, ErrorReply };

/** Runs commands. Error replies resolve instead of rejecting. */
export interface CommandRunner {
  send(args: readonly CommandArgument[]): Promise<Reply>;
}

/** The engine didn't respond, so the command may or may not have run. The message omits the URL and command. */
export class EngineUnavailableError extends Error {
  override readonly name = "EngineUnavailableError";
}

const CONNECT_TIMEOUT_MS = 5_000;

export interface ConnectionOptions {
  /** Called when commands are pending and no reply has arrived for `replyTimeoutMs`. */
  onReplyTimeout: () => void;
  replyTimeoutMs: number;
}

interface PendingCommand {
  readonly resolve: (reply: Reply) => void;
  readonly reject: (error: Error) => void;
}

export const handshakeCommands = (url: string): readonly (readonly string[])[] => {
  const { username, password, pathname } = new URL(url);
  const database = decodeURIComponent(pathname.slice(1));
  const usernameArgs = username === "" ? [] : [decodeURIComponent(username)];
  return [
    ...(password === "" ? [] : [["AUTH", ...usernameArgs, decodeURIComponent(password)]]),
    ...(/^0*$/.test(database) ? [] : [["SELECT", database]]),
  ];
};

/** An engine connection that never reconnects, so each command's outcome is known. */
export class Connection implements CommandRunner {
  readonly #socket: Socket;
  readonly #options: ConnectionOptions | undefined;
  readonly #pendingCommands: PendingCommand[] = [];
  #replyTimer: NodeJS.Timeout | undefined;
  #onReply: ((reply: Reply) => void) | undefined;
  #closeReason = "the Redis server closed the connection before it replied; the command may have run";

  private constructor(socket: Socket, options?: ConnectionOptions) {
    this.#socket = socket;
    this.#options = options;
    const reader = new ReplyReader((reply) => this.#handleReply(reply));
    socket.on("data", (chunk: Buffer) => {
      try {
        reader.read(chunk);
      } catch (error) {
        this.#closeReason = `the Redis server cannot be used: ${(error as Error).message}`;
        socket.destroy();
      }
    });
    socket.on("close", () => {
      clearTimeout(this.#replyTimer);
      for (const { reject } of this.#pendingCommands.splice(0))
        reject(new EngineUnavailableError(this.#closeReason));
    });
  }

  /** @param url - `redis://` or `rediss://`, with credentials and database where needed. */
  static async open(url: string, options?: ConnectionOptions): Promise<Connection> {
    try {
      const connection = new Connection(await openSocket(new URL(url)), options);
      const replies = await Promise.all(handshakeCommands(url).map((command) => connection.send(command)));
      const errorReply = replies.find((reply) => reply instanceof Error);
      if (errorReply === undefined) return connection;
      connection.close();
      throw errorReply;
    } catch (cause) {
      const { message, code } = cause as NodeJS.ErrnoException;
      // If the host has multiple addresses, the error's message is empty, so fall back to its code.
      throw new EngineUnavailableError(`the Redis server cannot be reached: ${message || code}`);
    }
  }

  get isOpen(): boolean {
    return !this.#socket.destroyed && this.#socket.writable;
  }

  /**
   * Calls in the same tick are batched into one write.
   *
   * @throws EngineUnavailableError if the connection closes before the reply.
   */
  send(args: readonly CommandArgument[]): Promise<Reply> {
    return new Promise((resolve, reject) => {
      if (!this.isOpen)
        return reject(
          new EngineUnavailableError("the Redis server closed the connection; the command did not run"),
        );
      this.#pendingCommands.push({ resolve, reject });
      if (this.#pendingCommands.length === 1) this.#restartReplyTimer();
      this.#write(args);
    });
  }

  /**
   * Sends a streaming command, such as SUBSCRIBE, and resolves after the first reply. Forwards replies to `onReply`
   * until the connection closes.
   *
   * @throws ErrorReply if the command is rejected.
   */
  async streamReplies(command: readonly string[], onReply: (reply: Reply) => void): Promise<void> {
    this.#onReply = onReply;
    const reply = await this.send(command);
    if (reply instanceof Error) throw reply;
  }

  onClose(listener: () => void): void {
    if (this.#socket.closed) listener();
    else this.#socket.once("close", listener);
  }

  /** Closes the connection immediately, rejecting pending commands. */
  close(): void {
    clearTimeout(this.#replyTimer);
    this.#socket.destroy();
  }

  #handleReply(reply: Reply): void {
    this.#pendingCommands.shift()?.resolve(reply);
    this.#restartReplyTimer();
    if (!(reply instanceof Error)) this.#onReply?.(reply);
  }

  #write(args: readonly CommandArgument[]): void {
    const socket = this.#socket;
    if (socket.writableCorked === 0) {
      socket.cork();
      process.nextTick(() => socket.uncork());
    }
    socket.write(encodeCommands([args]));
  }

  /** Restarts the reply timeout if commands are pending. */
  #restartReplyTimer(): void {
    clearTimeout(this.#replyTimer);
    if (this.#pendingCommands.length === 0 || !this.#options) return;
    this.#replyTimer = setTimeout(this.#options.onReplyTimeout, this.#options.replyTimeoutMs);
  }
}

const openSocket = ({ protocol, hostname, port }: URL): Promise<Socket> =>
  new Promise((resolve, reject) => {
    const host = hostname.replace(/^\[|\]$/g, "") || "127.0.0.1";
    const address = { host, port: Number(port || 6379) };
    const socket =
      protocol === "rediss:"
        ? connectTls({ ...address, ...(isIP(host) === 0 && { servername: host }) })
        : connectTcp(address);
    const connectTimer = setTimeout(
      () => socket.destroy(new Error("no response within 5 seconds")),
      CONNECT_TIMEOUT_MS,
    );
    socket.setNoDelay(true);
    socket.setKeepAlive(true, CONNECT_TIMEOUT_MS);
    // Keep this listener after connecting, or a socket error would crash the process. Callers learn of later failures
    // when their pending commands reject.
    socket.on("error", reject);
    socket.once(protocol === "rediss:" ? "secureConnect" : "connect", () => {
      clearTimeout(connectTimer);
      resolve(socket);
    });
    socket.once("close", () => clearTimeout(connectTimer));
  });
