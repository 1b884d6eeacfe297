/** `test` is matched against "file > suite > test", and `error` against each of its errors, or "it is skipped". */
export type KnownFailure = readonly [test: RegExp, error: RegExp, reason: string];

/**
 * The tests of the last release that fail today, each with the reason why its old result was wrong. What users must do
 * about one is in docs/upgrading.md. Each release empties this list.
 */
export const KNOWN_FAILURES: readonly KnownFailure[] = [
  [
    /close-running.* > (aborts the signal of (update|transaction|a transaction with two locks),|stores the result of once before)/,
    /^expected false to be true/,
    "close() aborted the signal at once and stored what the function then returned, so half of the work counted as done.",
  ],
  [
    /unwrapped\/timeouts.* > in (Express|Fastify), a timeout answers as without the wrapper/,
    /"workEnds".*Caused by: expected \{ first: /s,
    "A 503 with Retry-After from inside the handler used up the key, although it asks the client to try again.",
  ],
  [
    /write-syntax.* > every command of the table has a correct example here/,
    /^expected \[ 'DECRBY'.* to deeply equal \[ 'DECRBY'/,
    "The table of writes lacked HSETEX, HGETDEL and JSON.MSET.",
  ],
  [
    /cron\/again.* > a success that the network repeats does not undo the reopening/,
    /^expected \[\] to not deeply equal \[\]/,
    "It waits for an inner request that only records the end of a job. That request now releases the lock too.",
  ],
  [
    /cron\/faults.* > (P4 if every (reply|request) of begin is lost|if the lease expires during begin)|trying-again.* > a job keeps its lock until its end/,
    /instead of rejecting$|^expected false to be true/,
    "They break the inner requests that only began or ended a job. Today's tests break the two that have replaced them.",
  ],
];
