// The Redis commands that a transaction supports. The client needs this list to:
// - find each command's keys, because a script must declare them.
// - check that a read doesn't modify anything, because reads can be retried.
// - reject a write with too few arguments up front, before earlier writes are applied.

/** Whether `index` holds a key. Index 0 is the command name. */
type IsKeyAtIndex = (index: number, args: readonly string[]) => boolean;

export interface CommandRule {
  readonly isRead: boolean;
  /** The argument count, including the command name. As in `COMMAND INFO`, -3 means 3 or more. */
  readonly arity: number;
  readonly isKey: IsKeyAtIndex;
}

const noKeys: IsKeyAtIndex = () => false;
const firstArg: IsKeyAtIndex = (index) => index === 1;
const firstTwoArgs: IsKeyAtIndex = (index) => index === 1 || index === 2;
const allArgs: IsKeyAtIndex = (index) => index >= 1;
const allButFirstArg: IsKeyAtIndex = (index) => index >= 2;
const allButLastArg: IsKeyAtIndex = (index, args) => index >= 1 && index < args.length - 1;
const everyOtherArg: IsKeyAtIndex = (index) => index % 2 === 1;
const everyThirdArg: IsKeyAtIndex = (index) => index % 3 === 1;
const countedKeys: IsKeyAtIndex = (index, args) => index >= 2 && index < 2 + Number(args[1]);
const countedKeyValuePairs: IsKeyAtIndex = (index, args) =>
  index >= 2 && index < 2 + 2 * Number(args[1]) && index % 2 === 0;
const firstAndCountedKeys: IsKeyAtIndex = (index, args) =>
  index === 1 || (index >= 3 && index < 3 + Number(args[2]));

/** A key layout and the commands that use it, as "name:arity". */
type CommandGroup = readonly [IsKeyAtIndex, string];

const READ_COMMANDS: readonly CommandGroup[] = [
  [firstArg, "EXPIRETIME:2 PEXPIRETIME:2 PTTL:2 TTL:2 TYPE:2"],
  [firstArg, "BITCOUNT:-2 BITFIELD_RO:-2 BITPOS:-3 DIGEST:2 GET:2 GETBIT:3 GETRANGE:4 STRLEN:2"],
  [firstArg, "HEXISTS:3 HGET:3 HGETALL:2 HKEYS:2 HLEN:2 HMGET:-3 HRANDFIELD:-2 HSCAN:-3 HSTRLEN:3 HVALS:2"],
  [firstArg, "HEXPIRETIME:-5 HPEXPIRETIME:-5 HPTTL:-5 HTTL:-5"],
  [firstArg, "LINDEX:3 LLEN:2 LPOS:-3 LRANGE:4"],
  [firstArg, "SCARD:2 SISMEMBER:3 SMEMBERS:2 SMISMEMBER:-3 SRANDMEMBER:-2 SSCAN:-3"],
  [firstArg, "ZCARD:2 ZCOUNT:4 ZLEXCOUNT:4 ZMSCORE:-3 ZRANDMEMBER:-2 ZRANK:-3 ZREVRANK:-3 ZSCAN:-3 ZSCORE:3"],
  [firstArg, "ZRANGE:-4 ZRANGEBYLEX:-4 ZRANGEBYSCORE:-4 ZREVRANGE:-4 ZREVRANGEBYLEX:-4 ZREVRANGEBYSCORE:-4"],
  [firstArg, "GEODIST:-4 GEOHASH:-2 GEOPOS:-2 GEOSEARCH:-7 XLEN:2 XPENDING:-3 XRANGE:-4 XREVRANGE:-4"],
  [firstArg, "JSON.ARRINDEX:-4 JSON.ARRLEN:-2 JSON.GET:-2 JSON.OBJKEYS:-2 JSON.OBJLEN:-2 JSON.TYPE:-2"],
  [firstArg, "JSON.RESP:-2 JSON.STRLEN:-2"],
  [firstTwoArgs, "LCS:-3"],
  [allButLastArg, "JSON.MGET:-3"],
  [allArgs, "EXISTS:-2 MGET:-2 PFCOUNT:-2 SDIFF:-2 SINTER:-2 SUNION:-2"],
  [countedKeys, "SINTERCARD:-3 ZDIFF:-3 ZINTER:-3 ZINTERCARD:-3 ZUNION:-3"],
  [noKeys, "TIME:1"],
];

const WRITE_COMMANDS: readonly CommandGroup[] = [
  [firstArg, "EXPIRE:-3 EXPIREAT:-3 PERSIST:2 PEXPIRE:-3 PEXPIREAT:-3"],
  [firstArg, "APPEND:3 BITFIELD:-2 DECR:2 DECRBY:3 GETDEL:2 GETEX:-2 GETSET:3 INCR:2 INCRBY:3 INCRBYFLOAT:3"],
  [firstArg, "DELEX:-2 DELIFEQ:3 INCREX:-2 PSETEX:4 SET:-3 SETBIT:4 SETEX:4 SETNX:3 SETRANGE:4"],
  [firstArg, "HDEL:-3 HGETDEL:-5 HGETEX:-5 HINCRBY:4 HINCRBYFLOAT:4 HMSET:-4 HSET:-4 HSETEX:-6 HSETNX:4"],
  [firstArg, "HEXPIRE:-6 HEXPIREAT:-6 HPERSIST:-5 HPEXPIRE:-6 HPEXPIREAT:-6"],
  [firstArg, "LINSERT:5 LPOP:-2 LPUSH:-3 LPUSHX:-3 LREM:4 LSET:4 LTRIM:4 RPOP:-2 RPUSH:-3 RPUSHX:-3"],
  [firstArg, "SADD:-3 SPOP:-2 SREM:-3 GEOADD:-5 PFADD:-2 XACK:-4 XADD:-5 XDEL:-3 XTRIM:-4"],
  [firstArg, "XACKDEL:-6 XAUTOCLAIM:-6 XCLAIM:-6 XDELEX:-5 XNACK:-7 XSETID:-3"],
  [firstArg, "ZADD:-4 ZINCRBY:4 ZPOPMAX:-2 ZPOPMIN:-2 ZREM:-3"],
  [firstArg, "ZREMRANGEBYLEX:4 ZREMRANGEBYRANK:4 ZREMRANGEBYSCORE:4"],
  [firstArg, "JSON.ARRAPPEND:-3 JSON.ARRINSERT:-5 JSON.ARRPOP:-2 JSON.ARRTRIM:5 JSON.CLEAR:-2 JSON.DEL:-2"],
  [firstArg, "JSON.MERGE:-4 JSON.NUMINCRBY:4 JSON.SET:-4 JSON.STRAPPEND:-3 JSON.TOGGLE:-2"],
  [firstArg, "JSON.FORGET:-2 JSON.NUMMULTBY:4"],
  [firstTwoArgs, "COPY:-3 GEOSEARCHSTORE:-8 LMOVE:5 RENAME:3 RENAMENX:3 RPOPLPUSH:3 SMOVE:4 ZRANGESTORE:-5"],
  [allArgs, "DEL:-2 PFMERGE:-2 SDIFFSTORE:-3 SINTERSTORE:-3 SUNIONSTORE:-3 UNLINK:-2"],
  [allButFirstArg, "BITOP:-4"],
  [everyOtherArg, "MSET:-3 MSETNX:-3"],
  [everyThirdArg, "JSON.MSET:-4"],
  [countedKeyValuePairs, "MSETEX:-4"],
  [countedKeys, "LMPOP:-4 ZMPOP:-4"],
  [firstAndCountedKeys, "ZDIFFSTORE:-4 ZINTERSTORE:-4 ZUNIONSTORE:-4"],
  // A channel isn't a key.
  [noKeys, "PUBLISH:3"],
];

let cachedRules: ReadonlyMap<string, CommandRule> | undefined;

/** Rules keyed by uppercase command name. */
export function commandRules(): ReadonlyMap<string, CommandRule> {
  cachedRules ??= new Map([...listRules(READ_COMMANDS, true), ...listRules(WRITE_COMMANDS, false)]);
  return cachedRules;
}

function listRules(groups: readonly CommandGroup[], isRead: boolean): [string, CommandRule][] {
  return groups.flatMap(([isKey, commands]) =>
    commands.split(" ").map((command): [string, CommandRule] => {
      const [name = "", arity] = command.split(":");
      return [name, { isRead, arity: Number(arity), isKey }];
    }),
  );
}
