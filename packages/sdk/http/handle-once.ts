import { abortedBy } from "../core/abort.ts";
import type { Background } from "../core/background.ts";
import { hasCode } from "../core/errors.ts";
import type { OnceCall, OnceOptions } from "../once/options.ts";
import type { OnceOutcome, OnceRun } from "../once/outcome.ts";
import type { Fingerprints } from "./fingerprint.ts";
import { isLegacyMismatch } from "./legacy.ts";
import type { CheckedOptions } from "./options.ts";
import { Problem, problemFor, responseToDisconnected } from "./problem.ts";
import { repeatsAfterCutOff, type StoreRules, type Verdict } from "./remember.ts";
import type { RequestHead } from "./request.ts";
import type { IdempotentRun } from "./run.ts";
import { INTERRUPTED, maxStoredLength, replay, type StoredResponse } from "./stored-response.ts";
import { briefly, withTimeout } from "./time-limit.ts";
import { withResolvers } from "./with-resolvers.ts";

// A request with a key is a call of `once`, whose result is the stored response.

/** The handler of one request. */
export interface Handler {
  readonly request: RequestHead;
  /** Whether a timeout in front has answered while the request waited for its key. */
  isAnswered?(): boolean;
  /** Called at most once, and only if the key is free. */
  start(run: IdempotentRun, rules: StoreRules): Work;
}

/** A handler that has been started. */
export interface Work {
  /** Resolves when it is known what the key remembers. Never rejects, since an error would free the key. */
  readonly verdict: Promise<Verdict>;
  /** Resolves if the caller has to get a response before that. */
  readonly mustNotWait: Promise<unknown>;
  /** Called if the caller gets a problem in place of the handler's response. */
  abandon(): void;
}

/** The response to send, such as a replay. `answered`: the handler or a timeout has given one, which may be sent now. */
export type Handled = Response | "answered";

interface Identity {
  readonly key: string;
  /** The key of `once`: a hash of the caller and the request's key. */
  readonly name: string;
  readonly fingerprints: Fingerprints;
}

interface Means {
  readonly once: OnceCall;
  readonly background: Background;
  readonly settings: CheckedOptions;
}

/** Thrown inside `once` to free the key. */
class NothingDone extends Error {}

/** Stands for a response that the lock service could not take. Its status is not known. */
const TOO_LARGE: StoredResponse = { status: 0, notKept: "too-large" };

/** @throws Problem for the caller. */
export async function handleOnce(
  identity: Identity,
  handler: Handler,
  { once, background, settings }: Means,
): Promise<Handled> {
  // A disconnect cancels a wait, but not a run that has started.
  const waiting = abortedBy(handler.request.signal);
  const started = withResolvers<Work>();

  async function runHandler(run: OnceRun): Promise<StoredResponse> {
    waiting.stop();
    if (run.interrupted && !repeatsAfterCutOff(settings)) return INTERRUPTED;
    // The caller will try again.
    if (handler.isAnswered?.()) throw new NothingDone();
    const work = handler.start({ ...run, key: identity.key }, settings);
    started.resolve(work);
    const stored = await work.verdict;
    if (stored === undefined) throw new NothingDone();
    return stored;
  }

  const maxResultLength = maxStoredLength(settings.maxAnswerBytes);
  const options = { ...settings.times, maxResultLength, signal: waiting.signal };
  const outcome = callOnce(once, identity, runHandler, options).finally(waiting.stop);
  // The handler may outlast the response, and a retry needs what it stores.
  background(outcome, { endsWithCall: true });

  let first: Work | OnceOutcome<StoredResponse>;
  try {
    first = await Promise.race([started.promise, outcome]);
  } catch (error) {
    if (error instanceof NothingDone) return "answered";
    const response = responseToDisconnected(handler.request, error);
    if (response) return response;
    throw problemFor(error, "in-progress");
  }
  if (!("verdict" in first)) return replay(first.resultDropped ? TOO_LARGE : first.result);
  await awaitResponse(first, outcome, settings.timeoutMs);
  return "answered";
}

/** Resolves when the handler's response may be sent: as a rule, once it is stored. */
async function awaitResponse(
  work: Work,
  outcome: Promise<unknown>,
  timeoutMs: number | undefined,
): Promise<void> {
  // `once` gives up before the verdict only if the lease is lost.
  const lost = outcome.catch((error: unknown) => Promise.reject(problemFor(error, "in-progress")));
  const isStoring = Promise.race([work.mustNotWait.then(() => false), work.verdict.then(() => true), lost]);
  try {
    if (await withTimeout(timeoutMs, isStoring)) await briefly(outcome);
  } catch (error) {
    work.abandon();
    throw error;
  }
}

/** @throws Problem 422 if the key belongs to another request. */
async function callOnce(
  once: OnceCall,
  { name, fingerprints }: Identity,
  runHandler: (run: OnceRun) => Promise<StoredResponse>,
  options: OnceOptions,
): Promise<OnceOutcome<StoredResponse>> {
  for (const fingerprint of fingerprints) {
    try {
      const outcome = await once(name, runHandler, { ...options, fingerprint });
      if (!isLegacyMismatch(outcome.result, fingerprints)) return outcome;
    } catch (error) {
      if (!hasCode(error, "kind-mismatch")) throw error;
    }
  }
  throw new Problem(
    "key-reused",
    "This key was used for a request with another method, path or body. Use a new key.",
  );
}
