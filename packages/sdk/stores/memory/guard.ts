import type { GuardReply, GuardRequest } from "../../core/commands/guard-command.ts";
import { openTable, type Step } from "./database/database.ts";
import type { Table } from "./database/table.ts";

/** A user-supplied string. */
export interface Value {
  readonly text: string;
  readonly keptUntil: number;
}

/**
 * The highest fencing token used with a key. It's kept after the value is gone, so a stale write can't bring the value
 * back.
 */
export interface Fence {
  readonly fence: number;
  /** Each writer's latest write number under this token, so a retry can't undo a later write. */
  readonly writes: Map<string, number>;
  keptUntil: number;
}

/** User keys have no namespace. */
export function values(step: Step): Table<Value> {
  return openTable({ ...step, namespace: "" }, "values");
}

export function fences(step: Step): Table<Fence> {
  return openTable({ ...step, namespace: "" }, "fences");
}

/** Reads, writes or deletes a key, unless it was used with a greater fencing token. */
export function guard(step: Step, { key, fence, writer, number, keepMs, action }: GuardRequest): GuardReply {
  const { now } = step;
  let seen = fences(step).get(key);
  if (seen && seen.fence > fence) return { fence: seen.fence, value: null };
  if (!seen || seen.fence < fence) {
    seen = { fence, writes: new Map(), keptUntil: now + keepMs };
    fences(step).set(key, seen);
  }
  if (action.type === "get") return { fence, value: values(step).get(key)?.text ?? null };

  if (number > (seen.writes.get(writer) ?? 0)) {
    seen.writes.set(writer, number);
    seen.keptUntil = now + keepMs;
    if (action.type === "delete") values(step).delete(key);
    else values(step).set(key, { text: action.value, keptUntil: now + (action.ttlMs ?? Infinity) });
  }
  return { fence, value: null };
}
