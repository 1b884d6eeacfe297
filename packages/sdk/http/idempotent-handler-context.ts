import type { OnceRun } from "../once/outcome-types.ts";

/** One execution of a handler for an idempotency key. */
export interface IdempotentRun extends OnceRun {
  /** The key as sent by the client. Different callers may send the same key. */
  readonly key: string;
  /**
   * A 32-digit hexadecimal hash of the caller and key. It's stable across retries and differs between callers. Pass it
   * to providers that accept an idempotency key.
   */
  readonly scopedKey: string;
  /**
   * Marks the work as started. Call it before the first step that must not be repeated, such as a charge. After that,
   * the handler can't run again for this key. No status, error, timeout, inner wrapper, or corrected request changes
   * that. Sends no request and can be called multiple times.
   *
   * @throws HoldfastError `lost` if the key is no longer held, such as after a timeout released it. `invalid-argument`
   * if the `remember` option allows reruns after a crash, or if the request is passed to multiple wrapped handlers that
   * aren't nested.
   */
  commit(): void;
}

const runsByRequest = /* @__PURE__ */ new WeakMap<object, IdempotentRun>();

/**
 * Returns a request's run, since wrapped handlers don't receive it as an argument. The run provides `commit()`, a
 * `scopedKey`, a `signal` that aborts if the lease is lost, and a `fence` for guarded writes.
 *
 * @param request - The request object the handler received.
 * @returns `undefined` if the request has no key.
 */
export function idempotentRun(request: object): IdempotentRun | undefined {
  return runsByRequest.get(request);
}

export function setRequestRun(request: object, run: IdempotentRun): void {
  runsByRequest.set(request, run);
}
