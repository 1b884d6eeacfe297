import type { Command } from "../engine/commands.ts";
import type { Argument, CommandRunner } from "../engine/connection.ts";
import type { CommandEngine } from "../engine/engine.ts";
import { type Disturbance, disturbed, readOutcome, type ScriptOutcome } from "./disturbed.ts";
import { type Prepared, remember, sha1 } from "./key-locking.ts";

/** The faults for one script. */
interface ScriptFault extends Disturbance {
  /** Called with the outcome; without one if the engine did not run the script, as for an unknown digest. */
  ended(outcome: ScriptOutcome | undefined): void;
}

/** Returns the faults for a script, given its command. */
export type FindScriptFault = (script: readonly string[]) => ScriptFault | undefined;

/** The number of sources to remember. A script that is no longer known and called by its digest gets no fault. */
const REMEMBERED = 1_000;

/** Applies faults in scripts. Engines have no such faults, so they are added to the script's source. */
export class ScriptDisturber {
  readonly #engine: CommandEngine;
  readonly #server: boolean;
  /** The sources by digest, since a client that sends only the digest provides no source. */
  readonly #sources = new Map<string, Argument>();

  constructor(engine: CommandEngine, valkey: boolean) {
    this.#engine = engine;
    this.#server = valkey;
  }

  learn({ source }: Prepared): void {
    if (source !== undefined) remember(this.#sources, sha1(source), source, REMEMBERED);
  }

  /** Adds the faults to the script of a command. If the engine would refuse the command, it is unchanged. */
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

  /** Returns the source if the engine has the script. A stopped script is loaded, so that its digest works. */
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
