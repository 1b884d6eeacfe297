import { latchChannel } from "../../core/commands/channels.ts";
import type { LatchAsk } from "../../core/commands/lock-commands.ts";
import { publish, type Step } from "./database/database.ts";
import { kindMismatch, names } from "./database/names.ts";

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
export function latch(step: Step, name: string, request: LatchAsk): number {
  const found = findLatch(step, name, request.count);
  return request.attempt === ""
    ? read(step, found, request)
    : countDown(step, name, found ?? newLatch(request), request);
}

function read(step: Step, latch: Latch | undefined, { count, keepMs }: LatchAsk): number {
  if (!latch) return count;
  // A waiter keeps a closed latch alive.
  if (latch.remaining > 0 && keepMs > 0) keep(step, latch, keepMs);
  return latch.remaining;
}

function countDown(step: Step, name: string, latch: Latch, { attempt, n, keepMs }: LatchAsk): number {
  if (latch.remaining > 0 && !latch.counted.has(attempt)) {
    latch.remaining = Math.max(latch.remaining - n, 0);
    latch.counted.set(attempt, latch.remaining);
    keep(step, latch, keepMs);
    names(step).set(name, latch);
  }
  const remaining = latch.counted.get(attempt) ?? 0;
  if (remaining === 0) publish(step, latchChannel(name), "ask");
  return remaining;
}

function keep({ now }: Step, latch: Latch, keepMs: number): void {
  latch.keepMs = Math.max(latch.keepMs, keepMs);
  latch.keptUntil = now + latch.keepMs;
}

/** @throws HoldfastError `kind-mismatch` if the name belongs to a lock, or a latch with a different count. */
function findLatch(step: Step, name: string, count: number): Latch | undefined {
  const found = names(step).get(name);
  if (!found || found.kind === "unused") return undefined;
  if (found.kind !== "latch" || found.capacity !== count) throw kindMismatch(name, found);
  return found as Latch;
}

function newLatch({ count }: LatchAsk): Latch {
  return { kind: "latch", capacity: count, remaining: count, counted: new Map(), keepMs: 0, keptUntil: 0 };
}
