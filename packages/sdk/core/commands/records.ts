import { checkNamespace, keyPattern, parseName } from "../names.ts";
import type { Json, LeaseMode } from "../values.ts";
import { decodeMetadata, decodeMode } from "./replies.ts";
import type { LockKind } from "./target.ts";

/**
 * Reads the records of many locks with plain commands. `listLocks` runs a script, which is billed for each lock; an MGET
 * of a thousand records is billed as one command and takes the server little time.
 */

/** A lock as its record describes it. Times are the server's, in milliseconds since the epoch. */
export interface RecordedLock {
  readonly name: string;
  readonly kind: LockKind;
  readonly capacity: number;
  /** The weight in use. */
  readonly used: number;
  /** The number of holders. With more than 8, the older ones count by their weight. */
  readonly holders: number;
  readonly waiting: number;
  /** Since when the first waiter has waited. */
  readonly waitingSince: number | undefined;
  readonly lastFence: number;
  /** The holder whose lease ends first, as far as the record knows. */
  readonly holder: RecordedHolder | undefined;
}

/** A holder as the record of its lock stores it. */
export interface RecordedHolder {
  /** A secret: hash it before you show it. */
  readonly attempt: string;
  readonly fence: number;
  /** When the lease was last extended; missing if it never was. */
  readonly renewedAt?: number | undefined;
  readonly expiresAt: number;
  readonly mode: LeaseMode;
  readonly metadata: Json | undefined;
}

/** One line about a lock. Times are the server's, in milliseconds since the epoch. */
export interface ListedLock extends Omit<RecordedLock, "waitingSince" | "holder"> {
  /** The server's time. */
  readonly serverNow: number;
  /** The holder whose lease ends first. */
  readonly holder: ListedHolder | undefined;
}

/** A holder in a list of locks, without its secret. */
export interface ListedHolder extends Omit<RecordedHolder, "attempt" | "fence"> {
  /** SHA-1 of the attempt, in hex. */
  readonly hash: string;
  readonly since: number;
}

/** A pattern for the record keys of all names with this prefix. */
export function recordPattern(namespace: string, prefix = ""): string {
  checkNamespace(namespace);
  return keyPattern(namespace, prefix);
}

/**
 * Decodes a record at a given server time, without expired leases.
 *
 * @returns undefined if it is no lock, has nothing to report, or was written by a later version.
 */
export function readRecord(
  namespace: string,
  key: string,
  record: string,
  serverNow: number,
): RecordedLock | undefined {
  // record.lua describes the fields. Later versions append theirs after a tab.
  const fields = (record.split("\t", 1)[0] ?? "").split(" ");
  const [kind, capacity, used, fence, , expiry, , attempt = "-", , metadata = "-"] = fields;
  const [closed, , waiting, , head] = fields.slice(13);
  if (!head || (kind !== "mutex" && kind !== "readwrite" && kind !== "semaphore")) return undefined;
  const held =
    kind === "mutex"
      ? { hashed: 0, holders: [{ attempt, fence, expiry, weight: "1", mode: "exclusive", metadata }] }
      : sharedHolders(Math.max(Number(used), 0), Number(closed), metadata);
  if (!held) return undefined;
  const live = held.holders
    .filter(({ attempt, expiry }) => attempt !== "-" && Number(expiry) > serverNow)
    .sort((a, b) => Number(a.expiry) - Number(b.expiry));
  const [first] = live;
  const isWaitedFor = head !== "-";
  return {
    name: parseName(namespace, key),
    kind,
    capacity: Number(capacity),
    used: held.hashed + live.reduce((sum, { weight }) => sum + Number(weight), 0),
    holders: held.hashed + live.length,
    waiting: Number(waiting) + Number(isWaitedFor),
    waitingSince: isWaitedFor ? Math.floor(Number(head) / 1000) : undefined,
    lastFence: Number(fence),
    holder: first && {
      attempt: first.attempt,
      fence: Number(first.fence),
      expiresAt: Number(first.expiry),
      mode: decodeMode(first.mode),
      metadata: decodeMetadata(first.metadata),
      renewedAt: findRenewal(record, Number(first.fence)),
    },
  };
}

/** When the holder with this token was last extended (extra-fields.lua). */
function findRenewal(record: string, fence: number): number | undefined {
  const renewals = record.split("\t").find((field) => field.startsWith("renewed ")) ?? "";
  const renewal = renewals.split(" ").find((pair) => pair.startsWith(`${fence}:`));
  return renewal === undefined ? undefined : Number(renewal.split(":")[1]);
}

/** The holders of a shared lock (shared-field.lua). The record has the latest ones, and the total weight of the others. */
function sharedHolders(used: number, closed: number, text: string) {
  if (text === "-") return { hashed: used, holders: [] };
  const [header = "", ...rows] = text.split("\x1f");
  const [version, storedClosed, , , added] = header.split(",");
  if (version !== "2") return undefined;
  const hashed = Math.max(used - Number(added), 0);
  // Legacy: a client of b1fa972 has stolen the lock (legacy.lua).
  if (closed < Number(storedClosed)) return { hashed, holders: [] };
  const holders = rows.map((row) => {
    const [attempt = "-", expiry, fence, , weight = "1", mode = "shared", , ...metadata] = row.split(",");
    return { attempt, expiry, fence, weight, mode, metadata: metadata.join(",") };
  });
  return { hashed, holders };
}
