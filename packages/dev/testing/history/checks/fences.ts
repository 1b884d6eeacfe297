import { type Check, perName, type Report } from "../check.ts";
import type { Operation, ServerState } from "../events.ts";
import { exemptFrom, type NameHistory } from "../history.ts";
import { countWhile } from "../intervals.ts";
import { listFences, type Token } from "../operation-record.ts";
import { weightAt } from "./conversions.ts";

/**
 * Checks that each fencing token is greater than the lock's earlier tokens. Grant A is known to be earlier than grant B
 * in any of these cases:
 *
 * - The server states show that A came first.
 * - A's client received A before B's call started.
 * - A was received before B, and the two leases can't overlap.
 */
export const fences: Check = perName((name, _, report) => {
  byServer(name, report);
  byClients(name, report);
});

const NONE: Pick<Token, "fence" | "op"> = { fence: Number.NEGATIVE_INFINITY, op: "" };

function byServer({ name, served }: NameHistory, report: Report): void {
  const owners = new Map<number, Operation>();
  // Tokens issued by one script may be in any order, so compare each with `before`, the highest token from earlier
  // scripts.
  let before = NONE;
  let latest = NONE;
  let script: ServerState | undefined;
  for (const { op, fence, from, begunIn, weight, continues } of served.all) {
    if (fence === undefined) continue;
    if (continues?.fence === fence && weight > continues.weight)
      report`${from}: the server gave ${{ op }} more weight on ${{ name }} without a new fencing token (${fence})`;
    if (owners.get(fence) === op) continue;
    if (begunIn !== script) before = latest;
    script = begunIn;
    const other = owners.get(fence);
    if (other !== undefined)
      report`${from}: the server gave fencing token ${fence} for ${{ name }} to both ${{ op: other }} and ${{ op }}`;
    else if (!(fence > before.fence))
      report`${from}: the server gave ${{ op }} fencing token ${fence} for ${{ name }} after giving token ${before.fence} to ${{ op: before.op }}`;
    owners.set(fence, op);
    if (fence > latest.fence) latest = { op, fence };
  }
}

function byClients(named: NameHistory, report: Report): void {
  const { name } = named;
  const tokens = named.granted.flatMap((record) => {
    const isExempt = exemptFrom(named, record) < Number.POSITIVE_INFINITY;
    // Infer grant order from arrival order only if the token arrived while its lease was valid. A paused client may
    // receive its token after the lease has ended and later grants have been made. Such a late token can come from a
    // conversion, or from a grant that arrived while the client's clocks were stopped.
    const { granted, reliance } = record;
    const cameInTime = granted && reliance && granted.until >= granted.at;
    const reliedUntil = cameInTime ? reliance.to : Number.NEGATIVE_INFINITY;
    return listFences(record, name).map((token) => ({
      ...token,
      fence: granted?.fence ?? token.fence,
      ordered: !isExempt && token.at <= reliedUntil,
      capacity: record.capacity,
    }));
  });
  const owners = new Map<number, Token>();
  /** Each token that set a new maximum. */
  const peaks: Token[] = [];
  let highestExclusive = NONE;
  let highestOrdered = NONE;

  for (const token of tokens.sort((a, b) => a.index - b.index)) {
    const { op, fence, at, ordered, weight } = token;
    if (!Number.isSafeInteger(fence)) {
      report`${at}: ${{ op }} got the invalid fencing token ${fence} for ${{ name }}`;
      continue;
    }
    const owner = owners.get(fence);
    // A downgrade may keep the same token.
    if (owner?.op === op && weight <= owner.weight) continue;
    const exclusive = weight >= token.capacity;
    const apart = exclusive ? highestOrdered : highestExclusive;
    const before = countWhile(peaks.length, (i) => (peaks[i] as Token).index < token.askedIndex);
    const known = peaks[before - 1] ?? NONE;
    const earlier = ordered && apart.fence >= fence ? apart : known;
    if (owner && owner.op !== op)
      report`${at}: ${{ op }} got fencing token ${fence} for ${{ name }}, which ${{ op: owner.op }} already has`;
    else if (fence <= earlier.fence)
      report`${at}: the lock gave ${{ op }} fencing token ${fence} for ${{ name }} after giving token ${earlier.fence} to ${{ op: earlier.op }}`;
    owners.set(fence, token);
    if (fence > (peaks.at(-1) ?? NONE).fence) peaks.push(token);
    if (ordered && fence > highestOrdered.fence) highestOrdered = token;
    if (ordered && exclusive && fence > highestExclusive.fence) highestExclusive = token;
  }
}

interface Write {
  readonly op: Operation;
  readonly fence: number;
}

/**
 * Checks that a resource enforces fencing tokens. Once it accepts a write, it must reject writes with a lower token,
 * unless the two leases can coexist. Writes without a token are ignored.
 */
export const effects: Check = (history, _, report) => {
  const latest = new Map<string, { any?: Write; exclusive?: Write }>();
  for (const event of history.events) {
    if (event.type !== "effect" || event.fence === undefined || !event.accepted) continue;
    const { at, op, name, fence } = event;
    const record = history.operations.get(op);
    const exclusive = !record || weightAt(record, at) >= record.capacity;
    const known = latest.get(name) ?? {};
    latest.set(name, known);
    const before = exclusive ? known.any : known.exclusive;
    if (before && fence < before.fence)
      report`${at}: a write by ${{ op }} to ${{ name }} with fencing token ${fence} was accepted after a write by ${{ op: before.op }} with token ${before.fence}`;
    if (!known.any || fence > known.any.fence) known.any = { op, fence };
    if (exclusive && (!known.exclusive || fence > known.exclusive.fence)) known.exclusive = { op, fence };
  }
};
