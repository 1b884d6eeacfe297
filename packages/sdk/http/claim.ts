import type { OnceRun } from "../once/outcome.ts";
import { freesKey, type Remember } from "./remember.ts";
import type { IdempotentRun } from "./run.ts";

export interface Claim {
  readonly wrapper: object;
  /** The function that identified the caller, or `undefined` for the Authorization header. */
  readonly scope: unknown;
  readonly caller: string | number;
  readonly key: string;
  /** The `once` key. */
  readonly name: string;
  /** The `remember` functions of this wrapper and its outer wrappers. */
  readonly remembers: readonly Remember[];
  readonly outer: Hold | undefined;
}

/** A granted claim, whose handler runs. */
export interface Hold extends Claim {
  readonly run: OnceRun;
  /** Whether the wrapper has responded, in which case outer code may have resumed. */
  readonly isAnswered: () => boolean;
  /** Whether a separately wrapped handler, one that doesn't enclose this one, has also run for this request. */
  readonly hasSibling: boolean;
  /** The `remember` functions of inner wrappers that deferred to this one. */
  readonly joined: Remember[];
  /** Set if an inner wrapper took over. */
  isSuperseded?: true;
  /** Set if no response can release the key. */
  isCommitted?: true;
  /** Set once the response is classified. `reusable` means the key is released or available to a corrected request. */
  ending?: "used" | "reusable";
}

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
