import { chunk } from "@holdfast/sdk/internal";
import type { Command } from "../instance/database-replies.ts";
import { awaitReply } from "../instance/database-replies.ts";
import type { TenantContext } from "../instance/tenant-context.ts";
import type { Ended } from "./held-leases.ts";

// One script atomically stores a step's results and the new history position, so each event is counted once.

/**
 * KEYS  1    the position
 *       2..  the commands' keys
 * ARGV  1    the position at the start of the step
 *       2    the commands, as JSON
 * reply 1 if stored, or 0 if another instance got there first
 */
const SAVE_CHECKPOINT_SCRIPT = `
if (redis.call('HGET', KEYS[1], 'at') or '0-0') ~= ARGV[1] then return 0 end
for _, command in ipairs(cjson.decode(ARGV[2])) do redis.call(unpack(command)) end
return 1`;

export interface HistoryCheckpoint {
  readonly at: string;
  /** Events before this time were dropped unprocessed; 0 if there were none. */
  readonly since: number;
  readonly read: number;
  /** While the history is being processed for the first time, this is the time of its first event. Otherwise it's 0. */
  readonly firstAt: number;
  /** Lease ends whose grants haven't been read yet. */
  readonly early: readonly Ended[];
}

export async function readCheckpoint({ db: { redis }, keys }: TenantContext): Promise<HistoryCheckpoint> {
  return parseCheckpoint(
    await awaitReply(redis.hmget(keys.reader, ...CHECKPOINT_FIELDS) as Promise<unknown>),
  );
}

const CHECKPOINT_FIELDS = ["at", "since", "read", "first", "early"] as const;

function parseCheckpoint(reply: unknown): HistoryCheckpoint {
  const [at, since, read, first, early] = reply as (string | null)[];
  return {
    at: at ?? "0-0",
    since: Number(since ?? 0),
    read: Number(read ?? 0),
    firstAt: Number(first ?? 0),
    early: early ? (JSON.parse(early) as Ended[]) : [],
  };
}

/**
 * Returns the history position, the locks that have a lease expiring at or before the time `expiredBefore`, and the
 * earliest expiration among the other locks.
 */
export async function readCheckpointAndDueLocks(
  { db: { redis }, keys }: TenantContext,
  expiredBefore: number,
  maxLocks: number,
) {
  const pipeline = redis.pipeline();
  pipeline.hmget(keys.reader, ...CHECKPOINT_FIELDS);
  pipeline.zrange(keys.due, 0, maxLocks - 1, { withScores: true });
  const [checkpointReply, namesAndScores] = await awaitReply(pipeline.exec<[unknown, string[]]>());
  const expiries = chunk(namesAndScores, 2).map(([name, at]) => ({ name: String(name), at: Number(at) }));
  return {
    position: parseCheckpoint(checkpointReply),
    due: expiries.filter(({ at }) => at <= expiredBefore).map(({ name }) => name),
    nextDueAt: expiries.find(({ at }) => at > expiredBefore)?.at ?? Number.POSITIVE_INFINITY,
  };
}

/** Returns false if another instance got there first; the caller must then discard the step's results. */
export async function saveCheckpoint(
  { db: { redis }, keys }: TenantContext,
  startCheckpoint: HistoryCheckpoint,
  nextCheckpoint: HistoryCheckpoint,
  keepMs: number,
  resultCommands: readonly Command[],
): Promise<boolean> {
  const { firstAt: first, early, ...otherFields } = nextCheckpoint;
  const fields = { ...otherFields, first, early: JSON.stringify(early) };
  const commands: Command[] = [
    ...resultCommands,
    ["HSET", keys.reader, ...Object.entries(fields).flat()],
    ["PEXPIRE", keys.reader, keepMs],
  ];
  const scriptKeys = [...new Set([keys.reader, ...commands.map(([, key]) => String(key))])];
  const args = [startCheckpoint.at, JSON.stringify(commands.map((command) => command.map(String)))];
  return Number(await awaitReply(redis.eval(SAVE_CHECKPOINT_SCRIPT, scriptKeys, args))) === 1;
}

/** Returns when the first open lease expires, unless it's extended. */
export async function readNextExpiry({ db, keys }: TenantContext): Promise<number | undefined> {
  const [, at] = await awaitReply(db.redis.zrange<string[]>(keys.due, 0, 0, { withScores: true }));
  return at === undefined ? undefined : Number(at);
}
