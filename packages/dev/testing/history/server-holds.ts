import type { Operation, ServerHolder, ServerState, ServerWaiter } from "./events.ts";
import { bounded } from "./operation-record.ts";

/** A period when the server held a lock for an operation, with the same fencing token and weight. */
export interface Serve {
  readonly op: Operation;
  readonly attempt: string | undefined;
  readonly fence: number | undefined;
  readonly weight: number;
  /**
   * The period that this one continues. Set when the same attempt kept the lock but its fencing token or weight
   * changed.
   */
  readonly continues: Serve | undefined;
  readonly from: number;
  readonly firstUntil: number;
  /** When it expired or was removed. */
  to: number;
  /** When the lease was removed, if before it expired. */
  takenAt: number | undefined;
  readonly fromQueue: boolean;
  /** The first and last states that contain this lease. */
  readonly begunIn: ServerState;
  seenIn: ServerState;
}

export interface Served {
  /** Ordered by start time. */
  readonly all: readonly Serve[];
  of(op: Operation): readonly Serve[];
  /** How many of the periods in `all` ended between these times. */
  endedIn(from: number, until: number): number;
}

const NEVER: readonly Serve[] = [];

export function readServed(states: readonly ServerState[]): Served {
  const all: Serve[] = [];
  const byOperation = new Map<Operation, Serve[]>();
  let before: readonly Serve[] = [];
  let queue: ServerState["queue"] = [];

  for (const state of states) {
    const { at, holders } = state;
    const now: Serve[] = [];
    let place = 0;
    for (const holder of holders) {
      place = findPlace(holder, before, place);
      let serve = before[place];
      if (!serve || (at > serve.to && holder.until > at)) serve = begin(holder, state);
      // Update the end time only if the period hasn't ended yet, because the server still lists an expired holder until
      // the next request. If a forward clock jump moved the expiration into the past, end the period now.
      else if (at <= serve.to) serve.to = Math.max(holder.until, at);
      serve.seenIn = state;
      now.push(serve);
      place++;
    }
    for (const serve of before) {
      if (serve.seenIn === state || serve.to <= at) continue;
      serve.to = at;
      serve.takenAt = at;
    }
    before = now;
    queue = state.queue;
  }
  return {
    all,
    of: (op) => byOperation.get(op) ?? NEVER,
    endedIn: (from, until) => all.filter(({ to }) => to >= from && to <= until).length,
  };

  function begin(holder: ServerHolder, state: ServerState): Serve {
    const { op, attempt, fence, until } = holder;
    const weight = bounded(holder.weight);
    const own = before.find((one) => one.op === op && one.attempt === attempt && one.to > state.at);
    const fromQueue = queue.some((waiter) => waiter.op === op && waiter.attempt === attempt);
    const serve: Serve = {
      op,
      attempt,
      fence,
      weight,
      continues: own,
      from: state.at,
      firstUntil: until,
      to: until,
      takenAt: undefined,
      fromQueue,
      begunIn: state,
      seenIn: state,
    };
    all.push(serve);
    const others = byOperation.get(op);
    if (others) others.push(serve);
    else byOperation.set(op, [serve]);
    return serve;
  }
}

/**
 * Returns the holder's index in `before`, or `before.length` if it's new. The order rarely changes, so the search
 * starts at `guess`.
 */
function findPlace(
  { op, attempt, fence, weight }: ServerHolder,
  before: readonly Serve[],
  guess: number,
): number {
  for (let i = 0; i < before.length; i++) {
    const place = (guess + i) % before.length;
    const serve = before[place] as Serve;
    const same = serve.op === op && serve.attempt === attempt && serve.fence === fence;
    if (same && serve.weight === bounded(weight)) return place;
  }
  return before.length;
}

/** When enough leases will have expired for `weight` to fit. */
export function freeFrom({ at, holders, capacity, closedUntil = at }: ServerState, weight: number): number {
  let room = bounded(capacity) - weight;
  if (room < 0) return Number.POSITIVE_INFINITY;
  const lastFirst = holders.filter(({ until }) => until > at).sort((a, b) => b.until - a.until);
  const inTheWay = lastFirst.find((holder) => {
    room -= bounded(holder.weight);
    return room < 0;
  });
  return Math.max(at, closedUntil, inTheWay?.until ?? at);
}

export interface QueueChange {
  /** Waiters that left the queue or moved further back in it. Those that moved back also appear in `come`. */
  readonly left: readonly ServerWaiter[];
  readonly come: readonly ServerWaiter[];
  /** How many of `come` are ahead of a waiter that stayed. */
  readonly ahead: number;
}

export function encodeKey({ op, attempt = "" }: { op: Operation; attempt?: string | undefined }): string {
  return `${op} ${attempt}`;
}

export function sameWaiter(a: ServerWaiter | undefined, b: ServerWaiter | undefined): boolean {
  return a !== undefined && b !== undefined && a.op === b.op && a.attempt === b.attempt;
}

const NONE: readonly ServerWaiter[] = [];

/** Takes linear time if few waiters changed. */
export function compareQueues(before: readonly ServerWaiter[], now: readonly ServerWaiter[]): QueueChange {
  let i = 0;
  while (i < before.length && sameWaiter(before[i], now[i])) i++;
  if (i === before.length && i === now.length) return { left: NONE, come: NONE, ahead: 0 };

  const left: ServerWaiter[] = [];
  const come: ServerWaiter[] = [];
  let ahead = 0;
  for (let j = i; j < now.length; j++) {
    const waiter = now[j] as ServerWaiter;
    let found = i;
    while (found < before.length && !sameWaiter(before[found], waiter)) found++;
    if (found === before.length) {
      come.push(waiter);
      continue;
    }
    for (; i < found; i++) left.push(before[i] as ServerWaiter);
    ahead = come.length;
    i++;
  }
  for (; i < before.length; i++) left.push(before[i] as ServerWaiter);
  return { left, come, ahead };
}
