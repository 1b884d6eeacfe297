/**
 * `test` is matched against "file > suite > test". `error` is matched against each error message, or "it is skipped".
 */
export type KnownFailure = readonly [test: RegExp, error: RegExp, reason: string];

/**
 * Tests from the last release that fail against the current code, each with the reason its expectation was wrong.
 * docs/upgrading.md explains what users must do. Each release empties this list.
 */
export const KNOWN_FAILURES: readonly KnownFailure[] = [
  [
    /locked-response\.test\.ts > .* > ends its work at the limit although the reader has stalled/,
    /to be called once, but got 0 times/,
    "Its 6 MB body never has a reader. That held the lock for five minutes and then failed the body. The body is now buffered, so the lock is released and a late reader gets all of it.",
  ],
];
