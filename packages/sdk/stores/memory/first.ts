import type { FirstRequest } from "../../first/commands/first-command.ts";
import { openTable, type Step } from "./database/database.ts";
import type { Table } from "./database/table.ts";

/** The call that was the first with a key of `isFirst`. */
export interface First {
  readonly callId: string;
  readonly keptUntil: number;
}

export function firsts(step: Step): Table<First> {
  return openTable(step, "firsts");
}

/** Gives a free key to this call, and returns whether the key is this call's. A repetition gets the same answer. */
export function first(step: Step, { key, callId, forMs }: FirstRequest): boolean {
  const found = firsts(step).get(key);
  if (found) return found.callId === callId;
  firsts(step).set(key, { callId, keptUntil: step.now + forMs });
  return true;
}
