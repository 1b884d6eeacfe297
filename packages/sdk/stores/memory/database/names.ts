import { HoldfastError } from "../../../core/errors.ts";
import { openTable, type Step } from "./database.ts";
import type { Expiring, Table } from "./table.ts";

/** What a name stands for: a lock of some kind, or a latch. It is never two of them at a time. */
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
