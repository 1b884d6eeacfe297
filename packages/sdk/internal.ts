// Internals shared with the other packages. Users can't import them. Each export couples another package to internal
// code, so add one only if no public export will do.

export { type ClientInternals, clientInternals } from "./client/internals.ts";
export { pagePath } from "./client/transport/requests.ts";
export { readLockPage } from "./client/transport/responses.ts";
export type { ServiceResponse } from "./client/transport/transport.ts";
export { onAbort } from "./core/abort.ts";
export { MAX_TIMER_MS, raceTimeout, sleep } from "./core/clock.ts";
export { listNames, scanKeys } from "./core/commands/list-keys.ts";
export { listNamedLocks } from "./core/commands/list-locks.ts";
export { ignoreUnreadable } from "./core/commands/lock-scripts.ts";
export { mutex, randomToken } from "./core/commands/target.ts";
export { hash, sameDigest, sha1, sha256 } from "./core/digest.ts";
export { hasCode, REFUSAL_REASONS } from "./core/errors.ts";
export { notify } from "./core/events.ts";
export { INSPECT_LIMIT, toInspection } from "./core/kinds/inspection.ts";
export { createCleanUp } from "./core/lease/cleanup.ts";
export { HeldLease } from "./core/lease/held-lease.ts";
export { MIN_TTL_MS, MODE_CHECK_FENCE } from "./core/limits.ts";
export { buildLockKeys } from "./core/names.ts";
export { parseUrl } from "./core/parse-url.ts";
export { readVariable, variableNames } from "./core/platform.ts";
export { describeCloudflareError } from "./core/store/cloudflare-error.ts";
export { isTcpUrl } from "./core/store/credentials.ts";
export {
  type Credentials,
  findDatabase,
  findShortNamedCredentials,
  readCredentialPair,
  readNamespace,
  readNamespaceVariable,
  UPSTASH_VARIABLES,
} from "./core/store/env-vars.ts";
export { networkFailure } from "./core/store/fetch-failure.ts";
export { safeErrorMessage, withExplanation } from "./core/store/redact.ts";
export { isQueuedReply } from "./core/store/replies.ts";
export { KEY_LOCKING_UNSUPPORTED_ERROR } from "./core/store/script-runner.ts";
export { findRefusalReason, isDatabaseStoppedError } from "./core/store/server-error.ts";
export { NoStreamsError } from "./core/store/subscribe.ts";
export { withTimeLimit } from "./core/store/time-limit.ts";
export { checkKnown } from "./core/validate.ts";
export { findNewFailures, jobExists, mayHaveMissedFailures } from "./cron/commands/job-list.ts";
export { createJobOverview } from "./cron/commands/job-overview.ts";
export type { DeliveryOrigin } from "./cron/job/delivery-origin.ts";
export { handleDelivery } from "./cron/job/handle-delivery.ts";
export { manualOccurrence } from "./cron/schedule/occurrence.ts";
export { allowedDelayMs } from "./cron/status/due.ts";
export { type ExplainedKey, explainKey, type ReadableResult } from "./http/explain-key.ts";
export { bufferBody } from "./http/hono/buffer-body.ts";
export { matchedEntries } from "./http/hono/tracking/router.ts";
export { possibleOnceKeys } from "./http/request-key.ts";
export { mayBeRequestKey, summarizeResponse } from "./http/response-summary.ts";
export { replayResponse, type StoredResponse } from "./http/stored-response.ts";
export {
  candidateKeys,
  type ForgetResult,
  forgetKey,
  hasValidKeyLength,
  keyFromLockName,
  NOT_FORGOTTEN_MESSAGES,
} from "./once/admin.ts";
export { failedRunsKey, isTaskLock } from "./runs/commands/keys.ts";
export type { DecodedJob } from "./runs/commands/replies.ts";
export type { ForgetAsk } from "./runs/commands/task-commands.ts";
export { type InspectsLocks, inspectLocks, type LockState } from "./runs/commands/task-reader.ts";
export { createBackendContext } from "./runs/context.ts";
export { createStatusFinder, type FindStatus } from "./stores/upstash/hidden-status.ts";
