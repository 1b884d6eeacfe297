import { type Command, type CommandTable, readCommandTable, refusal } from "../engine/commands.ts";
import type { CommandRunner } from "../engine/connection.ts";
import type { CommandEngine } from "../engine/engine.ts";
import type { TokenAccess } from "../options.ts";
import type { Reply } from "../reply.ts";
import { type FindScriptFault, ScriptDisturber } from "../scripts/disturber.ts";
import { KeyLocking, type KeyLockingOptions, type Prepared } from "../scripts/key-locking.ts";

/** Valkey omits the second sentence, but clients compare the whole text. */
const NO_SCRIPT = new Error("NOSCRIPT No matching script. Please use EVAL.");

/** The client's reply for that of the engine. */
const finish = (prepared: Prepared | undefined, answer: Reply): Reply => {
  const reply = prepared?.reply ? prepared.reply(answer) : answer;
  return reply instanceof Error && reply.message.startsWith("NOSCRIPT") ? NO_SCRIPT : reply;
};

const waitsForReplicas = (command: Command): boolean => command.name === "wait" || command.name === "waitaof";

interface ExecutorOptions extends KeyLockingOptions {
  /** Whether faults can occur in scripts. The gateway then remembers their sources. */
  faults: boolean;
}

/** Runs clients' commands: checks whether they are allowed, selects the connection, and returns the replies. */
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

  /** Runs commands in order, but not atomically. An error does not stop the following ones. */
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
      // One by one, since the engine is asked whether it has a script before a fault is added to it.
      const replies: Reply[] = [];
      for (const command of commands) replies.push(await send(command));
      return replies;
    };
    if (!commands.some(waitsForReplicas)) return sendAll(await this.#engine.shared());
    // Use a separate connection, since WAIT would block the others. WAIT covers only writes that its connection has
    // seen, so send a PING first.
    return this.#engine.isolated(async (connection) => {
      void this.#engine.own(connection, ["PING"]).catch(() => {});
      return sendAll(connection);
    });
  }

  /** Runs commands as one transaction. An error means that none has run. */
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
      // These count as the client's commands, since clients pay for MULTI and EXEC.
      const opened = connection.send(["MULTI"]);
      const queued = prepared.map(({ args }) => connection.send(args));
      const executed = connection.send(["EXEC"]);
      const answers = await Promise.all([opened, ...queued, executed]);
      const replies = answers.at(-1);
      if (Array.isArray(replies)) {
        return replies.map((reply, i) => finish(prepared[i], reply));
      }
      // EXECABORT does not contain the reason. The refused command's error does.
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

/** What the gateway needs to know about the engine. */
interface ServerFacts {
  commands: CommandTable;
  /** The engine and its version, such as "Redis 7.0.15". */
  name: string;
  /** True for Valkey, which has additional names in Lua. */
  valkey: boolean;
}

/** Reads the engine's properties. Fails if the engine cannot be reached or refuses the login. */
export const readServerFacts = async (engine: CommandEngine): Promise<ServerFacts> => {
  const connection = await engine.shared();
  const [commands, server] = await Promise.all([
    engine.own(connection, ["COMMAND"]),
    engine.own(connection, ["INFO", "server"]),
  ]);
  if (commands instanceof Error) throw new Error(`the engine refused COMMAND: ${commands.message}`);
  const version = (engine: string) => new RegExp(`^${engine}_version:(\\S+)`, "m").exec(String(server))?.[1];
  // Valkey also reports the version of Redis that it is compatible with.
  const valkey = version("valkey");
  return {
    commands: readCommandTable(commands),
    name: valkey ? `Valkey ${valkey}` : `Redis ${version("redis")}`,
    valkey: valkey !== undefined,
  };
};
