import { encodeName } from "@holdfast/sdk/commands";
import type { LockEventBody } from "../../protocol/index.ts";
import type { Command } from "../instance/database.ts";
import { awaitReply } from "../instance/database.ts";
import type { TenantContext } from "../instance/tenant.ts";

/**
 * An index for finding one lock's events among 100,000. Each sorted set holds "name id" members for one segment of the
 * history. Starting a new set deletes the oldest, just as the history drops its oldest events.
 */

const SETS = 10;
const MIN_EVENTS = 1000;
/** The highest code point. Names with a given prefix sort between `prefix` and `prefix + LAST`. */
const LAST = "\u{10ffff}";

/** @param read - How many history events were processed before `events`. */
export function indexCommands(
  { keys }: TenantContext,
  events: readonly LockEventBody[],
  read: number,
  { events: max, keepMs }: { readonly events: number; readonly keepMs: number },
): Command[] {
  if (events.length === 0) return [];
  const set = toSetNumber(read, max);
  const key = `${keys.index}:${set}`;
  return [
    ["ZADD", key, ...events.flatMap(({ name, id }) => [0, `${encodeName(name)} ${sortable(id)}`])],
    ["PEXPIRE", key, keepMs],
    ["DEL", `${keys.index}:${set - SETS}`],
  ];
}

function toSetNumber(read: number, max: number): number {
  return Math.floor(read / Math.max(MIN_EVENTS, Math.ceil(max / (SETS - 2))));
}

export interface IndexQuery {
  readonly names: readonly string[];
  readonly prefixes: readonly string[];
}

/** Returns IDs newest first. */
export async function indexedIds(
  { db: { redis }, keys }: TenantContext,
  { names, prefixes }: IndexQuery,
  end: string,
  { read, events: max }: { readonly read: number; readonly events: number },
  limit: number,
): Promise<string[]> {
  const ranges = [
    ...names.map(encodeName).map((name) => [`[${name} `, `(${name} ${sortable(end)}`, limit] as const),
    ...prefixes.map(encodeName).map((prefix) => [`[${prefix}`, `(${prefix}${LAST}`, MAX_OF_PREFIX] as const),
  ];
  if (ranges.length === 0) return [];
  const last = toSetNumber(read, max);
  const pipeline = redis.pipeline();
  for (let set = last; set > last - SETS && set >= 0; set--)
    for (const [from, to, count] of ranges)
      pipeline.zrange(`${keys.index}:${set}`, to, from, { byLex: true, rev: true, offset: 0, count });
  const found = (await awaitReply(pipeline.exec<string[][]>())).flat();
  // Ranges overlap if one prefix starts with another.
  const ids = new Set(found.map((member) => member.slice(member.lastIndexOf(" ") + 1)));
  const before = [...ids].filter((id) => id < sortable(end));
  return before.sort().reverse().slice(0, limit).map(plain);
}

const MAX_OF_PREFIX = 5000;

/** Pads an ID to a fixed length so that string order matches stream order. */
function sortable(id: string): string {
  const [ms = "", nth = "0"] = id.split("-");
  return `${ms.padStart(15, "0")}-${nth.padStart(10, "0")}`;
}

function plain(sorted: string): string {
  return sorted
    .split("-")
    .map((digits) => digits.replace(/^0+(?=\d)/, ""))
    .join("-");
}
