import { HoldfastError } from "../../../core/errors.ts";
import { type CommandContext, openTable } from "./database.ts";
import type { ExpiringValue, Table } from "./expiring-table.ts";

/** What a name refers to: exactly one kind of lock, or a latch. */
export interface LockOrLatchRecord extends ExpiringValue {
  readonly kind: string;
  readonly capacity: number;
}

export function lockNamesTable(context: CommandContext): Table<LockOrLatchRecord> {
  return openTable(context, "names");
}

export function kindMismatchError(name: string, { kind, capacity }: LockOrLatchRecord): HoldfastError {
  return new HoldfastError(
    "kind-mismatch",
    `${JSON.stringify(name)} is in use as a ${kind} of capacity ${capacity}; choose another name or namespace.`,
  );
}
