import { type Check, type Measures, perName } from "../check.ts";
import type { ServerState } from "../events.ts";
import type { NameHistory } from "../history.ts";
import type { OperationRecord } from "../operation-record.ts";
import { freeFrom } from "../server-holds.ts";

/**
 * Checks that dead clients don't block the lock for long. If the holders die together with any number of waiters at the
 * front of the queue, a live client must acquire the lock within two claim windows after the leases expire. If multiple
 * clients died, that deadline is extended by one `ttlMs`.
 */
export const successors: Check = perName((named, measures, report) => {
  const { history, name, served } = named;
  const { skipsDead, promptMs, aftermathMs = 0 } = measures;
  if (!skipsDead || promptMs === undefined) return;
  const { faults, operations, lastAt } = history;
  for (const death of faults.all) {
    if (death.breaks !== "client" || death.until !== Number.POSITIVE_INFINITY) continue;
    // Look at the server state `promptMs` after the client died, when its last requests have arrived.
    const at = death.at + promptMs;
    const found = successorAt(named, at, measures);
    if (!found) continue;
    const { waiter, dead, endsAt, by } = found;
    if (by > lastAt || (waiter.ended && waiter.ended.at <= by)) continue;
    const isDisturbed = ({ client }: OperationRecord) =>
      faults.all.some(
        (fault) =>
          fault.client === client && fault.until !== Number.POSITIVE_INFINITY && fault.at > at - aftermathMs,
      );
    if (dead.some(isDisturbed) || faults.felt(waiter.client, death.at, by, aftermathMs)) continue;
    if (faults.deaf(waiter.client).overlap(death.at, by)) continue;
    const next = served.all.find(
      ({ op, from }) => from > at && !isDead(named, operations.get(op)?.client ?? "", at),
    );
    if (next && next.from <= by) continue;
    report`${by}: dead clients' leases on ${{ name }} ended at ${{ at: endsAt }}, but ${{ op: waiter.op }} was still waiting behind ${dead.length} calls from dead clients at ${{ at: by }}`;
  }
});

function successorAt(named: NameHistory, at: number, { promptMs = 0, claimMs: usualMs = 0 }: Measures) {
  const state = named.stateAt(at);
  const records = (entries: readonly { op: string }[]) =>
    entries.flatMap(({ op }) => named.history.operations.get(op) ?? []);
  const isAlive = ({ client }: OperationRecord) => !isDead(named, client, at);
  const leases = state?.holders.filter(({ until }) => until > at) ?? [];
  const queue = records(state?.queue ?? []);
  const waiter = queue.find(isAlive);
  if (!state || !waiter || leases.length === 0 || records(leases).some(isAlive)) return undefined;
  // This client isn't really waiting. It already acquired the lock, and a late duplicate request created its queue
  // entry.
  if (waiter.granted && waiter.granted.at <= at) return undefined;

  const dead = [...records(leases), ...queue.slice(0, queue.indexOf(waiter))];
  const longest = (option: "claimMs" | "ttlMs" | "lockDelayMs", otherwise = 0) =>
    Math.max(...[waiter, ...dead].map(({ invoked }) => invoked[option] ?? otherwise));
  const endsAt = Math.max(state.closedUntil ?? at, ...leases.map(({ until }) => until));
  const wereSeveral = new Set(dead.map(({ client }) => client)).size > 1;
  const windowMs = longest("claimMs", usualMs) + longest("lockDelayMs");
  const by = endsAt + longest("lockDelayMs") + 2 * windowMs + (wereSeveral ? longest("ttlMs") : 0) + promptMs;
  return { waiter, dead, endsAt, by };
}

function isDead({ history }: NameHistory, client: string, at: number): boolean {
  return history.faults.down(client).endOf(at) === Number.POSITIVE_INFINITY;
}

/** Checks that a missed notification alone never causes a timeout. A waiter must poll once more before giving up. */
export const lastLook: Check = perName((named, { promptMs, travelMs, aftermathMs = 0 }, report) => {
  if (promptMs === undefined || travelMs === undefined) return;
  const { history, name } = named;
  for (const record of named.asked) {
    const { op, invoked, ended, names } = record;
    const { waitMs = 0, ttlMs = promptMs } = invoked;
    if (ended?.type !== "failed" || ended.turnedAway || names.length > 1) continue;
    if (Math.min(waitMs, ttlMs) < promptMs) continue;
    const from = ended.at - travelMs;
    const state = named.stateAt(from);
    if (!state || state !== named.stateAt(ended.at) || !isItsTurn(state, record, from, ended.at)) continue;
    const faults = history.faults.during(record, from - aftermathMs, ended.at);
    if (faults.some(({ only }) => only !== "notifications")) continue;
    report`${ended.at}: ${{ op }} timed out at ${{ at: ended.at }}, though ${{ name }} had been available to it since at least ${{ at: from }}`;
  }
});

/** Whether, for the whole period, the lock was reserved for the waiter or free with nobody ahead. */
function isItsTurn(state: ServerState, { op, weight }: OperationRecord, from: number, to: number): boolean {
  if (state.holders.some((holder) => holder.op === op && holder.until > to)) return true;
  return state.queue[0]?.op === op && freeFrom(state, weight) <= from;
}
