import { encodeName } from "@holdfast/sdk/commands";
import type { LockEventBody } from "../../protocol/index.ts";
import type { Command } from "../instance/database-replies.ts";
import { awaitReply } from "../instance/database-replies.ts";
import type { TenantContext } from "../instance/tenant-context.ts";

/**
 * An index for finding one lock's events among 100,000. Each sorted set holds "name id" members for one segment of the
 * history. Starting a new set deletes the oldest, just as the history drops its oldest events.
 */

const INDEX_SEGMENT_COUNT = 10;
const MIN_EVENTS_PER_SEGMENT = 1000;
/** The highest code point. Names with a given prefix sort between `prefix` and `prefix + MAX_CODE_POINT`. */
const MAX_CODE_POINT = "\u{10ffff}";

/** @param processedCount - How many history events were processed before `events`. */
export function indexUpdateCommands(
  { keys }: TenantContext,
  events: readonly LockEventBody[],
  processedCount: number,
  { events: maxEvents, keepMs }: { readonly events: number; readonly keepMs: number },
): Command[] {
  if (events.length === 0) return [];
  const segmentNumber = toSegmentNumber(processedCount, maxEvents);
  const key = `${keys.index}:${segmentNumber}`;
  return [
    ["ZADD", key, ...events.flatMap(({ name, id }) => [0, `${encodeName(name)} ${padId(id)}`])],
    ["PEXPIRE", key, keepMs],
    ["DEL", `${keys.index}:${segmentNumber - INDEX_SEGMENT_COUNT}`],
  ];
}

function toSegmentNumber(processedCount: number, maxEvents: number): number {
  return Math.floor(
    processedCount / Math.max(MIN_EVENTS_PER_SEGMENT, Math.ceil(maxEvents / (INDEX_SEGMENT_COUNT - 2))),
  );
}

export interface IndexQuery {
  readonly names: readonly string[];
  readonly prefixes: readonly string[];
}

/** Returns IDs newest first. */
export async function findIndexedIds(
  { db: { redis }, keys }: TenantContext,
  { names, prefixes }: IndexQuery,
  beforeId: string,
  { read, events: maxEvents }: { readonly read: number; readonly events: number },
  limit: number,
): Promise<string[]> {
  const ranges = [
    ...names.map(encodeName).map((name) => [`[${name} `, `(${name} ${padId(beforeId)}`, limit] as const),
    ...prefixes
      .map(encodeName)
      .map((prefix) => [`[${prefix}`, `(${prefix}${MAX_CODE_POINT}`, MAX_MATCHES_PER_PREFIX] as const),
  ];
  if (ranges.length === 0) return [];
  const lastSegmentNumber = toSegmentNumber(read, maxEvents);
  const pipeline = redis.pipeline();
  for (
    let segmentNumber = lastSegmentNumber;
    segmentNumber > lastSegmentNumber - INDEX_SEGMENT_COUNT && segmentNumber >= 0;
    segmentNumber--
  )
    for (const [rangeStart, rangeEnd, count] of ranges)
      pipeline.zrange(`${keys.index}:${segmentNumber}`, rangeEnd, rangeStart, {
        byLex: true,
        rev: true,
        offset: 0,
        count,
      });
  const matchedMembers = (await awaitReply(pipeline.exec<string[][]>())).flat();
  // Ranges overlap if one prefix starts with another.
  const ids = new Set(matchedMembers.map((member) => member.slice(member.lastIndexOf(" ") + 1)));
  const earlierIds = [...ids].filter((id) => id < padId(beforeId));
  return earlierIds.sort().reverse().slice(0, limit).map(unpadId);
}

const MAX_MATCHES_PER_PREFIX = 5000;

/** Pads an ID to a fixed length so that string order matches stream order. */
function padId(id: string): string {
  const [ms = "", sequence = "0"] = id.split("-");
  return `${ms.padStart(15, "0")}-${sequence.padStart(10, "0")}`;
}

function unpadId(paddedId: string): string {
  return paddedId
    .split("-")
    .map((digits) => digits.replace(/^0+(?=\d)/, ""))
    .join("-");
}
