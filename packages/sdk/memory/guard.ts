import type { GuardReply, GuardRequest } from "../core/commands/guard-command.ts";
import type { Step } from "./database.ts";

/** A string of the user. */
export interface Value {
  readonly text: string;
  readonly keptUntil: number;
}

/** The greatest fencing token that a key was used with. It outlives the value, so a late write cannot bring that back. */
export interface Fence {
  readonly fence: number;
  /** The number of the latest write of each writer with this token. A repetition must not undo a later write. */
  readonly writes: Map<string, number>;
  keptUntil: number;
}

/** Reads, writes or deletes a key, unless it was used with a greater fencing token. */
export function guard({ database, now }: Omit<Step, "namespace">, request: GuardRequest): GuardReply {
  const { key, fence, writer, number, keepMs, action } = request;
  let seen = database.fences.get(key, now);
  if (seen && seen.fence > fence) return { fence: seen.fence, value: null };
  if (!seen || seen.fence < fence) {
    seen = { fence, writes: new Map(), keptUntil: now + keepMs };
    database.fences.set(key, seen, now);
  }
  if (action.type === "get") return { fence, value: database.values.get(key, now)?.text ?? null };

  if (number > (seen.writes.get(writer) ?? 0)) {
    seen.writes.set(writer, number);
    seen.keptUntil = now + keepMs;
    if (action.type === "delete") database.values.delete(key);
    else database.values.set(key, { text: action.value, keptUntil: now + (action.ttlMs ?? Infinity) }, now);
  }
  return { fence, value: null };
}
