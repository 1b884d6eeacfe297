/** `test` is matched against "file > suite > test", and `error` against each of its errors, or "it is skipped". */
export type KnownFailure = readonly [test: RegExp, error: RegExp, reason: string];

/**
 * The tests of the last release that fail today, each with the reason why its old result was wrong. What users must do
 * about one is in docs/upgrading.md. Each release empties this list.
 */
export const KNOWN_FAILURES: readonly KnownFailure[] = [];
