import type { FirstRequest } from "../../first/commands/first-command.ts";
import { openTable, type Step } from "./database/database.ts";
import type { Table } from "./database/table.ts";

export interface First {
  readonly callId: string;
  readonly keptUntil: number;
}

export function firsts(step: Step): Table<First> {
  return openTable(step, "firsts");
}

/** Claims the key if it's free, and returns whether this call owns it. Retries get the same result. */
export function first(step: Step, { key, callId, forMs }: FirstRequest): boolean {
  const found = firsts(step).get(key);
  if (found) return found.callId === callId;
  firsts(step).set(key, { callId, keptUntil: step.now + forMs });
  return true;
}
