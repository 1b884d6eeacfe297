import type { OnceRun } from "../once/outcome-types.ts";

/** One execution of a handler for an idempotency key. */
export interface IdempotentRun extends OnceRun {
  /** The key as sent by the client. Different callers may send the same key. */
  readonly key: string;
  /**
   * A 32-digit hexadecimal hash of the caller, the key, and any namespace other than the default. It's stable across
   * retries and differs between callers. Pass it to providers that accept an idempotency key.
   */
  readonly scopedKey: string;
  /**
   * Says that nothing happened, such as after a validation error or a rate limit. The response isn't stored, and the
   * next request with this key runs the handler, even if its body differs. Call it before you respond. It sends no
   * request: the key is freed when the response is complete.
   *
   * @example
   * ```ts
   * idempotentRun(request)?.release();
   * ```
   */
  release(): void;
}

const runsByRequest = /* @__PURE__ */ new WeakMap<object, IdempotentRun>();

/**
 * Returns a request's run, since wrapped handlers don't receive it as an argument. The run provides `release()`, a
 * `scopedKey`, a `signal` that aborts if the lease is lost, and a `fence` for guarded writes.
 *
 * @param request - The request or event that the handler received.
 * @returns `undefined` if the request has no key, or is a copy of the one that the handler received.
 */
export function idempotentRun(request: object): IdempotentRun | undefined {
  return runsByRequest.get(request);
}

export function setRequestRun(request: object, run: IdempotentRun): void {
  runsByRequest.set(request, run);
}
