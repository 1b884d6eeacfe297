import { checkEachLock, type HistoryCheck, type ReportViolation } from "../check-types-and-reporter.ts";
import type { Operation, ServerState } from "../event-types.ts";
import { countWhile } from "../fault-intervals.ts";
import { exclusionExemptFrom, type LockHistory } from "../history.ts";
import { type FencingToken, listFences } from "../operation-record.ts";
import { weightAt } from "./upgrades-and-downgrades.ts";

/**
 * Checks that each fencing token is greater than the lock's earlier tokens. Grant A is known to be earlier than grant B
 * in any of these cases:
 *
 * - The server states show that A came first.
 * - A's client received A before B's call started.
 * - A was received before B, and the two leases can't overlap.
 */
export const fencesCheck: HistoryCheck = checkEachLock((lock, _, report) => {
  checkServerFences(lock, report);
  checkClientFences(lock, report);
});

const NO_FENCING_TOKEN: Pick<FencingToken, "fence" | "op"> = { fence: Number.NEGATIVE_INFINITY, op: "" };

function checkServerFences({ name, serverHolds }: LockHistory, report: ReportViolation): void {
  const opByFence = new Map<number, Operation>();
  // Tokens issued by one script may be in any order, so compare each with `highestEarlierScriptToken`, the highest
  // token from earlier scripts.
  let highestEarlierScriptToken = NO_FENCING_TOKEN;
  let highestToken = NO_FENCING_TOKEN;
  let currentServerState: ServerState | undefined;
  for (const { op, fence, from, firstState, weight, previousHold } of serverHolds.all) {
    if (fence === undefined) continue;
    if (previousHold?.fence === fence && weight > previousHold.weight)
      report`${from}: the server gave ${{ op }} more weight on ${{ name }} without a new fencing token (${fence})`;
    if (opByFence.get(fence) === op) continue;
    if (firstState !== currentServerState) highestEarlierScriptToken = highestToken;
    currentServerState = firstState;
    const otherOp = opByFence.get(fence);
    if (otherOp !== undefined)
      report`${from}: the server gave fencing token ${fence} for ${{ name }} to both ${{ op: otherOp }} and ${{ op }}`;
    else if (!(fence > highestEarlierScriptToken.fence))
      report`${from}: the server gave ${{ op }} fencing token ${fence} for ${{ name }} after giving token ${highestEarlierScriptToken.fence} to ${{ op: highestEarlierScriptToken.op }}`;
    opByFence.set(fence, op);
    if (fence > highestToken.fence) highestToken = { op, fence };
  }
}

function checkClientFences(lock: LockHistory, report: ReportViolation): void {
  const { name } = lock;
  const tokens = lock.granted.flatMap((opRecord) => {
    const isExemptFromExclusion = exclusionExemptFrom(lock, opRecord) < Number.POSITIVE_INFINITY;
    // Infer grant order from arrival order only if the token arrived while its lease was valid. A paused client may
    // receive its token after the lease has ended and later grants have been made. Such a late token can come from a
    // conversion, or from a grant that arrived while the client's clocks were stopped.
    const { granted, trustedPeriod } = opRecord;
    const arrivedInTime = granted && trustedPeriod && granted.until >= granted.at;
    const trustedUntil = arrivedInTime ? trustedPeriod.to : Number.NEGATIVE_INFINITY;
    return listFences(opRecord, name).map((token) => ({
      ...token,
      fence: granted?.fence ?? token.fence,
      hasKnownOrder: !isExemptFromExclusion && token.at <= trustedUntil,
      capacity: opRecord.capacity,
    }));
  });
  const tokenByFence = new Map<number, FencingToken>();
  /** Each token that set a new maximum. */
  const runningMaxTokens: FencingToken[] = [];
  let highestExclusiveToken = NO_FENCING_TOKEN;
  let highestOrderedToken = NO_FENCING_TOKEN;

  for (const token of tokens.sort((a, b) => a.index - b.index)) {
    const { op, fence, at, hasKnownOrder, weight } = token;
    if (!Number.isSafeInteger(fence)) {
      report`${at}: ${{ op }} got the invalid fencing token ${fence} for ${{ name }}`;
      continue;
    }
    const sameFenceToken = tokenByFence.get(fence);
    // A downgrade may keep the same token.
    if (sameFenceToken?.op === op && weight <= sameFenceToken.weight) continue;
    const isExclusive = weight >= token.capacity;
    const highestConflictingToken = isExclusive ? highestOrderedToken : highestExclusiveToken;
    const earlierMaxCount = countWhile(
      runningMaxTokens.length,
      (i) => (runningMaxTokens[i] as FencingToken).index < token.requestIndex,
    );
    const highestTokenBeforeRequest = runningMaxTokens[earlierMaxCount - 1] ?? NO_FENCING_TOKEN;
    const earlierToken =
      hasKnownOrder && highestConflictingToken.fence >= fence
        ? highestConflictingToken
        : highestTokenBeforeRequest;
    if (sameFenceToken && sameFenceToken.op !== op)
      report`${at}: ${{ op }} got fencing token ${fence} for ${{ name }}, which ${{ op: sameFenceToken.op }} already has`;
    else if (fence <= earlierToken.fence)
      report`${at}: the lock gave ${{ op }} fencing token ${fence} for ${{ name }} after giving token ${earlierToken.fence} to ${{ op: earlierToken.op }}`;
    tokenByFence.set(fence, token);
    if (fence > (runningMaxTokens.at(-1) ?? NO_FENCING_TOKEN).fence) runningMaxTokens.push(token);
    if (hasKnownOrder && fence > highestOrderedToken.fence) highestOrderedToken = token;
    if (hasKnownOrder && isExclusive && fence > highestExclusiveToken.fence) highestExclusiveToken = token;
  }
}

interface FencedWrite {
  readonly op: Operation;
  readonly fence: number;
}

/**
 * Checks that a resource enforces fencing tokens. Once it accepts a write, it must reject writes with a lower token,
 * unless the two leases can coexist. Writes without a token are ignored.
 */
export const fencedWritesCheck: HistoryCheck = (history, _, report) => {
  const highestWritesByLock = new Map<string, { any?: FencedWrite; exclusive?: FencedWrite }>();
  for (const event of history.events) {
    if (event.type !== "effect" || event.fence === undefined || !event.accepted) continue;
    const { at, op, name, fence } = event;
    const opRecord = history.operations.get(op);
    const isExclusive = !opRecord || weightAt(opRecord, at) >= opRecord.capacity;
    const highestWrites = highestWritesByLock.get(name) ?? {};
    highestWritesByLock.set(name, highestWrites);
    const highestConflictingWrite = isExclusive ? highestWrites.any : highestWrites.exclusive;
    if (highestConflictingWrite && fence < highestConflictingWrite.fence)
      report`${at}: a write by ${{ op }} to ${{ name }} with fencing token ${fence} was accepted after a write by ${{ op: highestConflictingWrite.op }} with token ${highestConflictingWrite.fence}`;
    if (!highestWrites.any || fence > highestWrites.any.fence) highestWrites.any = { op, fence };
    if (isExclusive && (!highestWrites.exclusive || fence > highestWrites.exclusive.fence))
      highestWrites.exclusive = { op, fence };
  }
};
