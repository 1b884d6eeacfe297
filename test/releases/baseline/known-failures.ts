/**
 * `test` is matched against "file > suite > test". `error` is matched against each error message, or "it is skipped".
 */
export type KnownFailure = readonly [test: RegExp, error: RegExp, reason: string];

/**
 * Tests from the last release that fail against the current code, each with the reason its expectation was wrong.
 * docs/upgrading.md explains what users must do. Moving the baseline empties this list.
 */
export const KNOWN_FAILURES: readonly KnownFailure[] = [];
