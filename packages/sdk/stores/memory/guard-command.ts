import type { GuardReply, GuardRequest } from "../../core/commands/fenced-write-guard-command.ts";
import { type CommandContext, openTable } from "./database/database.ts";
import type { Table } from "./database/expiring-table.ts";

/** A user-supplied string. */
export interface StoredValue {
  readonly text: string;
  readonly keptUntil: number;
}

/**
 * The highest fencing token used with a key. It's kept after the value is gone, so a stale write can't bring the value
 * back.
 */
export interface FenceRecord {
  readonly fence: number;
  /** Each writer's latest write number under this token, so a retry can't undo a later write. */
  readonly writes: Map<string, number>;
  keptUntil: number;
}

/** User keys have no namespace. */
export function valuesTable(context: CommandContext): Table<StoredValue> {
  return openTable({ ...context, namespace: "" }, "values");
}

export function fencesTable(context: CommandContext): Table<FenceRecord> {
  return openTable({ ...context, namespace: "" }, "fences");
}

/** Reads, writes or deletes a key, unless it was used with a greater fencing token. */
export function runGuardedAction(
  context: CommandContext,
  { key, fence, writer, number, keepMs, action }: GuardRequest,
): GuardReply {
  const { now } = context;
  let fenceRecord = fencesTable(context).get(key);
  if (fenceRecord && fenceRecord.fence > fence) return { fence: fenceRecord.fence, value: null };
  if (!fenceRecord || fenceRecord.fence < fence) {
    fenceRecord = { fence, writes: new Map(), keptUntil: now + keepMs };
    fencesTable(context).set(key, fenceRecord);
  }
  if (action.type === "get") return { fence, value: valuesTable(context).get(key)?.text ?? null };

  if (number > (fenceRecord.writes.get(writer) ?? 0)) {
    fenceRecord.writes.set(writer, number);
    fenceRecord.keptUntil = now + keepMs;
    if (action.type === "delete") valuesTable(context).delete(key);
    else valuesTable(context).set(key, { text: action.value, keptUntil: now + (action.ttlMs ?? Infinity) });
  }
  return { fence, value: null };
}
