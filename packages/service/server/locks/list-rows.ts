import type { LockRow } from "../../protocol/index.ts";
import { attemptHash } from "../digest.ts";
import { readActors } from "../history/held-leases.ts";
import type { TenantContext } from "../instance/tenant.ts";
import { liveWaiters, type SeenLock } from "../inventory/lock-snapshot.ts";

const byName = (a: SeenLock, b: SeenLock) => (a.name < b.name ? -1 : Number(a.name > b.name));
const since = ({ holder }: SeenLock) => holder?.since ?? Number.POSITIVE_INFINITY;
const ends = ({ holder }: SeenLock) => holder?.expiresAt ?? Number.POSITIVE_INFINITY;
/** Compares two times, which can both be infinite. */
const soonest = (a: number, b: number) => (a === b ? 0 : a - b);

export const ORDERS: Readonly<
  Record<"name" | "waiting" | "held" | "ends", (a: SeenLock, b: SeenLock) => number>
> = {
  name: byName,
  waiting: (a, b) =>
    liveWaiters(b) - liveWaiters(a) || soonest(a.waitingSince ?? 0, b.waitingSince ?? 0) || byName(a, b),
  held: (a, b) => soonest(since(a), since(b)) || byName(a, b),
  ends: (a, b) => soonest(ends(a), ends(b)) || byName(a, b),
};

export async function toRows(context: TenantContext, locks: readonly SeenLock[]): Promise<LockRow[]> {
  const held = locks.filter(({ holder }) => holder !== undefined).map(({ name }) => name);
  const findActor = await readActors(context, held);
  return Promise.all(
    locks.map(async ({ holder, joinedAt: _joinedAt, ...row }) => {
      if (holder === undefined) return row;
      const { attempt = "", hash = await attemptHash(attempt), fence: _, renewedAt, ...shown } = holder;
      const actor = findActor(row.name, hash);
      return { ...row, holder: { ...shown, hash, actor, renewedAt: renewedAt ?? shown.since } };
    }),
  );
}
