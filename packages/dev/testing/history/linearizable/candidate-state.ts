import type { HistoryEvent } from "../event-types.ts";
import { countWhile, Intervals } from "../fault-intervals.ts";
import { exclusionExemptFrom, type LockHistory } from "../history.ts";
import { clampWeight, type OperationRecord } from "../operation-record.ts";
import type { StepBudget } from "./step-budget.ts";

/** An immutable candidate state: who holds the lock and what's still undecided. */
export interface CandidateState {
  readonly used: number;
  readonly held: readonly SearchOperation[];
  /** Acquire calls that have started but haven't taken effect yet. */
  readonly open: readonly SearchOperation[];
  /** Rejected calls that have no known cause yet: so far, the lock has always had room for their weight. */
  readonly unexplainedRejections: readonly SearchOperation[];
}

export const INITIAL_STATE: CandidateState = { used: 0, held: [], open: [], unexplainedRejections: [] };

export interface SearchLimits {
  readonly capacity: number;
  readonly budget: StepBudget;
}

export function encodeStateKey({ held, open, unexplainedRejections }: CandidateState): string {
  const joinIds = (items: readonly SearchOperation[]) =>
    items
      .map(({ id }) => id)
      .sort((a, b) => a - b)
      .join();
  return `${joinIds(held)};${joinIds(open)};${joinIds(unexplainedRejections)}`;
}

export function stateAfterInvocation(
  candidateState: CandidateState,
  item: SearchOperation,
  capacity: number,
): CandidateState {
  if (item.kind !== "refusal") return { ...candidateState, open: [...candidateState.open, item] };
  if (candidateState.used + item.weight > capacity) return candidateState;
  return { ...candidateState, unexplainedRejections: [...candidateState.unexplainedRejections, item] };
}

export function stateAfterRelease(candidateState: CandidateState, item: SearchOperation): CandidateState {
  return {
    ...candidateState,
    used: candidateState.used - item.weight,
    held: candidateState.held.filter((other) => other !== item),
  };
}

/**
 * Returns every way an open item can acquire the lock now: alongside the current holders, or after some eligible
 * holders release. Holders release only when the item needs the room, because keeping them may explain a later
 * rejection.
 */
export function statesAfterAcquire(
  candidateState: CandidateState,
  item: SearchOperation,
  { capacity, budget }: SearchLimits,
  historyPosition: number,
): CandidateState[] {
  const weightToFree = candidateState.used + item.weight - capacity;
  const releasableHolders =
    weightToFree > 0 ? candidateState.held.filter(({ free }) => free <= historyPosition) : [];
  return minimalReleaseSets(releasableHolders, weightToFree, budget).map((releaseSet) => {
    const used = candidateState.used + item.weight - releaseSet.reduce((sum, { weight }) => sum + weight, 0);
    return {
      used,
      held: [...candidateState.held.filter((other) => !releaseSet.includes(other)), item],
      open: candidateState.open.filter((other) => other !== item),
      unexplainedRejections: candidateState.unexplainedRejections.filter(
        ({ weight }) => used + weight <= capacity,
      ),
    };
  });
}

/** The minimal sets of holders whose release frees enough capacity. */
function minimalReleaseSets(
  releasableHolders: readonly SearchOperation[],
  weightToFree: number,
  budget: StepBudget,
): readonly (readonly SearchOperation[])[] {
  if (weightToFree <= 0) return [[]];
  if (!budget.spend()) return [];
  const [firstHolder, ...otherHolders] = releasableHolders;
  if (!firstHolder) return [];
  // If all weights are equal, release those that must end first.
  if (otherHolders.every(({ weight }) => weight === firstHolder.weight)) {
    const releaseCount = Math.ceil(weightToFree / firstHolder.weight);
    return releaseCount > releasableHolders.length
      ? []
      : [[...releasableHolders].sort((a, b) => a.gone - b.gone).slice(0, releaseCount)];
  }
  const setsWithFirstHolder = minimalReleaseSets(otherHolders, weightToFree - firstHolder.weight, budget).map(
    (rest) => [firstHolder, ...rest],
  );
  const totalWeight = (releaseSet: readonly SearchOperation[]) =>
    releaseSet.reduce((sum, { weight }) => sum + weight, 0);
  const isMinimal = (releaseSet: readonly SearchOperation[]) =>
    releaseSet.every(({ weight }) => totalWeight(releaseSet) - weight < weightToFree);
  return [
    ...minimalReleaseSets(otherHolders, weightToFree, budget),
    ...setsWithFirstHolder.filter(isMinimal),
  ];
}

/**
 * An operation's effect on a lock, and when it may happen. Times are positions in the history: an event's position is
 * its index, and positions between events are fractions.
 */
export interface SearchOperation {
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
export function listSearchItems(lock: LockHistory, model: LockModel, lingerMs: number): SearchOperation[] {
  const { history } = lock;
  const waitIntervals = findWaitIntervals(lock, lingerMs);
  const items: SearchOperation[] = [];
  const addItem = (item: Omit<SearchOperation, "id">) => items.push({ id: items.length, ...item });

  for (const record of lock.asked) {
    const { trustedPeriod, granted, conversions, ended, released, waits, invoked } = record;
    const call = invoked.index;
    const weight = findWeight(model, record);
    const uncertainOperation = {
      record,
      kind: "ghost",
      weight,
      call,
      due: NEVER,
      free: call,
      gone: NEVER,
    } as const;
    if (granted && trustedPeriod) {
      // Model each conversion as a ghost, because its client can't tell when the converted lease is released.
      for (const weightChange of conversions) {
        const { index } = weightChange.asked;
        addItem({ ...uncertainOperation, weight: findWeight(model, weightChange), call: index, free: index });
      }
      const trustedUntil = Math.min(
        trustedPeriod.to,
        conversions[0]?.asked.at ?? NEVER,
        exclusionExemptFrom(lock, record),
      );
      const gone = released?.outcome === "released" ? released.index : NEVER;
      const free = Math.min(positionBefore(history.events, trustedUntil), gone);
      // If there was never a time when the holder could rely on the lease, we know nothing about the lease.
      addItem(
        trustedUntil <= trustedPeriod.from
          ? uncertainOperation
          : { ...uncertainOperation, kind: "lease", due: granted.index, free, gone },
      );
    } else if (ended?.type !== "failed") addItem(uncertainOperation);
    // Ignore a rejected call for multiple locks, because we can't tell which lock caused the rejection.
    else if (!waits && record.names.length === 1) {
      // The rejection is already explained if another client may have been waiting, or if the server may have lost
      // data. Otherwise, the search must find a conflicting holder.
      const isRejectionExplained =
        waitIntervals.overlap(call, ended.index) ||
        history.faults.exclusion.overlap(invoked.at - lingerMs, ended.at);
      if (!isRejectionExplained)
        addItem({ ...uncertainOperation, kind: "refusal", due: ended.index, free: NEVER });
    }
  }
  return items;
}

function findWaitIntervals({ history, asked }: LockHistory, lingerMs: number): Intervals {
  const waiters = asked.filter(({ waits }) => waits);
  return new Intervals(
    waiters.map(({ invoked, granted, ended }) => ({
      at: invoked.index,
      until: granted?.index ?? (ended ? positionBefore(history.events, ended.at + lingerMs) : NEVER),
    })),
  );
}

/** The position before all events at that time. */
function positionBefore(events: readonly HistoryEvent[], timestamp: number): number {
  return countWhile(events.length, (i) => (events[i] as HistoryEvent).at < timestamp) - 0.5;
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

export function findCapacity(model: LockModel, opRecords: readonly OperationRecord[]): number {
  if (model.capacity !== undefined) return clampWeight(model.capacity);
  return opRecords.reduce((max, { capacity }) => Math.max(max, capacity), 0);
}

function findWeight(model: LockModel, { weight }: Pick<OperationRecord, "weight">): number {
  return model.weight === undefined ? weight : clampWeight(model.weight);
}
