import { combineSignals } from "../core/abort.ts";
import type { Background } from "../core/background.ts";
import { hasCode } from "../core/errors.ts";
import type { OnceCall } from "../once/options.ts";
import type { OnceOutcome, OnceRun } from "../once/outcome.ts";
import { withResolvers } from "../runs/with-resolvers.ts";
import { type Claim, type Hold, setHold, strictestOf } from "./claim.ts";
import { commit, remembers, settle } from "./commit.ts";
import type { Fingerprints } from "./fingerprint.ts";
import { recallOrFree } from "./key-reuse.ts";
import { isLegacyMismatch } from "./legacy.ts";
import { hasSibling } from "./nesting.ts";
import type { CheckedOptions } from "./options.ts";
import { Problem, problemFor, responseToDisconnected } from "./problem.ts";
import { repeatsAfterCutOff, type StoredOutcome, type StoreRules } from "./remember.ts";
import type { RequestHead } from "./request.ts";
import type { IdempotentRun } from "./run.ts";
import { INTERRUPTED, maxStoredLength, replay, type StoredResponse, TOO_LARGE } from "./stored-response.ts";
import { briefly, withTimeout } from "./time-limit.ts";

// Runs a keyed request as a `once` call whose result is the stored response.

export interface Handler {
  readonly request: RequestHead;
  /** If the request has a response before the handler starts, an upstream timeout sent it. */
  isAnswered?(): boolean;
  /** Called at most once, and only if the key is free. */
  start(run: IdempotentRun, rules: StoreRules, hold: Hold): Work;
}

export interface Work {
  /** Resolves to what to store for the key. Never rejects, because an error would release the key. */
  readonly verdict: Promise<StoredOutcome>;
  /** Resolves if the client needs a response before the verdict. */
  readonly mustNotWait: Promise<unknown>;
  /** Called if the client gets a problem response instead of the handler's. */
  abandon(): void;
  /** Called once the verdict has been stored, or that has failed. */
  readonly onStored?: () => void;
}

/**
 * The response to send, such as a replay. The value is `answered` instead if the handler or a timeout produced a
 * response that can now be sent.
 */
export type Handled = Response | "answered";

interface Identity {
  readonly claim: Claim;
  /** Hash of the caller and request key. */
  readonly hash: string;
  readonly fingerprints: Fingerprints;
}

interface Means {
  readonly once: OnceCall;
  readonly background: Background;
  readonly settings: CheckedOptions;
}

/** Thrown inside `once` to release the key. Operators see its message as the key's last error. */
class NothingDone extends Error {}

/** 128 bits. Some providers limit keys to 36 characters. */
const SCOPED_KEY_LENGTH = 32;

/** @throws Problem to send to the client. */
export async function handleOnce(
  identity: Identity,
  handler: Handler,
  { once, background, settings }: Means,
): Promise<Handled> {
  const { claim, hash, fingerprints } = identity;
  // A disconnect cancels a wait, but not a run that has started.
  const waiting = combineSignals(handler.request.signal);
  const started = withResolvers<Work>();
  let hasReturned = false;
  const isAnswered = () => hasReturned || Boolean(handler.isAnswered?.());

  async function runHandler(run: OnceRun): Promise<StoredResponse> {
    waiting.stop();
    if (run.interrupted && !repeatsAfterCutOff(strictestOf(claim.remembers))) return INTERRUPTED;
    // An upstream timeout already responded, so release the key for the client's retry.
    if (isAnswered()) throw new NothingDone("a response was sent before the handler started.");
    const hold: Hold = {
      ...claim,
      run,
      isAnswered,
      hasSibling: hasSibling(claim, handler.request),
      joined: [],
    };
    const scopedKey = hash.slice(0, SCOPED_KEY_LENGTH);
    const keyedRun = { ...run, key: claim.key, scopedKey, commit: () => commit(hold) };
    setHold(keyedRun, hold);
    const work = handler.start(
      keyedRun,
      { ...settings, remember: (response) => remembers(hold, response) },
      hold,
    );
    started.resolve(work);
    const stored = settle(hold, await work.verdict, fingerprints.canonical);
    if (!stored) throw new NothingDone("the handler produced no response to store.");
    return stored;
  }

  const outcome = callOnce(once, identity, runHandler, settings, waiting.signal).finally(waiting.stop);
  // Keep the process alive until the result is stored for retries, because the handler may outlive the response.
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
  if (!("verdict" in first)) return replay(first.resultDropped ? TOO_LARGE : first.result, handler.request);
  if (first.onStored) void outcome.then(first.onStored, first.onStored);
  await awaitResponse(first, outcome, settings.timeoutMs).finally(() => {
    hasReturned = true;
  });
  return "answered";
}

/** Resolves when the handler's response can be sent, normally once it's stored. */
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

/** @throws Problem 422 if the key belongs to a different request. */
async function callOnce(
  once: OnceCall,
  { claim: { name }, fingerprints }: Identity,
  runHandler: (run: OnceRun) => Promise<StoredResponse>,
  settings: CheckedOptions,
  signal: AbortSignal,
): Promise<OnceOutcome<StoredResponse>> {
  const { times, maxAnswerBytes } = settings;
  const storing = { keepForMs: times.keepForMs, maxResultLength: maxStoredLength(maxAnswerBytes), signal };

  async function callUnlessReused(): Promise<OnceOutcome<StoredResponse> | undefined> {
    for (const fingerprint of fingerprints.exact) {
      try {
        const outcome = await once(name, runHandler, { ...times, ...storing, fingerprint });
        if (!isLegacyMismatch(outcome.result, fingerprints)) return outcome;
      } catch (error) {
        if (!hasCode(error, "kind-mismatch")) throw error;
      }
    }
    return undefined;
  }

  const first = await callUnlessReused();
  if (first) return first;
  const recalled = await recallOrFree(once, name, fingerprints.canonical, storing);
  if (recalled) return { outcome: "remembered", result: recalled };
  // Try again, because `recallOrFree` may have released the key, either here or for a duplicate request.
  const second = await callUnlessReused();
  if (second) return second;
  throw keyReused(settings);
}

function keyReused({ fingerprintHeaders, compareBody }: CheckedOptions): Problem {
  const compared = ["method", "path", "query", ...fingerprintHeaders, ...(compareBody ? ["body"] : [])];
  const differences = `${compared.slice(0, -1).join(", ")} or ${compared.at(-1)}`;
  return new Problem(
    "key-reused",
    `This key was used for a request with a different ${differences}. Use a new key.`,
  );
}
