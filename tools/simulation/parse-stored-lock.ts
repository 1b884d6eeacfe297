import type { ServerHolder, ServerWaiter } from "../../packages/dev/testing/history/index.ts";

// Parses a lock's stored state independently of the Lua scripts.

const RECORD_PATTERN =
  /^(\S+) (\d+) (\d+) (\d+) (\d+) (\d+) (\S+) (\S+) (\d+) (\S+) (?:\S+ ){2}\d+ (\d+) \d+ (\d+) (\d+) (.+)$/;
const EMPTY_RECORD = "unused 1 0 0 0 0 - - 0 - - - 0 0 0 0 0 -";

/** The raw contents of a lock's keys. */
export interface StoredKeys {
  readonly record: string | undefined;
  /** Alternating attempts and values. */
  readonly holders: readonly string[];
  /** Alternating entries and tickets. */
  readonly queue: readonly string[];
}

/** A lock's parsed state. Timestamps use the server's clock. */
export interface StoredLock {
  readonly capacity: number;
  readonly fence: number;
  readonly closedUntil: number;
  readonly holders: readonly (ServerHolder & { readonly lockDelayMs: number })[];
  readonly queue: readonly ServerWaiter[];
  readonly aside: readonly ServerWaiter[];
  /** Whether the record refers to holders or waiters stored in separate keys. */
  readonly usesSeparateKeys: { readonly holders: boolean; readonly queue: boolean };
}

/** @throws Error for a record in an unknown format. */
export function parseStoredLock({ record, holders, queue }: StoredKeys): StoredLock {
  const fields = parseRecord(record ?? EMPTY_RECORD);
  const shared = fields.kind === "mutex" ? undefined : parseSharedMetadata(fields.metadata);
  const recordHolders = shared?.holders ?? (fields.attempt === "-" ? [] : [mutexHolder(fields)]);
  const ignored = new Set([...(shared?.hidden ?? []), ...recordHolders.map(({ attempt }) => attempt)]);
  const overflowWeight = shared ? fields.used - shared.added : 0;
  const hashEntries =
    overflowWeight > 0 ? pairs(holders).filter(([attempt, value]) => value && !ignored.has(attempt)) : [];
  return {
    capacity: record === undefined ? 0 : fields.capacity,
    fence: fields.fence,
    closedUntil: shared?.closed ?? fields.closed,
    holders: [
      ...recordHolders,
      ...hashEntries.map(([attempt, value]) => parseHolder([attempt, ...value.split(" ")])),
    ],
    ...parseQueue(fields, pairs(queue)),
    usesSeparateKeys: { holders: overflowWeight > 0, queue: fields.waiting > 0 },
  };
}

type RecordFields = ReturnType<typeof parseRecord>;

/** Ignores extension fields after a tab. */
function parseRecord(record: string) {
  const match = RECORD_PATTERN.exec(record.replace(/\t.*/, ""));
  if (!match) throw new Error(`unknown record format: ${record}`);
  const [, kind, capacity, used, fence, , expiry = "", , attempt = "", delay = "", metadata = ""] = match;
  const [closed, waiting, lastTicket, head = ""] = match.slice(11);
  return {
    ...{ kind, expiry, attempt, delay, metadata, head },
    ...{ capacity: Number(capacity), used: Number(used), fence: Number(fence), closed: Number(closed) },
    ...{ waiting: Number(waiting), lastTicket: Number(lastTicket) },
  };
}

function mutexHolder({ attempt, expiry, fence, delay, metadata }: RecordFields) {
  return parseHolder([attempt, expiry, String(fence), "-", "1", "exclusive", delay, metadata]);
}

/** Parses the `metadata` field of a lock type that allows multiple holders. */
function parseSharedMetadata(text: string) {
  const [header = "", ...holders] = text.split("\u001f");
  const [, , closed, , added = 0, , ...hidden] = header.split(",");
  return {
    closed: closed === undefined ? undefined : Number(closed),
    added: Number(added),
    hidden,
    holders: holders.map((holder) => parseHolder(holder.split(","))),
  };
}

function parseHolder([attempt = "", until, fence, , weight, , delay, metadata]: readonly string[]) {
  const numbers = { fence: Number(fence), weight: Number(weight), until: Number(until) };
  return { op: operationOf(metadata), attempt, ...numbers, lockDelayMs: Number(delay) };
}

/**
 * Tickets up to the first waiter's are stale, and negative tickets mark skipped waiters. Tickets above `lastTicket`
 * were written by an interrupted script.
 */
function parseQueue({ attempt, expiry, head, waiting, lastTicket }: RecordFields, entries: readonly Pair[]) {
  const aside = entries.filter(([, ticket]) => Number(ticket) < 0).map(([entry]) => parseWaiter(entry));
  const [, ticket, first] = /^(\S+) (.+)$/.exec(head) ?? [];
  if (first === undefined) return { queue: [], aside };
  const laterEntries = entries.filter(
    ([, entryTicket]) =>
      waiting > 0 && Number(entryTicket) > Number(ticket) && Math.floor(Number(entryTicket)) <= lastTicket,
  );
  // An expiration without a holder indicates a liveness check: the first waiter isn't granted the lock until it polls.
  const polls = attempt === "-" && Number(expiry) > 0;
  const firstWaiter = { ...parseWaiter(first), ...(polls && { polls }) };
  return { queue: [firstWaiter, ...laterEntries.map(([entry]) => parseWaiter(entry))], aside };
}

/** `attempt owner ttl weight mode delay claim place channel nonce metadata` */
export function parseWaiter(entry: string): ServerWaiter {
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
