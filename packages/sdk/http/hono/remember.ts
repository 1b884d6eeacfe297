import type { Context } from "hono";
import { copyOf, isChunked } from "../../core/calls/fetched-body.ts";
import { cloneOf } from "../../runs/results/clone.ts";
import { isStream } from "../bodies.ts";
import { correctEncoding } from "../fetched-response.ts";
import { bringsStatus, freesKey, type StoredOutcome, type StoreRules } from "../remember.ts";
import { INTERRUPTED, readResponse, type StoredParts, type StoredResponse } from "../stored-response.ts";
import { isRefusalBeforeHandler, Refusal } from "./rejection.ts";
import { splitBody } from "./split-body.ts";
import { discardBody, watchEnd } from "./tracking/body-end.ts";
import { replaceWithCopy } from "./tracking/context-writes.ts";
import { isHttpException } from "./tracking/step-run.ts";
import type { HandlingEnd } from "./tracking/track-handler.ts";

// Chooses the response to store: `c.res`, unless the client got something other than the handler's response.

interface Choice {
  readonly stored: StoredOutcome;
  /** The error from reading the client's response body. */
  readonly bodyError?: unknown;
}

/** For sending `c.res` while its body is still being stored. */
interface EarlySend {
  readonly allow: () => void;
  readonly stored: Promise<void>;
}

/** Never rejects, because an error inside `once` would release the key. */
export async function chooseWhatToStore(
  c: Context,
  end: HandlingEnd,
  rules: StoreRules,
  lost: AbortSignal,
  earlySend: EarlySend,
): Promise<Choice> {
  const choice = await chooseResponse(c, end, rules, lost, earlySend);
  const isForeignError = bringsStatus(end.error) && !isHttpException(end.error);
  return choice.stored && isForeignError
    ? { ...choice, stored: { ...choice.stored, mayHaveWorked: true } }
    : choice;
}

async function chooseResponse(
  c: Context,
  end: HandlingEnd,
  rules: StoreRules,
  lost: AbortSignal,
  earlySend: EarlySend,
): Promise<Choice> {
  if (isRefusalBeforeHandler(end.error)) return { stored: undefined };
  const isSent = !end.isOvertaken && !end.hasRejected;
  if (wasNothingDone(end, rules) && !(isSent && c.res.status < 400)) return { stored: undefined };
  if (!isSent) return { stored: await readOwnResponse(end, rules, lost) };
  // There's no response to store: either `lockRoute` lost its lock and discarded it, or nothing produced one.
  if (!c.finalized || (c.error instanceof Refusal && c.error.code === "lost")) return { stored: INTERRUPTED };
  try {
    const response = c.res;
    const corrected = await correctEncoding(response, lost);
    // Servers send compressed bodies in chunks, so this may be a short result to replay or a stream that must not wait.
    if (c.res === response && corrected.body && isChunked(corrected) && !isStream(corrected)) {
      const { toSend, toStore } = splitBody(watchEnd(corrected.body), earlySend.stored);
      replaceWithCopy(c, copyOf(corrected, { body: toSend, head: corrected }));
      earlySend.allow();
      return { stored: await readCopy(new Response(toStore, corrected), rules) };
    }
    const { stored, unread } = await readResponse(corrected, rules, watchEnd);
    // A timeout responded while the body was being read.
    if (c.res !== response) return { stored: await finishUnsent(stored, unread, lost) };
    if (unread !== response) replaceWithCopy(c, unread);
    return { stored };
  } catch (bodyError) {
    return { stored: INTERRUPTED, bodyError };
  }
}

function wasNothingDone({ ownFailure, mayStillRun }: HandlingEnd, rules: StoreRules): boolean {
  return ownFailure !== undefined && !mayStillRun && freesKey(ownFailure, rules);
}

/** Reads the handler's response so that retries can replay it. Used when the client got a different response. */
async function readOwnResponse(
  end: HandlingEnd,
  parts: StoredParts,
  lost: AbortSignal,
): Promise<StoredResponse> {
  const { ownResponse, isOvertaken } = end;
  // Don't store the handler's response if a middleware error is the only reason that the client didn't get it. The
  // middleware may have thrown in order to withhold the response.
  if (ownResponse === undefined || !isOvertaken) return INTERRUPTED;
  try {
    return await finishUnsent(await readCopy(cloneOf(ownResponse), parts), ownResponse, lost);
  } catch {
    return INTERRUPTED;
  }
}

async function readCopy(copy: Response, parts: StoredParts): Promise<StoredResponse> {
  const { stored, unread } = await readResponse(copy, parts, watchEnd);
  // Cancel the copy, or it would buffer everything read from the original.
  unread.body?.cancel().catch(() => {});
  return stored;
}

/**
 * Drains the body if the response isn't stored. No client will read that body, so the code that writes it would
 * otherwise stall.
 */
async function finishUnsent(
  stored: StoredResponse,
  response: Response,
  lost: AbortSignal,
): Promise<StoredResponse> {
  if (!("notKept" in stored)) return stored;
  await discardBody(response, lost);
  return INTERRUPTED;
}
