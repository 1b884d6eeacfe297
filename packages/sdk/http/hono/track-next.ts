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
import { dropResponse, Refusal } from "./middleware-http-exception.ts";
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

  function noteResult(result: DownstreamResult): void {
    // A response with the timeout's own status is probably `c.res`, or got that status from `c.status()` in `onError`.
    const isOwnResponse = (value: unknown) =>
      isResponse(value) && !(c.finalized && value.status === c.res.status);
    if ("thrown" in result || isOwnResponse(result.returned)) downstreamResult = result;
  }

  function findLateResult(): LateResult | undefined {
    if (downstreamResult && "returned" in downstreamResult)
      return { response: downstreamResult.returned as Response };
    // Hono does put the error handler's response in `c.res`.
    const error = downstreamResult ? downstreamResult.thrown : !isTimeout(c.error) && c.error;
    return error ? { response: c.res, error } : undefined;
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
    verdict: settled.then(chooseWhatToStore).catch(() => interruptedOutcome(rules)),
    responseDue: waitForBufferTimeout(settled.catch(() => {})),
    abandon() {
      isAbandoned = true;
      dropResponse(c);
    },
  };
}

function isTimeout(error: unknown): boolean {
  return error instanceof Refusal && error.code === "timeout";
}

/** Reading `c.res` would create a response, whose headers Hono then copies over the handler's. */
function upstreamHeaders(c: Context): Headers {
  return new Headers(c.newResponse(null, 200).headers);
}
