import type { Reply } from "../store/store.ts";

/** A Redis command name followed by its arguments, such as `["HINCRBY", "user:7", "funds", -20]`. */
export type RedisCommand = readonly (string | number)[];

/**
 * Any command. The second variant keeps the name's literal type when a callback returns the command, as in `map`.
 */
export type ReadCommand = RedisCommand | readonly [name: keyof ReadReplies<[]>, ...args: RedisCommand];

/**
 * The reply types inferred from a list of commands. Code that accepts arbitrary commands, such as a test stub for
 * `transaction`, uses `Reply[]`.
 */
export type RepliesTo<Commands extends readonly RedisCommand[]> = {
  // `KindOf` selects one of these two properties. This lookup is needed because generic code can't assign a value
  // directly to a mapped or conditional type.
  any: Reply[];
  known: { -readonly [At in keyof Commands]: ReplyTo<Commands[At]> };
}[KindOf<Commands>];

type KindOf<Commands> = Commands extends unknown
  ? RedisCommand[] extends Commands
    ? "any"
    : "known"
  : never;

/** Command names are only inferred when written inline or `as const`. Other commands fall back to `Reply`. */
type ReplyTo<Command> = Command extends readonly [infer Name extends string, ...infer Args]
  ? ReplyByName<Uppercase<Name>, Args>
  : Reply;

type ReplyByName<Name, Args extends readonly unknown[]> = Name extends keyof ReadReplies<Args>
  ? ReadReplies<Args>[Name]
  : Reply;

type OnePer<Items, Value> = { -readonly [At in keyof Items]: Value };
type AfterKey<Args> = Args extends readonly [unknown, ...infer Rest] ? Rest : unknown[];

/** `Plain` for a command with just the `Required` arguments, and `WithOptions` for one with more. */
type ByLength<
  Args extends readonly unknown[],
  Required extends unknown[],
  Plain,
  WithOptions,
> = Args extends Required
  ? Plain
  : Args extends [...Required, unknown, ...unknown[]]
    ? WithOptions
    : Plain | WithOptions;

type Key = [key: unknown];
type KeyAndItem = [key: unknown, item: unknown];

/** RESP2 replies, as scripts receive them: scores are strings, and hashes are flat lists of fields and values. */
type ReadReplies<Args extends readonly unknown[]> = Record<NumberRead, number> &
  Record<"GET" | "HGET" | "LINDEX" | "ZSCORE" | "GEODIST" | "DIGEST" | "JSON.GET", string | null> &
  Record<"GETRANGE" | "TYPE", string> &
  Record<ListRead, string[]> &
  Record<"HMGET" | "ZMSCORE" | "GEOHASH", OnePer<AfterKey<Args>, string | null>> &
  Record<"HSCAN" | "SSCAN" | "ZSCAN", [cursor: string, items: string[]]> &
  Record<"XRANGE" | "XREVRANGE", [id: string, fieldsAndValues: string[]][]> &
  Record<"BITFIELD_RO" | "HEXPIRETIME" | "HPEXPIRETIME" | "HPTTL" | "HTTL", number[]> &
  Record<"HRANDFIELD" | "SRANDMEMBER" | "ZRANDMEMBER", ByLength<Args, Key, string | null, string[]>> &
  Record<"ZRANK" | "ZREVRANK", ByLength<Args, KeyAndItem, number, [rank: number, score: string]> | null> & {
    GEOPOS: OnePer<AfterKey<Args>, [longitude: string, latitude: string] | null>;
    LPOS: ByLength<Args, KeyAndItem, number, number | number[]> | null;
    MGET: OnePer<Args, string | null>;
    SMISMEMBER: OnePer<AfterKey<Args>, number>;
    TIME: [seconds: string, microseconds: string];
  };

type NumberRead =
  | ("EXISTS" | "EXPIRETIME" | "PEXPIRETIME" | "PTTL" | "TTL")
  | ("BITCOUNT" | "BITPOS" | "GETBIT" | "STRLEN" | "PFCOUNT")
  | ("HEXISTS" | "HLEN" | "HSTRLEN" | "LLEN" | "XLEN")
  | ("SCARD" | "SINTERCARD" | "SISMEMBER")
  | ("ZCARD" | "ZCOUNT" | "ZINTERCARD" | "ZLEXCOUNT");

type ListRead =
  | ("HGETALL" | "HKEYS" | "HVALS" | "LRANGE")
  | ("SDIFF" | "SINTER" | "SMEMBERS" | "SUNION")
  | ("ZDIFF" | "ZINTER" | "ZUNION")
  | ("ZRANGE" | "ZRANGEBYLEX" | "ZRANGEBYSCORE" | "ZREVRANGE" | "ZREVRANGEBYLEX" | "ZREVRANGEBYSCORE");
