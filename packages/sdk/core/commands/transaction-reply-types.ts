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
  // `CommandListKind` selects one of these two properties. This lookup is needed because generic code can't assign a
  // value directly to a mapped or conditional type.
  any: Reply[];
  known: { -readonly [Index in keyof Commands]: ReplyTo<Commands[Index]> };
}[CommandListKind<Commands>];

type CommandListKind<Commands> = Commands extends unknown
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

type TupleOfSameLength<Items, Value> = { -readonly [Index in keyof Items]: Value };
type ArgsAfterKey<Args> = Args extends readonly [unknown, ...infer Rest] ? Rest : unknown[];

/** `PlainReply` for a command with just the `RequiredArgs` arguments, and `ReplyWithOptions` for one with more. */
type ReplyByArgCount<
  Args extends readonly unknown[],
  RequiredArgs extends unknown[],
  PlainReply,
  ReplyWithOptions,
> = Args extends RequiredArgs
  ? PlainReply
  : Args extends [...RequiredArgs, unknown, ...unknown[]]
    ? ReplyWithOptions
    : PlainReply | ReplyWithOptions;

type KeyArgs = [key: unknown];
type KeyAndItemArgs = [key: unknown, item: unknown];

/** RESP2 replies, as scripts receive them: scores are strings, and hashes are flat lists of fields and values. */
type ReadReplies<Args extends readonly unknown[]> = Record<NumberReplyCommand, number> &
  Record<"GET" | "HGET" | "LINDEX" | "ZSCORE" | "GEODIST" | "DIGEST" | "JSON.GET", string | null> &
  Record<"GETRANGE" | "TYPE", string> &
  Record<ListReplyCommand, string[]> &
  Record<"HMGET" | "ZMSCORE" | "GEOHASH", TupleOfSameLength<ArgsAfterKey<Args>, string | null>> &
  Record<"HSCAN" | "SSCAN" | "ZSCAN", [cursor: string, items: string[]]> &
  Record<"XRANGE" | "XREVRANGE", [id: string, fieldsAndValues: string[]][]> &
  Record<"BITFIELD_RO" | "HEXPIRETIME" | "HPEXPIRETIME" | "HPTTL" | "HTTL", number[]> &
  Record<
    "HRANDFIELD" | "SRANDMEMBER" | "ZRANDMEMBER",
    ReplyByArgCount<Args, KeyArgs, string | null, string[]>
  > &
  Record<
    "ZRANK" | "ZREVRANK",
    ReplyByArgCount<Args, KeyAndItemArgs, number, [rank: number, score: string]> | null
  > & {
    GEOPOS: TupleOfSameLength<ArgsAfterKey<Args>, [longitude: string, latitude: string] | null>;
    LPOS: ReplyByArgCount<Args, KeyAndItemArgs, number, number | number[]> | null;
    MGET: TupleOfSameLength<Args, string | null>;
    SMISMEMBER: TupleOfSameLength<ArgsAfterKey<Args>, number>;
    TIME: [seconds: string, microseconds: string];
  };

type NumberReplyCommand =
  | ("EXISTS" | "EXPIRETIME" | "PEXPIRETIME" | "PTTL" | "TTL")
  | ("BITCOUNT" | "BITPOS" | "GETBIT" | "STRLEN" | "PFCOUNT")
  | ("HEXISTS" | "HLEN" | "HSTRLEN" | "LLEN" | "XLEN")
  | ("SCARD" | "SINTERCARD" | "SISMEMBER")
  | ("ZCARD" | "ZCOUNT" | "ZINTERCARD" | "ZLEXCOUNT");

type ListReplyCommand =
  | ("HGETALL" | "HKEYS" | "HVALS" | "LRANGE")
  | ("SDIFF" | "SINTER" | "SMEMBERS" | "SUNION")
  | ("ZDIFF" | "ZINTER" | "ZUNION")
  | ("ZRANGE" | "ZRANGEBYLEX" | "ZRANGEBYSCORE" | "ZREVRANGE" | "ZREVRANGEBYLEX" | "ZREVRANGEBYSCORE");
