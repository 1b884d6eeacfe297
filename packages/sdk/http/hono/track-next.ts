import type { Context, Next } from "hono";
import { isResponse } from "../../runs/results/classify-response.ts";
import { readReturnedResponse } from "../read-returned-response.ts";
import {
  allowsRerun,
  allowsRerunIfInterrupted,
  interruptedOutcome,
  type LateResult,
  lateOutcome,
  type OutcomeToStore,
  type ResponseStorageRules,
} from "../response-storage-rules.ts";
import { TIMEOUT_STATUSES, waitForBufferTimeout } from "../response-timeouts.ts";
import type { TrackedHandler } from "../run-handler-or-replay.ts";
import { INTERRUPTED_RESPONSE, withheldResponse } from "../stored-response.ts";
import { dropResponse, ignoreLateHeaderErrors, Refusal } from "./middleware-http-exception.ts";
import { type DownstreamResult, watchDownstream } from "./watch-downstream.ts";

// What's stored is the response that Hono has when `next()` resolves, so a response that lost to a
// timeout is never replayed.

/** @param isFromOtherRoute - Whether `c.res` came from another route's wrapper, which may have a narrower scope. */
export function trackNext(
  c: Context,
  next: Next,
  rules: ResponseStorageRules,
  isFromOtherRoute: () => boolean,
): TrackedHandler & { readonly settled: Promise<void> } {
  const storageOptions = { ...rules, inheritedHeaders: upstreamHeaders(c) };
  const { signal } = c.req.raw;
  let downstreamResult: DownstreamResult | undefined;
  const needsLateResult = rules.timeoutMs !== undefined && allowsRerunIfInterrupted(rules);
  const settled = (needsLateResult ? watchDownstream(c, next, noteResult) : next)();
  let isAbandoned = false;

  /** The first result is the handler's. Middleware that fails after it may only have tripped over the timeout's response. */
  function noteResult(result: DownstreamResult): void {
    if ("thrown" in result) downstreamResult ??= result;
    else if (!isOwnResponse(c, result.returned)) downstreamResult ??= { returned: undefined };
    // Middleware may recover from the handler's failure.
    else if (!downstreamResult || result.returned.status < 400) downstreamResult = result;
  }

  function findLateResult(): LateResult | undefined {
    if (!downstreamResult) return undefined;
    // Hono does put the error handler's response in `c.res`.
    if ("thrown" in downstreamResult) return { response: c.res, error: downstreamResult.thrown };
    return isResponse(downstreamResult.returned) ? { response: downstreamResult.returned } : undefined;
  }

  function outcomeWithoutResponse(): OutcomeToStore {
    return isAbandoned ? lateOutcome(findLateResult(), rules) : interruptedOutcome(rules);
  }

  /** Middleware that sees `c.error` may roll back, whatever the response says. */
  function isUntrustworthy({ status }: Response): boolean {
    return isAbandoned || !c.finalized || (c.error !== undefined && status < 400);
  }

  async function chooseWhatToStore(): Promise<OutcomeToStore> {
    const response = c.res;
    if (isUntrustworthy(response)) return outcomeWithoutResponse();
    // An outer wrapper's `timeoutMs` has responded.
    if (isTimeout(c.error)) return lateOutcome(findLateResult(), rules);
    // A timeout sends these too, whatever the handler has done.
    const mayBeTimeout = TIMEOUT_STATUSES.includes(response.status);
    if (allowsRerun(response, { error: c.error, mayBeTimeout }, rules)) return undefined;
    // Hono's `timeout()` throws one of these.
    if (c.error && [408, 504].includes(response.status)) return INTERRUPTED_RESPONSE;
    if (isFromOtherRoute()) return withheldResponse(response);
    const storedResponse = await readReturnedResponse(response, storageOptions, signal);
    // An upstream timeout may have fired while the body was being read.
    return isUntrustworthy(response) ? outcomeWithoutResponse() : storedResponse;
  }

  return {
    settled,
    verdict: settled.then(chooseWhatToStore).catch(outcomeWithoutResponse),
    responseDue: waitForBufferTimeout(settled.catch(() => {})),
    abandon() {
      isAbandoned = true;
      dropResponse(c);
      ignoreLateHeaderErrors(c);
    },
  };
}

/** Excludes the timeout's response, and one that may have inherited its status from `c.status()` in `onError`. */
function isOwnResponse(c: Context, value: unknown): value is Response {
  if (!isResponse(value)) return false;
  if (!c.finalized || value.status !== c.res.status) return true;
  return value !== c.res && value.status !== c.newResponse(null).status;
}

function isTimeout(error: unknown): boolean {
  return error instanceof Refusal && error.code === "timeout";
}

/** Reading `c.res` would create a response, whose headers Hono then copies over the handler's. */
function upstreamHeaders(c: Context): Headers {
  return new Headers(c.newResponse(null, 200).headers);
}
