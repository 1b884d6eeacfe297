import { HoldfastError } from "../../../core/errors.ts";
import { openTable, type Step } from "./database.ts";
import type { Expiring, Table } from "./table.ts";

/** What a name refers to: exactly one kind of lock, or a latch. */
export interface Named extends Expiring {
  readonly kind: string;
  readonly capacity: number;
}

export function names(step: Step): Table<Named> {
  return openTable(step, "names");
}

export function kindMismatch(name: string, { kind, capacity }: Named): HoldfastError {
  return new HoldfastError(
    "kind-mismatch",
    `${JSON.stringify(name)} is in use as a ${kind} of capacity ${capacity}; choose another name or namespace.`,
  );
}
