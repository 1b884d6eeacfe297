import type { ServerHolder, ServerState } from "../../packages/dev/testing/history/index.ts";
import type {
  ServerReply,
  SimulatedServer,
  Simulation,
} from "../../packages/dev/testing/simulation/index.ts";
import { checkLifetimes } from "./key-ttls.ts";
import type { Recorder } from "./recorder.ts";
import { readName, readWaiter, type StoredName } from "./stored-lock.ts";

/** Upstash stops a script that takes too long. */
const MAX_NAMES_IN_A_SCRIPT = 50;

/** The commands that read a lock's full state. */
function readingsOf(key: string): string[][] {
  return [
    ["GET", key],
    ["ZRANGE", `${key}:queue`, "0", "-1", "WITHSCORES"],
    ["HGETALL", `${key}:holders`],
    ...["", ":queue", ":holders", ":expiries"].map((suffix) => ["PEXPIRETIME", key + suffix]),
  ];
}
const READINGS = readingsOf("").length;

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
  const last = new Map<string, string>();
  const reported = new Set<string>();

  /** `replies` are the results of `readingsOf(key)`. `args` and `byDuplicate` describe the script that just ran. */
  function look(
    key: string,
    replies: readonly ServerReply[],
    args: readonly string[] = [],
    byDuplicate = false,
  ): void {
    const [text, queue, holders] = replies as [string | null, string[], string[]];
    const stored = readName({ record: text ?? undefined, queue, holders });
    const [record = 0, ofQueue = 0, ofHolders = 0, expiries = 0] = replies.slice(3) as number[];
    const lifetimes = { record, queue: ofQueue, holders: ofHolders, expiries };
    const wrong = reported.has(key) ? undefined : checkLifetimes(stored, lifetimes, server.wallMs());
    if (wrong) {
      reported.add(key);
      const ops = stored.holders.map(({ op }) => op);
      report("lifetimes", `"${nameOf(key)}": ${wrong}`, ops);
    }

    const contents = `${text}\n${holders}\n${queue}`;
    if (last.get(key) === contents) return;
    last.set(key, contents);
    const isOwn = ({ attempt }: ServerHolder) => args.some((arg) => arg.startsWith(`${attempt} `));
    const requestedBy = stored.holders.filter(isOwn).map(({ op }) => op);
    write({
      ...asState(nameOf(key), stored, time.nowMs, server.wallMs()),
      requestedBy,
      ...(byDuplicate && { byDuplicate }),
    });
  }

  /** Only the cancel script takes three arguments per lock, the last being a queue entry. */
  function noteCancellations(keys: readonly string[], args: readonly string[]): void {
    if (args.length !== 3 * keys.length) return;
    for (const [i, key] of keys.entries()) {
      const [kind, , entry = ""] = args.slice(3 * i);
      // Without a kind, the script only releases a lease, and the entry doesn't identify the operation.
      if (kind === "" || !entry.includes(" ")) continue;
      // A client that requested multiple locks and then waited for one has two entries in that queue. Each is canceled
      // separately.
      const contents = last.get(key) ?? "";
      if (contents.includes(entry.split(" ", 5).join(" ")) && !contents.includes(entry)) continue;
      write({ type: "withdrawn", at: time.nowMs, name: nameOf(key), ...readWaiter(entry) });
    }
  }

  /** Returns the lock records among a script's keys. */
  const recordsOf = ([, , count = "0", ...rest]: readonly string[]) =>
    rest.slice(0, Number(count)).filter((key) => key.startsWith(prefix) && key.endsWith("}"));

  server.onCommand(
    (command, reply, seen, isDuplicate) => {
      const keys = recordsOf(command);
      if (keys.length > MAX_NAMES_IN_A_SCRIPT) report("limits", `a script got ${keys.length} names`);
      const args = command.slice(3 + Number(command[2] ?? 0));
      for (const [i, key] of keys.entries())
        look(key, seen.slice(i * READINGS, (i + 1) * READINGS), args, isDuplicate);
      if (!(reply instanceof Error)) noteCancellations(keys, args);
    },
    (command) => recordsOf(command).flatMap(readingsOf),
  );
  onFault(({ kind }) => {
    if (kind !== "lose-data" && kind !== "failover") return;
    // The fault is recorded before it takes effect.
    time.at(time.nowMs, () => {
      for (const key of last.keys()) {
        const replies = readingsOf(key).map((command) => server.command(...command));
        look(key, replies);
      }
    });
  });
}

/** Converts server timestamps to true time. */
function asState(name: string, stored: StoredName, at: number, serverNow: number): ServerState {
  const { capacity, holders, queue, aside, closedUntil } = stored;
  const toTrue = at - serverNow;
  return {
    type: "server",
    at,
    name,
    capacity,
    holders: holders.map(({ lockDelayMs: _, until, ...holder }) => ({ ...holder, until: until + toTrue })),
    queue,
    ...(aside.length > 0 && { aside }),
    ...(closedUntil > 0 && { closedUntil: closedUntil + toTrue }),
  };
}
