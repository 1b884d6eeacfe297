import { storeConnection } from "@holdfast/sdk/commands";
import type { LockStateBody } from "../../protocol/index.ts";
import { attemptHash } from "../digest.ts";
import type { ServiceContext } from "../instance/context.ts";
import { timeLimits } from "../instance/limits.ts";
import { mapPerService } from "../instance/service.ts";
import { batchedLockStore, type TenantContext, tenantContext } from "../instance/tenant.ts";
import type { SeenLock } from "../inventory/lock-snapshot.ts";
import { readNamedLocks } from "../inventory/locks.ts";
import type { Principal } from "../options/options.ts";
import { type Caller, readCallers } from "./callers.ts";
import { isBound } from "./claim.ts";

// Reads the holders and waiters of many locks. One command fetches all the records. Queues and users cost more, so
// they're only reread when a lock's record changes.

const SHOWN = 20;
/**
 * How often details are reread even if the lock's record hasn't changed. The record doesn't reflect some changes, such
 * as one waiter replacing another.
 */
const REREAD_MS = 600_000;

interface People {
  readonly holders: readonly Omit<LockStateBody["holders"][number], "isYou">[];
  readonly waiters: readonly Omit<LockStateBody["waiters"][number], "isYou">[];
  readonly waiting: number;
}

interface Details extends People {
  /** The record's version when these details were read. */
  readonly version: string;
  readonly callers: ReadonlyMap<string, Caller>;
}

const knownDetails = /* @__PURE__ */ mapPerService<Details>(5000);

/** @param changed - Locks whose details must be reread even if cached. */
export async function readStates(
  c: ServiceContext,
  names: readonly string[],
  changed: ReadonlySet<string> = new Set(),
): Promise<LockStateBody[]> {
  const context = tenantContext(c);
  const locks = names.length === 0 ? [] : await readNamedLocks(context, names);
  const inUse = locks.filter(({ holders, waiting }) => holders > 0 || waiting > 0);
  const details = await findDetails(context, inUse, changed);
  return names.map((name) => toState(name, details.get(name), c.var.principal));
}

async function findDetails(context: TenantContext, locks: readonly SeenLock[], changed: ReadonlySet<string>) {
  const known = knownDetails(context.service);
  const keyOf = (name: string) => `${context.tenant ?? ""} ${name}`;
  const current = (lock: SeenLock) => {
    const details = known.get(keyOf(lock.name));
    return details?.version === versionOf(lock) && !changed.has(lock.name) ? details : undefined;
  };
  const found = new Map<string, Details>();
  for (const lock of locks) {
    const details = current(lock);
    if (details && !mayGetUser(context, lock, details)) found.set(lock.name, details);
  }
  const incomplete = locks.filter(({ name }) => !found.has(name));
  const read = await Promise.all(
    incomplete.map(async (lock) => ({ lock, ...(current(lock) ?? (await readPeople(context, lock))) })),
  );
  const all = await readCallers(context, read.flatMap(hashesOf));
  for (const { lock, ...people } of read) {
    const callers = new Map([...all].filter(([hash]) => hashesOf(people).includes(hash)));
    const details = { ...people, callers, version: versionOf(lock) };
    known.set(keyOf(lock.name), details);
    found.set(lock.name, details);
  }
  return found;
}

/**
 * Whether a holder may be a user whose caller record is missing. If so, the cached caller records can't be reused. The
 * holder's next renewal restores the missing record, but doesn't change the lock's version, so the cache wouldn't
 * notice.
 */
function mayGetUser(
  { service }: TenantContext,
  { holder }: SeenLock,
  { holders, callers }: Details,
): boolean {
  const mayBeUser = service.options.jwt.length > 0 && isBound(holder?.attempt ?? "");
  return mayBeUser && holders.some(({ hash }) => !callers.has(hash));
}

const hashesOf = ({ holders, waiters }: People) => [...holders, ...waiters].map(({ hash }) => hash);

/** Renewals don't change the version. */
function versionOf({ lastFence, holders, holder, waiting, joinedAt }: SeenLock): string {
  return [lastFence, holders, holder?.mode, waiting, joinedAt, Math.floor(Date.now() / REREAD_MS)].join();
}

/**
 * Reads a lock's holders and waiters, using only its record if it has one holder and no queue. Times use the database's
 * clock so they stay stable.
 */
async function readPeople(context: TenantContext, lock: SeenLock): Promise<People> {
  const { attempt, fence, mode = "exclusive", metadata } = lock.holder ?? {};
  if (lock.holders === 1 && lock.waiting === 0 && attempt !== undefined && fence !== undefined) {
    const holder = { hash: await attemptHash(attempt), fence, mode, metadata, since: grantedAt(fence) };
    return { holders: [holder], waiters: [], waiting: 0 };
  }
  const { commands } = storeConnection(batchedLockStore(context), context.service.namespaceOf(context), {});
  const { holders, waiters, waiting } = await commands.inspect(lock.name, SHOWN, timeLimits());
  return {
    holders: holders.map(({ hash, fence, mode, metadata }) => {
      return { hash, fence, mode, metadata, since: grantedAt(fence) };
    }),
    waiters: waiters.map(({ hash, mode, metadata, since }) => ({ hash, mode, metadata, since })),
    waiting,
  };
}

/** The fencing token is approximately the acquisition time in microseconds. */
const grantedAt = (fence: number) => Math.floor(fence / 1000);

function toState(name: string, details: Details | undefined, principal: Principal): LockStateBody {
  const { holders = [], waiters = [], waiting = 0, callers } = details ?? {};
  const withUser = <Person extends { readonly hash: string }>(person: Person) => {
    const { actor, user, tookOver } = callers?.get(person.hash) ?? {};
    const isYou = principal.via === "jwt" && user !== undefined && actor === principal.id;
    return { ...person, user, isYou, tookOver };
  };
  return { name, holders: holders.map(withUser), waiters: waiters.map(withUser), waiting };
}
