import type { Context } from "hono";
import { onResponse, replaceMethod } from "./context-writes.ts";

// `c.status()` lasts for the request. If a timeout is answered with it, the handler's later `c.json()` would have that
// status too: a payment would be stored as a 504, or free its key as a 408.

interface StatusCall {
  readonly status: number;
  /** Whether `onError` was at work. */
  readonly isForError: boolean;
}

/** The calls of `c.status()` that no response has used up. */
const openCalls = new WeakMap<Context, readonly StatusCall[]>();

/** Call it once, before the steps run. */
export function followStatusCalls(c: Context): void {
  const setStatus = c.status;
  function noteCall(status: number): void {
    openCalls.set(c, [...(openCalls.get(c) ?? []), { status, isForError: isErrorUnanswered(c) }]);
  }
  noteCall(c.newResponse(null).status);
  replaceMethod(c, "status", (status: 200) => {
    noteCall(status);
    setStatus(status);
  });
  onResponse(c, (response) => useUpStatus(c, response));
}

/** Keeps the status of a failure from passing to a later response. */
export function useUpStatus(c: Context, { status }: Response): void {
  const isUsedUp = (call: StatusCall) => call.isForError || (status >= 400 && call.status === status);
  openCalls.set(c, openCalls.get(c)?.filter((call) => !isUsedUp(call)) ?? []);
}

/** The status that a step would get by default if no other response had been given. */
export function readOwnStatus(c: Context): number {
  return openCalls.get(c)?.at(-1)?.status ?? 200;
}

export function isErrorUnanswered(c: Context): boolean {
  return c.error !== undefined && !c.finalized;
}
