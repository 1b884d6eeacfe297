import type {
  Converted,
  Converting,
  Ended,
  Extended,
  Extending,
  Granted,
  Handed,
  Invoked,
  Observed,
  Operation,
  Refused,
  Released,
  Releasing,
} from "./event-types.ts";

type AcquireRequest = Pick<Invoked, "op" | "client" | "names" | "capacity" | "weight" | "fair" | "waits">;

/** An event with its history index, since events can share a timestamp. */
export type IndexedEvent<Event = { readonly at: number }> = Event & { readonly index: number };

/** A holder's request to change its weight, and the response, if any. */
export interface WeightChange {
  readonly asked: IndexedEvent<Converting>;
  readonly weight: number;
  converted?: IndexedEvent<Converted>;
  refused?: IndexedEvent<Refused>;
}

/** What an operation's client did and learned. Keeps the first event of each kind. */
export interface OperationRecord extends Required<AcquireRequest> {
  readonly invoked: IndexedEvent<Invoked>;
  readonly exclusive: boolean;
  queued?: IndexedEvent;
  granted?: IndexedEvent<Granted>;
  ended?: IndexedEvent<Ended>;
  handed?: IndexedEvent<Handed>;
  lost?: IndexedEvent;
  releasing?: IndexedEvent<Releasing>;
  released?: IndexedEvent<Released>;
  readonly extending: Extending[];
  readonly conversions: WeightChange[];
  readonly observed: Observed[];
  /** The first extension after the lease had ended. */
  lateExtension?: Extended;
  trustedPeriod?: LeaseValidityPeriod;
}

/** Represents unlimited capacity. It must be finite because weights are added and subtracted. */
const UNBOUNDED_CAPACITY = 2 ** 45;

export function clampWeight(weight: number): number {
  return Math.min(weight, UNBOUNDED_CAPACITY);
}

export function createOperationRecord(invoked: IndexedEvent<Invoked>): OperationRecord {
  const { op, client, names, fair = true, waits = true } = invoked;
  const [capacity, weight] = [clampWeight(invoked.capacity), clampWeight(invoked.weight)];
  const exclusive = weight >= capacity;
  const request = { op, client, names, capacity, weight, fair, waits };
  return { ...request, invoked, exclusive, extending: [], conversions: [], observed: [] };
}

export function findFence(opRecord: OperationRecord, name: string): number | undefined {
  return fenceFromEvent(opRecord, name, opRecord.granted);
}

function fenceFromEvent(
  { names }: OperationRecord,
  name: string,
  grantEvent?: Granted | Converted,
): number | undefined {
  return grantEvent?.fences[names.length === 1 ? 0 : names.indexOf(name)];
}

export interface FencingToken extends IndexedEvent {
  readonly op: Operation;
  readonly fence: number;
  /** The index of the earliest request that could have produced this token. */
  readonly requestIndex: number;
  readonly weight: number;
}

export function listFences(opRecord: OperationRecord, name: string): FencingToken[] {
  const grant = { asked: opRecord.invoked, converted: opRecord.granted, weight: opRecord.weight };
  // A conversion that got no response may still have run. A later conversion to the same weight then receives the token
  // that the first one produced, so remember the first request for each weight.
  const firstRequestIndexByWeight = new Map<number, number>();
  return [grant, ...opRecord.conversions].flatMap(({ asked, converted: grantEvent, weight }) => {
    const requestIndex = firstRequestIndexByWeight.get(weight) ?? asked.index;
    if (grantEvent) firstRequestIndexByWeight.clear();
    else firstRequestIndexByWeight.set(weight, requestIndex);
    const fence = fenceFromEvent(opRecord, name, grantEvent);
    if (!grantEvent || fence === undefined) return [];
    return [{ op: opRecord.op, fence, at: grantEvent.at, index: grantEvent.index, requestIndex, weight }];
  });
}

/**
 * The period when a holder could rely on its lease: from learning of the grant until it released the lease, transferred
 * it, detected its loss, or reached its expiration.
 */
interface LeaseValidityPeriod {
  readonly from: number;
  to: number;
  end: "until" | "handed" | "lost" | "releasing";
}
