import { invalid } from "../errors.ts";
import { commandRules } from "./redis-commands.ts";
import { checkSyntax } from "./write-syntax.ts";

/** A transaction's reads or writes, validated and encoded for `lib/batch.lua`. */
export interface Batch {
  /** The name of each command. */
  readonly names: readonly string[];
  readonly keys: readonly string[];
  readonly args: readonly string[];
}

export type BatchKind = "read" | "write";

/** A script must finish within Upstash's time limit of about 250 ms. */
const MAX_COMMANDS = 1000;
/** Lua passes command arguments on its stack, which is small on some servers. */
const MAX_WORDS = 1000;
/** ioredis spreads a request into a single function call, and V8 allows about 100,000 arguments. */
const MAX_ARGUMENTS_IN_ALL = 20_000;

/** @throws HoldfastError `invalid-argument` unless a transaction can run these commands. */
export function parseBatch(kind: BatchKind, commands: unknown): Batch {
  if (!Array.isArray(commands) || !Array.from(commands).every(Array.isArray)) {
    const example = kind === "read" ? '[["GET", "stock"]]' : '[["DECRBY", "stock", 1]]';
    throw invalid(`a transaction's ${kind}s must be an array of commands, each an array: ${example}.`);
  }
  if (commands.length > MAX_COMMANDS)
    throw invalid(`a transaction allows at most ${MAX_COMMANDS} ${kind}s; this one has ${commands.length}.`);
  const count = commands.reduce((sum, command) => sum + command.length - 1, 0);
  if (count > MAX_ARGUMENTS_IN_ALL)
    throw invalid(
      `a transaction's ${kind}s can have at most ${MAX_ARGUMENTS_IN_ALL} arguments in total; these have ${count}.`,
    );
  const batch = { names: [] as string[], keys: [] as string[], args: [] as string[] };
  for (const [i, command] of commands.entries()) {
    const { words, isKey } = parseCommand(kind, `${kind} ${i + 1} of the transaction`, command);
    batch.names.push(words[0] as string);
    const letters = words.map((_, at) => (isKey(at, words) ? "k" : "a"));
    batch.args.push(letters.join(""), ...words.map((word, at) => (letters[at] === "k" ? "" : word)));
    batch.keys.push(...words.filter((_, at) => letters[at] === "k"));
  }
  return batch;
}

/** `which` identifies the command in errors. Errors omit arguments, which may be confidential. */
function parseCommand(kind: BatchKind, which: string, [given, ...args]: readonly unknown[]) {
  if (typeof given !== "string" || !/^[\w.]{1,32}$/.test(given))
    throw invalid(`${which} must start with a command name, with each argument as a separate element.`);
  const name = given.toUpperCase();
  const rule = commandRules().get(name);
  if (!rule)
    throw invalid(
      `${which} is ${name}, which isn't supported. Transactions run only nonblocking Redis data type commands with ` +
        "explicit keys, and don't need MULTI, EXEC, or WATCH.",
    );
  if (kind === "read" && !rule.isRead)
    throw invalid(
      `${which} is ${name}, a write command. Reads may be retried, so return writes from your callback instead.`,
    );
  const named = `${which} (${name})`;
  const words = [name, ...args.map((arg, i) => toWord(arg, i + 1, named))];
  checkLength(named, words, rule.arity);
  checkSyntax(named, words);
  return { words, isKey: rule.isKey };
}

function checkLength(which: string, [, ...args]: readonly string[], arity: number): void {
  const needed = Math.abs(arity) - 1;
  if (args.length < needed || (arity > 0 && args.length > needed))
    throw invalid(
      `${which} has ${args.length} arguments, but needs ${needed}${arity < 0 ? " or more" : ""}.`,
    );
  if (args.length >= MAX_WORDS)
    throw invalid(`${which} has more than ${MAX_WORDS - 1} arguments; split it into multiple commands.`);
}

function toWord(arg: unknown, at: number, which: string): string {
  if (typeof arg === "number" && Number.isFinite(arg)) return String(arg);
  if (typeof arg !== "string") {
    const found = arg === null || typeof arg === "number" ? String(arg) : `of type ${typeof arg}`;
    throw invalid(
      `argument ${at} of ${which} is ${found}. Pass a finite number or a string (use String or JSON.stringify).`,
    );
  }
  if (/\p{Cs}/u.test(arg))
    throw invalid(`argument ${at} of ${which} has a lone surrogate, which Redis cannot store.`);
  return arg;
}
