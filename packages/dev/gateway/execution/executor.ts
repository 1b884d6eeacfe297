import { type Command, type CommandTable, readCommandTable, refusal } from "../engine/commands.ts";
import type { CommandRunner } from "../engine/connection.ts";
import type { CommandEngine } from "../engine/engine.ts";
import type { TokenAccess } from "../options.ts";
import type { Reply } from "../reply.ts";
import { type FindScriptFault, ScriptDisturber } from "../scripts/fault-injector.ts";
import { KeyLocking, type KeyLockingOptions, type Prepared } from "../scripts/key-locking.ts";

/** Redis's full NOSCRIPT error. Valkey omits "Please use EVAL.", but clients compare the whole message. */
const NO_SCRIPT = new Error("NOSCRIPT No matching script. Please use EVAL.");

const finish = (prepared: Prepared | undefined, answer: Reply): Reply => {
  const reply = prepared?.reply ? prepared.reply(answer) : answer;
  return reply instanceof Error && reply.message.startsWith("NOSCRIPT") ? NO_SCRIPT : reply;
};

const waitsForReplicas = (command: Command): boolean => command.name === "wait" || command.name === "waitaof";

interface ExecutorOptions extends KeyLockingOptions {
  /** Enables script faults, which requires caching script sources. */
  faults: boolean;
}

export class Executor {
  readonly #engine: CommandEngine;
  readonly #facts: ServerFacts;
  readonly #keyLocking: KeyLocking;
  readonly #disturber: ScriptDisturber | undefined;

  constructor(engine: CommandEngine, facts: ServerFacts, options: ExecutorOptions) {
    this.#engine = engine;
    this.#facts = facts;
    this.#keyLocking = new KeyLocking(facts.commands, facts.valkey, options);
    if (options.faults) this.#disturber = new ScriptDisturber(engine, facts.valkey);
  }

  /** Runs commands in order, but not atomically. An error doesn't stop later commands. */
  async run(
    commands: readonly Command[],
    access: TokenAccess,
    findFault?: FindScriptFault,
  ): Promise<Reply[]> {
    const sendAll = async (connection: CommandRunner): Promise<Reply[]> => {
      const send = async (command: Command): Promise<Reply> => {
        const refused = refusal(command, access, this.#facts.commands);
        if (refused) return refused;
        const prepared = await this.#prepare(connection, command, findFault);
        return finish(prepared, await connection.send(prepared.args));
      };
      if (!findFault) return Promise.all(commands.map(send));
      // Send the commands one at a time to keep them in order. Before a fault is injected into a script, we have to
      // wait for the engine to confirm that it has the script.
      const replies: Reply[] = [];
      for (const command of commands) replies.push(await send(command));
      return replies;
    };
    if (!commands.some(waitsForReplicas)) return sendAll(await this.#engine.shared());
    // Use a dedicated connection, because WAIT would block other requests on the shared one. Send a PING first, because
    // WAIT only covers writes made up to the connection's previous command.
    return this.#engine.isolated(async (connection) => {
      void this.#engine.own(connection, ["PING"]).catch(() => {});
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
      const refused = refusal(command, access, this.#facts.commands);
      if (refused) return refused;
    }
    if (commands.length === 0) return [];
    return this.#engine.isolated(async (connection) => {
      const prepared = await Promise.all(
        commands.map((command) => this.#prepare(connection, command, findFault)),
      );
      // Meter MULTI and EXEC, because clients are billed for them.
      const opened = connection.send(["MULTI"]);
      const queued = prepared.map(({ args }) => connection.send(args));
      const executed = connection.send(["EXEC"]);
      const answers = await Promise.all([opened, ...queued, executed]);
      const replies = answers.at(-1);
      if (Array.isArray(replies)) {
        return replies.map((reply, i) => finish(prepared[i], reply));
      }
      // EXECABORT doesn't include the reason, but the rejected command's error does.
      const cause = answers.find((answer) => answer instanceof Error);
      const refused = cause instanceof Error ? cause : new Error("EXECABORT Transaction discarded.");
      for (const { reply } of prepared) reply?.(refused);
      return refused;
    });
  }

  #prepare(
    connection: CommandRunner,
    command: Command,
    findFault: FindScriptFault | undefined,
  ): Prepared | Promise<Prepared> {
    const prepared = this.#keyLocking.prepare(command);
    this.#disturber?.learn(prepared);
    return (findFault && this.#disturber?.prepare(connection, command, prepared, findFault)) ?? prepared;
  }
}

interface ServerFacts {
  commands: CommandTable;
  /** The engine and its version, such as "Redis 7.0.15". */
  name: string;
  /** True for Valkey, which has additional names in Lua. */
  valkey: boolean;
}

/** Throws if the engine is unreachable or authentication fails. */
export const readServerFacts = async (engine: CommandEngine): Promise<ServerFacts> => {
  const connection = await engine.shared();
  const [commands, server] = await Promise.all([
    engine.own(connection, ["COMMAND"]),
    engine.own(connection, ["INFO", "server"]),
  ]);
  if (commands instanceof Error) throw new Error(`the Redis server rejected COMMAND: ${commands.message}`);
  const version = (engine: string) => new RegExp(`^${engine}_version:(\\S+)`, "m").exec(String(server))?.[1];
  // Valkey also reports the version of Redis that it is compatible with.
  const valkey = version("valkey");
  return {
    commands: readCommandTable(commands),
    name: valkey ? `Valkey ${valkey}` : `Redis ${version("redis")}`,
    valkey: valkey !== undefined,
  };
};
