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
const SCORE = /^[+-]?(inf(inity)?|(\d+(\.\d*)?|\.\d+)(e[+-]?\d+)?|0x[\da-f.]+(p[+-]?\d+)?)$/i;
const ID = /^\s*\+?\d+(-\s*\+?\d+)?$/;

const isInteger = (word: string) =>
  /^(0|-?[1-9]\d{0,18})$/.test(word) && BigInt.asIntN(64, BigInt(word)) === BigInt(word);
const isWithin = (word: string, limit: number) => SCORE.test(word) && Math.abs(Number(word)) <= limit;

/** The `text` kind has no entry because it accepts anything. */
const KINDS: Readonly<Record<string, readonly [string, (word: string) => boolean]>> = {
  whole: ["a 64-bit integer. Round it, or use a smaller unit, such as cents", isInteger],
  count: ["a nonnegative integer", (word) => isInteger(word) && Number(word) >= 0],
  positive: [
    "an integer, 1 or greater. Round up fractional times",
    (word) => isInteger(word) && Number(word) > 0,
  ],
  counted: ["the number of fields that follow it", (word) => isInteger(word) && Number(word) > 0],
  countedPairs: [
    "the number of field-value pairs that follow it",
    (word) => isInteger(word) && Number(word) > 0,
  ],
  filled: ["a nonempty string", (word) => word !== ""],
  bit: ["0 or 1", (word) => /^[01]$/.test(word)],
  score: ["a number", (word) => SCORE.test(word)],
  finite: ["a finite number", (word) => SCORE.test(word) && !/inf/i.test(word)],
  longitude: ["a longitude from -180 to 180", (word) => isWithin(word, 180)],
  latitude: ["a latitude from -85.05112878 to 85.05112878", (word) => isWithin(word, 85.05112878)],
  // Redis treats an empty bound as 0.
  scoreBound: [
    'a score, such as 5, "(5" or "-inf"',
    (word) => SCORE.test(word.replace(/^\(?\s*/, "") || "0"),
  ],
  textBound: ['"-", "+", or a string starting with "[" or "("', (word) => /^([+-]$|[[(])/.test(word)],
  where: ["BEFORE or AFTER", (word) => /^(BEFORE|AFTER)$/i.test(word)],
  side: ["LEFT or RIGHT", (word) => /^(LEFT|RIGHT)$/i.test(word)],
  id: ['an entry ID, such as "1700000000000-0"', (word) => ID.test(word)],
  newId: [
    '"*", or an ID above "0-0"',
    (word) => /^(\d+-)?\*$/.test(word) || (ID.test(word) && /[1-9]/.test(word)),
  ],
};

/**
 * Checks rules that the table can't express.
 *
 * @param options - The command's option names in order, including the sign before a stream limit.
 * @param rest - The arguments after the options.
 */
function findConflict(options: string, rest: readonly string[]): string | undefined {
  // Order matters: Redis accepts a comparison such as IFEQ before NX or XX, but not after.
  if (/[NX]X.* IF/.test(options)) return "cannot have a comparison after NX or XX";
  if (options.includes("INCR") && rest.length > 2) return "allows only one member with INCR";
  if (options.includes("IDMP") && rest[0] !== "*") return 'needs the ID "*" with IDMP or IDMPAUTO';
  if (options.includes("LIMIT") && !options.includes("~"))
    return 'needs "~" after MAXLEN or MINID to use LIMIT';
  return undefined;
}

/**
 * Errors identify the command as `label` and omit the arguments, which may be confidential.
 *
 * @throws HoldfastError `invalid-argument` if `words` doesn't match the command's syntax in the table.
 */
export function checkSyntax(label: string, words: readonly string[]): void {
  const row = Object.entries(WRITE_SYNTAX).find(([names]) => names.split(" ").includes(words[0] as string));
  if (!row) return;
  const [once = "", repeated] = row[1].split("*");
  const upper = words.map((word) => word.toUpperCase());
  const options: string[] = [];
  let at = 1;

  function take(kind: string, ifMissing: string): void {
    const word = words[at];
    if (word === undefined) throw invalid(`${label} is missing ${ifMissing}.`);
    if (kind === "sign") {
      if (word !== "~" && word !== "=") return;
      options.push(word);
    }
    const [expected, fits] = KINDS[kind] ?? [];
    if (fits && !fits(word)) throw invalid(`argument ${at} of ${label} must be ${expected}.`);
    at++;
    if (kind === "counted") for (let left = Number(word); left > 0; left--) take("text", "a field");
    if (kind === "countedPairs")
      for (let left = 2 * Number(word); left > 0; left--) take("text", "a field or its value");
  }

  function takeOptions(groups: readonly string[]): void {
    const chosen = new Map<string, string>();
    while (at < words.length) {
      const name = upper[at] as string;
      let kinds: string[] | undefined;
      for (const group of groups) {
        const option = group.split("|").find((one) => one.split(":")[0] === name);
        if (!option) continue;
        const previous = chosen.get(group) ?? name;
        if (previous !== name) throw invalid(`${label} cannot have both ${previous} and ${name}.`);
        chosen.set(group, name);
        kinds = option.split(":").slice(1);
      }
      if (!kinds) break;
      options.push(name);
      at++;
      // If an expiry option repeats, Redis reads only the last value, so don't validate the earlier ones.
      if (/^[EP]X(AT)?$/.test(name) && upper.includes(name, at + 1)) kinds = ["text"];
      for (const kind of kinds) take(kind, `the value of ${name}`);
    }
    const conflict = findConflict(options.join(" "), words.slice(at));
    if (conflict) throw invalid(`${label} ${conflict}.`);
  }

  // Each part is one argument kind or a run of adjacent options.
  for (const [part] of once.matchAll(/([A-Z]\S* ?)+|\w+/g)) {
    if (/^[A-Z]/.test(part)) takeOptions(part.trim().split(" "));
    else if (at < words.length) take(part, "an argument");
  }
  if (repeated) {
    const kinds = repeated.trim().split(" ");
    const ifMissing = `a value in its last ${kinds.length === 2 ? "pair" : "entry"}`;
    do for (const kind of kinds) take(kind, ifMissing);
    while (at < words.length);
  }
  if (at < words.length) throw invalid(`argument ${at} of ${label} is not a valid option.`);
}
