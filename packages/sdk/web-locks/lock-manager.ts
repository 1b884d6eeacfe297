import type { Inspection } from "../core/index.ts";
import { perRequest } from "../core/request-scope.ts";
import { checkManagerOptions, type LockManagerOptions, type LocksBelow } from "./manager-options.ts";
import {
  checkArguments,
  convertArguments,
  fromInternalLockName,
  toInternalLockName,
} from "./request-arguments.ts";
import { type ManagerContext, requestLock } from "./request-lock.ts";
import { createTaskQueue } from "./task-queue.ts";
import type { LockInfo, LockManager, LockManagerSnapshot, LockMode } from "./types.ts";

/** Implements the spec's `LockManager`. Methods reject instead of throwing. */
class WebLockManager {
  readonly #managerContext: ManagerContext;

  constructor(managerContext: ManagerContext) {
    this.#managerContext = managerContext;
  }

  get [Symbol.toStringTag](): string {
    return "LockManager";
  }

  // The spec requires `request.length` to be 2.
  request(name: unknown, optionsOrCallback: unknown, ...rest: unknown[]): Promise<unknown> {
    try {
      const managerContext = this.#managerContext;
      const requestArgs = convertArguments(name, [optionsOrCallback, ...rest]);
      checkArguments(requestArgs);
      return requestLock(managerContext, requestArgs, toInternalLockName(requestArgs.name));
    } catch (error) {
      return Promise.reject(error);
    }
  }

  query(): Promise<LockManagerSnapshot> {
    try {
      const { locks, queue } = this.#managerContext;
      return queue().add(() => snapshotLocks(locks));
    } catch (error) {
      return Promise.reject(error);
    }
  }
}

/**
 * Creates a distributed lock manager with the same interface as `navigator.locks`. Managers with the same store and
 * namespace share locks with each other and with `locks.readWrite(name)`. Creating a manager performs no I/O.
 *
 * A manager sends requests one at a time so they take effect in order. You can use separate managers for independent
 * work. A call that's waiting for a busy lock doesn't block other calls. In a Cloudflare Worker, calls are ordered only
 * within each HTTP request.
 *
 * The manager uses the `defaults` of `locks`, except `waitMs`, `fair`, and `renew`. An empty name becomes `"-"`. A
 * request rejects with `kind-mismatch` if its name is in use as a mutex, semaphore, or election, and with
 * `invalid-argument` on a quorum. Unlike the native API, it never throws `InvalidStateError` or `SecurityError`. To
 * simulate two tabs in a test, create two managers, each with its own `createLocks()`.
 *
 * @throws TypeError, RangeError for invalid options.
 * @example
 * ```ts
 * const manager = createLockManager(createLocks());
 * await manager.request("payout:42", async (lock) => charge(lock.fence));
 * ```
 */
export function createLockManager(locks: LocksBelow, options?: LockManagerOptions): LockManager {
  return new WebLockManager({
    locks,
    options: checkManagerOptions(locks, options),
    queue: perRequest(createTaskQueue),
  }) as LockManager;
}

/**
 * The largest page size that the store allows. Large pages save requests, because listing locks may have to scan many
 * unrelated keys.
 */
const PAGE_SIZE = 1000;

/** The snapshot isn't atomic. */
async function snapshotLocks(locks: LocksBelow): Promise<LockManagerSnapshot> {
  // A lock can appear on two pages. The later entry wins.
  const locksByName = new Map<string, Inspection>();
  let cursor: string | undefined;
  do {
    const page = await locks.list({ limit: PAGE_SIZE, ...(cursor !== undefined && { cursor }) });
    for (const lock of page.locks) if (lock.kind === "readwrite") locksByName.set(lock.name, lock);
    cursor = page.cursor;
  } while (cursor !== undefined);

  const heldLocks: LockInfo[] = [];
  const pendingRequests: LockInfo[] = [];
  for (const { name, holders, waiters } of locksByName.values()) {
    for (const holder of holders) heldLocks.push(toLockInfo(name, holder));
    for (const waiter of waiters) pendingRequests.push(toLockInfo(name, waiter));
  }
  return { held: heldLocks, pending: pendingRequests };
}

function toLockInfo(name: string, { mode, metadata }: { mode: string; metadata: unknown }): LockInfo {
  const { clientId } = (metadata ?? {}) as { clientId?: unknown };
  return {
    name: fromInternalLockName(name),
    mode: mode as LockMode,
    clientId: typeof clientId === "string" ? clientId : "",
  };
}
