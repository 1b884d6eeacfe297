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
export type Indexed<Event = { readonly at: number }> = Event & { readonly index: number };

/** A holder's request to change its weight, and the response, if any. */
export interface Conversion {
  readonly asked: Indexed<Converting>;
  readonly weight: number;
  converted?: Indexed<Converted>;
  refused?: Indexed<Refused>;
}

/** What an operation's client did and learned. Keeps the first event of each kind. */
export interface OperationRecord extends Required<AcquireRequest> {
  readonly invoked: Indexed<Invoked>;
  readonly exclusive: boolean;
  queued?: Indexed;
  granted?: Indexed<Granted>;
  ended?: Indexed<Ended>;
  handed?: Indexed<Handed>;
  lost?: Indexed;
  releasing?: Indexed<Releasing>;
  released?: Indexed<Released>;
  readonly extending: Extending[];
  readonly conversions: Conversion[];
  readonly observed: Observed[];
  /** The first extension after the lease had ended. */
  lateExtension?: Extended;
  trustedPeriod?: TrustedPeriod;
}

/** Represents unlimited capacity. It must be finite because weights are added and subtracted. */
const UNBOUNDED_CAPACITY = 2 ** 45;

export function clampWeight(weight: number): number {
  return Math.min(weight, UNBOUNDED_CAPACITY);
}

export function createRecord(invoked: Indexed<Invoked>): OperationRecord {
  const { op, client, names, fair = true, waits = true } = invoked;
  const [capacity, weight] = [clampWeight(invoked.capacity), clampWeight(invoked.weight)];
  const exclusive = weight >= capacity;
  const request = { op, client, names, capacity, weight, fair, waits };
  return { ...request, invoked, exclusive, extending: [], conversions: [], observed: [] };
}

export function findFence(record: OperationRecord, name: string): number | undefined {
  return fenceFromEvent(record, name, record.granted);
}

function fenceFromEvent(
  { names }: OperationRecord,
  name: string,
  grantEvent?: Granted | Converted,
): number | undefined {
  return grantEvent?.fences[names.length === 1 ? 0 : names.indexOf(name)];
}

export interface FencingToken extends Indexed {
  readonly op: Operation;
  readonly fence: number;
  /** The index of the earliest request that could have produced this token. */
  readonly requestIndex: number;
  readonly weight: number;
}

export function listFences(record: OperationRecord, name: string): FencingToken[] {
  const grant = { asked: record.invoked, converted: record.granted, weight: record.weight };
  // A conversion that got no response may still have run. A later conversion to the same weight then receives the token
  // that the first one produced, so remember the first request for each weight.
  const firstRequestByWeight = new Map<number, number>();
  return [grant, ...record.conversions].flatMap(({ asked, converted: grantEvent, weight }) => {
    const requestIndex = firstRequestByWeight.get(weight) ?? asked.index;
    if (grantEvent) firstRequestByWeight.clear();
    else firstRequestByWeight.set(weight, requestIndex);
    const fence = fenceFromEvent(record, name, grantEvent);
    if (!grantEvent || fence === undefined) return [];
    return [{ op: record.op, fence, at: grantEvent.at, index: grantEvent.index, requestIndex, weight }];
  });
}

/**
 * The period when a holder could rely on its lease: from learning of the grant until it released the lease, transferred
 * it, detected its loss, or reached its expiration.
 */
interface TrustedPeriod {
  readonly from: number;
  to: number;
  end: "until" | "handed" | "lost" | "releasing";
}
