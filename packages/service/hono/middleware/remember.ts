import type { Context } from "hono";
import { INTERRUPTED, readResponse, type StoredParts, type StoredResponse } from "./answer.ts";
import { discardBody } from "./body-end.ts";
import type { HandlingEnd } from "./follow/handling.ts";
import { Refusal } from "./refusal.ts";

// Decides what an Idempotency-Key remembers of a request. Once the handler has begun, only the handler's own response
// frees the key, and never one below 400.

export interface StoreRules extends StoredParts {
  readonly remember: (response: Response) => boolean;
}

export interface Verdict {
  /** `undefined`: nothing was done, and the key is free. */
  readonly stored: StoredResponse | undefined;
  /** Why the body of the caller's response could not be read. */
  readonly bodyError?: unknown;
}

/** Whether the app allows a handler to run again although nobody knows what it has done, as after a 500. */
export function repeatsAfterCutOff({ remember }: StoreRules): boolean {
  return asksToForget(remember, new Response(null, { status: 500 }));
}

/** Never rejects: an error inside `once` would free the key. */
export async function chooseWhatToStore(
  c: Context,
  end: HandlingEnd,
  rules: StoreRules,
  lost: AbortSignal,
): Promise<Verdict> {
  const isSent = !end.isOvertaken && !end.hasRejected;
  if (wasNothingDone(end, rules) && !(isSent && c.res.status < 400)) return { stored: undefined };
  if (!isSent) return { stored: await readOwnResponse(end, rules, lost) };
  // `lockRoute` has discarded the handler's response, or no step has given one.
  if (!c.finalized || (c.error instanceof Refusal && c.error.code === "lost")) return { stored: INTERRUPTED };
  try {
    const response = c.res;
    const { stored, unread } = await readResponse(response, rules);
    // A timeout has answered while the body was read.
    if (c.res !== response) return { stored: await finishUnsent(stored, unread, lost) };
    if (unread !== response) c.res = unread;
    return { stored };
  } catch (bodyError) {
    return { stored: INTERRUPTED, bodyError };
  }
}

function wasNothingDone(end: HandlingEnd, { remember }: StoreRules): boolean {
  const { ownFailure, hasHandlerBegun, mayStillRun } = end;
  if (ownFailure === undefined || mayStillRun) return false;
  // A validator has refused the request. The caller may correct it.
  if (!hasHandlerBegun && ownFailure.status < 500) return true;
  return asksToForget(remember, ownFailure);
}

function asksToForget(remember: StoreRules["remember"], response: Response): boolean {
  try {
    return !remember(response);
  } catch {
    // A bug in `remember` does not say that nothing was done.
    return false;
  }
}

/** For a caller that got another response. A retry gets the handler's. */
async function readOwnResponse(
  end: HandlingEnd,
  parts: StoredParts,
  lost: AbortSignal,
): Promise<StoredResponse> {
  const { ownResponse, isOvertaken } = end;
  // If a middleware has thrown, it may have meant to withhold the handler's response.
  if (ownResponse === undefined || !isOvertaken) return INTERRUPTED;
  try {
    const { stored, unread } = await readResponse(ownResponse.clone(), parts);
    // Otherwise this copy would buffer all that is read of the original.
    unread.body?.cancel().catch(() => {});
    return await finishUnsent(stored, ownResponse, lost);
  } catch {
    return INTERRUPTED;
  }
}

/** No caller reads the rest of a body that is not stored, so the work that writes it would stall. */
async function finishUnsent(
  stored: StoredResponse,
  response: Response,
  lost: AbortSignal,
): Promise<StoredResponse> {
  if (!("notKept" in stored)) return stored;
  await discardBody(response, lost);
  return INTERRUPTED;
}
