import type { RunOptions } from "../store/store.ts";
import type { AcquireOptions } from "./acquire-options.ts";

// Options that Holdfast's own APIs pass to a lock client. Their keys are symbols, so validation doesn't reject them.

/**
 * @internal Key for an option that sets request timeouts until the lock is found busy. Used by jobs, `once`, and
 * `lockedIfPossible`, which have their own deadlines.
 */
export const RETRY_WINDOW_KEY: unique symbol = /* @__PURE__ */ Symbol.for("holdfast.patience");
/** @internal */
export type RetryWindow = RunOptions & {
  /** Called when the time limits start to apply, which may be after a wait for the event stream. */
  readonly onStart?: () => void;
  readonly onBusy?: () => void;
};

/**
 * @internal Key for a flag set by APIs that run a callback under a renewed lease and then release it. A canceled Worker
 * request then runs until that release. A plain `acquire` must not set it, because its caller may have given up, and the
 * lease would be renewed with nobody to release it.
 */
export const WILL_RELEASE_KEY: unique symbol = /* @__PURE__ */ Symbol.for("holdfast.willRelease");

/** @internal Key for a flag set by APIs that pass their own default as `ttlMs`. See `ttl-limit.ts`. */
export const IS_TTL_DEFAULT_KEY: unique symbol = /* @__PURE__ */ Symbol.for("holdfast.isTtlDefault");

/** @internal */
export type InternalAcquireOptions = AcquireOptions & {
  readonly [RETRY_WINDOW_KEY]?: RetryWindow;
  readonly [WILL_RELEASE_KEY]?: boolean;
  readonly [IS_TTL_DEFAULT_KEY]?: boolean;
};

/** @internal Key for a call's default renewal limit, used when neither the call nor the client sets `renew`. */
export const DEFAULT_MAX_HOLD_KEY: unique symbol = /* @__PURE__ */ Symbol.for("holdfast.usualHoldMs");
