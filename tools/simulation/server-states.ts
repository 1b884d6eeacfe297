import type { HistoryEvent, ServerHolder, ServerWaiter } from "../../packages/dev/testing/history/index.ts";
import type { ServerReply, Simulation } from "../../packages/dev/testing/simulation/index.ts";

/** How the scripts store a name: see `record.lua` and `holders.lua` in `packages/sdk/core`. */
const RECORD =
  /^(\S+) (\d+) (\d+) (\d+) (\d+) (\d+) (\S+) (\S+) (\d+) (\S+) (?:\S+ ){2}\d+ (\d+) \d+ (\d+) (\d+) ([^\t]+)/;

/** Records the server's state of each name after every change, and withdrawn attempts. */
export function watchServer(
  { server, time, onFault }: Simulation,
  namespace: string,
  write: (event: HistoryEvent) => void,
): void {
  const last = new Map<string, string>();
  const prefix = `${namespace}:{`;

  /**
   * Commands that read the whole state of a name: its record, the waiters after the first, and the holders unless it
   * is a mutex.
   */
  function partsOf(key: string): string[][] {
    const parts = [
      ["GET", key],
      ["ZRANGE", `${key}:queue`, "0", "-1", "WITHSCORES"],
    ];
    return last.get(key)?.startsWith("mutex ") ? parts : [...parts, ["HGETALL", `${key}:holders`]];
  }

  /** `parts`: the replies to `partsOf(key)`. */
  function look(key: string, parts: readonly ServerReply[]): void {
    const record = text(parts[0]);
    const queue = parts[1] as string[];
    const holders = (parts[2] ?? []) as string[];
    const seen = `${record}\n${holders}\n${queue}`;
    if (last.get(key) === seen) return;
    last.set(key, seen);
    const toTrue = time.nowMs - server.wallMs();
    write({
      type: "server",
      at: time.nowMs,
      name: key.slice(prefix.length, -1),
      ...decode(record, holders, queue, toTrue),
    });
  }

  /** The records among a script's keys. */
  const recordsOf = ([, , count = "0", ...rest]: readonly string[]) =>
    rest.slice(0, Number(count)).filter((key) => key.startsWith(prefix) && key.endsWith("}"));

  server.onCommand(
    (args, reply, seen) => {
      const records = recordsOf(args);
      // Count first, since `look` changes which parts belong to a name that occurs twice.
      const counts = records.map((key) => partsOf(key).length);
      let from = 0;
      for (const [i, key] of records.entries()) {
        const parts = seen.slice(from, from + (counts[i] ?? 0));
        from += parts.length;
        look(key, parts);
      }
      // Only `take-back.lua` has three arguments for each attempt, of which the last is a queue entry.
      const given = args.slice(3 + Number(args[2] ?? 0));
      const asks = given.filter((_, i) => i % 3 === 2);
      if (
        reply instanceof Error ||
        given.length !== 3 * asks.length ||
        !asks.every((ask) => ask.includes(" "))
      )
        return;
      for (const [i, ask] of asks.entries()) {
        // Without a kind, it ends only a lease, and the entry does not say whose.
        const withdrawn = given[3 * i] === "" ? undefined : waiter(ask);
        // A client that asked for several names and then waited for one has two queue entries there. Each is withdrawn
        // separately.
        const begin = ask.split(" ", 5).join(" ");
        const hasAnother = (seen = "") => seen.includes(begin) && !seen.includes(ask);
        for (const key of asks.length > 1 ? records.slice(i, i + 1) : records)
          if (withdrawn && !hasAnother(last.get(key)))
            write({ type: "withdrawn", at: time.nowMs, name: key.slice(prefix.length, -1), ...withdrawn });
      }
    },
    (args) => recordsOf(args).flatMap(partsOf),
  );
  onFault(({ kind }) => {
    // The fault is recorded before it takes effect.
    if (kind === "lose-data" || kind === "failover")
      time.at(time.nowMs, () => {
        for (const key of last.keys())
          look(
            key,
            partsOf(key).map((command) => server.command(...command)),
          );
      });
  });
}

/** The holder of a mutex, according to its record. The expiry uses the server's clock. */
export function holderOf(record: string): { readonly op: string; readonly expiry: number } | undefined {
  const [, , , , , , expiry, , attempt, , metadata] = RECORD.exec(record) ?? [];
  if (attempt === undefined) throw new Error(`unknown record format: ${record}`);
  return attempt === "-" ? undefined : { op: operation(metadata), expiry: Number(expiry) };
}

function decode(
  record: string | undefined,
  holders: readonly string[],
  queue: readonly string[],
  toTrue: number,
) {
  const [, kind, capacity, , fence, , expiry, , attempt, , metadata, closed, waiting, lastTicket, head] =
    RECORD.exec(record ?? "") ?? [];
  if (record !== undefined && head === undefined) throw new Error(`unknown record format: ${record}`);
  const held: ServerHolder[] = [];
  const add = (attempt = "", until = "", fence = "", weight = "", json: string | undefined = undefined) =>
    held.push({
      op: operation(json),
      attempt,
      fence: Number(fence),
      weight: Number(weight),
      until: Number(until) + toTrue,
    });
  if (kind === "mutex" && attempt !== "-") add(attempt, expiry, fence, "1", metadata);
  // For shared kinds, the latest holders are in the record and the others in the hash, where some entries may be
  // invalid.
  const shared = kind !== "mutex" && metadata && metadata !== "-" ? readShared(metadata) : undefined;
  for (const [attempt, until, fence, , weight, , , json] of shared?.holders ?? [])
    add(attempt, until, fence, weight, json);
  const gone = new Set([...(shared?.hidden ?? []), ...held.map((holder) => holder.attempt)]);
  if (shared?.hashed !== false)
    for (let i = 0; i < holders.length; i += 2) {
      const [until, fence, , weight, , , json] = (holders[i + 1] ?? "").split(" ");
      if (!gone.has(holders[i] ?? "") && weight) add(holders[i], until, fence, weight, json);
    }
  const [ticket = "", first = ""] = /^(\S+) (.+)$/.exec(head ?? "")?.slice(1) ?? [];
  // Queue entries with their tickets. Tickets up to the first waiter's are left over or were skipped. Those after the
  // record's last one were written by a stopped script. A ticket that ends in .5 marks a first waiter that may not be
  // listening.
  const passed = Number(ticket) % 1 === 0.5 ? Math.floor(Number(ticket)) : Number(ticket);
  const behind = queue.filter((_, i) => {
    const its = Number(queue[i + 1]);
    return i % 2 === 0 && waiting !== "0" && its > passed && Math.floor(its) <= Number(lastTicket);
  });
  const aside = queue.filter((_, i) => i % 2 === 0 && Number(queue[i + 1]) < 0);
  const asks = first === "" ? [] : [first, ...behind];
  const closedUntil = Number(shared ? shared.closed : closed);
  return {
    capacity: Number(capacity ?? 0),
    holders: held,
    queue: asks.map((ask, i) => ({
      ...waiter(ask),
      ...(i === 0 && Number(ticket) % 1 === 0.25 && { polls: true }),
    })),
    ...(aside.length > 0 && { aside: aside.map(waiter) }),
    ...(closedUntil > 0 && { closedUntil: closedUntil + toTrue }),
  };
}

/** The format of the field `metadata` in `shared.lua`. */
function readShared(text: string) {
  const [header = "", ...holders] = text.split("\u001f");
  const [, , closed = "0", , , hash, ...hidden] = header.split(",");
  return {
    closed,
    hashed: hash === "1",
    hidden,
    // The last part is JSON.
    holders: holders.map((holder) => {
      const parts = holder.split(",");
      return [...parts.slice(0, 7), parts.slice(7).join(",")];
    }),
  };
}

/** `attempt owner ttl weight mode delay claim place channel nonce metadata` */
function waiter(ask: string): ServerWaiter {
  const parts = ask.split(" ");
  return { op: operation(parts[10]), attempt: parts[0] ?? "" };
}

function operation(metadata: string | undefined): string {
  return metadata === undefined || metadata === "-" ? "?" : String(JSON.parse(metadata));
}

function text(reply: unknown): string | undefined {
  return typeof reply === "string" ? reply : undefined;
}
