import { storeConnection } from "@holdfast/sdk/commands";
import type { LockStateBody } from "../../protocol/index.ts";
import type { ServiceContext } from "../instance/handler-types.ts";
import { mapPerService } from "../instance/service-state.ts";
import { timeLimits } from "../instance/store-request-limits.ts";
import { batchedLockStore, type TenantContext, tenantContext } from "../instance/tenant-context.ts";
import type { LockSnapshot } from "../inventory/lock-snapshot.ts";
import { readNamedLocks } from "../inventory/read-locks.ts";
import type { Principal } from "../options/options.ts";
import { attemptHash } from "../tokens-and-hashes.ts";
import { isPrincipalScopedAttempt } from "./attempt-ids-and-owners.ts";
import { type Caller, readCallers } from "./holder-and-waiter-identities.ts";

// Reads the holders and waiters of many locks. One command fetches all the records. Queues and users cost more, so
// they're only reread when a lock's record changes.

const MAX_HOLDERS_OR_WAITERS = 20;
/**
 * How often details are reread even if the lock's record hasn't changed. The record doesn't reflect some changes, such
 * as one waiter replacing another.
 */
const REREAD_INTERVAL_MS = 600_000;

interface HoldersAndWaiters {
  readonly holders: readonly Omit<LockStateBody["holders"][number], "isYou">[];
  readonly waiters: readonly Omit<LockStateBody["waiters"][number], "isYou">[];
  readonly waiting: number;
}

interface LockDetails extends HoldersAndWaiters {
  /** The record's version when these details were read. */
  readonly version: string;
  readonly callers: ReadonlyMap<string, Caller>;
}

const getDetailsCache = /* @__PURE__ */ mapPerService<LockDetails>(5000);

/** @param changedNames - Locks whose details must be reread even if cached. */
export async function readLockStates(
  c: ServiceContext,
  names: readonly string[],
  changedNames: ReadonlySet<string> = new Set(),
): Promise<LockStateBody[]> {
  const context = tenantContext(c);
  const locks = names.length === 0 ? [] : await readNamedLocks(context, names);
  const locksInUse = locks.filter(({ holders, waiting }) => holders > 0 || waiting > 0);
  const detailsByName = await readLockDetails(context, locksInUse, changedNames);
  return names.map((name) => toLockState(name, detailsByName.get(name), c.var.principal));
}

async function readLockDetails(
  context: TenantContext,
  locks: readonly LockSnapshot[],
  changedNames: ReadonlySet<string>,
) {
  const cache = getDetailsCache(context.service);
  const cacheKeyOf = (name: string) => `${context.tenant ?? ""} ${name}`;
  const cachedDetailsOf = (lock: LockSnapshot) => {
    const details = cache.get(cacheKeyOf(lock.name));
    return details?.version === recordVersionOf(lock) && !changedNames.has(lock.name) ? details : undefined;
  };
  const detailsByName = new Map<string, LockDetails>();
  for (const lock of locks) {
    const details = cachedDetailsOf(lock);
    if (details && !mayLackCallerRecord(context, lock, details)) detailsByName.set(lock.name, details);
  }
  const uncachedLocks = locks.filter(({ name }) => !detailsByName.has(name));
  const holdersAndWaitersPerLock = await Promise.all(
    uncachedLocks.map(async (lock) => ({
      lock,
      ...(cachedDetailsOf(lock) ?? (await readHoldersAndWaiters(context, lock))),
    })),
  );
  const allCallers = await readCallers(context, holdersAndWaitersPerLock.flatMap(attemptHashesOf));
  for (const { lock, ...holdersAndWaiters } of holdersAndWaitersPerLock) {
    const callers = new Map(
      [...allCallers].filter(([hash]) => attemptHashesOf(holdersAndWaiters).includes(hash)),
    );
    const details = { ...holdersAndWaiters, callers, version: recordVersionOf(lock) };
    cache.set(cacheKeyOf(lock.name), details);
    detailsByName.set(lock.name, details);
  }
  return detailsByName;
}

/**
 * Whether a holder may be a user whose caller record is missing. If so, the cached caller records can't be reused. The
 * holder's next renewal restores the missing record, but doesn't change the lock's version, so the cache wouldn't
 * notice.
 */
function mayLackCallerRecord(
  { service }: TenantContext,
  { holder }: LockSnapshot,
  { holders, callers }: LockDetails,
): boolean {
  const mayBeJwtUser = service.options.jwt.length > 0 && isPrincipalScopedAttempt(holder?.attempt ?? "");
  return mayBeJwtUser && holders.some(({ hash }) => !callers.has(hash));
}

const attemptHashesOf = ({ holders, waiters }: HoldersAndWaiters) =>
  [...holders, ...waiters].map(({ hash }) => hash);

/** Renewals don't change the version. */
function recordVersionOf({ lastFence, holders, holder, waiting, joinedAt }: LockSnapshot): string {
  return [
    lastFence,
    holders,
    holder?.mode,
    waiting,
    joinedAt,
    Math.floor(Date.now() / REREAD_INTERVAL_MS),
  ].join();
}

/**
 * Reads a lock's holders and waiters, using only its record if it has one holder and no queue. Times use the database's
 * clock so they stay stable.
 */
async function readHoldersAndWaiters(context: TenantContext, lock: LockSnapshot): Promise<HoldersAndWaiters> {
  const { attempt, fence, mode = "exclusive", metadata } = lock.holder ?? {};
  if (lock.holders === 1 && lock.waiting === 0 && attempt !== undefined && fence !== undefined) {
    const holder = {
      hash: await attemptHash(attempt),
      fence,
      mode,
      metadata,
      since: fenceToGrantTime(fence),
    };
    return { holders: [holder], waiters: [], waiting: 0 };
  }
  const { commands } = storeConnection(batchedLockStore(context), context.service.namespaceOf(context), {});
  const { holders, waiters, waiting } = await commands.inspect(
    lock.name,
    MAX_HOLDERS_OR_WAITERS,
    timeLimits(),
  );
  return {
    holders: holders.map(({ hash, fence, mode, metadata }) => {
      return { hash, fence, mode, metadata, since: fenceToGrantTime(fence) };
    }),
    waiters: waiters.map(({ hash, mode, metadata, since }) => ({ hash, mode, metadata, since })),
    waiting,
  };
}

/** The fencing token is approximately the acquisition time in microseconds. */
const fenceToGrantTime = (fence: number) => Math.floor(fence / 1000);

function toLockState(name: string, details: LockDetails | undefined, principal: Principal): LockStateBody {
  const { holders = [], waiters = [], waiting = 0, callers } = details ?? {};
  const withUser = <HolderOrWaiter extends { readonly hash: string }>(holderOrWaiter: HolderOrWaiter) => {
    const { actor, user, tookOver } = callers?.get(holderOrWaiter.hash) ?? {};
    const isYou = principal.via === "jwt" && user !== undefined && actor === principal.id;
    return { ...holderOrWaiter, user, isYou, tookOver };
  };
  return { name, holders: holders.map(withUser), waiters: waiters.map(withUser), waiting };
}
