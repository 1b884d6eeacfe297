import type { OnceRun } from "../once/outcome-types.ts";
import type { IdempotentRun } from "./idempotent-handler-context.ts";
import { type ShouldStoreResponse, shouldReleaseKey } from "./response-storage-rules.ts";

export interface Claim {
  readonly wrapper: object;
  /** The function that identified the caller, or `undefined` for the Authorization header. */
  readonly scope: unknown;
  readonly caller: string | number;
  readonly key: string;
  /** The `once` key. */
  readonly name: string;
  /** The `remember` functions of this wrapper and its outer wrappers. */
  readonly rememberFns: readonly ShouldStoreResponse[];
  readonly outer: GrantedKeyClaim | undefined;
}

/** A granted claim, whose handler runs. */
export interface GrantedKeyClaim extends Claim {
  readonly run: OnceRun;
  /** Whether the wrapper has responded, in which case outer code may have resumed. */
  readonly hasResponded: () => boolean;
  /** Whether a separately wrapped handler, one that doesn't enclose this one, has also run for this request. */
  readonly hasSibling: boolean;
  /** The `remember` functions of inner wrappers that deferred to this one. */
  readonly joined: ShouldStoreResponse[];
  /** Set if an inner wrapper took over. */
  isSuperseded?: true;
  /** Set if no response can release the key. */
  isCommitted?: true;
  /** Set once the response is classified. `reusable` means the key is released or available to a corrected request. */
  keyState?: "used" | "reusable";
}

export function combineRememberFns(rememberFns: readonly ShouldStoreResponse[]): {
  readonly remember: ShouldStoreResponse;
} {
  return {
    remember: (response) => rememberFns.some((remember) => !shouldReleaseKey(response, { remember })),
  };
}

const keyClaimsByRun = /* @__PURE__ */ new WeakMap<IdempotentRun, GrantedKeyClaim>();

export function attachKeyClaim(run: IdempotentRun, keyClaim: GrantedKeyClaim): void {
  keyClaimsByRun.set(run, keyClaim);
}

export function getKeyClaim(run: IdempotentRun | undefined): GrantedKeyClaim | undefined {
  return run && keyClaimsByRun.get(run);
}
