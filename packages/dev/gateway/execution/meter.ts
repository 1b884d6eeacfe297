import type { Argument } from "../engine/connection.ts";
import type { Engine } from "../engine/engine.ts";
import type { Reply } from "../reply.ts";

/** What clients have used since the start of the gateway or the last reset. */
export interface MeterReading {
  /** HTTP requests, whatever their result, without /admin/* and preflights. */
  requests: number;
  /** Commands in those requests. A script counts as one. */
  commands: number;
  /** Billed commands. A script counts as one, plus one for each call in it; a transaction has 2 more. */
  billedCommands: number;
  /** Bytes of request bodies. */
  bytesIn: number;
  /** Bytes of response bodies, event streams included. */
  bytesOut: number;
}

const RUNS_SCRIPT = /^(eval|fcall)/i;
/** Errors before a command runs. The engine does not count these calls. */
const NEVER_RAN = /^(ERR unknown (sub)?command|ERR wrong number of arguments|NOAUTH|NOPERM)/;

const NOTHING: MeterReading = { requests: 0, commands: 0, billedCommands: 0, bytesIn: 0, bytesOut: 0 };

/** Counts what clients use. Billed commands come from the engine's command statistics. */
export class Meter {
  readonly #engine: Engine;
  /** The code that serves requests updates this, except for `billedCommands`, which `look` does. */
  readonly used: MeterReading = { ...NOTHING };
  #seen: CommandStats = NO_STATS;
  #ownSeen = 0;
  #looking: Promise<void> = Promise.resolve();

  constructor(engine: Engine) {
    this.#engine = engine;
  }

  async read(): Promise<MeterReading> {
    await this.look();
    return { ...this.used };
  }

  async reset(): Promise<void> {
    await this.look();
    Object.assign(this.used, NOTHING);
  }

  /** Adds the commands since the last reading. Readings do not overlap, so no call counts twice. */
  look(): Promise<void> {
    this.#looking = this.#looking.catch(() => {}).then(() => this.#look());
    return this.#looking;
  }

  /** Runs a command for the gateway itself, and does not count it or the calls of its script. */
  async apart(args: readonly Argument[]): Promise<Reply> {
    if (!RUNS_SCRIPT.test(String(args[0]))) {
      const reply = await this.#engine.own(await this.#engine.shared(), args);
      if (reply instanceof Error && NEVER_RAN.test(reply.message)) this.#engine.ownCalls--;
      return reply;
    }
    // Read the statistics before and after within one transaction, so that no other client's calls are included.
    return this.#engine.isolated(async (connection) => {
      const opened = this.#engine.own(connection, ["MULTI"]);
      const queued = [STATS_COMMAND, args, STATS_COMMAND].map((command) => connection.send(command));
      const executed = this.#engine.own(connection, ["EXEC"]);
      const answers = await Promise.all([opened, ...queued, executed]);
      const replies = answers.at(-1);
      if (!Array.isArray(replies)) return answers.find((answer) => answer instanceof Error) ?? null;
      const [before, reply, after] = replies as [Reply, Reply, Reply];
      // The first reading is included in the second one, which does not include itself.
      this.#engine.ownCalls += growth(readStats(String(before)), readStats(String(after))) + 1;
      return reply;
    });
  }

  async #look(): Promise<void> {
    const connection = await this.#engine.shared();
    // The engine counts a command only after it has run, so this INFO is in the next reading.
    const own = this.#engine.ownCalls;
    const reply = await this.#engine.own(connection, STATS_COMMAND);
    if (reply instanceof Error) throw new Error(`the engine refused INFO: ${reply.message}`);
    const now = readStats(String(reply));
    const ownBefore = now.runId === this.#seen.runId ? this.#ownSeen : 0;
    this.used.billedCommands += Math.max(0, growth(this.#seen, now) - (own - ownBefore));
    this.#ownSeen = own;
    this.#seen = now;
  }
}

/** The number of calls per command, and the id of the engine's run. */
interface CommandStats {
  runId: string;
  /** True for Valkey 9 and newer, whose Lua module runs a CONFIG GET whenever it is reset. */
  luaReadsConfig: boolean;
  calls: ReadonlyMap<string, number>;
}

/** The command that returns the statistics. Before version 7, Redis takes one section only, or all. */
const STATS_COMMAND: readonly string[] = ["INFO", "all"];

const NO_STATS: CommandStats = { runId: "", luaReadsConfig: false, calls: new Map() };

const readStats = (info: string): CommandStats => ({
  runId: /^run_id:(\w+)/m.exec(info)?.[1] ?? "",
  luaReadsConfig: Number(/^valkey_version:(\d+)/m.exec(info)?.[1] ?? 0) >= 9,
  calls: new Map(
    [...info.matchAll(/^cmdstat_([^:]+):calls=(\d+)/gm)].map(
      (line) => [String(line[1]), Number(line[2])] as const,
    ),
  ),
});

const EMPTY_LUA = ["script|flush", "function|flush"];

/** Returns the number of calls between two readings. After a restart or CONFIG RESETSTAT, it counts from zero. */
const growth = (before: CommandStats, now: CommandStats): number => {
  const of = (name: string): number => {
    const calls = now.calls.get(name) ?? 0;
    const earlier = before.runId === now.runId ? (before.calls.get(name) ?? 0) : 0;
    return calls >= earlier ? calls - earlier : calls;
  };
  let sum = 0;
  for (const name of now.calls.keys()) sum += of(name);
  if (!now.luaReadsConfig) return sum;
  const emptied = EMPTY_LUA.reduce((total, name) => total + of(name), 0);
  return sum - Math.min(emptied, of("config|get"));
};
