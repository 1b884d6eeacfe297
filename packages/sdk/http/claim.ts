import type { OnceRun } from "../once/outcome.ts";
import { freesKey, type Remember } from "./remember.ts";
import type { IdempotentRun } from "./run.ts";

/** What one wrapper asks for on behalf of one request. */
export interface Claim {
  /** Stands for the wrapper. */
  readonly wrapper: object;
  /** The function that has named the caller. `undefined`: the Authorization header. */
  readonly scope: unknown;
  readonly caller: string | number;
  readonly key: string;
  /** The key of `once`. */
  readonly name: string;
  /** The `remember` of this wrapper and of those around it. */
  readonly remembers: readonly Remember[];
  /** The hold of the wrapper around this one. */
  readonly outer: Hold | undefined;
}

/** A claim that was granted, so that its handler runs. */
export interface Hold extends Claim {
  readonly run: OnceRun;
  /** Whether the wrapper has given a response, so that the code around it may be running again. */
  readonly isAnswered: () => boolean;
  /** Whether the request has had another run that does not enclose this one. */
  readonly hasSibling: boolean;
  /** The `remember` of the wrappers further in that have left the request to this one. */
  readonly joined: Remember[];
  /** Set if a wrapper further in has decided. */
  isSuperseded?: true;
  /** Set if no response may free the key. */
  isCommitted?: true;
  /** Set when the response has been judged. `reusable`: the key is free, or a corrected request may have it. */
  ending?: "used" | "reusable";
}

/** One wrapper that remembers a response is enough to keep its key. */
export function strictestOf(remembers: readonly Remember[]): { readonly remember: Remember } {
  return { remember: (response) => remembers.some((remember) => !freesKey(response, { remember })) };
}

const holds = /* @__PURE__ */ new WeakMap<IdempotentRun, Hold>();

export function setHold(run: IdempotentRun, hold: Hold): void {
  holds.set(run, hold);
}

export function holdOf(run: IdempotentRun | undefined): Hold | undefined {
  return run && holds.get(run);
}
