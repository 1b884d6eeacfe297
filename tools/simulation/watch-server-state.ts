import type { ServerHolder, ServerState } from "../../packages/dev/testing/history/index.ts";
import type {
  ServerReply,
  SimulatedServer,
  Simulation,
} from "../../packages/dev/testing/simulation/index.ts";
import { checkKeyTtls } from "./check-key-ttls.ts";
import type { Recorder } from "./history-recorder.ts";
import { parseStoredLock, parseWaiter, type StoredLock } from "./parse-stored-lock.ts";

/** Upstash stops a script that takes too long. */
const MAX_NAMES_PER_SCRIPT = 50;

/** The commands that read a lock's full state. */
function readCommandsFor(key: string): string[][] {
  return [
    ["GET", key],
    ["ZRANGE", `${key}:queue`, "0", "-1", "WITHSCORES"],
    ["HGETALL", `${key}:holders`],
    ...["", ":queue", ":holders", ":expiries"].map((suffix) => ["PEXPIRETIME", key + suffix]),
  ];
}
const READS_PER_LOCK = readCommandsFor("").length;

/**
 * After every script, records each lock's server state and any canceled attempts, and reports keys that expire too
 * soon.
 */
export function watchServer(
  { time, onFault }: Simulation,
  server: SimulatedServer,
  namespace: string,
  { write, report }: Recorder,
): void {
  const prefix = `${namespace}:{`;
  const nameOf = (key: string) => key.slice(prefix.length, -1);
  /** The last seen contents of each lock's keys. */
  const lastContents = new Map<string, string>();
  const reportedKeys = new Set<string>();

  /**
   * `replies` are the results of `readCommandsFor(key)`. `args` and `byDuplicate` describe the script that just ran.
   */
  function recordLockState(
    key: string,
    replies: readonly ServerReply[],
    args: readonly string[] = [],
    byDuplicate = false,
  ): void {
    const [text, queue, holders] = replies as [string | null, string[], string[]];
    const stored = parseStoredLock({ record: text ?? undefined, queue, holders });
    const [record = 0, queueExpiry = 0, holdersExpiry = 0, expiries = 0] = replies.slice(3) as number[];
    const expirations = { record, queue: queueExpiry, holders: holdersExpiry, expiries };
    const ttlProblem = reportedKeys.has(key) ? undefined : checkKeyTtls(stored, expirations, server.wallMs());
    if (ttlProblem) {
      reportedKeys.add(key);
      const ops = stored.holders.map(({ op }) => op);
      report("lifetimes", `"${nameOf(key)}": ${ttlProblem}`, ops);
    }

    const contents = `${text}\n${holders}\n${queue}`;
    if (lastContents.get(key) === contents) return;
    lastContents.set(key, contents);
    const isOwn = ({ attempt }: ServerHolder) => args.some((arg) => arg.startsWith(`${attempt} `));
    const requestedBy = stored.holders.filter(isOwn).map(({ op }) => op);
    write({
      ...toServerState(nameOf(key), stored, time.nowMs, server.wallMs()),
      requestedBy,
      ...(byDuplicate && { byDuplicate }),
    });
  }

  /** Only the cancel script takes three arguments per lock, the last being a queue entry. */
  function recordCancellations(keys: readonly string[], args: readonly string[]): void {
    if (args.length !== 3 * keys.length) return;
    for (const [i, key] of keys.entries()) {
      const [kind, , entry = ""] = args.slice(3 * i);
      // Without a kind, the script only releases a lease, and the entry doesn't identify the operation.
      if (kind === "" || !entry.includes(" ")) continue;
      // A client that requested multiple locks and then waited for one has two entries in that queue. Each is canceled
      // separately.
      const contents = lastContents.get(key) ?? "";
      if (contents.includes(entry.split(" ", 5).join(" ")) && !contents.includes(entry)) continue;
      write({ type: "withdrawn", at: time.nowMs, name: nameOf(key), ...parseWaiter(entry) });
    }
  }

  /** Returns the lock records among a script's keys. */
  const recordKeysOf = ([, , count = "0", ...rest]: readonly string[]) =>
    rest.slice(0, Number(count)).filter((key) => key.startsWith(prefix) && key.endsWith("}"));

  server.onCommand(
    (command, reply, readReplies, isDuplicate) => {
      const keys = recordKeysOf(command);
      if (keys.length > MAX_NAMES_PER_SCRIPT) report("limits", `a script got ${keys.length} names`);
      const args = command.slice(3 + Number(command[2] ?? 0));
      for (const [i, key] of keys.entries())
        recordLockState(
          key,
          readReplies.slice(i * READS_PER_LOCK, (i + 1) * READS_PER_LOCK),
          args,
          isDuplicate,
        );
      if (!(reply instanceof Error)) recordCancellations(keys, args);
    },
    (command) => recordKeysOf(command).flatMap(readCommandsFor),
  );
  onFault(({ kind }) => {
    if (kind !== "lose-data" && kind !== "failover") return;
    // The fault is recorded before it takes effect.
    time.at(time.nowMs, () => {
      for (const key of lastContents.keys()) {
        const replies = readCommandsFor(key).map((command) => server.command(...command));
        recordLockState(key, replies);
      }
    });
  });
}

/** Converts server timestamps to true time. */
function toServerState(name: string, stored: StoredLock, at: number, serverNow: number): ServerState {
  const { capacity, holders, queue, aside, closedUntil } = stored;
  const clockOffset = at - serverNow;
  return {
    type: "server",
    at,
    name,
    capacity,
    holders: holders.map(({ lockDelayMs: _, until, ...holder }) => ({
      ...holder,
      until: until + clockOffset,
    })),
    queue,
    ...(aside.length > 0 && { aside }),
    ...(closedUntil > 0 && { closedUntil: closedUntil + clockOffset }),
  };
}
