import type { LatchAsk } from "../../core/commands/lock-commands.ts";
import { latchChannel } from "../../core/commands/notification-channels.ts";
import { type CommandContext, publish } from "./database/database.ts";
import { kindMismatchError, lockNamesTable } from "./database/lock-names-table.ts";

/** A latch is created by its first countdown. It opens at zero and stays open until it expires. */
export interface Latch {
  readonly kind: "latch";
  /** The initial count. */
  readonly capacity: number;
  remaining: number;
  /**
   * Maps each attempt to the count that remained after it counted down. A retry gets that value and doesn't count down
   * again.
   */
  readonly counted: Map<string, number>;
  /** The longest retention any caller requested. */
  keepMs: number;
  keptUntil: number;
}

/** Returns the remaining count. Only counts down if an attempt ID is given. */
export function runLatchCommand(context: CommandContext, name: string, request: LatchAsk): number {
  const existingLatch = findLatch(context, name, request.count);
  return request.attempt === ""
    ? readLatch(context, existingLatch, request)
    : countDown(context, name, existingLatch ?? newLatch(request), request);
}

function readLatch(context: CommandContext, latch: Latch | undefined, { count, keepMs }: LatchAsk): number {
  if (!latch) return count;
  // A waiter keeps a closed latch alive.
  if (latch.remaining > 0 && keepMs > 0) extendExpiry(context, latch, keepMs);
  return latch.remaining;
}

function countDown(
  context: CommandContext,
  name: string,
  latch: Latch,
  { attempt, n, keepMs }: LatchAsk,
): number {
  if (latch.remaining > 0 && !latch.counted.has(attempt)) {
    latch.remaining = Math.max(latch.remaining - n, 0);
    latch.counted.set(attempt, latch.remaining);
    extendExpiry(context, latch, keepMs);
    lockNamesTable(context).set(name, latch);
  }
  const remainingCount = latch.counted.get(attempt) ?? 0;
  if (remainingCount === 0) publish(context, latchChannel(name), "ask");
  return remainingCount;
}

function extendExpiry({ now }: CommandContext, latch: Latch, retentionMs: number): void {
  latch.keepMs = Math.max(latch.keepMs, retentionMs);
  latch.keptUntil = now + latch.keepMs;
}

/** @throws HoldfastError `kind-mismatch` if the name belongs to a lock, or a latch with a different count. */
function findLatch(context: CommandContext, name: string, count: number): Latch | undefined {
  const lockOrLatch = lockNamesTable(context).get(name);
  if (!lockOrLatch || lockOrLatch.kind === "unused") return undefined;
  if (lockOrLatch.kind !== "latch" || lockOrLatch.capacity !== count)
    throw kindMismatchError(name, lockOrLatch);
  return lockOrLatch as Latch;
}

function newLatch({ count }: LatchAsk): Latch {
  return { kind: "latch", capacity: count, remaining: count, counted: new Map(), keepMs: 0, keptUntil: 0 };
}
