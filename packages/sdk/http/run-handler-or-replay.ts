import { combineSignals } from "../core/abort-signals.ts";
import type { RunInBackground } from "../core/background-work.ts";
import { hasCode } from "../core/errors.ts";
import { withResolvers } from "../core/promise-with-resolvers.ts";
import type { OnceCall } from "../once/options.ts";
import type { OnceOutcome, OnceRun } from "../once/outcome-types.ts";
import { commit, finalizeKeyClaim, shouldStoreResponse } from "./commit-or-release-key.ts";
import { embedsOtherFingerprint } from "./embedded-fingerprint.ts";
import {
  attachKeyClaim,
  type Claim,
  combineRememberFns,
  type GrantedKeyClaim,
} from "./idempotency-key-claim.ts";
import { findResponseOrReleaseKey } from "./idempotency-key-reuse.ts";
import type { CheckedOptions } from "./idempotency-options.ts";
import type { IdempotentRun } from "./idempotent-handler-context.ts";
import { hasSiblingWrapper } from "./nested-wrappers.ts";
import { Problem, responseIfDisconnected, toHttpProblem } from "./problem-details.ts";
import type { RequestFingerprints } from "./request-fingerprint.ts";
import type { RequestHead } from "./request-head-and-body.ts";
import {
  allowsRerunIfInterrupted,
  type OutcomeToStore,
  type ResponseStorageRules,
} from "./response-storage-rules.ts";
import { waitBriefly, withTimeout } from "./response-timeouts.ts";
import {
  INTERRUPTED_RESPONSE,
  maxStoredLength,
  replayResponse,
  type StoredResponse,
  TOO_LARGE_RESPONSE,
} from "./stored-response.ts";

// Runs a keyed request as a `once` call whose result is the stored response.

export interface RequestHandler {
  readonly request: RequestHead;
  /** If the request has a response before the handler starts, an upstream timeout sent it. */
  hasResponded?(): boolean;
  /** Called at most once, and only if the key is free. */
  start(run: IdempotentRun, rules: ResponseStorageRules, grantedClaim: GrantedKeyClaim): TrackedHandler;
}

export interface TrackedHandler {
  /** Resolves to what to store for the key. Never rejects, because an error would release the key. */
  readonly verdict: Promise<OutcomeToStore>;
  /** Resolves if the client needs a response before the verdict. */
  readonly responseDue: Promise<unknown>;
  /** Called if the client gets a problem response instead of the handler's. */
  abandon(): void;
  /** Called once the verdict has been stored, or that has failed. */
  readonly onStored?: () => void;
}

/**
 * The response to send, such as a replay. The value is `answered` instead if the handler or a timeout produced a
 * response that can now be sent.
 */
export type HandleResult = Response | "answered";

interface RequestIdentity {
  readonly claim: Claim;
  /** Hash of the caller and request key. */
  readonly hash: string;
  readonly fingerprints: RequestFingerprints;
}

interface HandleOnceDependencies {
  readonly once: OnceCall;
  readonly background: RunInBackground;
  readonly settings: CheckedOptions;
}

/** Thrown inside `once` to release the key. Operators see its message as the key's last error. */
class NothingDone extends Error {}

/** 128 bits. Some providers limit keys to 36 characters. */
const SCOPED_KEY_LENGTH = 32;

/** @throws Problem to send to the client. */
export async function handleOnce(
  requestIdentity: RequestIdentity,
  handler: RequestHandler,
  { once, background, settings }: HandleOnceDependencies,
): Promise<HandleResult> {
  const { claim, hash, fingerprints } = requestIdentity;
  // A disconnect cancels a wait, but not a run that has started.
  const waitCancellation = combineSignals(handler.request.signal);
  const handlerStarted = withResolvers<TrackedHandler>();
  let hasReturned = false;
  const hasResponded = () => hasReturned || Boolean(handler.hasResponded?.());

  async function runHandler(run: OnceRun): Promise<StoredResponse> {
    waitCancellation.stop();
    if (run.interrupted && !allowsRerunIfInterrupted(combineRememberFns(claim.rememberFns)))
      return INTERRUPTED_RESPONSE;
    // An upstream timeout already responded, so release the key for the client's retry.
    if (hasResponded()) throw new NothingDone("a response was sent before the handler started.");
    const grantedClaim: GrantedKeyClaim = {
      ...claim,
      run,
      hasResponded,
      hasSibling: hasSiblingWrapper(claim, handler.request),
      joined: [],
    };
    const scopedKey = hash.slice(0, SCOPED_KEY_LENGTH);
    const keyedRun = { ...run, key: claim.key, scopedKey, commit: () => commit(grantedClaim) };
    attachKeyClaim(keyedRun, grantedClaim);
    const trackedHandler = handler.start(
      keyedRun,
      { ...settings, remember: (response) => shouldStoreResponse(grantedClaim, response) },
      grantedClaim,
    );
    handlerStarted.resolve(trackedHandler);
    const storedResponse = finalizeKeyClaim(
      grantedClaim,
      await trackedHandler.verdict,
      fingerprints.canonical,
    );
    if (!storedResponse) throw new NothingDone("the handler produced no response to store.");
    return storedResponse;
  }

  const onceOutcome = callOnce(once, requestIdentity, runHandler, settings, waitCancellation.signal).finally(
    waitCancellation.stop,
  );
  // Keep the process alive until the result is stored for retries, because the handler may outlive the response.
  background(onceOutcome, { endsWithCall: true });

  let handlerOrOutcome: TrackedHandler | OnceOutcome<StoredResponse>;
  try {
    handlerOrOutcome = await Promise.race([handlerStarted.promise, onceOutcome]);
  } catch (error) {
    if (error instanceof NothingDone) return "answered";
    const response = responseIfDisconnected(handler.request, error);
    if (response) return response;
    throw toHttpProblem(error, "in-progress");
  }
  if (!("verdict" in handlerOrOutcome))
    return replayResponse(
      handlerOrOutcome.resultDropped ? TOO_LARGE_RESPONSE : handlerOrOutcome.result,
      handler.request,
    );
  if (handlerOrOutcome.onStored) void onceOutcome.then(handlerOrOutcome.onStored, handlerOrOutcome.onStored);
  await awaitResponse(handlerOrOutcome, onceOutcome, settings.timeoutMs).finally(() => {
    hasReturned = true;
  });
  return "answered";
}

/** Resolves when the handler's response can be sent, normally once it's stored. */
async function awaitResponse(
  trackedHandler: TrackedHandler,
  onceOutcome: Promise<unknown>,
  timeoutMs: number | undefined,
): Promise<void> {
  // `once` gives up before the verdict only if the lease is lost.
  const rejectOnLeaseLoss = onceOutcome.catch((error: unknown) =>
    Promise.reject(toHttpProblem(error, "in-progress")),
  );
  const isStoringResponse = Promise.race([
    trackedHandler.responseDue.then(() => false),
    trackedHandler.verdict.then(() => true),
    rejectOnLeaseLoss,
  ]);
  try {
    if (await withTimeout(timeoutMs, isStoringResponse)) await waitBriefly(onceOutcome);
  } catch (error) {
    trackedHandler.abandon();
    throw error;
  }
}

/** @throws Problem 422 if the key belongs to a different request. */
async function callOnce(
  once: OnceCall,
  { claim: { name }, fingerprints }: RequestIdentity,
  runHandler: (run: OnceRun) => Promise<StoredResponse>,
  settings: CheckedOptions,
  signal: AbortSignal,
): Promise<OnceOutcome<StoredResponse>> {
  const { times, maxAnswerBytes } = settings;
  const storeOptions = {
    keepForMs: times.keepForMs,
    maxResultLength: maxStoredLength(maxAnswerBytes),
    signal,
  };

  async function callUnlessKeyReused(): Promise<OnceOutcome<StoredResponse> | undefined> {
    for (const fingerprint of fingerprints.exact) {
      try {
        const onceOutcome = await once(name, runHandler, { ...times, ...storeOptions, fingerprint });
        if (onceOutcome.resultDropped || !embedsOtherFingerprint(onceOutcome.result, fingerprints))
          return onceOutcome;
      } catch (error) {
        if (!hasCode(error, "kind-mismatch")) throw error;
      }
    }
    return undefined;
  }

  const firstOutcome = await callUnlessKeyReused();
  if (firstOutcome) return firstOutcome;
  const earlierResponse = await findResponseOrReleaseKey(once, name, fingerprints.canonical, storeOptions);
  if (earlierResponse) return { outcome: "remembered", result: earlierResponse };
  // Try again, because `findResponseOrReleaseKey` may have released the key, either here or for a duplicate request.
  const retryOutcome = await callUnlessKeyReused();
  if (retryOutcome) return retryOutcome;
  throw keyReusedProblem(settings);
}

function keyReusedProblem({ fingerprintHeaders, compareBody }: CheckedOptions): Problem {
  const comparedParts = ["method", "path", "query", ...fingerprintHeaders, ...(compareBody ? ["body"] : [])];
  const comparedPartsText = `${comparedParts.slice(0, -1).join(", ")} or ${comparedParts.at(-1)}`;
  return new Problem(
    "key-reused",
    `This key was used for a request with a different ${comparedPartsText}. If this is a new operation, use a new key.`,
  );
}
