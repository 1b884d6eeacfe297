import { invalid } from "../errors.ts";

// Redis has no rollback, so a write with invalid arguments would leave earlier writes applied. This table lets the
// client reject it up front. Servers differ, so the table allows anything that any supported server accepts. A test
// checks it against each server using generated commands.

/**
 * Each command's arguments, in order. Lowercase words are argument kinds. Uppercase words are options, which can appear
 * in any order and list their arguments after colons. Options joined by `|` are mutually exclusive. Kinds after `*`
 * repeat to the end. The command's arity determines how many arguments are required.
 */
export const WRITE_SYNTAX: Readonly<Record<string, string>> = {
  "EXPIRE EXPIREAT PEXPIRE PEXPIREAT": "text whole NX|XX NX|GT|LT",
  "HEXPIRE HEXPIREAT HPEXPIRE HPEXPIREAT": "text count NX|XX NX|GT|LT FIELDS:counted",
  // Valkey accepts any word instead of FIELDS.
  HPERSIST: "text text counted",
  SET:
    "text text GET NX|XX IFEQ:text|IFNE:text|IFDEQ:text|IFDNE:text " +
    "KEEPTTL|EX:positive|PX:positive|EXAT:positive|PXAT:positive",
  GETEX: "text PERSIST|EX:positive|PX:positive|EXAT:positive|PXAT:positive",
  "SETEX PSETEX": "text positive text",
  "MSET MSETNX": "* text text",
  "DECRBY INCRBY": "text whole",
  INCRBYFLOAT: "text finite",
  SETBIT: "text count bit",
  SETRANGE: "text count text",
  "HSET HMSET": "text * text text",
  HSETEX: "text NX|XX FNX|FXX KEEPTTL|EX:count|PX:count|EXAT:count|PXAT:count FIELDS:countedPairs",
  HGETEX: "text PERSIST|EX:count|PX:count|EXAT:count|PXAT:count FIELDS:counted",
  HGETDEL: "text text counted",
  HINCRBY: "text text whole",
  HINCRBYFLOAT: "text text finite",
  "LPOP RPOP SPOP": "text count",
  // Redis 6.2 accepts a negative count here.
  "ZPOPMAX ZPOPMIN": "text whole",
  "LREM LSET": "text whole text",
  "LTRIM ZREMRANGEBYRANK": "text whole whole",
  LINSERT: "text where text text",
  LMOVE: "text text side side",
  ZADD: "text CH INCR NX|XX NX|GT|LT * score text",
  ZINCRBY: "text score text",
  ZREMRANGEBYSCORE: "text scoreBound scoreBound",
  ZREMRANGEBYLEX: "text textBound textBound",
  GEOADD: "text CH NX|XX * longitude latitude text",
  XADD:
    "text NOMKSTREAM KEEPREF|DELREF|ACKED IDMP:filled:filled|IDMPAUTO:filled MAXLEN:sign:count|MINID:sign:id LIMIT:count " +
    "newId * text text",
  XTRIM: "text KEEPREF|DELREF|ACKED MAXLEN:sign:count|MINID:sign:id LIMIT:count",
  XDEL: "text * id",
  XACK: "text text * id",
};

/** Matches numbers accepted by C's `strtod`, which Redis uses. */
const SCORE_PATTERN = /^[+-]?(inf(inity)?|(\d+(\.\d*)?|\.\d+)(e[+-]?\d+)?|0x[\da-f.]+(p[+-]?\d+)?)$/i;
const STREAM_ID_PATTERN = /^\s*\+?\d+(-\s*\+?\d+)?$/;

const isInteger = (arg: string) =>
  /^(0|-?[1-9]\d{0,18})$/.test(arg) && BigInt.asIntN(64, BigInt(arg)) === BigInt(arg);
const isWithinLimit = (arg: string, limit: number) =>
  SCORE_PATTERN.test(arg) && Math.abs(Number(arg)) <= limit;

/** The `text` kind has no entry because it accepts anything. */
const ARG_KINDS: Readonly<Record<string, readonly [string, (arg: string) => boolean]>> = {
  whole: ["a 64-bit integer. Round it, or use a smaller unit, such as cents", isInteger],
  count: ["a nonnegative integer", (arg) => isInteger(arg) && Number(arg) >= 0],
  positive: [
    "an integer, 1 or greater. Round up fractional times",
    (arg) => isInteger(arg) && Number(arg) > 0,
  ],
  counted: ["the number of fields that follow it", (arg) => isInteger(arg) && Number(arg) > 0],
  countedPairs: [
    "the number of field-value pairs that follow it",
    (arg) => isInteger(arg) && Number(arg) > 0,
  ],
  filled: ["a nonempty string", (arg) => arg !== ""],
  bit: ["0 or 1", (arg) => /^[01]$/.test(arg)],
  score: ["a number", (arg) => SCORE_PATTERN.test(arg)],
  finite: ["a finite number", (arg) => SCORE_PATTERN.test(arg) && !/inf/i.test(arg)],
  longitude: ["a longitude from -180 to 180", (arg) => isWithinLimit(arg, 180)],
  latitude: ["a latitude from -85.05112878 to 85.05112878", (arg) => isWithinLimit(arg, 85.05112878)],
  // Redis treats an empty bound as 0.
  scoreBound: [
    'a score, such as 5, "(5" or "-inf"',
    (arg) => SCORE_PATTERN.test(arg.replace(/^\(?\s*/, "") || "0"),
  ],
  textBound: ['"-", "+", or a string starting with "[" or "("', (arg) => /^([+-]$|[[(])/.test(arg)],
  where: ["BEFORE or AFTER", (arg) => /^(BEFORE|AFTER)$/i.test(arg)],
  side: ["LEFT or RIGHT", (arg) => /^(LEFT|RIGHT)$/i.test(arg)],
  id: ['an entry ID, such as "1700000000000-0"', (arg) => STREAM_ID_PATTERN.test(arg)],
  newId: [
    '"*", or an ID above "0-0"',
    (arg) => /^(\d+-)?\*$/.test(arg) || (STREAM_ID_PATTERN.test(arg) && /[1-9]/.test(arg)),
  ],
};

/**
 * Checks rules that the table can't express.
 *
 * @param options - The command's option names in order, including the sign before a stream limit.
 * @param argsAfterOptions - The arguments after the options.
 */
function findOptionConflict(options: string, argsAfterOptions: readonly string[]): string | undefined {
  // Order matters: Redis accepts a comparison such as IFEQ before NX or XX, but not after.
  if (/[NX]X.* IF/.test(options)) return "cannot have a comparison after NX or XX";
  if (options.includes("INCR") && argsAfterOptions.length > 2) return "allows only one member with INCR";
  if (options.includes("IDMP") && argsAfterOptions[0] !== "*")
    return 'needs the ID "*" with IDMP or IDMPAUTO';
  if (options.includes("LIMIT") && !options.includes("~"))
    return 'needs "~" after MAXLEN or MINID to use LIMIT';
  return undefined;
}

/**
 * Errors identify the command as `label` and omit the arguments, which may be confidential.
 *
 * @throws HoldfastError `invalid-argument` if `args` doesn't match the command's syntax in the table.
 */
export function checkWriteSyntax(label: string, args: readonly string[]): void {
  const commandSyntax = Object.entries(WRITE_SYNTAX).find(([names]) =>
    names.split(" ").includes(args[0] as string),
  );
  if (!commandSyntax) return;
  const [fixedSyntax = "", repeatedSyntax] = commandSyntax[1].split("*");
  const upperArgs = args.map((arg) => arg.toUpperCase());
  const options: string[] = [];
  let index = 1;

  function consumeArg(kind: string, missingArgLabel: string): void {
    const arg = args[index];
    if (arg === undefined) throw invalid(`${label} is missing ${missingArgLabel}.`);
    if (kind === "sign") {
      if (arg !== "~" && arg !== "=") return;
      options.push(arg);
    }
    const [expectedDescription, isValid] = ARG_KINDS[kind] ?? [];
    if (isValid && !isValid(arg))
      throw invalid(`argument ${index} of ${label} must be ${expectedDescription}.`);
    index++;
    if (kind === "counted")
      for (let remainingArgs = Number(arg); remainingArgs > 0; remainingArgs--) consumeArg("text", "a field");
    if (kind === "countedPairs")
      for (let remainingArgs = 2 * Number(arg); remainingArgs > 0; remainingArgs--)
        consumeArg("text", "a field or its value");
  }

  function consumeOptions(optionGroups: readonly string[]): void {
    const optionByGroup = new Map<string, string>();
    while (index < args.length) {
      const name = upperArgs[index] as string;
      let argKinds: string[] | undefined;
      for (const group of optionGroups) {
        const option = group.split("|").find((candidate) => candidate.split(":")[0] === name);
        if (!option) continue;
        const previousOption = optionByGroup.get(group) ?? name;
        if (previousOption !== name)
          throw invalid(`${label} cannot have both ${previousOption} and ${name}.`);
        optionByGroup.set(group, name);
        argKinds = option.split(":").slice(1);
      }
      if (!argKinds) break;
      options.push(name);
      index++;
      // If an expiry option repeats, Redis reads only the last value, so don't validate the earlier ones.
      if (/^[EP]X(AT)?$/.test(name) && upperArgs.includes(name, index + 1)) argKinds = ["text"];
      for (const kind of argKinds) consumeArg(kind, `the value of ${name}`);
    }
    const conflict = findOptionConflict(options.join(" "), args.slice(index));
    if (conflict) throw invalid(`${label} ${conflict}.`);
  }

  // Each part is one argument kind or a run of adjacent options.
  for (const [syntaxPart] of fixedSyntax.matchAll(/([A-Z]\S* ?)+|\w+/g)) {
    if (/^[A-Z]/.test(syntaxPart)) consumeOptions(syntaxPart.trim().split(" "));
    else if (index < args.length) consumeArg(syntaxPart, "an argument");
  }
  if (repeatedSyntax) {
    const argKinds = repeatedSyntax.trim().split(" ");
    const missingArgLabel = `a value in its last ${argKinds.length === 2 ? "pair" : "entry"}`;
    do for (const kind of argKinds) consumeArg(kind, missingArgLabel);
    while (index < args.length);
  }
  if (index < args.length) throw invalid(`argument ${index} of ${label} is not a valid option.`);
}
