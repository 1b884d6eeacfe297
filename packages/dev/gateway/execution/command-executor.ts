import type { Reply } from "../encode-reply.ts";
import {
  type Command,
  type CommandTable,
  findCommandRejection,
  readCommandTable,
} from "../engine/command-table.ts";
import type { CommandEngine } from "../engine/engine.ts";
import type { CommandRunner } from "../engine/redis-connection.ts";
import type { TokenAccess } from "../options.ts";
import {
  KeyLockingEmulator,
  type KeyLockingOptions,
  type PreparedCommand,
} from "../scripts/emulate-key-locking-flag.ts";
import { type FindScriptFault, ScriptFaultInjector } from "../scripts/fault-injector.ts";

/** Redis's full NOSCRIPT error. Valkey omits "Please use EVAL.", but clients compare the whole message. */
const NO_SCRIPT_ERROR = new Error("NOSCRIPT No matching script. Please use EVAL.");

const finalizeReply = (preparedCommand: PreparedCommand | undefined, rawReply: Reply): Reply => {
  const reply = preparedCommand?.reply ? preparedCommand.reply(rawReply) : rawReply;
  return reply instanceof Error && reply.message.startsWith("NOSCRIPT") ? NO_SCRIPT_ERROR : reply;
};

const isReplicaWaitCommand = (command: Command): boolean =>
  command.name === "wait" || command.name === "waitaof";

interface ExecutorOptions extends KeyLockingOptions {
  /** Enables script faults, which requires caching script sources. */
  faults: boolean;
}

export class CommandExecutor {
  readonly #engine: CommandEngine;
  readonly #serverInfo: ServerInfo;
  readonly #keyLocking: KeyLockingEmulator;
  readonly #faultInjector: ScriptFaultInjector | undefined;

  constructor(engine: CommandEngine, serverInfo: ServerInfo, options: ExecutorOptions) {
    this.#engine = engine;
    this.#serverInfo = serverInfo;
    this.#keyLocking = new KeyLockingEmulator(serverInfo.commands, serverInfo.valkey, options);
    if (options.faults) this.#faultInjector = new ScriptFaultInjector(engine, serverInfo.valkey);
  }

  /** Runs commands in order, but not atomically. An error doesn't stop later commands. */
  async run(
    commands: readonly Command[],
    access: TokenAccess,
    findFault?: FindScriptFault,
  ): Promise<Reply[]> {
    const sendAll = async (connection: CommandRunner): Promise<Reply[]> => {
      const send = async (command: Command): Promise<Reply> => {
        const rejectionError = findCommandRejection(command, access, this.#serverInfo.commands);
        if (rejectionError) return rejectionError;
        const preparedCommand = await this.#prepare(connection, command, findFault);
        return finalizeReply(preparedCommand, await connection.send(preparedCommand.args));
      };
      if (!findFault) return Promise.all(commands.map(send));
      // Send the commands one at a time to keep them in order. Before a fault is injected into a script, we have to
      // wait for the engine to confirm that it has the script.
      const replies: Reply[] = [];
      for (const command of commands) replies.push(await send(command));
      return replies;
    };
    if (!commands.some(isReplicaWaitCommand)) return sendAll(await this.#engine.shared());
    // Use a dedicated connection, because WAIT would block other requests on the shared one. Send a PING first, because
    // WAIT only covers writes made up to the connection's previous command.
    return this.#engine.withDedicatedConnection(async (connection) => {
      void this.#engine.sendInternal(connection, ["PING"]).catch(() => {});
      return sendAll(connection);
    });
  }

  /** Runs commands as one transaction. An error means none of them ran. */
  async transaction(
    commands: readonly Command[],
    access: TokenAccess,
    findFault?: FindScriptFault,
  ): Promise<Reply[] | Error> {
    for (const command of commands) {
      const rejectionError = findCommandRejection(command, access, this.#serverInfo.commands);
      if (rejectionError) return rejectionError;
    }
    if (commands.length === 0) return [];
    return this.#engine.withDedicatedConnection(async (connection) => {
      const preparedCommands = await Promise.all(
        commands.map((command) => this.#prepare(connection, command, findFault)),
      );
      // Meter MULTI and EXEC, because clients are billed for them.
      const multiReply = connection.send(["MULTI"]);
      const queuedReplies = preparedCommands.map(({ args }) => connection.send(args));
      const execReply = connection.send(["EXEC"]);
      const allReplies = await Promise.all([multiReply, ...queuedReplies, execReply]);
      const replies = allReplies.at(-1);
      if (Array.isArray(replies)) {
        return replies.map((reply, i) => finalizeReply(preparedCommands[i], reply));
      }
      // EXECABORT doesn't include the reason, but the rejected command's error does.
      const cause = allReplies.find((item) => item instanceof Error);
      const rejectionError = cause instanceof Error ? cause : new Error("EXECABORT Transaction discarded.");
      for (const { reply } of preparedCommands) reply?.(rejectionError);
      return rejectionError;
    });
  }

  #prepare(
    connection: CommandRunner,
    command: Command,
    findFault: FindScriptFault | undefined,
  ): PreparedCommand | Promise<PreparedCommand> {
    const preparedCommand = this.#keyLocking.prepare(command);
    this.#faultInjector?.cacheSource(preparedCommand);
    return (
      (findFault && this.#faultInjector?.prepare(connection, command, preparedCommand, findFault)) ??
      preparedCommand
    );
  }
}

interface ServerInfo {
  commands: CommandTable;
  /** The engine and its version, such as "Redis 7.0.15". */
  name: string;
  /** True for Valkey, which has additional names in Lua. */
  valkey: boolean;
}

/** Throws if the engine is unreachable or authentication fails. */
export const readServerInfo = async (engine: CommandEngine): Promise<ServerInfo> => {
  const connection = await engine.shared();
  const [commands, infoReply] = await Promise.all([
    engine.sendInternal(connection, ["COMMAND"]),
    engine.sendInternal(connection, ["INFO", "server"]),
  ]);
  if (commands instanceof Error) throw new Error(`the Redis server rejected COMMAND: ${commands.message}`);
  const versionOf = (engineName: string) =>
    new RegExp(`^${engineName}_version:(\\S+)`, "m").exec(String(infoReply))?.[1];
  // Valkey also reports the version of Redis that it is compatible with.
  const valkeyVersion = versionOf("valkey");
  return {
    commands: readCommandTable(commands),
    name: valkeyVersion ? `Valkey ${valkeyVersion}` : `Redis ${versionOf("redis")}`,
    valkey: valkeyVersion !== undefined,
  };
};
