import { invalid } from "../errors.ts";
import { commandRules } from "./redis-commands.ts";

/** The reads or the writes of a transaction, checked, and encoded for `lib/batch.lua`. */
export interface Batch {
  /** The name of each command. */
  readonly names: readonly string[];
  readonly keys: readonly string[];
  readonly args: readonly string[];
}

export type BatchKind = "read" | "write";

/** A script must finish within Upstash's time limit of about 250 ms. */
const MAX_COMMANDS = 1000;
/** Lua passes the words of a command on its stack, which is small on some servers. */
const MAX_WORDS = 1000;
/** ioredis passes all words of a request as the arguments of one function, of which V8 allows about 100,000. */
const MAX_ARGUMENTS_IN_ALL = 20_000;
/** Commands whose arguments end in pairs, and the number of words before those. */
const WORDS_BEFORE_PAIRS: Readonly<Record<string, number>> = { HMSET: 2, HSET: 2, MSET: 1, MSETNX: 1 };
/** Where commands take an amount or a time, which callers compute. Redis would refuse a fraction after earlier writes. */
const WHOLE_NUMBER_AT: Readonly<Record<string, number>> = {
  DECRBY: 2,
  INCRBY: 2,
  HINCRBY: 3,
  EXPIRE: 2,
  EXPIREAT: 2,
  PEXPIRE: 2,
  PEXPIREAT: 2,
  PSETEX: 2,
  SETEX: 2,
};

/** The options of SET that are followed by a time. */
const EXPIRY_OPTION = /^(EX|PX)(AT)?$/i;

/** @throws HoldfastError `invalid-argument` unless these are commands that a transaction can run. */
export function parseBatch(kind: BatchKind, commands: unknown): Batch {
  if (!Array.isArray(commands) || !Array.from(commands).every(Array.isArray)) {
    const example = kind === "read" ? '[["GET", "stock"]]' : '[["DECRBY", "stock", 1]]';
    throw invalid(`the ${kind}s of a transaction are an array of commands, each an array: ${example}.`);
  }
  if (commands.length > MAX_COMMANDS)
    throw invalid(`a transaction has at most ${MAX_COMMANDS} ${kind}s; this one has ${commands.length}.`);
  const count = commands.reduce((sum, command) => sum + command.length - 1, 0);
  if (count > MAX_ARGUMENTS_IN_ALL)
    throw invalid(
      `the ${kind}s of a transaction have at most ${MAX_ARGUMENTS_IN_ALL} arguments together; these have ${count}.`,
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

/** `which`: how errors name the command. They show none of its arguments, which may be confidential. */
function parseCommand(kind: BatchKind, which: string, [given, ...args]: readonly unknown[]) {
  if (typeof given !== "string" || !/^[\w.]{1,32}$/.test(given))
    throw invalid(`${which} must begin with the name of a command, followed by each argument on its own.`);
  const name = given.toUpperCase();
  const rule = commandRules().get(name);
  if (!rule)
    throw invalid(
      `${which} is ${name}, which a transaction cannot run. It runs the commands of Redis' data types that name ` +
        "their keys and do not block, and needs no MULTI, EXEC or WATCH.",
    );
  if (kind === "read" && !rule.isRead)
    throw invalid(
      `${which} is ${name}, which writes. Reads may be repeated, so return it from the function.`,
    );
  const named = `${which} (${name})`;
  const words = [name, ...args.map((arg, i) => toWord(arg, i + 1, named))];
  checkLength(named, words, rule.arity);
  const wholeAt = findWholeNumber(words);
  if (wholeAt !== undefined && !/^-?\d+$/.test(words[wholeAt] ?? ""))
    throw invalid(
      `argument ${wholeAt} of ${named} must be a whole number. Round it, or count in a smaller unit, such as cents.`,
    );
  return { words, isKey: rule.isKey };
}

/** Where the command needs a whole number, if it does. */
function findWholeNumber(words: readonly string[]): number | undefined {
  const [name = ""] = words;
  if (name !== "SET") return WHOLE_NUMBER_AT[name];
  // The key, the value and that of IFEQ may be any text, such as "ex".
  const timeAt = words.findIndex(
    (word, at) => at > 3 && EXPIRY_OPTION.test(words[at - 1] as string) && /^[\d.]+$/.test(word),
  );
  return timeAt < 0 ? undefined : timeAt;
}

function checkLength(which: string, [name = "", ...args]: readonly string[], arity: number): void {
  const needed = Math.abs(arity) - 1;
  if (args.length < needed || (arity > 0 && args.length > needed))
    throw invalid(
      `${which} has ${args.length} arguments, but needs ${needed}${arity < 0 ? " or more" : ""}.`,
    );
  if (args.length >= MAX_WORDS)
    throw invalid(`${which} has more than ${MAX_WORDS - 1} arguments; divide it into several commands.`);
  const beforePairs = WORDS_BEFORE_PAIRS[name];
  if (beforePairs !== undefined && (args.length + 1 - beforePairs) % 2 !== 0)
    throw invalid(`${which} lacks the value of its last pair.`);
}

function toWord(arg: unknown, at: number, which: string): string {
  if (typeof arg === "number" && Number.isFinite(arg)) return String(arg);
  if (typeof arg !== "string") {
    const found = arg === null || typeof arg === "number" ? String(arg) : `of type ${typeof arg}`;
    throw invalid(
      `argument ${at} of ${which} is ${found}. Pass a string (String, JSON.stringify) or a finite number.`,
    );
  }
  if (/\p{Cs}/u.test(arg))
    throw invalid(`argument ${at} of ${which} has a lone surrogate, which Redis cannot store.`);
  return arg;
}
