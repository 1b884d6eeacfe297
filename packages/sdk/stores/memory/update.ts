import type { AcquireMode } from "../../core/commands/lease-commands.ts";
import type { AcquiredWith, ReleasedWith } from "../../core/commands/piggyback.ts";
import type { Claim } from "../../core/commands/target.ts";
import type { ValueRead, ValueWrite, WriteStatus } from "../../core/commands/value-commands.ts";
import { openTable, type Step } from "./database/database.ts";
import type { Table } from "./database/table.ts";
import { values } from "./guard.ts";
import { acquire } from "./lock/acquire.ts";
import { findOwnLease } from "./lock/holders.ts";
import { release } from "./lock/leases.ts";
import { findLock, type Request } from "./lock/lock.ts";

// `locks.update` piggybacks its read on the acquire and its write on the release.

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

interface Receipt {
  readonly status: WriteStatus;
  readonly keptUntil: number;
}

/**
 * How long a write's receipt is kept after the lease ends. Retries need the receipt, and clients retry until the lease
 * ends.
 */
const SPARE_MS = 60_000;

/** Writes only if the lease is held and the value is unchanged since the read. Retries get the original result. */
export function writeAndRelease(
  step: Step,
  key: string,
  write: ValueWrite,
  lease: WritingLease,
): ReleasedWith<WriteStatus> {
  const receipts: Table<Receipt> = openTable(step, "receipts");
  const id = JSON.stringify([lease.name, lease.attempt]);
  const lock = findLock(step, lease.name);
  const holder = lock && findOwnLease(lock, lease);
  if (!receipts.get(id) && holder?.fence === lease.fence && holder.expiresAt > step.now) {
    const isUnchanged = (values(step).get(key)?.text ?? null) === write.read.value;
    if (isUnchanged) change(step, key, write);
    receipts.set(id, {
      status: isUnchanged ? "written" : "conflict",
      keptUntil: holder.expiresAt + SPARE_MS,
    });
  }
  release(step, lease.name, lease);
  const status = receipts.get(id)?.status ?? "lost";
  return { wasHeld: status !== "lost", work: status };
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
