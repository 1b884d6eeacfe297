import { type Check, type Measures, perName } from "../check.ts";
import type { Operation, ServerState } from "../events.ts";
import type { History } from "../history.ts";
import type { OperationRecord } from "../operation-record.ts";

/**
 * Checks that a failed or released operation soon disappears from the server. The deadline for removing a failed
 * operation's lease and queue entry depends on the history:
 *
 * - Normally, it's `graceMs` after the last fault.
 * - If the history records all faults, it's `promptMs` after the operation failed. If a client or server fault
 *   interferes, the deadline moves to soon after that fault.
 */
export const leftovers: Check = perName(({ history, name, states, served }, measures, report) => {
  const { operations, faults, lastAt } = history;
  const due = new Map<OperationRecord, Due | undefined>();
  const reported = new Set<string>();
  states.forEach(({ at, holders, queue }, i) => {
    const nextAt = states[i + 1]?.at ?? lastAt;
    const checkEntry = (op: string, until: number, what: string) => {
      const record = operations.get(op);
      if (!record || reported.has(op)) return;
      if (!due.has(record)) due.set(record, findDue(history, record, measures));
      const gone = due.get(record);
      if (!gone || until <= gone.by || faults.exclusion.overlap(record.invoked.at, at)) return;
      // The server may forget a released operation after `remembered` later grants. Count those grants from when the
      // server ended the lease, which may be long before the client got the response.
      const endedAt = Math.min(gone.at, ...served.of(op).map(({ to }) => to));
      const { remembered = Number.POSITIVE_INFINITY } = measures;
      if (record.released && served.endedIn(endedAt, at) >= remembered) return;
      if (record.ended?.turnedAway && !isOwnDoing(states, op, record.ended.at)) return;
      reported.add(op);
      report`${Math.max(at, gone.by)}: ${{ op }} ${gone.how} at ${{ at: gone.at }}, but still ${what} ${{ name }} until ${{ at: until }}`;
    };
    for (const { op, until } of holders) checkEntry(op, Math.min(until, nextAt), "holds");
    for (const { op } of queue) {
      const placeEnd = measures.placesEnd ? findPlaceEnd(operations.get(op)) : nextAt;
      checkEntry(op, Math.min(nextAt, placeEnd), "waits for");
    }
  });
});

/** The server's clock may be slower by this factor. */
const LONGEST = 1.02;

/** Returns when a finished call's queue entry expires. The server may still store the entry after that. */
function findPlaceEnd(record: OperationRecord | undefined): number {
  const waitMs = record?.invoked.waitMs;
  return record?.ended && waitMs !== undefined
    ? record.ended.at + waitMs * LONGEST
    : Number.POSITIVE_INFINITY;
}

interface Due {
  readonly at: number;
  readonly how: string;
  readonly by: number;
}

function findDue(history: History, record: OperationRecord, measures: Measures): Due | undefined {
  const { ended, granted, released, handed } = record;
  const client = handed?.to ?? record.client;
  if (ended && !granted) {
    const how = `ended with the outcome ${ended.type}`;
    return { at: ended.at, how, by: goneBy(history, client, ended.at, measures) };
  }
  // A release has a deadline only if the history records all faults, because a fault could have dropped the request.
  if (!released || measures.promptMs === undefined) return undefined;
  const how = `finished releasing (outcome: ${released.outcome})`;
  const by = released.outcome === "released" ? released.at : goneBy(history, client, released.at, measures);
  return { at: released.at, how, by };
}

/**
 * Whether the operation had a lease or queue entry when its call ended. Returns false if a network duplicate created
 * it, because the client doesn't know about duplicates. A duplicate can run while the original request's rejection is
 * still on its way to the client.
 */
function isOwnDoing(states: readonly ServerState[], op: Operation, endedAt: number): boolean {
  const earlier = states.filter(({ at }) => at <= endedAt);
  const lacksIt = ({ holders, queue, aside = [] }: ServerState) =>
    [...holders, ...queue, ...aside].every((one) => one.op !== op);
  const first = earlier[earlier.findLastIndex(lacksIt) + 1];
  return first !== undefined && !first.byDuplicate;
}

function goneBy(
  { quietAt, faults }: History,
  client: string,
  at: number,
  { graceMs = Number.POSITIVE_INFINITY, promptMs, aftermathMs = 0 }: Measures,
): number {
  if (promptMs === undefined)
    return quietAt === undefined ? Number.POSITIVE_INFINITY : Math.max(quietAt, at) + graceMs;
  // Include faults from just before the call ended, because that's when it sent its last requests.
  const sentAt = at - promptMs;
  const touching = faults.touching(client);
  if (!touching.overlap(sentAt, at + promptMs)) {
    // Cleanup may have to wait for an earlier request whose response was lost.
    const lastFaultAt = touching.endOf(at);
    return (Number.isNaN(lastFaultAt) ? at : Math.max(at, lastFaultAt + aftermathMs)) + promptMs;
  }
  // A fault may have disrupted cleanup, so allow extra time after the faults stop. The client may still be waiting for
  // a response that was lost. After many retries, it also backs off for a long time before the next one.
  const calm = Math.max(faults.calmFrom(client, sentAt, 2 * aftermathMs + promptMs), at);
  return calm + Math.min(calm - at, aftermathMs) + aftermathMs + promptMs;
}

/** After all operations have ended and all TTLs have passed, the server stores nothing. */
export const leaks: Check = ({ end }, _, report) => {
  if (end && end.keys !== 0)
    report`${end.at}: the server still has ${end.keys} keys after everything ended and expired`;
};
