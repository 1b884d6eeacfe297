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
  [
    /waiting\/outage\.test\.ts > .* > (ends the wait after waitMs|is not flooded by the first waiter)/,
    /to match object \{ code: .timeout./,
    "A wait that ends during an outage is unavailable. A timeout means that the database is working.",
  ],
  [
    /fail-open\/outages\.test\.ts > .* > rejects if the database goes down after the lock was found busy/,
    /expected .unavailable. to be .timeout./,
    "The call still rejects without running, but with unavailable, because the database is down.",
  ],
  [
    /fail-open\/outages\.test\.ts > .* > rejects for a rate limit$/,
    /expected .unlocked. to be .unavailable./,
    'Upstash\'s "temporarily rate-limited" error means that it stopped the database, so the call now fails open.',
  ],
  [
    /acquire-all\.test\.ts > .* > the call reports a busy name even if its last request gets no answer/,
    /to throw error including 'was not free'/,
    "The busy lock was released, and four tries for the next one went unanswered. That's an outage.",
  ],
  [
    /eventbridge\/handler\.test\.ts > .* > with \{"overlap":"skip"\}, explains a lock held by the run from 1 minutes ago$/,
    /promise resolved "undefined" instead of rejecting/,
    "An occurrence that the app chose to skip now succeeds. Failing sent its event to the dead-letter queue.",
  ],
  [
    /qstash\/signature\.test\.ts > logs why it rejects .*\/base\/api\/report/,
    /to contain 'basePath'/,
    "A message whose path prefix the host removed is now accepted. Rejecting it broke apps with a basePath.",
  ],
  [
    /service\/acl\.test\.ts > the service works with what the documentation lists/,
    /expected \[ '\+multi', '\+exec' \] to deeply equal \[\]/,
    "The old ACL still works. The service no longer uses two of the commands that it allows.",
  ],
];
