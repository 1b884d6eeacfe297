import type { HistoryEvent } from "../events.ts";
import { countWhile, Intervals } from "../fault-intervals.ts";
import { exemptFrom, type LockHistory } from "../history.ts";
import { clampWeight, type OperationRecord } from "../operation-record.ts";
import type { Budget } from "./budget.ts";

/** An immutable candidate state: who holds the lock and what's still undecided. */
export interface Configuration {
  readonly used: number;
  readonly held: readonly SearchItem[];
  /** Acquire calls that have started but haven't taken effect yet. */
  readonly open: readonly SearchItem[];
  /** Rejected calls that have no known cause yet: so far, the lock has always had room for their weight. */
  readonly unexplained: readonly SearchItem[];
}

export const EMPTY_CONFIGURATION: Configuration = { used: 0, held: [], open: [], unexplained: [] };

export interface SearchLimits {
  readonly capacity: number;
  readonly budget: Budget;
}

export function encodeKey({ held, open, unexplained }: Configuration): string {
  const ids = (items: readonly SearchItem[]) =>
    items
      .map(({ id }) => id)
      .sort((a, b) => a - b)
      .join();
  return `${ids(held)};${ids(open)};${ids(unexplained)}`;
}

export function afterCall(before: Configuration, item: SearchItem, capacity: number): Configuration {
  if (item.kind !== "refusal") return { ...before, open: [...before.open, item] };
  if (before.used + item.weight > capacity) return before;
  return { ...before, unexplained: [...before.unexplained, item] };
}

export function afterRelease(before: Configuration, item: SearchItem): Configuration {
  return { ...before, used: before.used - item.weight, held: before.held.filter((other) => other !== item) };
}

/**
 * Returns every way an open item can acquire the lock now: alongside the current holders, or after some eligible
 * holders release. Holders release only when the item needs the room, because keeping them may explain a later
 * rejection.
 */
export function afterAcquiring(
  before: Configuration,
  item: SearchItem,
  { capacity, budget }: SearchLimits,
  position: number,
): Configuration[] {
  const shortfall = before.used + item.weight - capacity;
  const releasable = shortfall > 0 ? before.held.filter(({ free }) => free <= position) : [];
  return minimalReleaseSets(releasable, shortfall, budget).map((releasing) => {
    const used = before.used + item.weight - releasing.reduce((sum, { weight }) => sum + weight, 0);
    return {
      used,
      held: [...before.held.filter((other) => !releasing.includes(other)), item],
      open: before.open.filter((other) => other !== item),
      unexplained: before.unexplained.filter(({ weight }) => used + weight <= capacity),
    };
  });
}

/** The minimal sets of holders whose release frees enough capacity. */
function minimalReleaseSets(
  releasable: readonly SearchItem[],
  shortfall: number,
  budget: Budget,
): readonly (readonly SearchItem[])[] {
  if (shortfall <= 0) return [[]];
  if (!budget.spend()) return [];
  const [first, ...others] = releasable;
  if (!first) return [];
  // If all weights are equal, release those that must end first.
  if (others.every(({ weight }) => weight === first.weight)) {
    const count = Math.ceil(shortfall / first.weight);
    return count > releasable.length ? [] : [[...releasable].sort((a, b) => a.gone - b.gone).slice(0, count)];
  }
  const withFirst = minimalReleaseSets(others, shortfall - first.weight, budget).map((rest) => [
    first,
    ...rest,
  ]);
  const totalWeight = (set: readonly SearchItem[]) => set.reduce((sum, { weight }) => sum + weight, 0);
  const isMinimal = (set: readonly SearchItem[]) =>
    set.every(({ weight }) => totalWeight(set) - weight < shortfall);
  return [...minimalReleaseSets(others, shortfall, budget), ...withFirst.filter(isMinimal)];
}

/**
 * An operation's effect on a lock, and when it may happen. Times are positions in the history: an event's position is
 * its index, and positions between events are fractions.
 */
export interface SearchItem {
  readonly id: number;
  readonly record: OperationRecord;
  /**
   * How the operation affects the lock:
   *
   * - `lease`: acquires its weight between `call` and `due`. If it releases the weight, it does so between `free` and
   *   `gone`.
   * - `ghost`: may acquire and release its weight at any time after `call`, or may do nothing. The client doesn't know
   *   which.
   * - `refusal`: was rejected, so at some point between `call` and `due` the lock had no room for its weight.
   */
  readonly kind: "lease" | "ghost" | "refusal";
  readonly weight: number;
  readonly call: number;
  readonly due: number;
  readonly free: number;
  readonly gone: number;
}

const NEVER = Number.POSITIVE_INFINITY;

/** @param lingerMs how long a call may leave data on the server after it ended. */
export function listItems(lock: LockHistory, model: LockModel, lingerMs: number): SearchItem[] {
  const { history } = lock;
  const waiting = waitingTimes(lock, lingerMs);
  const items: SearchItem[] = [];
  const add = (item: Omit<SearchItem, "id">) => items.push({ id: items.length, ...item });

  for (const record of lock.asked) {
    const { trustedPeriod, granted, conversions, ended, released, waits, invoked } = record;
    const call = invoked.index;
    const weight = findWeight(model, record);
    const ghost = { record, kind: "ghost", weight, call, due: NEVER, free: call, gone: NEVER } as const;
    if (granted && trustedPeriod) {
      // Model each conversion as a ghost, because its client can't tell when the converted lease is released.
      for (const conversion of conversions) {
        const { index } = conversion.asked;
        add({ ...ghost, weight: findWeight(model, conversion), call: index, free: index });
      }
      const to = Math.min(trustedPeriod.to, conversions[0]?.asked.at ?? NEVER, exemptFrom(lock, record));
      const gone = released?.outcome === "released" ? released.index : NEVER;
      const free = Math.min(positionBefore(history.events, to), gone);
      // If there was never a time when the holder could rely on the lease, we know nothing about the lease.
      add(to <= trustedPeriod.from ? ghost : { ...ghost, kind: "lease", due: granted.index, free, gone });
    } else if (ended?.type !== "failed") add(ghost);
    // Ignore a rejected call for multiple locks, because we can't tell which lock caused the rejection.
    else if (!waits && record.names.length === 1) {
      // The rejection is already explained if another client may have been waiting, or if the server may have lost
      // data. Otherwise, the search must find a conflicting holder.
      const explained =
        waiting.overlap(call, ended.index) ||
        history.faults.exclusion.overlap(invoked.at - lingerMs, ended.at);
      if (!explained) add({ ...ghost, kind: "refusal", due: ended.index, free: NEVER });
    }
  }
  return items;
}

function waitingTimes({ history, asked }: LockHistory, lingerMs: number): Intervals {
  const waiters = asked.filter(({ waits }) => waits);
  return new Intervals(
    waiters.map(({ invoked, granted, ended }) => ({
      at: invoked.index,
      until: granted?.index ?? (ended ? positionBefore(history.events, ended.at + lingerMs) : NEVER),
    })),
  );
}

/** The position before all events at that time. */
function positionBefore(events: readonly HistoryEvent[], at: number): number {
  return countWhile(events.length, (i) => (events[i] as HistoryEvent).at < at) - 0.5;
}

/** A lock's expected behavior. Its holders' total weight never exceeds the capacity. */
export interface LockModel {
  /** The lock's capacity. Default: each operation's capacity. */
  readonly capacity?: number;
  /** Each operation's weight. Default: the requested weight. */
  readonly weight?: number;
}

/** One holder at a time, regardless of weights. */
export const mutexModel: LockModel = { capacity: 1, weight: 1 };

/** A semaphore with this many permits. Each operation takes its weight in permits. */
export function semaphoreModel(permits: number): LockModel {
  return { capacity: permits };
}

export function findCapacity(model: LockModel, records: readonly OperationRecord[]): number {
  if (model.capacity !== undefined) return clampWeight(model.capacity);
  return records.reduce((max, { capacity }) => Math.max(max, capacity), 0);
}

function findWeight(model: LockModel, { weight }: Pick<OperationRecord, "weight">): number {
  return model.weight === undefined ? weight : clampWeight(model.weight);
}
