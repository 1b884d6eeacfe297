import type { Command } from "../engine/commands.ts";
import type { Argument, CommandRunner } from "../engine/connection.ts";
import type { CommandEngine } from "../engine/engine.ts";
import { type Disturbance, disturbed, readOutcome, type ScriptOutcome } from "./fault-wrapper.ts";
import { type Prepared, remember, sha1 } from "./key-locking.ts";

interface ScriptFault extends Disturbance {
  /** Receives the outcome, or `undefined` if the script didn't run (for example, its digest is unknown). */
  ended(outcome: ScriptOutcome | undefined): void;
}

/** Returns the faults for a script, given its command. */
export type FindScriptFault = (script: readonly string[]) => ScriptFault | undefined;

/**
 * Maximum number of cached script sources. Injecting a fault requires the source, so an evicted script runs without
 * faults if it's called by digest.
 */
const REMEMBERED = 1_000;

/** Injects script faults by rewriting the source, because engines don't support them natively. */
export class ScriptDisturber {
  readonly #engine: CommandEngine;
  readonly #server: boolean;
  /** Sources by digest, for clients that send only the digest. */
  readonly #sources = new Map<string, Argument>();

  constructor(engine: CommandEngine, valkey: boolean) {
    this.#engine = engine;
    this.#server = valkey;
  }

  learn({ source }: Prepared): void {
    if (source !== undefined) remember(this.#sources, sha1(source), source, REMEMBERED);
  }

  /** Injects faults into a command's script. Commands that the engine would reject are left unchanged. */
  async prepare(
    connection: CommandRunner,
    { name, args: asked }: Command,
    prepared: Prepared,
    find: FindScriptFault,
  ): Promise<Prepared> {
    const fault = name.startsWith("eval") ? find(asked.map(String)) : undefined;
    if (!fault) return prepared;
    const evaluate = name.endsWith("_ro") ? "EVAL_RO" : "EVAL";
    const source = await this.#known(connection, prepared);
    if (source === undefined) {
      fault.ended(undefined);
      return prepared;
    }
    return {
      args: [evaluate, disturbed(source, fault, this.#server), ...prepared.args.slice(2)],
      reply: (reply) => {
        const read = readOutcome(reply);
        fault.ended(read?.outcome);
        return read ? read.reply : reply;
      },
    };
  }

  /**
   * Returns the script's source, or `undefined` if the engine doesn't have the script.
   *
   * If the client sent the source, this first loads the script into the engine without faults. That way, the client can
   * still call the script by digest after a "stop-script" fault.
   */
  async #known(connection: CommandRunner, { args, source }: Prepared): Promise<Argument | undefined> {
    if (source !== undefined) {
      const loaded = await this.#engine.own(connection, ["SCRIPT", "LOAD", source]);
      return loaded instanceof Error ? undefined : source;
    }
    const digest = String(args[1]).toLowerCase();
    const [exists] = [await this.#engine.own(connection, ["SCRIPT", "EXISTS", digest])].flat();
    return exists === 1n ? this.#sources.get(digest) : undefined;
  }
}
