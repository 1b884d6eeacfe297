import type { ServerHolder, ServerWaiter } from "../../packages/dev/testing/history/index.ts";

// Parses a lock's stored state independently of the Lua scripts.

const RECORD =
  /^(\S+) (\d+) (\d+) (\d+) (\d+) (\d+) (\S+) (\S+) (\d+) (\S+) (?:\S+ ){2}\d+ (\d+) \d+ (\d+) (\d+) (.+)$/;
const UNUSED = "unused 1 0 0 0 0 - - 0 - - - 0 0 0 0 0 -";

/** The raw contents of a lock's keys. */
export interface StoredKeys {
  readonly record: string | undefined;
  /** Alternating attempts and values. */
  readonly holders: readonly string[];
  /** Alternating entries and tickets. */
  readonly queue: readonly string[];
}

/** A lock's parsed state. Timestamps use the server's clock. */
export interface StoredName {
  readonly capacity: number;
  readonly fence: number;
  readonly closedUntil: number;
  readonly holders: readonly (ServerHolder & { readonly lockDelayMs: number })[];
  readonly queue: readonly ServerWaiter[];
  readonly aside: readonly ServerWaiter[];
  /** Whether the record refers to holders or waiters stored in separate keys. */
  readonly countsOn: { readonly holders: boolean; readonly queue: boolean };
}

/** @throws Error for a record in an unknown format. */
export function readName({ record, holders, queue }: StoredKeys): StoredName {
  const fields = readRecord(record ?? UNUSED);
  const shared = fields.kind === "mutex" ? undefined : readShared(fields.metadata);
  const inRecord = shared?.holders ?? (fields.attempt === "-" ? [] : [holderOfMutex(fields)]);
  const ignored = new Set([...(shared?.hidden ?? []), ...inRecord.map(({ attempt }) => attempt)]);
  const hashedWeight = shared ? fields.used - shared.added : 0;
  const inHash =
    hashedWeight > 0 ? pairs(holders).filter(([attempt, value]) => value && !ignored.has(attempt)) : [];
  return {
    capacity: record === undefined ? 0 : fields.capacity,
    fence: fields.fence,
    closedUntil: shared?.closed ?? fields.closed,
    holders: [...inRecord, ...inHash.map(([attempt, value]) => readHolder([attempt, ...value.split(" ")]))],
    ...readQueue(fields, pairs(queue)),
    countsOn: { holders: hashedWeight > 0, queue: fields.waiting > 0 },
  };
}

type Fields = ReturnType<typeof readRecord>;

/** Ignores extension fields after a tab. */
function readRecord(record: string) {
  const match = RECORD.exec(record.replace(/\t.*/, ""));
  if (!match) throw new Error(`unknown record format: ${record}`);
  const [, kind, capacity, used, fence, , expiry = "", , attempt = "", delay = "", metadata = ""] = match;
  const [closed, waiting, lastTicket, head = ""] = match.slice(11);
  return {
    ...{ kind, expiry, attempt, delay, metadata, head },
    ...{ capacity: Number(capacity), used: Number(used), fence: Number(fence), closed: Number(closed) },
    ...{ waiting: Number(waiting), lastTicket: Number(lastTicket) },
  };
}

function holderOfMutex({ attempt, expiry, fence, delay, metadata }: Fields) {
  return readHolder([attempt, expiry, String(fence), "-", "1", "exclusive", delay, metadata]);
}

/** Parses the `metadata` field of a lock type that allows multiple holders. */
function readShared(text: string) {
  const [header = "", ...holders] = text.split("\u001f");
  const [, , closed, , added = 0, , ...hidden] = header.split(",");
  return {
    closed: closed === undefined ? undefined : Number(closed),
    added: Number(added),
    hidden,
    holders: holders.map((holder) => readHolder(holder.split(","))),
  };
}

function readHolder([attempt = "", until, fence, , weight, , delay, metadata]: readonly string[]) {
  const numbers = { fence: Number(fence), weight: Number(weight), until: Number(until) };
  return { op: operationOf(metadata), attempt, ...numbers, lockDelayMs: Number(delay) };
}

/**
 * Tickets up to the first waiter's are stale, and negative tickets mark skipped waiters. Tickets above `lastTicket`
 * were written by an interrupted script.
 */
function readQueue({ attempt, expiry, head, waiting, lastTicket }: Fields, entries: readonly Pair[]) {
  const aside = entries.filter(([, ticket]) => Number(ticket) < 0).map(([entry]) => readWaiter(entry));
  const [, ticket, first] = /^(\S+) (.+)$/.exec(head) ?? [];
  if (first === undefined) return { queue: [], aside };
  const behind = entries.filter(
    ([, its]) => waiting > 0 && Number(its) > Number(ticket) && Math.floor(Number(its)) <= lastTicket,
  );
  // An expiration without a holder indicates a liveness check: the first waiter isn't granted the lock until it polls.
  const polls = attempt === "-" && Number(expiry) > 0;
  const front = { ...readWaiter(first), ...(polls && { polls }) };
  return { queue: [front, ...behind.map(([entry]) => readWaiter(entry))], aside };
}

/** `attempt owner ttl weight mode delay claim place channel nonce metadata` */
export function readWaiter(entry: string): ServerWaiter {
  const parts = entry.split(" ");
  return { op: operationOf(parts[10]), attempt: parts[0] ?? "" };
}

/** Callers store their operation ID in the metadata. */
function operationOf(metadata: string | undefined): string {
  return metadata === undefined || metadata === "-" ? "?" : String(JSON.parse(metadata));
}

type Pair = readonly [string, string];

function pairs(list: readonly string[]): Pair[] {
  return list.flatMap((item, i) => (i % 2 === 0 ? [[item, list[i + 1] ?? ""] as const] : []));
}
