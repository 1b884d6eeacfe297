import type { Operation, ServerHolder, ServerState, ServerWaiter } from "./event-types.ts";
import { clampWeight } from "./operation-record.ts";

/** A period when the server held a lock for an operation, with the same fencing token and weight. */
export interface ServerHold {
  readonly op: Operation;
  readonly attempt: string | undefined;
  readonly fence: number | undefined;
  readonly weight: number;
  /**
   * The period that this one continues. Set when the same attempt kept the lock but its fencing token or weight
   * changed.
   */
  readonly previousHold: ServerHold | undefined;
  readonly from: number;
  readonly initialExpiry: number;
  /** When it expired or was removed. */
  to: number;
  /** When the lease was removed, if before it expired. */
  removedAt: number | undefined;
  readonly fromQueue: boolean;
  /** The first and last states that contain this lease. */
  readonly firstState: ServerState;
  lastState: ServerState;
}

export interface ServerHolds {
  /** Ordered by start time. */
  readonly all: readonly ServerHold[];
  of(op: Operation): readonly ServerHold[];
  /** How many of the periods in `all` ended between these times. */
  countEndedBetween(from: number, until: number): number;
}

const NO_HOLDS: readonly ServerHold[] = [];

export function readServerHolds(serverStates: readonly ServerState[]): ServerHolds {
  const all: ServerHold[] = [];
  const holdsByOperation = new Map<Operation, ServerHold[]>();
  let previousHolds: readonly ServerHold[] = [];
  let previousQueue: ServerState["queue"] = [];

  for (const serverState of serverStates) {
    const { at, holders } = serverState;
    const currentHolds: ServerHold[] = [];
    let holdIndex = 0;
    for (const holder of holders) {
      holdIndex = findHoldIndex(holder, previousHolds, holdIndex);
      let hold = previousHolds[holdIndex];
      if (!hold || (at > hold.to && holder.until > at)) hold = startHold(holder, serverState);
      // Update the end time only if the period hasn't ended yet, because the server still lists an expired holder until
      // the next request. If a forward clock jump moved the expiration into the past, end the period now.
      else if (at <= hold.to) hold.to = Math.max(holder.until, at);
      hold.lastState = serverState;
      currentHolds.push(hold);
      holdIndex++;
    }
    for (const hold of previousHolds) {
      if (hold.lastState === serverState || hold.to <= at) continue;
      hold.to = at;
      hold.removedAt = at;
    }
    previousHolds = currentHolds;
    previousQueue = serverState.queue;
  }
  return {
    all,
    of: (op) => holdsByOperation.get(op) ?? NO_HOLDS,
    countEndedBetween: (from, until) => all.filter(({ to }) => to >= from && to <= until).length,
  };

  function startHold(holder: ServerHolder, serverState: ServerState): ServerHold {
    const { op, attempt, fence, until } = holder;
    const weight = clampWeight(holder.weight);
    const previousHold = previousHolds.find(
      (candidate) => candidate.op === op && candidate.attempt === attempt && candidate.to > serverState.at,
    );
    const fromQueue = previousQueue.some((waiter) => waiter.op === op && waiter.attempt === attempt);
    const hold: ServerHold = {
      op,
      attempt,
      fence,
      weight,
      previousHold,
      from: serverState.at,
      initialExpiry: until,
      to: until,
      removedAt: undefined,
      fromQueue,
      firstState: serverState,
      lastState: serverState,
    };
    all.push(hold);
    const operationHolds = holdsByOperation.get(op);
    if (operationHolds) operationHolds.push(hold);
    else holdsByOperation.set(op, [hold]);
    return hold;
  }
}

/**
 * Returns the holder's index in `previousHolds`, or `previousHolds.length` if it's new. The order rarely changes, so
 * the search starts at `startIndex`.
 */
function findHoldIndex(
  { op, attempt, fence, weight }: ServerHolder,
  previousHolds: readonly ServerHold[],
  startIndex: number,
): number {
  for (let i = 0; i < previousHolds.length; i++) {
    const holdIndex = (startIndex + i) % previousHolds.length;
    const hold = previousHolds[holdIndex] as ServerHold;
    const isSameAttempt = hold.op === op && hold.attempt === attempt && hold.fence === fence;
    if (isSameAttempt && hold.weight === clampWeight(weight)) return holdIndex;
  }
  return previousHolds.length;
}

/** When enough leases will have expired for `weight` to fit. */
export function availableAt(
  { at, holders, capacity, closedUntil = at }: ServerState,
  weight: number,
): number {
  let spareCapacity = clampWeight(capacity) - weight;
  if (spareCapacity < 0) return Number.POSITIVE_INFINITY;
  const holdersByLatestExpiry = holders.filter(({ until }) => until > at).sort((a, b) => b.until - a.until);
  const blockingHolder = holdersByLatestExpiry.find((holder) => {
    spareCapacity -= clampWeight(holder.weight);
    return spareCapacity < 0;
  });
  return Math.max(at, closedUntil, blockingHolder?.until ?? at);
}

export interface QueueChange {
  /** Waiters that left the queue or moved further back in it. Those that moved back also appear in `joined`. */
  readonly left: readonly ServerWaiter[];
  readonly joined: readonly ServerWaiter[];
  /** How many of `joined` are ahead of a waiter that stayed. */
  readonly joinedAheadCount: number;
}

export function attemptKey({ op, attempt = "" }: { op: Operation; attempt?: string | undefined }): string {
  return `${op} ${attempt}`;
}

export function sameWaiter(a: ServerWaiter | undefined, b: ServerWaiter | undefined): boolean {
  return a !== undefined && b !== undefined && a.op === b.op && a.attempt === b.attempt;
}

const NO_WAITERS: readonly ServerWaiter[] = [];

/** Takes linear time if few waiters changed. */
export function compareQueues(
  previousQueue: readonly ServerWaiter[],
  currentQueue: readonly ServerWaiter[],
): QueueChange {
  let i = 0;
  while (i < previousQueue.length && sameWaiter(previousQueue[i], currentQueue[i])) i++;
  if (i === previousQueue.length && i === currentQueue.length)
    return { left: NO_WAITERS, joined: NO_WAITERS, joinedAheadCount: 0 };

  const left: ServerWaiter[] = [];
  const joined: ServerWaiter[] = [];
  let joinedAheadCount = 0;
  for (let j = i; j < currentQueue.length; j++) {
    const waiter = currentQueue[j] as ServerWaiter;
    let matchIndex = i;
    while (matchIndex < previousQueue.length && !sameWaiter(previousQueue[matchIndex], waiter)) matchIndex++;
    if (matchIndex === previousQueue.length) {
      joined.push(waiter);
      continue;
    }
    for (; i < matchIndex; i++) left.push(previousQueue[i] as ServerWaiter);
    joinedAheadCount = joined.length;
    i++;
  }
  for (; i < previousQueue.length; i++) left.push(previousQueue[i] as ServerWaiter);
  return { left, joined, joinedAheadCount };
}
