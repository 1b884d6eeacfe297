import { type RecordedLock, readRecord } from "@holdfast/sdk/commands";
import { buildKeys, listNamedLocks } from "@holdfast/sdk/internal";
import { inParts } from "../arrays.ts";
import { cached } from "../instance/cached.ts";
import { awaitReply } from "../instance/database.ts";
import { timeLimits } from "../instance/limits.ts";
import { batchedLockStore, type TenantContext } from "../instance/tenant.ts";
import { addInspections, type ShownHolder } from "./inspections.ts";
import { MAX_LOCKS, pruneIndex, readIndex } from "./lock-index.ts";
import type { SeenLock } from "./lock-snapshot.ts";
import { advanceScan, SCAN_PACE, type Scan } from "./scan.ts";

/** Reading just one page of locks isn't enough, because the lock with the longest queue could be on another page. */
export interface AllLocks {
  readonly locks: readonly SeenLock[];
  readonly readAt: number;
  /** See {@link Scan}. */
  readonly scannedAt: number | undefined;
  /** Whether all known names were read. */
  readonly allRead: boolean;
  readonly complete: boolean;
}

/** Database requests needed to read locks and jobs after the scan. */
export const READ_REQUESTS = 16;
const NAMES_PER_REQUEST = 10_000;
/** An MGET is billed as one command, but blocks the server while it runs. */
const NAMES_PER_MGET = 1000;
/** Quorum nodes are read with a script, and scripts must finish quickly. */
const NAMES_PER_SCRIPT = 50;
/**
 * A result is cached for this long multiplied by its number of locks. Results with up to `FEW_LOCKS` locks aren't
 * cached, so new locks appear immediately.
 */
const FRESH_PER_LOCK_MS = 0.5;
const FEW_LOCKS = 200;

export const viewLocks = /* @__PURE__ */ cached(
  async (context) => {
    const scan = await advanceScan(context, SCAN_PACE.viewer, READ_REQUESTS);
    return { ...(await readLocks(context, scan, "ending first")), scan };
  },
  ({ locks }) => (locks.length > FEW_LOCKS ? locks.length * FRESH_PER_LOCK_MS : 0),
);

export async function readLocks(context: TenantContext, scan: Scan, shown: ShownHolder): Promise<AllLocks> {
  const readAt = Date.now();
  const index = scan.exact ? undefined : await readIndex(context);
  const names = [...(index?.keys() ?? scan.exact?.get(context.tenant)?.locks ?? [])];
  let known: SeenLock[] = [];
  let readCount = 0;
  for (const part of inParts(names, NAMES_PER_REQUEST)) {
    if (readCount > 0 && !context.db.hasRequests(1)) break;
    known = known.concat(await readNamedLocks(context, part));
    readCount += part.length;
  }
  const inUse = known.filter(({ holders, waiting }) => holders > 0 || waiting > 0);
  const isPrunable = index !== undefined && readCount === names.length;
  const [locks] = await Promise.all([
    addInspections(context, inUse, shown),
    // Prune only names that have no record. A released lock keeps its record for a minute. If pruning fails, the next
    // reader can do it.
    isPrunable && pruneIndex(context, index, new Set(known.map(({ name }) => name))).catch(() => {}),
  ]);
  const allRead = readCount === names.length && names.length < MAX_LOCKS;
  return { locks, readAt, scannedAt: scan.scannedAt, allRead, complete: allRead && scan.complete };
}

/** Reads the named locks, omitting those that don't exist. */
export function readNamedLocks(context: TenantContext, names: readonly string[]): Promise<SeenLock[]> {
  return (context.service.nodes ? surveyNodes : readRecords)(context, names);
}

async function readRecords(context: TenantContext, names: readonly string[]): Promise<SeenLock[]> {
  const namespace = context.service.namespaceOf(context);
  const keys = names.map((name) => buildKeys(namespace, name)[0] ?? "");
  const pipeline = context.db.redis.pipeline().time();
  for (const part of inParts(keys, NAMES_PER_MGET)) pipeline.mget(...part);
  const [[seconds, micros], ...parts] = await awaitReply(
    pipeline.exec<[[string, string], ...(string | null)[][]]>(),
  );
  const serverNow = Number(seconds) * 1000 + Math.floor(Number(micros) / 1000);
  const ahead = Date.now() - serverNow;
  return parts.flat().flatMap((text, i) => {
    try {
      const lock = readRecord(namespace, keys[i] ?? "", text ?? "", serverNow);
      return lock ? [toLocalTime(lock, ahead)] : [];
    } catch {
      return []; // This value isn't a valid lock record. Skip it, so the other locks are still returned.
    }
  });
}

function toLocalTime({ holder, waitingSince, ...lock }: RecordedLock, ahead: number): SeenLock {
  const local = (at: number | undefined) => (at === undefined ? undefined : at + ahead);
  return {
    ...lock,
    waitingSince: local(waitingSince),
    joinedAt: waitingSince,
    holder: holder && {
      ...holder,
      hash: undefined,
      since: Math.floor(holder.fence / 1000) + ahead,
      renewedAt: local(holder.renewedAt),
      expiresAt: holder.expiresAt + ahead,
    },
  };
}

/** Reads locks from a quorum's nodes, where a lock has no single record. */
async function surveyNodes(context: TenantContext, names: readonly string[]): Promise<SeenLock[]> {
  const store = batchedLockStore(context);
  const namespace = context.service.namespaceOf(context);
  const parts = inParts(names, NAMES_PER_SCRIPT).map((part) =>
    listNamedLocks(store, namespace, part, timeLimits()),
  );
  return (await Promise.all(parts)).flat().map(({ serverNow, holder, ...lock }) => {
    const local = (at: number) => Math.floor(at + Date.now() - serverNow);
    return {
      ...lock,
      waitingSince: undefined,
      holder: holder && {
        ...holder,
        attempt: undefined,
        since: local(holder.since),
        renewedAt: holder.renewedAt && local(holder.renewedAt),
        expiresAt: local(holder.expiresAt),
      },
    };
  });
}
