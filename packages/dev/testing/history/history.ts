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
  createRecord,
  findFence,
  type Indexed,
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
  const getLockHistory = (name: string): LockHistory => {
    const lock = names.get(name) ?? new LockHistory(history, name);
    names.set(name, lock);
    return lock;
  };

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
        const record = createRecord({ ...event, index });
        operations.set(event.op, record);
        for (const name of record.names) getLockHistory(name).asked.push(record);
        continue;
      }
    }
    const record = operations.get(event.op);
    if (!record) continue;
    if (event.type === "granted" && !record.granted)
      for (const name of record.names) getLockHistory(name).granted.push(record);
    recordEvent(record, { ...event, index }, toleranceMs);
  }
  return history;
}

type RecordableEvent = Exclude<Extract<HistoryEvent, { op: Operation }>, { type: "invoked" | "withdrawn" }>;

/** For one-time events, keeps only the first; a check reports duplicates. */
function recordEvent(record: OperationRecord, event: Indexed<RecordableEvent>, toleranceMs: number): void {
  const { trustedPeriod, conversions } = record;
  switch (event.type) {
    case "queued":
      record.queued ??= event;
      break;
    case "granted":
      if (record.granted) break;
      record.granted = event;
      record.trustedPeriod = { from: event.at, to: Math.max(event.until, event.at), end: "until" };
      break;
    case "failed":
    case "unknown":
      // A failure after the grant shows up as a `lost` or `released` event.
      if (!record.granted) record.ended ??= event;
      break;
    case "extending":
      record.extending.push(event);
      break;
    case "converting":
      conversions.push({ asked: event, weight: clampWeight(event.weight) });
      break;
    case "converted":
    case "refused": {
      const latestConversion = conversions.at(-1);
      if (!latestConversion || latestConversion.converted || latestConversion.refused) break;
      if (event.type === "converted") latestConversion.converted = event;
      else latestConversion.refused = event;
      break;
    }
    case "extended":
      if (!trustedPeriod) break;
      // A lease that has ended can't be extended. The holder must detect the loss.
      if (trustedPeriod.end !== "until" || event.at >= trustedPeriod.to + toleranceMs)
        record.lateExtension ??= event;
      else trustedPeriod.to = Math.max(event.until, event.at);
      break;
    case "observed":
      record.observed.push(event);
      break;
    case "handed":
      record.handed ??= event;
      endTrustedPeriod(record, event);
      break;
    case "lost":
      record.lost ??= event;
      endTrustedPeriod(record, event);
      break;
    case "releasing":
      record.releasing ??= event;
      endTrustedPeriod(record, event);
      break;
    case "released":
      record.released ??= event;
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
export function exclusionExemptFrom(lock: LockHistory, record: OperationRecord): number {
  const { trustedPeriod } = record;
  const lostAt =
    trustedPeriod &&
    lock.history.faults.exclusion.firstTimeBetween(grantedAt(lock, record), trustedPeriod.to);
  return lostAt ?? Number.POSITIVE_INFINITY;
}

/** When the server granted the lock, or the earliest time at which it may have. */
function grantedAt(lock: LockHistory, record: OperationRecord): number {
  const fence = findFence(record, lock.name);
  const hold = lock.serverHolds
    .of(record.op)
    .find((candidate) => fence === undefined || candidate.fence === fence);
  return hold?.from ?? record.invoked.at;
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
