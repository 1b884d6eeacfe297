import { scanKeys } from "../../../sdk/core/commands/lock-commands.ts";
import { awaitReply, readStored } from "../instance/database.ts";
import { timeLimits } from "../instance/limits.ts";
import { sharedKeys, type TenantContext } from "../instance/tenant.ts";
import { type Found, sortKeys, storeFound } from "./found.ts";

/**
 * Finds the locks that SDKs take directly, which the service learns of in no other way. One scan serves all tenants and
 * instances: its progress is in the database, and what it finds goes into each tenant's index. A pass over the database
 * takes a step for each 10,000 keys, and the next pass waits until those steps are paid for at the caller's pace.
 */

/** The time that pays for one step, which is one billed command. */
export const SCAN_PACE = { viewer: 15_000, monitor: 120_000 } as const;
type Pace = (typeof SCAN_PACE)[keyof typeof SCAN_PACE];

const KEYS_PER_STEP = 10_000;
/** A pass may take this many steps before they are paid for. */
const BURST_STEPS = 100;
const MAX_MS = 3000;
const TTL_MS = 31 * 86_400_000;
const HOUR_MS = 3_600_000;

interface Pass {
  readonly startedAt: number;
  readonly steps: number;
}

/** What is stored. Later versions may add fields. */
interface Progress {
  /** The pass that is under way, with the index of the node that it has reached. */
  readonly current?: (Pass & { readonly node: number; readonly cursor: string }) | undefined;
  /** The latest complete pass. */
  readonly last?: Pass | undefined;
}

export interface Scan {
  /** All keys by tenant, if one step covers the database. Otherwise the indexes have the names. */
  readonly exact?: Found;
  /** When the latest complete pass began. Locks that SDKs have taken directly since then may be unknown. */
  readonly scannedAt: number | undefined;
  /** False if there is no such pass, or if it is much older than the pace allows. */
  readonly complete: boolean;
  /** When the scan can take its next step. */
  readonly nextAt: number;
}

/**
 * Takes the steps that are due.
 *
 * @param reserve - How many requests the caller needs afterwards.
 */
export async function advanceScan(context: TenantContext, pace: Pace, reserve: number): Promise<Scan> {
  const { service, db } = context;
  const { scan: key } = sharedKeys(service);
  const stored = readStored<Progress>(await awaitReply(db.redis.get(key)));
  let progress: Progress = stored ?? {};
  const keys: string[][] = [];
  const until = Date.now() + MAX_MS;
  while (nextStepAt(progress, pace) <= Date.now() && Date.now() < until && db.hasRequests(reserve)) {
    const step = await takeStep(context, progress);
    keys.push(step.keys);
    progress = step.progress;
    if (!progress.current) break;
  }
  if (keys.length === 0) return describe(progress, pace);

  const found = sortKeys(service, keys.flat());
  const isSmall = !stored?.current && !progress.current && keys.length <= db.lockStores.length;
  if (isSmall) {
    if (stored) await awaitReply(db.redis.del(key));
    return { ...describe(progress, pace), exact: found };
  }
  // The names come first: a step must not count before they are stored.
  await storeFound(context, found);
  await awaitReply(db.redis.set(key, JSON.stringify(progress), { px: TTL_MS }));
  return describe(progress, pace);
}

function nextStepAt({ current, last }: Progress, pace: Pace): number {
  if (current) return current.startedAt + (current.steps - BURST_STEPS) * pace;
  return last ? last.startedAt + last.steps * pace : 0;
}

function describe(progress: Progress, pace: Pace): Scan {
  const { last } = progress;
  const complete =
    last !== undefined && Date.now() - last.startedAt < HOUR_MS + 2 * last.steps * SCAN_PACE.monitor;
  return { scannedAt: last?.startedAt, complete, nextAt: nextStepAt(progress, pace) };
}

async function takeStep({ service, db }: TenantContext, { current, last }: Progress) {
  const { startedAt, steps, node, cursor } = current ?? {
    startedAt: Date.now(),
    steps: 0,
    node: 0,
    cursor: "0",
  };
  // The records of locks end with "}", those of jobs with "}:job".
  const pattern = `${service.options.namespace}[.:]*[}b]`;
  const store = db.lockStores[node] ?? db.store;
  const scanning = scanKeys(
    store,
    cursor,
    pattern,
    KEYS_PER_STEP,
    service.nodes ? NODE_LIMITS : timeLimits(),
  );
  // A silent node is skipped: every lock is on a majority.
  const [next = "0", ...keys] = await (service.nodes ? scanning.catch(() => []) : scanning);
  const pass = { startedAt, steps: steps + 1 };
  const nextNode = next === "0" ? node + 1 : node;
  const progress: Progress =
    nextNode >= db.lockStores.length
      ? { last: pass }
      : { last, current: { ...pass, node: nextNode, cursor: next } };
  return { keys, progress };
}

const NODE_LIMITS = { budgetMs: 1000, retryWhile: () => false };
