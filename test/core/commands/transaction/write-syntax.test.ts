import fc from "fast-check";
import { expect, it } from "vitest";
import { parseBatch } from "../../../../packages/sdk/core/commands/batch.ts";
import { WRITE_SYNTAX } from "../../../../packages/sdk/core/commands/write-syntax.ts";
import { onRealEngine } from "../../../support/fixture.ts";

// Correct writes are changed at random, and the server says which of the results are still correct.

/** Names of commands, and correct arguments for them. Each key is named after the type that it holds. */
const CORRECT: readonly (readonly [names: string, ...args: string[]])[] = [
  ["EXPIRE EXPIREAT PEXPIRE PEXPIREAT", "string 5", "string 5 XX GT"],
  ["HEXPIRE HEXPIREAT HPEXPIRE HPEXPIREAT", "hash 5 FIELDS 1 a"],
  ["SET", "string a", "string a NX EX 5", "string a PXAT 5 GET", "string a KEEPTTL"],
  ["GETEX", "string", "string PX 5", "string PERSIST"],
  ["SETEX PSETEX SETRANGE", "string 5 a"],
  ["MSET MSETNX", "string a other b"],
  ["DECRBY INCRBY INCRBYFLOAT", "string 5"],
  ["SETBIT", "string 5 1"],
  ["HSET HMSET", "hash a 1 b 2"],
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
  ["XADD", "stream * a b", "stream NOMKSTREAM MAXLEN ~ 5 LIMIT 5 7-1 a b", "stream MINID 5 * a b"],
  ["XTRIM", "stream MAXLEN 5", "stream MINID ~ 5-1 LIMIT 5"],
  ["XDEL", "stream 5-1 6"],
  ["XACK", "stream group 5-1"],
];

const WORDS = [
  ..."0 1 2 5 -1 -5 1.5 -1.5 .5 5. 1e3 1e+21 007 +5 -0 0x10 90 200 9223372036854775808".split(" "),
  ..."inf -inf +inf Infinity NaN undefined a (5 (a [a - + * ~ = 0-0 5-1 5-* 5-a".split(" "),
  ..."NX xx GT LT CH INCR GET EX px EXAT KEEPTTL PERSIST MAXLEN MINID LIMIT left after".split(" "),
  ...["", " 5", "5 "],
];

/** Refusals that the table leaves to the server: one depends on the key, the others on several arguments at once. */
const LEFT_TO_SERVER =
  /index out of range|supports a single increment|LIMIT cannot be used without|XTRIM must be called with|numFields|FIELDS/i;

/** Runs each write on keys that suit it, and returns its error, or "". */
const JUDGE = `
local errors = {}
for i, words in ipairs(cjson.decode(ARGV[1])) do
  redis.call('FLUSHDB')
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

/** Inserts, replaces or removes up to two words. The key stays, and so does the group of a stream. */
function changed(correct: readonly string[]): fc.Arbitrary<string[]> {
  const kept = correct.includes("group") ? 3 : 2;
  const edit = fc.tuple(
    fc.integer({ min: kept, max: correct.length }),
    fc.integer({ min: 0, max: 1 }),
    fc.array(fc.constantFrom(...WORDS), { maxLength: 2 }),
  );
  return fc.array(edit, { minLength: 1, maxLength: 2 }).map((edits) => {
    const words = [...correct];
    for (const [at, removed, added] of edits) words.splice(at, removed, ...added);
    return words;
  });
}

/** Redis reads only the last of two equal options in some commands, and refuses them in others. */
function repeatsOption(words: readonly string[]): boolean {
  const options = words.filter((word) => /^(EX|PX|EXAT|MAXLEN|MINID)$/i.test(word));
  return new Set(options.map((word) => word.toUpperCase())).size < options.length;
}

function refusalOf(words: readonly string[]): string {
  try {
    parseBatch("write", [words]);
    return "";
  } catch (error) {
    expect(error).toMatchObject({ code: "invalid-argument" });
    return String(error);
  }
}

it("every command of the table has a correct example here", () => {
  const namesOf = (groups: readonly string[]) => groups.flatMap((names) => names.split(" ")).sort();
  expect(namesOf(CORRECT.map(([names]) => names))).toEqual(namesOf(Object.keys(WRITE_SYNTAX)));
});

onRealEngine("the arguments of a write", (fixture) => {
  const judge = (writes: readonly (readonly string[])[]) =>
    fixture.gateway.command("EVAL", JUDGE, 0, JSON.stringify(writes)) as Promise<string[]>;

  it("P12 are refused before anything is sent if the server refuses them, and only then", async () => {
    const examples = CORRECT.flatMap(([names, ...forms]) =>
      names.split(" ").flatMap((name) => forms.map((args) => [name, ...args.split(" ")])),
    );
    const differences: string[] = [];
    const counts = { accepted: 0, refused: 0 };
    for (const example of examples) {
      const writes = [example, ...fc.sample(changed(example), 300).filter((words) => !repeatsOption(words))];
      const errors = await judge(writes);
      // Only Redis 7.4 and later let the fields of a hash expire.
      if (/unknown.*command/i.test(errors[0] as string)) continue;
      expect([example, errors[0]]).toEqual([example, ""]);
      for (const [i, words] of writes.entries()) {
        const [ours, theirs] = [refusalOf(words), errors[i] as string];
        counts[theirs ? "refused" : "accepted"]++;
        if (ours ? !theirs : theirs && !LEFT_TO_SERVER.test(theirs))
          differences.push(`${JSON.stringify(words)}: ${ours || theirs}`);
      }
    }
    expect(differences).toEqual([]);
    expect(Math.min(counts.accepted, counts.refused)).toBeGreaterThan(2000);
  });
});
