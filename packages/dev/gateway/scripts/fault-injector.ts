import type { Command } from "../engine/command-table.ts";
import type { CommandEngine } from "../engine/engine.ts";
import type { CommandArgument, CommandRunner } from "../engine/redis-connection.ts";
import { type PreparedCommand, setInLruCache, sha1 } from "./emulate-key-locking-flag.ts";
import {
  type ScriptFaultOptions,
  type ScriptOutcome,
  unwrapScriptReply,
  wrapWithFaults,
} from "./lua-fault-wrapper.ts";

interface ScriptFault extends ScriptFaultOptions {
  /** Receives the outcome, or `undefined` if the script didn't run (for example, its digest is unknown). */
  ended(outcome: ScriptOutcome | undefined): void;
}

/** Returns the faults for a script, given its command. */
export type FindScriptFault = (scriptCommand: readonly string[]) => ScriptFault | undefined;

/**
 * Maximum number of cached script sources. Injecting a fault requires the source, so an evicted script runs without
 * faults if it's called by digest.
 */
const MAX_CACHED_SOURCES = 1_000;

/** Injects script faults by rewriting the source, because engines don't support them natively. */
export class ScriptFaultInjector {
  readonly #engine: CommandEngine;
  readonly #isValkey: boolean;
  /** Sources by digest, for clients that send only the digest. */
  readonly #sourcesByDigest = new Map<string, CommandArgument>();

  constructor(engine: CommandEngine, isValkey: boolean) {
    this.#engine = engine;
    this.#isValkey = isValkey;
  }

  cacheSource({ source }: PreparedCommand): void {
    if (source !== undefined) setInLruCache(this.#sourcesByDigest, sha1(source), source, MAX_CACHED_SOURCES);
  }

  /** Injects faults into a command's script. Commands that the engine would reject are left unchanged. */
  async prepare(
    connection: CommandRunner,
    { name, args: originalArgs }: Command,
    preparedCommand: PreparedCommand,
    findFault: FindScriptFault,
  ): Promise<PreparedCommand> {
    const fault = name.startsWith("eval") ? findFault(originalArgs.map(String)) : undefined;
    if (!fault) return preparedCommand;
    const evalCommand = name.endsWith("_ro") ? "EVAL_RO" : "EVAL";
    const luaSource = await this.#resolveSource(connection, preparedCommand);
    if (luaSource === undefined) {
      fault.ended(undefined);
      return preparedCommand;
    }
    return {
      args: [evalCommand, wrapWithFaults(luaSource, fault, this.#isValkey), ...preparedCommand.args.slice(2)],
      reply: (reply) => {
        const unwrappedReply = unwrapScriptReply(reply);
        fault.ended(unwrappedReply?.outcome);
        return unwrappedReply ? unwrappedReply.reply : reply;
      },
    };
  }

  /**
   * Returns the script's source, or `undefined` if the engine doesn't have the script.
   *
   * If the client sent the source, this first loads the script into the engine without faults. That way, the client can
   * still call the script by digest after a "stop-script" fault.
   */
  async #resolveSource(
    connection: CommandRunner,
    { args, source }: PreparedCommand,
  ): Promise<CommandArgument | undefined> {
    if (source !== undefined) {
      const loadReply = await this.#engine.sendInternal(connection, ["SCRIPT", "LOAD", source]);
      return loadReply instanceof Error ? undefined : source;
    }
    const digest = String(args[1]).toLowerCase();
    const [existsFlag] = [await this.#engine.sendInternal(connection, ["SCRIPT", "EXISTS", digest])].flat();
    return existsFlag === 1n ? this.#sourcesByDigest.get(digest) : undefined;
  }
}
