import type { LockRow } from "../../protocol/index.ts";
import { readActors } from "../history/held-leases.ts";
import type { TenantContext } from "../instance/tenant-context.ts";
import { countLiveWaiters, type LockSnapshot } from "../inventory/lock-snapshot.ts";
import { attemptHash } from "../tokens-and-hashes.ts";

const compareByName = (a: LockSnapshot, b: LockSnapshot) => (a.name < b.name ? -1 : Number(a.name > b.name));
const heldSince = ({ holder }: LockSnapshot) => holder?.since ?? Number.POSITIVE_INFINITY;
const expiryOf = ({ holder }: LockSnapshot) => holder?.expiresAt ?? Number.POSITIVE_INFINITY;
/** Compares two times, which can both be infinite. */
const compareTimes = (a: number, b: number) => (a === b ? 0 : a - b);

export const LOCK_COMPARATORS: Readonly<
  Record<"name" | "waiting" | "held" | "ends", (a: LockSnapshot, b: LockSnapshot) => number>
> = {
  name: compareByName,
  waiting: (a, b) =>
    countLiveWaiters(b) - countLiveWaiters(a) ||
    compareTimes(a.waitingSince ?? 0, b.waitingSince ?? 0) ||
    compareByName(a, b),
  held: (a, b) => compareTimes(heldSince(a), heldSince(b)) || compareByName(a, b),
  ends: (a, b) => compareTimes(expiryOf(a), expiryOf(b)) || compareByName(a, b),
};

export async function toLockRows(context: TenantContext, locks: readonly LockSnapshot[]): Promise<LockRow[]> {
  const heldLockNames = locks.filter(({ holder }) => holder !== undefined).map(({ name }) => name);
  const findActor = await readActors(context, heldLockNames);
  return Promise.all(
    locks.map(async ({ holder, joinedAt: _joinedAt, ...row }) => {
      if (holder === undefined) return row;
      const {
        attempt = "",
        hash = await attemptHash(attempt),
        fence: _,
        renewedAt,
        ...holderFields
      } = holder;
      const actor = findActor(row.name, hash);
      return { ...row, holder: { ...holderFields, hash, actor, renewedAt: renewedAt ?? holderFields.since } };
    }),
  );
}
