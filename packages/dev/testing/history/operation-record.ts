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
} from "./events.ts";

type Request = Pick<Invoked, "op" | "client" | "names" | "capacity" | "weight" | "fair" | "waits">;

/** An event with its history index, since events can share a timestamp. */
export type Noted<Event = { readonly at: number }> = Event & { readonly index: number };

/** A holder's request to change its weight, and the response, if any. */
export interface Conversion {
  readonly asked: Noted<Converting>;
  readonly weight: number;
  converted?: Noted<Converted>;
  refused?: Noted<Refused>;
}

/** What an operation's client did and learned. Keeps the first event of each kind. */
export interface OperationRecord extends Required<Request> {
  readonly invoked: Noted<Invoked>;
  readonly exclusive: boolean;
  queued?: Noted;
  granted?: Noted<Granted>;
  ended?: Noted<Ended>;
  handed?: Noted<Handed>;
  lost?: Noted;
  releasing?: Noted<Releasing>;
  released?: Noted<Released>;
  readonly extending: Extending[];
  readonly conversions: Conversion[];
  readonly observed: Observed[];
  /** The first extension after the lease had ended. */
  revived?: Extended;
  reliance?: Reliance;
}

/** Represents unlimited capacity. It must be finite because weights are added and subtracted. */
const UNBOUNDED = 2 ** 45;

export function bounded(weight: number): number {
  return Math.min(weight, UNBOUNDED);
}

export function createRecord(invoked: Noted<Invoked>): OperationRecord {
  const { op, client, names, fair = true, waits = true } = invoked;
  const [capacity, weight] = [bounded(invoked.capacity), bounded(invoked.weight)];
  const exclusive = weight >= capacity;
  const request = { op, client, names, capacity, weight, fair, waits };
  return { ...request, invoked, exclusive, extending: [], conversions: [], observed: [] };
}

export function findFence(record: OperationRecord, name: string): number | undefined {
  return fenceIn(record, name, record.granted);
}

function fenceIn({ names }: OperationRecord, name: string, told?: Granted | Converted): number | undefined {
  return told?.fences[names.length === 1 ? 0 : names.indexOf(name)];
}

export interface Token extends Noted {
  readonly op: Operation;
  readonly fence: number;
  /** The index of the earliest request that could have produced this token. */
  readonly askedIndex: number;
  readonly weight: number;
}

export function listFences(record: OperationRecord, name: string): Token[] {
  const grant = { asked: record.invoked, converted: record.granted, weight: record.weight };
  // A conversion that got no response may still have run. A later conversion to the same weight then receives the token
  // that the first one produced, so remember the first request for each weight.
  const firstAsked = new Map<number, number>();
  return [grant, ...record.conversions].flatMap(({ asked, converted: told, weight }) => {
    const askedIndex = firstAsked.get(weight) ?? asked.index;
    if (told) firstAsked.clear();
    else firstAsked.set(weight, askedIndex);
    const fence = fenceIn(record, name, told);
    if (!told || fence === undefined) return [];
    return [{ op: record.op, fence, at: told.at, index: told.index, askedIndex, weight }];
  });
}

/**
 * The period when a holder could rely on its lease: from learning of the grant until it released the lease, transferred
 * it, detected its loss, or reached its expiration.
 */
interface Reliance {
  readonly from: number;
  to: number;
  end: "until" | "handed" | "lost" | "releasing";
}
