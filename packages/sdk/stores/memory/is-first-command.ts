import type { FirstRequest } from "../../first/commands/is-first-command.ts";
import { type CommandContext, openTable } from "./database/database.ts";
import type { Table } from "./database/expiring-table.ts";

export interface IsFirstRecord {
  readonly callId: string;
  readonly keptUntil: number;
}

export function isFirstRecordsTable(context: CommandContext): Table<IsFirstRecord> {
  return openTable(context, "firsts");
}

/** Claims the key if it's free, and returns whether this call owns it. Retries get the same result. */
export function first(context: CommandContext, { key, callId, forMs }: FirstRequest): boolean {
  const existingRecord = isFirstRecordsTable(context).get(key);
  if (existingRecord) return existingRecord.callId === callId;
  isFirstRecordsTable(context).set(key, { callId, keptUntil: context.now + forMs });
  return true;
}
