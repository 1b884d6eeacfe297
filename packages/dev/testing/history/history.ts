import type {
  End,
  Handed,
  HistoryEvent,
  Lost,
  Operation,
  Releasing,
  ServerState,
  Withdrawn,
} from "./events.ts";
import { countWhile, FaultIndex } from "./intervals.ts";
import { bounded, createRecord, findFence, type Noted, type OperationRecord } from "./operation-record.ts";
import { readServed, type Served } from "./server-holds.ts";

export interface History {
  readonly events: readonly HistoryEvent[];
  readonly operations: ReadonlyMap<Operation, OperationRecord>;
  readonly names: ReadonlyMap<string, NameHistory>;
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
  const names = new Map<string, NameHistory>();
  const history: History = {
    events,
    operations,
    names,
    faults: new FaultIndex(events.filter((event) => event.type === "fault")),
    quietAt: events.find(({ type }) => type === "quiet")?.at,
    end: events.findLast((event) => event.type === "end"),
    lastAt: events.at(-1)?.at ?? 0,
  };
  const findName = (name: string): NameHistory => {
    const found = names.get(name) ?? new NameHistory(history, name);
    names.set(name, found);
    return found;
  };

  for (const [index, event] of events.entries()) {
    switch (event.type) {
      case "server":
        findName(event.name).states.push(event);
        continue;
      case "withdrawn": {
        const { states, withdrawn } = findName(event.name);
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
        for (const name of record.names) findName(name).asked.push(record);
        continue;
      }
    }
    const record = operations.get(event.op);
    if (!record) continue;
    if (event.type === "granted" && !record.granted)
      for (const name of record.names) findName(name).granted.push(record);
    note(record, { ...event, index }, toleranceMs);
  }
  return history;
}

type OfOperation = Exclude<Extract<HistoryEvent, { op: Operation }>, { type: "invoked" | "withdrawn" }>;

/** For one-time events, keeps only the first; a check reports duplicates. */
function note(record: OperationRecord, event: Noted<OfOperation>, toleranceMs: number): void {
  const { reliance, conversions } = record;
  switch (event.type) {
    case "queued":
      record.queued ??= event;
      break;
    case "granted":
      if (record.granted) break;
      record.granted = event;
      record.reliance = { from: event.at, to: Math.max(event.until, event.at), end: "until" };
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
      conversions.push({ asked: event, weight: bounded(event.weight) });
      break;
    case "converted":
    case "refused": {
      const latest = conversions.at(-1);
      if (!latest || latest.converted || latest.refused) break;
      if (event.type === "converted") latest.converted = event;
      else latest.refused = event;
      break;
    }
    case "extended":
      if (!reliance) break;
      // A lease that has ended can't be extended. The holder must detect the loss.
      if (reliance.end !== "until" || event.at >= reliance.to + toleranceMs) record.revived ??= event;
      else reliance.to = Math.max(event.until, event.at);
      break;
    case "observed":
      record.observed.push(event);
      break;
    case "handed":
      record.handed ??= event;
      endReliance(record, event);
      break;
    case "lost":
      record.lost ??= event;
      endReliance(record, event);
      break;
    case "releasing":
      record.releasing ??= event;
      endReliance(record, event);
      break;
    case "released":
      record.released ??= event;
      break;
  }
}

function endReliance({ reliance }: OperationRecord, { type, at }: Handed | Lost | Releasing): void {
  if (reliance?.end !== "until" || at > reliance.to) return;
  reliance.to = at;
  reliance.end = type;
}

/**
 * Returns the time from which a lease is exempt from mutual exclusion, or `Infinity` if it never is. A lease becomes
 * exempt when the server loses it or the server's clock jumps. If that happens while the grant is in flight, the whole
 * lease is exempt.
 */
export function exemptFrom(name: NameHistory, record: OperationRecord): number {
  const { reliance } = record;
  const lostAt = reliance && name.history.faults.exclusion.firstIn(grantedAt(name, record), reliance.to);
  return lostAt ?? Number.POSITIVE_INFINITY;
}

/** When the server granted the lock, or the earliest time at which it may have. */
function grantedAt(name: NameHistory, record: OperationRecord): number {
  const fence = findFence(record, name.name);
  const serve = name.served.of(record.op).find((one) => fence === undefined || one.fence === fence);
  return serve?.from ?? record.invoked.at;
}

export class NameHistory {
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
  #served: Served | undefined;

  constructor(history: History, name: string) {
    this.history = history;
    this.name = name;
  }

  stateAt(moment: number): ServerState | undefined {
    const { states } = this;
    return states[countWhile(states.length, (i) => (states[i] as ServerState).at <= moment) - 1];
  }

  get served(): Served {
    this.#served ??= readServed(this.states);
    return this.#served;
  }
}
