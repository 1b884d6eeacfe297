import type { TokenAccess } from "../options.ts";
import type { Reply } from "../reply.ts";
import type { Argument } from "./connection.ts";

export interface CommandInfo {
  name: string;
  flags: ReadonlySet<string>;
  /** Key specifications, encoded by {@link keySpec}. */
  keys: readonly string[];
  /** True if the command has subcommands, each with its own description. */
  container: boolean;
}

/** Commands by lowercase name. Subcommands use `container|sub`. */
export type CommandTable = ReadonlyMap<string, CommandInfo>;

const text = (reply: Reply | undefined): string =>
  reply instanceof Buffer ? reply.toString() : String(reply ?? "");
const list = (reply: Reply | undefined): Reply[] => (Array.isArray(reply) ? reply : []);

/** RESP2 represents maps as flat arrays of names and values. */
const fields = (reply: Reply | undefined): Map<string, Reply> => {
  const flat = list(reply);
  const map = new Map<string, Reply>();
  for (let i = 0; i + 1 < flat.length; i += 2) map.set(text(flat[i]), flat[i + 1] as Reply);
  return map;
};

/**
 * Encodes a key specification as seven comma-separated values, which the Lua function `undeclared` in `script-prologue.ts`
 * reads. The first three say where the keys start: at an index or after a keyword. The other four say which arguments
 * are keys: a range, or a count given in an argument. Returns an empty array for other kinds of specifications.
 */
const keySpec = (reply: Reply): string[] => {
  const spec = fields(reply);
  const part = (name: string) => {
    const described = fields(spec.get(name));
    const values = fields(described.get("spec"));
    return [text(described.get("type")), (field: string) => text(values.get(field))] as const;
  };
  const [search, begin] = part("begin_search");
  const [selection, find] = part("find_keys");
  const starts: Record<string, string> = {
    index: `i,${begin("index")},`,
    keyword: `k,${begin("startfrom")},${begin("keyword")}`,
  };
  const keys: Record<string, string> = {
    range: `r,${find("lastkey")},${find("keystep")},${find("limit")}`,
    keynum: `n,${find("keynumidx")},${find("firstkey")},${find("keystep")}`,
  };
  return search in starts && selection in keys ? [`${starts[search]},${keys[selection]}`] : [];
};

/** Parses the `COMMAND` reply, which describes each command's flags and key positions. */
export const readCommandTable = (reply: Reply): CommandTable => {
  const table = new Map<string, CommandInfo>();
  const add = (entry: Reply) => {
    const [name, , flags, , , , , , keySpecs, subcommands] = list(entry);
    table.set(text(name).toLowerCase(), {
      name: text(name).toLowerCase(),
      flags: new Set(list(flags).map(text)),
      keys: list(keySpecs).flatMap(keySpec),
      container: list(subcommands).length > 0,
    });
    list(subcommands).forEach(add);
  };
  list(reply).forEach(add);
  return table;
};

export interface Command {
  /** Lowercased for comparisons. `args[0]` has the original spelling. */
  name: string;
  args: readonly Argument[];
}

export const word = (argument: Argument | undefined): string | undefined =>
  argument?.toString().toLowerCase();

export const command = (args: readonly Argument[]): Command => ({ name: word(args[0]) ?? "", args });

// biome-ignore format: lists of words
const NOT_AVAILABLE = new Set([
  // These change the state of the shared connection.
  "asking", "auth", "client", "discard", "exec", "failover", "hello", "monitor", "multi", "psubscribe", "psync",
  "punsubscribe", "quit", "readonly", "readwrite", "replconf", "reset", "select", "ssubscribe", "subscribe",
  "sunsubscribe", "sync", "unsubscribe", "unwatch", "watch",
  // These would stop or detach the engine.
  "cluster", "debug", "migrate", "module", "replicaof", "shutdown", "slaveof",
]);

/** These have the "blocking" flag but are allowed, because they only wait for replicas and return on their own. */
const BOUNDED_WAITS = new Set(["wait", "waitaof"]);

/** Harmless commands that read-only tokens can run. They lack the "readonly" flag only because they don't read keys. */
const OPEN_TO_READERS = new Set(["command", "echo", "info", "ping", "script|exists", "time"]);

/** Commands that read the whole database. Upstash does not allow them with read-only tokens. */
const CLOSED_TO_READERS = new Set(["keys", "scan", "randomkey"]);

/** XREAD and XREADGROUP block only with the BLOCK option. */
const blocks = (command: Command, flags: ReadonlySet<string> | undefined): boolean => {
  if (!flags?.has("blocking") || BOUNDED_WAITS.has(command.name)) return false;
  if (command.name !== "xread" && command.name !== "xreadgroup") return true;
  // Look for BLOCK only before STREAMS. The arguments after it are keys and IDs, and a key can be named "block".
  const words = command.args.map(word);
  const streams = words.indexOf("streams");
  return words.slice(1, streams === -1 ? undefined : streams).includes("block");
};

/** Returns Upstash's error if the command isn't allowed with this token. */
export const refusal = (command: Command, access: TokenAccess, table: CommandTable): Error | undefined => {
  const { name, args } = command;
  if (name === "") return new Error("ERR empty command");
  const info = table.get(`${name}|${word(args[1])}`) ?? table.get(name);
  if (NOT_AVAILABLE.has(name) || blocks(command, info?.flags))
    return new Error(
      `ERR Command is not available: '${name.toUpperCase()}'. See https://upstash.com/docs/redis/overall/rediscompatibility for details`,
    );
  if (access === "full" || info === undefined) return undefined;
  const open = info.flags.has("readonly") || OPEN_TO_READERS.has(info.name) || OPEN_TO_READERS.has(name);
  return open && !CLOSED_TO_READERS.has(name)
    ? undefined
    : new Error(`NOPERM this user has no permissions to run the '${name}' command or its subcommand`);
};
