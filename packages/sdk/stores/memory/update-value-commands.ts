import type { Claim } from "../../core/commands/acquire-attempt-fields.ts";
import type { AcquireMode } from "../../core/commands/lease-commands.ts";
import type { PiggybackAcquireReply, PiggybackReleaseReply } from "../../core/commands/piggyback-scripts.ts";
import type { ValueRead, ValueWrite, WriteStatus } from "../../core/commands/update-value-commands.ts";
import { type CommandContext, openTable } from "./database/database.ts";
import type { Table } from "./database/expiring-table.ts";
import { valuesTable } from "./guard-command.ts";
import { acquire } from "./lock/acquire.ts";
import { findOwnLease } from "./lock/holders.ts";
import { release } from "./lock/lease-commands.ts";
import { findLock, type LockRequest } from "./lock/lock-state.ts";

// `locks.update` piggybacks its read on the acquire and its write on the release.

export function acquireAndRead(
  context: CommandContext,
  key: string,
  request: LockRequest,
  mode: AcquireMode,
  maxWaiters: number,
): PiggybackAcquireReply<ValueRead | undefined> {
  const lock = acquire(context, request, mode, maxWaiters);
  return {
    lock,
    work: lock.status === "granted" ? { value: valuesTable(context).get(key)?.text ?? null } : undefined,
  };
}

export interface WriterLease extends Claim {
  readonly name: string;
  readonly fence: number;
}

interface WriteReceipt {
  readonly status: WriteStatus;
  readonly keptUntil: number;
}

/**
 * How long a write's receipt is kept after the lease ends. Retries need the receipt, and clients retry until the lease
 * ends.
 */
const RECEIPT_RETENTION_MS = 60_000;

/** Writes only if the lease is held and the value is unchanged since the read. Retries get the original result. */
export function writeAndRelease(
  context: CommandContext,
  key: string,
  valueWrite: ValueWrite,
  lease: WriterLease,
): PiggybackReleaseReply<WriteStatus> {
  const writeReceipts: Table<WriteReceipt> = openTable(context, "receipts");
  const receiptKey = JSON.stringify([lease.name, lease.attempt]);
  const lock = findLock(context, lease.name);
  const holder = lock && findOwnLease(lock, lease);
  if (!writeReceipts.get(receiptKey) && holder?.fence === lease.fence && holder.expiresAt > context.now) {
    const isValueUnchanged = (valuesTable(context).get(key)?.text ?? null) === valueWrite.read.value;
    if (isValueUnchanged) applyWrite(context, key, valueWrite);
    writeReceipts.set(receiptKey, {
      status: isValueUnchanged ? "written" : "conflict",
      keptUntil: holder.expiresAt + RECEIPT_RETENTION_MS,
    });
  }
  release(context, lease.name, lease);
  const status = writeReceipts.get(receiptKey)?.status ?? "lost";
  return { wasHeld: status !== "lost", work: status };
}

function applyWrite(context: CommandContext, key: string, valueWrite: ValueWrite): void {
  const table = valuesTable(context);
  if (valueWrite.type === "delete") {
    table.delete(key);
    return;
  }
  const previousExpiry = table.get(key)?.keptUntil ?? Number.POSITIVE_INFINITY;
  table.set(key, {
    text: valueWrite.value,
    keptUntil: valueWrite.ttlMs === undefined ? previousExpiry : context.now + valueWrite.ttlMs,
  });
}
