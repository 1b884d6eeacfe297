import type { Reply } from "../encode-reply.ts";
import type { TokenAccess } from "../options.ts";
import type { CommandArgument } from "./redis-connection.ts";

export interface CommandInfo {
  name: string;
  flags: ReadonlySet<string>;
  /** Key specifications, encoded by {@link encodeKeySpec}. */
  keys: readonly string[];
  /** True if the command has subcommands, each with its own description. */
  hasSubcommands: boolean;
}

/** Commands by lowercase name. Subcommands use `container|sub`. */
export type CommandTable = ReadonlyMap<string, CommandInfo>;

const toText = (reply: Reply | undefined): string =>
  reply instanceof Buffer ? reply.toString() : String(reply ?? "");
const toArray = (reply: Reply | undefined): Reply[] => (Array.isArray(reply) ? reply : []);

/** RESP2 represents maps as flat arrays of names and values. */
const toFieldMap = (reply: Reply | undefined): Map<string, Reply> => {
  const namesAndValues = toArray(reply);
  const fieldMap = new Map<string, Reply>();
  for (let i = 0; i + 1 < namesAndValues.length; i += 2)
    fieldMap.set(toText(namesAndValues[i]), namesAndValues[i + 1] as Reply);
  return fieldMap;
};

/**
 * Encodes a key specification as seven comma-separated values, which the Lua function `undeclared` in
 * `lua-declared-keys-check.ts` reads. The first three say where the keys start: at an index or after a keyword. The
 * other four say which arguments are keys: a range, or a count given in an argument. Returns an empty array for other
 * kinds of specifications.
 */
const encodeKeySpec = (reply: Reply): string[] => {
  const spec = toFieldMap(reply);
  const readSection = (name: string) => {
    const section = toFieldMap(spec.get(name));
    const specFields = toFieldMap(section.get("spec"));
    return [toText(section.get("type")), (field: string) => toText(specFields.get(field))] as const;
  };
  const [searchType, readSearchField] = readSection("begin_search");
  const [keyLookupType, readKeyLookupField] = readSection("find_keys");
  const encodedStartByType: Record<string, string> = {
    index: `i,${readSearchField("index")},`,
    keyword: `k,${readSearchField("startfrom")},${readSearchField("keyword")}`,
  };
  const encodedKeysByType: Record<string, string> = {
    range: `r,${readKeyLookupField("lastkey")},${readKeyLookupField("keystep")},${readKeyLookupField("limit")}`,
    keynum: `n,${readKeyLookupField("keynumidx")},${readKeyLookupField("firstkey")},${readKeyLookupField("keystep")}`,
  };
  return searchType in encodedStartByType && keyLookupType in encodedKeysByType
    ? [`${encodedStartByType[searchType]},${encodedKeysByType[keyLookupType]}`]
    : [];
};

/** Parses the `COMMAND` reply, which describes each command's flags and key positions. */
export const readCommandTable = (reply: Reply): CommandTable => {
  const table = new Map<string, CommandInfo>();
  const addCommand = (commandReply: Reply) => {
    const [name, , flags, , , , , , keySpecs, subcommands] = toArray(commandReply);
    table.set(toText(name).toLowerCase(), {
      name: toText(name).toLowerCase(),
      flags: new Set(toArray(flags).map(toText)),
      keys: toArray(keySpecs).flatMap(encodeKeySpec),
      hasSubcommands: toArray(subcommands).length > 0,
    });
    toArray(subcommands).forEach(addCommand);
  };
  toArray(reply).forEach(addCommand);
  return table;
};

export interface Command {
  /** Lowercased for comparisons. `args[0]` has the original spelling. */
  name: string;
  args: readonly CommandArgument[];
}

export const lowercaseArg = (argument: CommandArgument | undefined): string | undefined =>
  argument?.toString().toLowerCase();

export const createCommand = (args: readonly CommandArgument[]): Command => ({
  name: lowercaseArg(args[0]) ?? "",
  args,
});

// biome-ignore format: lists of words
const UNAVAILABLE_COMMANDS = new Set([
  // These change the state of the shared connection.
  "asking", "auth", "client", "discard", "exec", "failover", "hello", "monitor", "multi", "psubscribe", "psync",
  "punsubscribe", "quit", "readonly", "readwrite", "replconf", "reset", "select", "ssubscribe", "subscribe",
  "sunsubscribe", "sync", "unsubscribe", "unwatch", "watch",
  // These would stop or detach the engine.
  "cluster", "debug", "migrate", "module", "replicaof", "shutdown", "slaveof",
]);

/** These have the "blocking" flag but are allowed, because they only wait for replicas and return on their own. */
const REPLICA_WAIT_COMMANDS = new Set(["wait", "waitaof"]);

/** Harmless commands that read-only tokens can run. They lack the "readonly" flag only because they don't read keys. */
const READ_ONLY_ALLOWED_COMMANDS = new Set(["command", "echo", "info", "ping", "script|exists", "time"]);

/** Commands that read the whole database. Upstash does not allow them with read-only tokens. */
const READ_ONLY_DENIED_COMMANDS = new Set(["keys", "scan", "randomkey"]);

/** XREAD and XREADGROUP block only with the BLOCK option. */
const isBlocking = (command: Command, flags: ReadonlySet<string> | undefined): boolean => {
  if (!flags?.has("blocking") || REPLICA_WAIT_COMMANDS.has(command.name)) return false;
  if (command.name !== "xread" && command.name !== "xreadgroup") return true;
  // Look for BLOCK only before STREAMS. The arguments after it are keys and IDs, and a key can be named "block".
  const lowercaseArgs = command.args.map(lowercaseArg);
  const streamsIndex = lowercaseArgs.indexOf("streams");
  return lowercaseArgs.slice(1, streamsIndex === -1 ? undefined : streamsIndex).includes("block");
};

/** Returns Upstash's error if the command isn't allowed with this token. */
export const findCommandRejection = (
  command: Command,
  access: TokenAccess,
  table: CommandTable,
): Error | undefined => {
  const { name, args } = command;
  if (name === "") return new Error("ERR empty command");
  const commandInfo = table.get(`${name}|${lowercaseArg(args[1])}`) ?? table.get(name);
  if (UNAVAILABLE_COMMANDS.has(name) || isBlocking(command, commandInfo?.flags))
    return new Error(
      `ERR Command is not available: '${name.toUpperCase()}'. See https://upstash.com/docs/redis/overall/rediscompatibility for details`,
    );
  if (access === "full" || commandInfo === undefined) return undefined;
  const isReadOnly =
    commandInfo.flags.has("readonly") ||
    READ_ONLY_ALLOWED_COMMANDS.has(commandInfo.name) ||
    READ_ONLY_ALLOWED_COMMANDS.has(name);
  return isReadOnly && !READ_ONLY_DENIED_COMMANDS.has(name)
    ? undefined
    : new Error(`NOPERM this user has no permissions to run the '${name}' command or its subcommand`);
};
