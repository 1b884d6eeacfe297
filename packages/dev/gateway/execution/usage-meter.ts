import type { Reply } from "../encode-reply.ts";
import type { Engine } from "../engine/engine.ts";
import type { CommandArgument } from "../engine/redis-connection.ts";

/** Client usage since the gateway started or the meter was last reset. */
export interface MeterReading {
  /** HTTP requests, regardless of outcome, excluding /admin/* and preflights. */
  requests: number;
  /** Commands in those requests. A script counts as one. */
  commands: number;
  /**
   * Commands as Upstash bills them. A script counts as one, plus one per call inside it. A transaction adds 2. The count
   * comes from Redis's statistics, so on a shared server it includes other clients' commands.
   */
  billedCommands: number;
  /** Request body bytes. */
  bytesIn: number;
  /** Response body bytes, including event streams. */
  bytesOut: number;
}

const SCRIPT_COMMAND_PATTERN = /^(eval|fcall)/i;
/** Errors raised before a command runs. The engine doesn't count these calls. */
const PRE_EXECUTION_ERROR = /^(ERR unknown (sub)?command|ERR wrong number of arguments|NOAUTH|NOPERM)/;

const EMPTY_READING: MeterReading = { requests: 0, commands: 0, billedCommands: 0, bytesIn: 0, bytesOut: 0 };

/** Billed commands come from the engine's command statistics. */
export class UsageMeter {
  readonly #engine: Engine;
  /** Updated by request handlers, except for `billedCommands`, which `look` updates. */
  readonly used: MeterReading = { ...EMPTY_READING };
  #lastStats: CommandStats = NO_STATS;
  #lastInternalCalls = 0;
  #pendingRefresh: Promise<void> = Promise.resolve();

  constructor(engine: Engine) {
    this.#engine = engine;
  }

  async read(): Promise<MeterReading> {
    await this.look();
    return { ...this.used };
  }

  async reset(): Promise<void> {
    await this.look();
    Object.assign(this.used, EMPTY_READING);
  }

  /**
   * Adds the commands run since the last reading to `billedCommands`. Readings run one at a time to avoid double
   * counting.
   */
  look(): Promise<void> {
    this.#pendingRefresh = this.#pendingRefresh.catch(() => {}).then(() => this.#refreshStats());
    return this.#pendingRefresh;
  }

  /** Runs an internal command without metering it or its script's calls. */
  async runUnmetered(args: readonly CommandArgument[]): Promise<Reply> {
    if (!SCRIPT_COMMAND_PATTERN.test(String(args[0]))) {
      const reply = await this.#engine.sendInternal(await this.#engine.shared(), args);
      if (reply instanceof Error && PRE_EXECUTION_ERROR.test(reply.message)) this.#engine.internalCalls--;
      return reply;
    }
    // Count the script's calls by reading the statistics before and after it. One transaction covers all three steps,
    // so other clients' calls aren't counted.
    return this.#engine.withDedicatedConnection(async (connection) => {
      const multiReply = this.#engine.sendInternal(connection, ["MULTI"]);
      const queuedReplies = [STATS_COMMAND, args, STATS_COMMAND].map((command) => connection.send(command));
      const execReply = this.#engine.sendInternal(connection, ["EXEC"]);
      const allReplies = await Promise.all([multiReply, ...queuedReplies, execReply]);
      const replies = allReplies.at(-1);
      if (!Array.isArray(replies)) return allReplies.find((item) => item instanceof Error) ?? null;
      const [statsBefore, reply, statsAfter] = replies as [Reply, Reply, Reply];
      // The difference includes the first INFO call. Add 1 for the second.
      this.#engine.internalCalls +=
        countCallsBetween(readStats(String(statsBefore)), readStats(String(statsAfter))) + 1;
      return reply;
    });
  }

  async #refreshStats(): Promise<void> {
    const connection = await this.#engine.shared();
    // Read `internalCalls` before sending INFO, so that the count excludes this INFO. The engine's statistics exclude
    // it too, because the engine counts a command only after running it. The next reading includes it.
    const internalCalls = this.#engine.internalCalls;
    const reply = await this.#engine.sendInternal(connection, STATS_COMMAND);
    if (reply instanceof Error) throw new Error(`the Redis server rejected INFO: ${reply.message}`);
    const currentStats = readStats(String(reply));
    const previousInternalCalls = currentStats.runId === this.#lastStats.runId ? this.#lastInternalCalls : 0;
    this.used.billedCommands += Math.max(
      0,
      countCallsBetween(this.#lastStats, currentStats) - (internalCalls - previousInternalCalls),
    );
    this.#lastInternalCalls = internalCalls;
    this.#lastStats = currentStats;
  }
}

interface CommandStats {
  runId: string;
  /** True for Valkey 9 and newer, which runs a CONFIG GET whenever its Lua module is reset. */
  luaReadsConfig: boolean;
  calls: ReadonlyMap<string, number>;
}

/** We need multiple INFO sections, but before version 7, INFO accepts only one section name. So we request "all". */
const STATS_COMMAND: readonly string[] = ["INFO", "all"];

const NO_STATS: CommandStats = { runId: "", luaReadsConfig: false, calls: new Map() };

const readStats = (infoText: string): CommandStats => ({
  runId: /^run_id:(\w+)/m.exec(infoText)?.[1] ?? "",
  luaReadsConfig: Number(/^valkey_version:(\d+)/m.exec(infoText)?.[1] ?? 0) >= 9,
  calls: new Map(
    [...infoText.matchAll(/^cmdstat_([^:]+):calls=(\d+)/gm)].map(
      (match) => [String(match[1]), Number(match[2])] as const,
    ),
  ),
});

const LUA_RESET_COMMANDS = ["script|flush", "function|flush"];

/**
 * Counts the calls between two readings. If a restart or CONFIG RESETSTAT reset the counters in between, counts the
 * calls since the reset.
 */
const countCallsBetween = (previousStats: CommandStats, currentStats: CommandStats): number => {
  const countNewCalls = (name: string): number => {
    const currentCallCount = currentStats.calls.get(name) ?? 0;
    const previousCallCount =
      previousStats.runId === currentStats.runId ? (previousStats.calls.get(name) ?? 0) : 0;
    return currentCallCount >= previousCallCount ? currentCallCount - previousCallCount : currentCallCount;
  };
  let totalCalls = 0;
  for (const name of currentStats.calls.keys()) totalCalls += countNewCalls(name);
  if (!currentStats.luaReadsConfig) return totalCalls;
  const luaResetCount = LUA_RESET_COMMANDS.reduce((total, name) => total + countNewCalls(name), 0);
  return totalCalls - Math.min(luaResetCount, countNewCalls("config|get"));
};
