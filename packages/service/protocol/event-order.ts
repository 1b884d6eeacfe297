import { groupBy } from "@holdfast/sdk/internal";
import type { LockEventBody } from "./shared-types.ts";

// Events are written late and by different instances, so their IDs don't give their order. Their times nearly do, but a
// grant is dated by the database's clock and other events by the service's, and a loss is reported after the fact.
// Fencing tokens settle those cases. The dashboard uses this too, to merge live events into the history.

/** The part of a lease that has one mode. The history may lack its start or its end. */
interface Hold {
  readonly start?: LockEventBody;
  end?: LockEventBody;
  readonly isExclusive: boolean;
}

/** For each event, the events that must have happened before it. */
type Causes = Map<LockEventBody, LockEventBody[]>;

/**
 * Sorts events oldest first, with the end of each lease before the grant that replaced it. An end that was dated after
 * that grant gets the grant's time.
 */
export function orderEvents(events: readonly LockEventBody[]): LockEventBody[] {
  const eventsByTime = [...events].sort((a, b) => a.at - b.at || compareEventIds(a.id, b.id));
  const causes: Causes = new Map(eventsByTime.map((event) => [event, []]));
  for (const lockEvents of groupBy(eventsByTime, ({ name }) => name).values()) {
    const attempts = [...groupBy(lockEvents, ({ holder, id }) => holder ?? id).values()];
    linkHandovers(
      attempts.flatMap((attemptEvents) => findHolds(attemptEvents, causes)),
      causes,
    );
  }
  const orderedEvents: LockEventBody[] = [];
  const add = (event: LockEventBody, latestAt: number) => {
    const earlierEvents = causes.get(event);
    if (earlierEvents === undefined) return;
    causes.delete(event);
    const at = Math.min(event.at, latestAt);
    for (const earlierEvent of earlierEvents) add(earlierEvent, at);
    orderedEvents.push(at < event.at ? backdate(event, at) : event);
  };
  for (const event of eventsByTime) add(event, event.at);
  return orderedEvents;
}

/** Splits one attempt's events into holds, and keeps those events in sequence. */
function findHolds(events: readonly LockEventBody[], causes: Causes): Hold[] {
  // A waiter can be granted the lock before the service has dated its `queued` event.
  const sequence = [...events];
  const firstNonGrant = sequence.findIndex(({ type }) => type !== "acquired");
  if (sequence[firstNonGrant]?.type === "queued") sequence.unshift(...sequence.splice(firstNonGrant, 1));
  const holds: Hold[] = [];
  let mode: LockEventBody["mode"];
  for (const [i, event] of sequence.entries()) {
    const { type, fence } = event;
    const previousEvent = sequence[i - 1];
    if (previousEvent) causes.get(event)?.push(previousEvent);
    mode = event.mode ?? mode;
    const isExclusive = mode === "exclusive";
    const lastHold = holds.at(-1);
    if (type === "acquired") {
      const isDuplicate = lastHold !== undefined && fenceOf(lastHold) === fence;
      if (!isDuplicate) holds.push({ start: event, isExclusive });
    } else if (type !== "queued") {
      // Only the first end counts. A force-released holder also reports the loss, whenever it finds out.
      if (lastHold) lastHold.end ??= event;
      if (type === "converted") holds.push({ start: event, isExclusive });
      else if (!lastHold) holds.push({ end: event, isExclusive });
    }
  }
  return holds;
}

const fenceOf = ({ start, end }: Hold): number => start?.fence ?? end?.fence ?? 0;

/** Makes each hold of one lock start after the conflicting holds that have lower fencing tokens. */
function linkHandovers(holds: readonly Hold[], causes: Causes): void {
  const holdsByFence = holds.filter((hold) => fenceOf(hold) > 0).sort((a, b) => fenceOf(a) - fenceOf(b));
  let exclusiveHolds: Hold[] = [];
  let sharedHolds: Hold[] = [];
  const sharedHoldsByEndTime = new Map<number | undefined, Hold[]>();
  for (const hold of holdsByFence) {
    const { start, end, isExclusive } = hold;
    // Events don't say whether a semaphore was full, so assume that an end in the same millisecond made room.
    const sharedBefore = isExclusive ? sharedHolds : (sharedHoldsByEndTime.get(start?.at ?? -1) ?? []);
    const lastEvents = [...exclusiveHolds, ...sharedBefore].flatMap(({ start, end }) => end ?? start ?? []);
    const firstEvent = start ?? end;
    if (firstEvent) causes.get(firstEvent)?.push(...lastEvents);
    if (isExclusive) {
      exclusiveHolds = [hold];
      sharedHolds = [];
    } else {
      sharedHolds.push(hold);
      sharedHoldsByEndTime.set(end?.at, [...(sharedHoldsByEndTime.get(end?.at) ?? []), hold]);
    }
  }
}

function backdate(event: LockEventBody, at: number): LockEventBody {
  const { heldMs } = event;
  return { ...event, at, ...(heldMs !== undefined && { heldMs: Math.max(0, heldMs - (event.at - at)) }) };
}

/** An ID is a time and a sequence number, such as `1795256582079-10`. */
export function compareEventIds(a: string, b: string): number {
  const [aMs = 0, aSequence = 0] = a.split("-").map(Number);
  const [bMs = 0, bSequence = 0] = b.split("-").map(Number);
  return aMs - bMs || aSequence - bSequence;
}
