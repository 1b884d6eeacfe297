import type {
  End,
  Handed,
  HistoryEvent,
  Lost,
  Operation,
  Releasing,
  ServerState,
  Withdrawn,
} from "./event-types.ts";
import { countWhile, FaultIndex } from "./fault-intervals.ts";
import {
  clampWeight,
  createOperationRecord,
  findFence,
  type IndexedEvent,
  type OperationRecord,
} from "./operation-record.ts";
import { readServerHolds, type ServerHolds } from "./server-hold-periods.ts";

export interface History {
  readonly events: readonly HistoryEvent[];
  readonly operations: ReadonlyMap<Operation, OperationRecord>;
  readonly names: ReadonlyMap<string, LockHistory>;
  readonly faults: FaultIndex;
  /** When the last fault ended, if recorded. */
  readonly quietAt: number | undefined;
  readonly end: End | undefined;
  readonly lastAt: number;
}

/**
 * @param toleranceMs how long after expiration a lease may still be extended. This allows for clocks that count only
 * whole milliseconds.
 */
export function readHistory(events: readonly HistoryEvent[], toleranceMs: number): History {
  const operations = new Map<Operation, OperationRecord>();
  const names = new Map<string, LockHistory>();
  const history: History = {
    events,
    operations,
    names,
    faults: new FaultIndex(events.filter((event) => event.type === "fault")),
    quietAt: events.find(({ type }) => type === "quiet")?.at,
    end: events.findLast((event) => event.type === "end"),
    lastAt: events.at(-1)?.at ?? 0,
  };
  const getLockHistory = (name: string): LockHistory =>
    names.getOrInsertComputed(name, () => new LockHistory(history, name));

  for (const [index, event] of events.entries()) {
    switch (event.type) {
      case "server":
        getLockHistory(event.name).states.push(event);
        continue;
      case "withdrawn": {
        const { states, withdrawn } = getLockHistory(event.name);
        withdrawn.push({ ...event, state: states.length - 1 });
        continue;
      }
      case "fault":
      case "quiet":
      case "end":
        continue;
      case "invoked": {
        if (operations.has(event.op)) continue;
        const opRecord = createOperationRecord({ ...event, index });
        operations.set(event.op, opRecord);
        for (const name of opRecord.names) getLockHistory(name).asked.push(opRecord);
        continue;
      }
    }
    const opRecord = operations.get(event.op);
    if (!opRecord) continue;
    if (event.type === "granted" && !opRecord.granted)
      for (const name of opRecord.names) getLockHistory(name).granted.push(opRecord);
    applyEvent(opRecord, { ...event, index }, toleranceMs);
  }
  return history;
}

type OperationProgressEvent = Exclude<
  Extract<HistoryEvent, { op: Operation }>,
  { type: "invoked" | "withdrawn" }
>;

/** For one-time events, keeps only the first; a check reports duplicates. */
function applyEvent(
  opRecord: OperationRecord,
  event: IndexedEvent<OperationProgressEvent>,
  toleranceMs: number,
): void {
  const { trustedPeriod, conversions } = opRecord;
  switch (event.type) {
    case "queued":
      opRecord.queued ??= event;
      break;
    case "granted":
      if (opRecord.granted) break;
      opRecord.granted = event;
      opRecord.trustedPeriod = { from: event.at, to: Math.max(event.until, event.at), end: "until" };
      break;
    case "failed":
    case "unknown":
      // A failure after the grant shows up as a `lost` or `released` event.
      if (!opRecord.granted) opRecord.ended ??= event;
      break;
    case "extending":
      opRecord.extending.push(event);
      break;
    case "converting":
      conversions.push({ asked: event, weight: clampWeight(event.weight) });
      break;
    case "converted":
    case "refused": {
      const latestWeightChange = conversions.at(-1);
      if (!latestWeightChange || latestWeightChange.converted || latestWeightChange.refused) break;
      if (event.type === "converted") latestWeightChange.converted = event;
      else latestWeightChange.refused = event;
      break;
    }
    case "extended":
      if (!trustedPeriod) break;
      // A lease that has ended can't be extended. The holder must detect the loss.
      if (trustedPeriod.end !== "until" || event.at >= trustedPeriod.to + toleranceMs)
        opRecord.lateExtension ??= event;
      else trustedPeriod.to = Math.max(event.until, event.at);
      break;
    case "observed":
      opRecord.observed.push(event);
      break;
    case "handed":
      opRecord.handed ??= event;
      endTrustedPeriod(opRecord, event);
      break;
    case "lost":
      opRecord.lost ??= event;
      endTrustedPeriod(opRecord, event);
      break;
    case "releasing":
      opRecord.releasing ??= event;
      endTrustedPeriod(opRecord, event);
      break;
    case "released":
      opRecord.released ??= event;
      break;
  }
}

function endTrustedPeriod({ trustedPeriod }: OperationRecord, { type, at }: Handed | Lost | Releasing): void {
  if (trustedPeriod?.end !== "until" || at > trustedPeriod.to) return;
  trustedPeriod.to = at;
  trustedPeriod.end = type;
}

/**
 * Returns the time from which a lease is exempt from mutual exclusion, or `Infinity` if it never is. A lease becomes
 * exempt when the server loses it or the server's clock jumps. If that happens while the grant is in flight, the whole
 * lease is exempt.
 */
export function exclusionExemptFrom(lock: LockHistory, opRecord: OperationRecord): number {
  const { trustedPeriod } = opRecord;
  const lostAt =
    trustedPeriod &&
    lock.history.faults.exclusion.firstTimeBetween(grantedAt(lock, opRecord), trustedPeriod.to);
  return lostAt ?? Number.POSITIVE_INFINITY;
}

/** When the server granted the lock, or the earliest time at which it may have. */
function grantedAt(lock: LockHistory, opRecord: OperationRecord): number {
  const fence = findFence(opRecord, lock.name);
  const serverHold = lock.serverHolds
    .of(opRecord.op)
    .find((candidate) => fence === undefined || candidate.fence === fence);
  return serverHold?.from ?? opRecord.invoked.at;
}

export class LockHistory {
  readonly history: History;
  readonly name: string;
  /** Operations that requested the lock, in call order. */
  readonly asked: OperationRecord[] = [];
  /** Operations that acquired the lock, in the order their clients found out. */
  readonly granted: OperationRecord[] = [];
  /** Empty if the history has no server states. */
  readonly states: ServerState[] = [];
  /** Operations canceled on the server, each with the index of the latest preceding state in `states`. */
  readonly withdrawn: (Withdrawn & { readonly state: number })[] = [];
  #serverHolds: ServerHolds | undefined;

  constructor(history: History, name: string) {
    this.history = history;
    this.name = name;
  }

  stateAt(timestamp: number): ServerState | undefined {
    const { states } = this;
    return states[countWhile(states.length, (i) => (states[i] as ServerState).at <= timestamp) - 1];
  }

  get serverHolds(): ServerHolds {
    this.#serverHolds ??= readServerHolds(this.states);
    return this.#serverHolds;
  }
}
