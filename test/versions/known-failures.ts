/** `test` is matched against "file > suite > test", and `error` against each of its errors, or "it is skipped". */
export type KnownFailure = readonly [test: RegExp, error: RegExp, reason: string];

/**
 * The tests of the last release that fail today, each with the reason why its old result was wrong. What users must do
 * about one is in docs/upgrading.md. Each release empties this list.
 */
export const KNOWN_FAILURES: readonly KnownFailure[] = [
  [
    /once\/close.* > of the locks whose lease gives a run its signal > lets (once|a job) finish, and records it/,
    /^expected LockLostError/,
    "close() released a lease at once, and a run that followed its signal worked on beside the next holder.",
  ],
];
