import { invalid } from "../errors.ts";
import { commandRules } from "./allowed-transaction-commands.ts";
import { checkWriteSyntax } from "./validate-redis-writes.ts";

/** A transaction's reads or writes, validated and encoded for `lib/batch.lua`. */
export interface CommandBatch {
  readonly names: readonly string[];
  readonly keys: readonly string[];
  readonly args: readonly string[];
  /** Each command as an uppercase name and its arguments. */
  readonly commands: readonly (readonly string[])[];
}

export type BatchKind = "read" | "write";

/** A script must finish within Upstash's time limit of about 250 ms. */
const MAX_COMMANDS = 1000;
/** Lua passes command arguments on its stack, which is small on some servers. */
const MAX_ARGV_LENGTH = 1000;
/** ioredis spreads a request into a single function call, and V8 allows about 100,000 arguments. */
const MAX_TOTAL_ARGUMENTS = 20_000;

/** @throws HoldfastError `invalid-argument` unless a transaction can run these commands. */
export function parseBatch(kind: BatchKind, commands: unknown): CommandBatch {
  if (Array.isArray(commands) && commands.length > MAX_COMMANDS)
    throw invalid(`a transaction allows at most ${MAX_COMMANDS} ${kind}s; this one has ${commands.length}.`);
  if (!Array.isArray(commands) || !Array.from(commands).every(Array.isArray)) {
    const example = kind === "read" ? '[["GET", "stock"]]' : '[["DECRBY", "stock", 1]]';
    throw invalid(`a transaction's ${kind}s must be an array of commands, each an array: ${example}.`);
  }
  const totalArguments = commands.reduce((sum, command) => sum + command.length - 1, 0);
  if (totalArguments > MAX_TOTAL_ARGUMENTS)
    throw invalid(
      `a transaction's ${kind}s can have at most ${MAX_TOTAL_ARGUMENTS} arguments in total; these have ${totalArguments}.`,
    );
  const batch = {
    names: [] as string[],
    keys: [] as string[],
    args: [] as string[],
    commands: [] as string[][],
  };
  for (const [i, command] of commands.entries()) {
    const { argv, isKey } = parseCommand(kind, `${kind} ${i + 1} of the transaction`, command);
    batch.commands.push(argv);
    batch.names.push(argv[0] as string);
    const keyOrArgMarkers = argv.map((_, index) => (isKey(index, argv) ? "k" : "a"));
    batch.args.push(
      keyOrArgMarkers.join(""),
      ...argv.map((value, index) => (keyOrArgMarkers[index] === "k" ? "" : value)),
    );
    batch.keys.push(...argv.filter((_, index) => keyOrArgMarkers[index] === "k"));
  }
  return batch;
}

/** `label` identifies the command in errors. Errors omit arguments, which may be confidential. */
function parseCommand(kind: BatchKind, label: string, [rawName, ...args]: readonly unknown[]) {
  if (typeof rawName !== "string" || !/^[\w.]{1,32}$/.test(rawName))
    throw invalid(`${label} must start with a command name, with each argument as a separate element.`);
  const name = rawName.toUpperCase();
  const commandRule = commandRules().get(name);
  if (!commandRule)
    throw invalid(
      `${label} is ${name}, which isn't supported. Transactions run only nonblocking Redis data type commands with ` +
        "explicit keys, and don't need MULTI, EXEC, or WATCH.",
    );
  if (kind === "read" && !commandRule.isRead)
    throw invalid(
      `${label} is ${name}, a write command. Reads may be retried, so have your callback return the write instead.`,
    );
  const commandLabel = `${label} (${name})`;
  const argv = [name, ...args.map((arg, i) => toArgString(arg, i + 1, commandLabel))];
  checkArgumentCount(commandLabel, argv, commandRule.arity);
  checkWriteSyntax(commandLabel, argv);
  return { argv, isKey: commandRule.isKey };
}

function checkArgumentCount(label: string, [, ...args]: readonly string[], arity: number): void {
  const minArgs = Math.abs(arity) - 1;
  if (args.length < minArgs || (arity > 0 && args.length > minArgs))
    throw invalid(
      `${label} has ${args.length} arguments, but needs ${minArgs}${arity < 0 ? " or more" : ""}.`,
    );
  if (args.length >= MAX_ARGV_LENGTH)
    throw invalid(
      `${label} has more than ${MAX_ARGV_LENGTH - 1} arguments; split it into multiple commands.`,
    );
}

function toArgString(arg: unknown, index: number, label: string): string {
  if (typeof arg === "number" && Number.isFinite(arg)) return String(arg);
  if (typeof arg !== "string") {
    const description = arg === null || typeof arg === "number" ? String(arg) : `of type ${typeof arg}`;
    throw invalid(
      `argument ${index} of ${label} is ${description}. Pass a finite number or a string (use String or JSON.stringify).`,
    );
  }
  if (/\p{Cs}/u.test(arg))
    throw invalid(`argument ${index} of ${label} has a lone surrogate, which Redis cannot store.`);
  return arg;
}
