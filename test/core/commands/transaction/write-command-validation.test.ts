import * as fc from "fast-check";
import { expect, it } from "vitest";
import { parseBatch } from "../../../../packages/sdk/core/commands/transaction-batch.ts";
import { WRITE_SYNTAX } from "../../../../packages/sdk/core/commands/validate-redis-writes.ts";
import { onRealEngine } from "../../../support/fixture.ts";

// Differential test that randomly mutates valid writes and compares our validation with the server's. Servers differ,
// so `npm test -- versions` also tests the oldest and newest. No server may accept a write we reject. Each must accept
// all others, except those covered by `LACKS`, `LEFT_TO_SERVER`, and `repeatsOption`.

/** Commands and valid arguments. Each key is named after its type. */
const CORRECT: readonly (readonly [names: string, ...args: string[]])[] = [
  ["EXPIRE EXPIREAT PEXPIRE PEXPIREAT", "string 5", "string 5 XX GT"],
  ["HEXPIRE HEXPIREAT HPEXPIRE HPEXPIREAT", "hash 5 FIELDS 1 a", "hash 5 NX FIELDS 2 a b"],
  ["HPERSIST", "hash FIELDS 1 a", "hash FIELDS 2 a b"],
  [
    "SET",
    "string a",
    "string a NX EX 5",
    "string a PXAT 5 GET",
    "string a KEEPTTL",
    "string a IFEQ 1",
    "string a EX 0 EX 5",
  ],
  ["GETEX", "string", "string PX 5", "string PERSIST"],
  ["SETEX PSETEX SETRANGE", "string 5 a"],
  ["MSET MSETNX", "string a other b"],
  ["DECRBY INCRBY INCRBYFLOAT", "string 5"],
  ["SETBIT", "string 5 1"],
  ["HSET HMSET", "hash a 1 b 2"],
  ["HSETEX", "hash FIELDS 1 a b", "hash FNX EX 5 FIELDS 2 a b c d"],
  ["HGETEX", "hash FIELDS 1 a", "hash PX 5 FIELDS 2 a b"],
  ["HGETDEL", "hash FIELDS 1 a", "hash FIELDS 2 a b"],
  ["HINCRBY HINCRBYFLOAT", "hash a 5"],
  ["LPOP RPOP", "list 1"],
  ["SPOP", "set 1"],
  ["ZPOPMAX ZPOPMIN", "zset 1"],
  ["LREM LSET LTRIM", "list 0 1"],
  ["LINSERT", "list BEFORE a b"],
  ["LMOVE", "list other LEFT RIGHT"],
  ["ZADD", "zset 1 a 2 b", "zset XX GT CH 1 a", "zset INCR 1 a"],
  ["ZINCRBY ZREMRANGEBYRANK ZREMRANGEBYSCORE", "zset 1 2"],
  ["ZREMRANGEBYLEX", "zset [a +"],
  ["GEOADD", "zset 13.4 52.5 a", "zset NX CH 1 2 a 3 4 b"],
  [
    "XADD",
    "stream * a b",
    "stream NOMKSTREAM MAXLEN ~ 5 LIMIT 5 7-1 a b",
    "stream MINID 5 * a b",
    "stream ACKED IDMP a b * a b",
  ],
  ["XTRIM", "stream MAXLEN 5", "stream MINID ~ 5-1 LIMIT 5", "stream DELREF MAXLEN = 5"],
  ["XDEL", "stream 5-1 6"],
  ["XACK", "stream group 5-1"],
];

const WORDS = [
  ..."0 1 2 5 -1 -5 1.5 -1.5 .5 5. 1e3 1e+21 007 +5 -0 0x10 90 200 9223372036854775808".split(" "),
  ..."inf -inf +inf Infinity NaN undefined a (5 (a [a - + * ~ = 0-0 5-1 5-* 5-a".split(" "),
  ..."NX xx GT LT CH INCR GET EX px EXAT KEEPTTL PERSIST MAXLEN MINID LIMIT left after".split(" "),
  ..."FIELDS IFEQ IFNE NOMKSTREAM KEEPREF ACKED IDMPAUTO".split(" "),
  ...["", " 5", "5 "],
];

// Patterns for `serverOf` results.
const REDIS_6 = /^redis 6\./;
const BEFORE_REDIS_7_4 = /^(redis (6|7\.[02])|valkey [78])\./;

/** Writes these servers reject but another accepts, so we must allow them. */
const LACKS: readonly (readonly [servers: RegExp, writes: RegExp])[] = [
  [REDIS_6, /^P?EXPIRE.* (NX|XX|GT|LT)$/i],
  [REDIS_6, /^SET .* (NX.* GET|GET.* NX)\b/i],
  [REDIS_6, /^XADD .* \d+-\* /],
  [/^(?!redis 6\.)/, /^ZPOP\w+ zset -\d+$/],
  [BEFORE_REDIS_7_4, /^(HP?EXPIRE|HPERSIST)/],
  [/^(redis [67]|valkey [78])\./, /^H(SETEX|GETEX|GETDEL)/],
  [/^redis/, /^HSETEX .* (NX|XX)\b/i],
  [/^redis/, /^H[GS]ETEX .* (EX|PX|EXAT|KEEPTTL|PERSIST) (.* )?\1\b/i],
  [/^valkey/, /^H[GS]ETEX .*FIELDS .* (NX|XX|EX|PX|EXAT|KEEPTTL|PERSIST)\b/i],
  [/^redis/, /^(HPERSIST|HGETDEL) hash (?!FIELDS )/],
  [/^valkey/, /^SET .* IFEQ .* (NX|XX)\b/i],
  [/^valkey 9\./, /^(ZADD|ZINCRBY|ZREMRANGEBYSCORE|GEOADD|H?INCRBYFLOAT) .*0x10/],
  [/^(redis 8\.6|valkey 9)\./, /^ZREMRANGEBYSCORE .* {2}5/],
  [/^redis/, /^HP?EXPIRE.* (XX.* [GL]T|[GL]T.* XX)\b/i],
  [/^(redis (7|8\.[0-2])|valkey \d+)\./, /^HP?EXPIRE.* FIELDS .* (NX|XX|GT|LT)$/i],
  [/^(redis ([67]|8\.[0-2])|valkey (7|8\.0))\./, /^SET .* IFEQ /],
  [/^(redis ([67]|8\.[0-2])|valkey \d+)\./, /^SET .* IFNE /],
  [/^(redis ([67]|8\.0)|valkey \d+)\./, /^X(ADD|TRIM) .*(KEEPREF|DELREF|ACKED)\b/],
  [/^(redis ([67]|8\.[0-4])|valkey \d+)\./, /^XADD .* IDMP/],
];

/** Errors that depend on the key's contents. */
const LEFT_TO_SERVER = /index out of range/;

/** Runs each write on suitable keys and returns its error, or "". */
const TRY_WRITES = `
local errors = {}
for i, words in ipairs(cjson.decode(ARGV[1])) do
  redis.call('DEL', 'string', unpack(redis.call('KEYS', '*')))
  redis.call('SET', 'string', 1)
  redis.call('HSET', 'hash', 'a', 1)
  redis.call('RPUSH', 'list', 'a', 'b')
  redis.call('SADD', 'set', 'a')
  redis.call('ZADD', 'zset', 1, 'a')
  redis.call('XGROUP', 'CREATE', 'stream', 'group', '$', 'MKSTREAM')
  local reply = redis.pcall(unpack(words))
  errors[i] = type(reply) == 'table' and reply.err or ''
end
return errors`;

/** How many leading words are never mutated: the command, key, and any stream group. */
const keptOf = (correct: readonly string[]) => (correct.includes("group") ? 3 : 2);

/** Substitutes every word for every argument. Random mutations would miss boundaries, such as a TTL of 0. */
function replaced(correct: readonly string[]): string[][] {
  return correct.flatMap((_, at) =>
    at < keptOf(correct) ? [] : WORDS.map((word) => correct.map((old, i) => (i === at ? word : old))),
  );
}

/** Inserts, replaces or removes up to two words. */
function changed(correct: readonly string[]): fc.Arbitrary<string[]> {
  const edit = fc.tuple(
    fc.integer({ min: keptOf(correct), max: correct.length }),
    fc.integer({ min: 0, max: 1 }),
    fc.array(fc.constantFrom(...WORDS), { maxLength: 2 }),
  );
  return fc.array(edit, { minLength: 1, maxLength: 2 }).map((edits) => {
    const words = [...correct];
    for (const [at, removed, added] of edits) words.splice(at, removed, ...added);
    return words;
  });
}

/** Servers accept some duplicate options and reject others, so we don't validate duplicates. */
function repeatsOption(words: readonly string[]): boolean {
  const options = words.filter((word) =>
    /^(MAXLEN|MINID|FIELDS|IFEQ|KEEPREF|ACKED|DELREF|IDMP|IDMPAUTO)$/.test(word),
  );
  return new Set(options).size < options.length;
}

/** Parses a name and version like "valkey 9.1.0" from `INFO`. Valkey also reports a Redis version. */
function serverOf(info: string): string {
  const [, name, version] = /(valkey)_version:(\S+)/.exec(info) ?? /(redis)_version:(\S+)/.exec(info) ?? [];
  return `${name} ${version}`;
}

function refusalOf(words: readonly string[]): string {
  try {
    parseBatch("write", [words]);
    return "";
  } catch (error) {
    if ((error as { code?: string }).code !== "invalid-argument") throw error;
    return String(error);
  }
}

it("every command in WRITE_SYNTAX has a valid example in this file", () => {
  const namesOf = (groups: readonly string[]) => groups.flatMap((names) => names.split(" ")).sort();
  expect(namesOf(CORRECT.map(([names]) => names))).toEqual(namesOf(Object.keys(WRITE_SYNTAX)));
});

onRealEngine("validation of transaction write commands", (fixture) => {
  const tryWrites = (writes: readonly (readonly string[])[]) =>
    fixture.gateway.command("EVAL", TRY_WRITES, 0, JSON.stringify(writes)) as Promise<string[]>;

  it("P12 rejects the same arguments as the server, apart from known exceptions", async () => {
    const server = serverOf((await fixture.gateway.command("INFO", "server")) as string);
    const lacks = (words: readonly string[]) =>
      LACKS.some(([servers, writes]) => servers.test(server) && writes.test(words.join(" ")));
    const examples = CORRECT.flatMap(([names, ...forms]) =>
      names.split(" ").flatMap((name) => forms.map((args) => [name, ...args.split(" ")])),
    );
    const wronglyRefused: string[] = [];
    const wronglySent: string[] = [];
    const counts = { accepted: 0, refused: 0 };
    for (const example of examples) {
      const writes = [
        example,
        ...replaced(example),
        ...(await fc.sample(changed(example), { numRuns: 300 })),
      ];
      const errors = await tryWrites(writes);
      expect([example, refusalOf(example), errors[0] !== ""]).toEqual([example, "", lacks(example)]);
      for (const [i, words] of writes.entries()) {
        const [ours, theirs] = [refusalOf(words), errors[i] as string];
        counts[theirs ? "refused" : "accepted"]++;
        if (ours && !theirs) wronglyRefused.push(`${JSON.stringify(words)}: ${ours}`);
        if (!ours && theirs && !lacks(words) && !LEFT_TO_SERVER.test(theirs) && !repeatsOption(words))
          wronglySent.push(`${JSON.stringify(words)}: ${theirs}`);
      }
    }
    expect({ wronglyRefused, wronglySent }).toEqual({ wronglyRefused: [], wronglySent: [] });
    expect(Math.min(counts.accepted, counts.refused)).toBeGreaterThan(2000);
  });
});
