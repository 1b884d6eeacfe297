import type { AcquireMode } from "../../core/commands/lease-commands.ts";
import type { Claim } from "../../core/commands/target.ts";
import type { ValueRead, ValueWrite, WriteStatus } from "../../core/commands/value-commands.ts";
import type { AcquiredWith, ReleasedWith } from "../../core/commands/work.ts";
import type { Step } from "./database/database.ts";
import { values } from "./guard.ts";
import { acquire } from "./lock/acquire.ts";
import { endLease, findOwnLease } from "./lock/holders.ts";
import { release } from "./lock/leases.ts";
import { findLock, type Lock, type Request, remember } from "./lock/lock.ts";
import { advance } from "./lock/queue.ts";

// `locks.update`: the read travels with the grant, and the write with the release.

export function acquireAndRead(
  step: Step,
  key: string,
  request: Request,
  mode: AcquireMode,
  maxWaiters: number,
): AcquiredWith<ValueRead | undefined> {
  const lock = acquire(step, request, mode, maxWaiters);
  return {
    lock,
    work: lock.status === "granted" ? { value: values(step).get(key)?.text ?? null } : undefined,
  };
}

export interface WritingLease extends Claim {
  readonly name: string;
  readonly fence: number;
}

/**
 * Writes only while the lease is held, and the key holds what was read. A lost lease is not released: a repetition would
 * take that for a write.
 */
export function writeAndRelease(
  step: Step,
  key: string,
  write: ValueWrite,
  lease: WritingLease,
): ReleasedWith<WriteStatus> {
  const lock = findLock(step, lease.name);
  if (!lock) return { wasHeld: false, work: "lost" };
  const holder = findOwnLease(lock, lease);
  if (!holder) return answerEnded(step, lock, lease);
  if (holder.fence !== lease.fence || holder.expiresAt <= step.now) return { wasHeld: false, work: "lost" };
  if ((values(step).get(key)?.text ?? null) === write.read.value) {
    change(step, key, write);
    release(step, lease.name, lease);
    return { wasHeld: true, work: "written" };
  }
  endLease(lock, holder, "released", step.now);
  remember(lock, conflictOf(lease), "conflict");
  advance(step, lock);
  return { wasHeld: true, work: "conflict" };
}

/** A release proves a write, unless a conflict is remembered with it. No attempt begins with "+". */
function conflictOf({ attempt }: Claim): string {
  return `+conflict:${attempt}`;
}

function answerEnded(step: Step, lock: Lock, lease: WritingLease): ReleasedWith<WriteStatus> {
  const outcome = lock.outcomes.get(lease.attempt);
  if (outcome === "released") {
    const work = lock.outcomes.has(conflictOf(lease)) ? "conflict" : "repeated";
    release(step, lease.name, lease);
    return { wasHeld: true, work };
  }
  const wasGranted = lock.firstFence <= lease.fence && lease.fence <= lock.fence;
  return { wasHeld: false, work: !outcome && wasGranted ? "forgotten" : "lost" };
}

function change(step: Step, key: string, write: ValueWrite): void {
  const table = values(step);
  if (write.type === "delete") {
    table.delete(key);
    return;
  }
  const oldUntil = table.get(key)?.keptUntil ?? Number.POSITIVE_INFINITY;
  table.set(key, {
    text: write.value,
    keptUntil: write.ttlMs === undefined ? oldUntil : step.now + write.ttlMs,
  });
}
