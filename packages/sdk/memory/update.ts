import type { AcquireMode } from "../core/commands/lease-commands.ts";
import type { Claim } from "../core/commands/target.ts";
import type { ValueRead, ValueWrite, WriteStatus } from "../core/commands/value-commands.ts";
import type { AcquiredWith, ReleasedWith } from "../core/commands/work.ts";
import type { Step } from "./database.ts";
import { values } from "./guard.ts";
import { acquire } from "./lock/acquire.ts";
import { findOwnLease } from "./lock/holders.ts";
import { release } from "./lock/leases.ts";
import { findLock, type Lock, type Request } from "./lock/lock.ts";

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

/** Writes only while the lease is held. A lost lease is not released: a repetition would take that for a write. */
export function writeAndRelease(
  step: Step,
  key: string,
  write: ValueWrite,
  lease: WritingLease,
): ReleasedWith<WriteStatus> {
  const lock = findLock(step, lease.name);
  const status = lock ? findStatus(lock, lease, step.now) : "lost";
  if (status === "written") change(step, key, write);
  const wasHeld = status === "written" || status === "repeated";
  if (wasHeld) release(step, lease.name, lease);
  return { wasHeld, work: status };
}

function findStatus(lock: Lock, lease: WritingLease, now: number): WriteStatus {
  const holder = findOwnLease(lock, lease);
  if (holder) return holder.fence === lease.fence && holder.expiresAt > now ? "written" : "lost";
  const outcome = lock.outcomes.get(lease.attempt);
  if (outcome) return outcome === "released" ? "repeated" : "lost";
  const wasGranted = lock.firstFence <= lease.fence && lease.fence <= lock.fence;
  return wasGranted ? "forgotten" : "lost";
}

function change(step: Step, key: string, write: ValueWrite): void {
  const table = values(step);
  const old = table.get(key);
  if (write.type === "delete") {
    table.delete(key);
  } else if (write.type === "set" && write.ttlMs !== undefined) {
    table.set(key, { text: write.value, keptUntil: step.now + write.ttlMs });
  } else if (write.type === "set" || old) {
    table.set(key, { text: write.value, keptUntil: old?.keptUntil ?? Number.POSITIVE_INFINITY });
  }
}
