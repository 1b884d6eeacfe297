/**
 * `test` is matched against "file > suite > test". `error` is matched against each error message, or "it is skipped".
 */
export type KnownFailure = readonly [test: RegExp, error: RegExp, reason: string];

/**
 * Tests from the last release that fail against the current code, each with the reason its expectation was wrong.
 * docs/upgrading.md explains what users must do. Moving the baseline empties this list.
 */
export const KNOWN_FAILURES: readonly KnownFailure[] = [
  [
    /properties\/(options|set-up)\.test\.ts > P12 /,
    /Counterexample: .*"maxHoldMs":\d+.*expected (.sent. to be .refused.|true to be false)/s,
    "A maxHoldMs below the default ttlMs now shortens that default instead of being rejected.",
  ],
  [
    /p12-nothing-sent\.test\.ts > P12 .* rejects with \/(renew\\\.)?maxHoldMs /,
    /^expected HoldfastError: lock "name": the lock stor/,
    "A maxHoldMs below the default ttlMs is now valid, so the call reaches the store.",
  ],
  [
    /p12-nothing-sent\.test\.ts > P12 /,
    /^requests that left: expected \d to be \+0/,
    "The two calls with a short maxHoldMs now send requests, and their cleanup can land in any later test.",
  ],
];
