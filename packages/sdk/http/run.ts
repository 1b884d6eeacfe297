import type { OnceRun } from "../once/outcome.ts";

/** The run of a handler for a key. */
export interface IdempotentRun extends OnceRun {
  /** The key as the client has sent it. Another caller may send the same one. */
  readonly key: string;
  /**
   * A hash of the caller and the key, in 32 hexadecimal digits. It is the same for every try, and differs between
   * callers. Pass it on to a provider that takes an idempotency key.
   */
  readonly scopedKey: string;
  /**
   * Says that the work begins. Call it before the first step that must not be repeated, such as a charge. From then on
   * no status, error, timeout, inner wrapper or corrected request lets the handler run again for this key. It sends no
   * request, and may be called several times.
   *
   * @throws HoldfastError `lost` if the key is no longer held, as after a timeout has freed it. `invalid-argument` if the
   * option `remember` lets the handler run again after a crash, or if the request is passed to several wrapped
   * handlers side by side.
   */
  commit(): void;
}

const runs = /* @__PURE__ */ new WeakMap<object, IdempotentRun>();

/**
 * Returns the run that a request belongs to, since a wrapped handler gets no further argument. It has `commit()`, a
 * `scopedKey`, a `signal` that aborts if the lease is lost, and a `fence` for guarded writes.
 *
 * @param request - The request that the handler has got.
 * @returns `undefined` for a request without a key.
 */
export function idempotentRun(request: object): IdempotentRun | undefined {
  return runs.get(request);
}

export function setRun(request: object, run: IdempotentRun): void {
  runs.set(request, run);
}
