import { hasCode, scanKeys } from "@holdfast/sdk/internal";
import { awaitReply, readStoredObject } from "../instance/database-replies.ts";
import { timeLimits } from "../instance/store-request-limits.ts";
import { crossTenantKeys, type TenantContext } from "../instance/tenant-context.ts";
import { Problem } from "../problem-response.ts";
import { groupKeysByTenant, type NamesByTenant, storeScanResults } from "./scan-results.ts";

// Finds locks that SDKs acquire directly, which the service can't otherwise discover. All tenants and instances share
// one scan: progress is stored in the database, and results go into each tenant's index.
//
// A pass over the database takes one step per 10,000 keys, or per 1,000 on Upstash, where a larger COUNT has no effect.
// To limit cost, passes start at least `steps * stepIntervalMs` apart, where `stepIntervalMs` is a value from
// `SCAN_STEP_INTERVALS`.

/** Time budgeted per step. Each step is one billed command. */
export const SCAN_STEP_INTERVALS = { viewer: 15_000, monitor: 120_000 } as const;
type ScanStepInterval = (typeof SCAN_STEP_INTERVALS)[keyof typeof SCAN_STEP_INTERVALS];

const KEYS_PER_SCAN_STEP = 10_000;
/** How many steps a pass can run ahead of the schedule that `SCAN_STEP_INTERVALS` sets. */
const MAX_SCAN_STEPS_AHEAD = 100;
const MAX_SCAN_MS = 3000;
/** Extra requests needed to read locks and jobs, per additional quorum node. */
const REQUESTS_PER_NODE = 3;
/** If a request fails after claiming steps, another can claim them after this long. */
const SCAN_CLAIM_TTL_MS = 10_000;
const PROGRESS_TTL_MS = 31 * 86_400_000;
const NODE_TIME_LIMITS = { budgetMs: 1000, retryWhile: () => false };
const HOUR_MS = 3_600_000;

interface ScanPass {
  readonly startedAt: number;
  readonly steps: number;
}

interface ScanPassInProgress extends ScanPass {
  readonly node: number;
  readonly cursor: string;
  /** Number of nodes skipped. */
  readonly silent: number;
}

/** The stored format. Later versions may add fields. */
interface ScanProgress {
  readonly current?: ScanPassInProgress | undefined;
  /** The latest complete pass. */
  readonly last?: ScanPass | undefined;
}

export interface ScanStatus {
  /**
   * Lock and job names by tenant. Set only if one step covers the whole database; otherwise, read the names from the
   * indexes.
   */
  readonly exact?: NamesByTenant;
  /** When the latest complete pass started. Locks that SDKs acquired directly since then may be missing. */
  readonly scannedAt: number | undefined;
  /**
   * False if no pass has completed, or if the last pass is much older than expected at the `SCAN_STEP_INTERVALS` rate.
   */
  readonly complete: boolean;
  /** When the scan can take its next step. */
  readonly nextAt: number;
}

/** @param reservedRequests - How many database requests the caller needs afterward. */
export async function advanceScan(
  context: TenantContext,
  stepIntervalMs: ScanStepInterval,
  reservedRequests: number,
): Promise<ScanStatus> {
  const { service, db } = context;
  const { scan: key } = crossTenantKeys(service);
  const storedProgress = readStoredObject<ScanProgress>(await awaitReply(db.redis.get(key)));
  let progress: ScanProgress = storedProgress ?? {};
  const isScanStepDue = () => nextScanStepAt(progress, stepIntervalMs) <= Date.now();
  // Claim the next steps only if there's stored progress. If there's none, the database may be small. A small database
  // needs no claim, because each caller scans it separately.
  if (
    storedProgress &&
    !(
      isScanStepDue() &&
      db.hasRequestBudget(reservedRequests + 1) &&
      (await claimScanSteps(context, storedProgress))
    )
  )
    return toScanStatus(storedProgress, stepIntervalMs);
  const keysPerStep: string[][] = [];
  const deadline = Date.now() + MAX_SCAN_MS;
  const nodeCount = db.lockStores.length;
  // Keep some of the request budget for reading the additional quorum nodes, but only after taking as many steps as
  // there are nodes. If those requests were reserved from the start, a large quorum would never be scanned.
  const requestsForNodes = () => (keysPerStep.length < nodeCount ? 0 : (nodeCount - 1) * REQUESTS_PER_NODE);
  while (
    isScanStepDue() &&
    Date.now() < deadline &&
    db.hasRequestBudget(reservedRequests + requestsForNodes())
  ) {
    const scanStepResult = await takeScanStep(context, progress);
    keysPerStep.push(scanStepResult.keys);
    progress = scanStepResult.progress;
    if (!progress.current) break;
  }
  if (keysPerStep.length === 0) return toScanStatus(progress, stepIntervalMs);

  const namesByTenant = groupKeysByTenant(service, keysPerStep.flat());
  const isSmallDatabase = !storedProgress?.current && !progress.current && keysPerStep.length <= nodeCount;
  if (isSmallDatabase) {
    if (storedProgress) await awaitReply(db.redis.del(key)).catch(() => {});
    return { ...toScanStatus(progress, stepIntervalMs), exact: namesByTenant };
  }
  try {
    // Store the names first, so progress never gets ahead of them.
    await storeScanResults(context, namesByTenant);
    await awaitReply(db.redis.set(key, JSON.stringify(progress), { px: PROGRESS_TTL_MS }));
    return toScanStatus(progress, stepIntervalMs);
  } catch {
    // The database may be full or read-only. Fall back to the previous pass: its names are still stored, and the caller
    // shows their age.
    return toScanStatus(storedProgress ?? {}, stepIntervalMs);
  }
}

/**
 * Each scan position has its own claim key, so a claim never needs releasing. A database error counts as a failed
 * claim, because that database couldn't store the results either.
 */
async function claimScanSteps(
  { service, db }: TenantContext,
  { current, last }: ScanProgress,
): Promise<boolean> {
  const { startedAt, steps } = current ?? last ?? {};
  const key = `${crossTenantKeys(service).scan}:claim:${startedAt}:${steps}`;
  const claimReply = db.redis.set(key, "1", { nx: true, px: SCAN_CLAIM_TTL_MS });
  return (await awaitReply(claimReply).catch(() => null)) !== null;
}

function nextScanStepAt({ current, last }: ScanProgress, stepIntervalMs: ScanStepInterval): number {
  if (current) return current.startedAt + (current.steps - MAX_SCAN_STEPS_AHEAD) * stepIntervalMs;
  return last ? last.startedAt + last.steps * stepIntervalMs : 0;
}

function toScanStatus(progress: ScanProgress, stepIntervalMs: ScanStepInterval): ScanStatus {
  const { last } = progress;
  const complete =
    last !== undefined &&
    Date.now() - last.startedAt < HOUR_MS + 2 * last.steps * SCAN_STEP_INTERVALS.monitor;
  return { scannedAt: last?.startedAt, complete, nextAt: nextScanStepAt(progress, stepIntervalMs) };
}

async function takeScanStep(context: TenantContext, { current, last }: ScanProgress) {
  const { lockStores } = context.db;
  const passSoFar = current ?? { startedAt: Date.now(), steps: 0, node: 0, cursor: "0", silent: 0 };
  const page = await scanNode(context, passSoFar.node, passSoFar.cursor).catch((error) => {
    // Every lock is on a majority of nodes, so a minority can be skipped.
    if (passSoFar.silent + 1 <= lockStores.length / 2) return undefined;
    const isQuorumDown = context.service.nodes && hasCode(error, "unavailable");
    throw isQuorumDown ? new Problem("unavailable", "Most quorum nodes are not responding.") : error;
  });
  const silent = passSoFar.silent + (page ? 0 : 1);
  const [cursor = "0", ...keys] = page ?? [];
  const scanPass = { startedAt: passSoFar.startedAt, steps: passSoFar.steps + 1 };
  const node = cursor === "0" ? passSoFar.node + 1 : passSoFar.node;
  const progress: ScanProgress =
    node >= lockStores.length ? { last: scanPass } : { last, current: { ...scanPass, node, cursor, silent } };
  return { keys, progress };
}

/** Returns the next cursor and the keys. */
function scanNode({ service, db }: TenantContext, nodeIndex: number, cursor: string): Promise<string[]> {
  // Lock record keys end with "}", and job record keys with "}:job".
  const pattern = `${service.options.namespace}[.:]*[}b]`;
  const store = db.lockStores[nodeIndex] ?? db.store;
  return scanKeys(
    store,
    cursor,
    pattern,
    KEYS_PER_SCAN_STEP,
    service.nodes ? NODE_TIME_LIMITS : timeLimits(),
  );
}
