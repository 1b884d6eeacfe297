import { storeConnection } from "@holdfast/sdk/commands";
import { hasUnlistedHolders, ignoreUnreadable } from "@holdfast/sdk/internal";
import { displayNameFromMetadata } from "../../protocol/shared-types.ts";
import { holderFilter } from "../history/find-events.ts";
import { readActors } from "../history/held-leases.ts";
import { catchUpOnHistory } from "../history/process-events.ts";
import { MAX_HOLDERS, timeLimits } from "../instance/store-request-limits.ts";
import { batchedLockStore, type TenantContext } from "../instance/tenant-context.ts";
import { isOldestHolderUnknown, type LockSnapshot } from "../inventory/lock-snapshot.ts";
import { withHolder } from "../inventory/oldest-holders.ts";
import type { LockSelection } from "../inventory/read-locks.ts";
import { attemptHash } from "../tokens-and-hashes.ts";

/** Each inspection costs a few commands. */
const MAX_INSPECTED_LOCKS = 1000;

/** Returns the locks that have a matching holder, each represented by that holder. */
export async function filterByHolder(
  context: TenantContext,
  locks: readonly LockSnapshot[],
  searchText: string,
): Promise<LockSelection> {
  const { commands } = storeConnection(batchedLockStore(context), context.service.namespaceOf(context), {});
  const heldLocks = locks.filter(({ holders }) => holders > 0);
  const sharedLocks = heldLocks.filter(isOldestHolderUnknown);
  const [findActor, inspections] = await Promise.all([
    // A new lease has no actor until its event is processed.
    catchUpOnHistory(context).then(() =>
      readActors(
        context,
        heldLocks.map(({ name }) => name),
      ),
    ),
    Promise.all(
      sharedLocks.slice(0, MAX_INSPECTED_LOCKS).map(async ({ name }) => {
        const reply = await commands.inspect(name, MAX_HOLDERS, timeLimits()).catch(ignoreUnreadable);
        return [name, reply] as const;
      }),
    ),
  ]);
  const replyByName = new Map(inspections);
  const matchesHolder = holderFilter(searchText);
  async function withMatchingHolder(lock: LockSnapshot): Promise<LockSnapshot | undefined> {
    const isMatch = ({ hash, metadata }: { hash: string; metadata: unknown }) =>
      matchesHolder(hash, [displayNameFromMetadata(metadata), findActor(lock.name, hash)]);
    const reply = replyByName.get(lock.name);
    if (reply) {
      const holder = reply.holders.find(isMatch);
      return holder && withHolder(lock, holder, reply);
    }
    if (lock.holder === undefined) return undefined;
    const { attempt = "", hash = await attemptHash(attempt), metadata } = lock.holder;
    return isMatch({ hash, metadata }) ? lock : undefined;
  }
  return {
    locks: (await Promise.all(heldLocks.map(withMatchingHolder))).filter((lock) => lock !== undefined),
    complete:
      sharedLocks.length <= MAX_INSPECTED_LOCKS &&
      !inspections.some(([, reply]) => reply && hasUnlistedHolders(reply)),
  };
}
