import type { Context, Next } from "hono";
import { readReturnedResponse } from "../read-returned-response.ts";
import {
  allowsRerun,
  interruptedOutcome,
  type OutcomeToStore,
  type ResponseStorageRules,
} from "../response-storage-rules.ts";
import { TIMEOUT_STATUSES, waitForBufferTimeout } from "../response-timeouts.ts";
import type { TrackedHandler } from "../run-handler-or-replay.ts";
import { INTERRUPTED_RESPONSE, withheldResponse } from "../stored-response.ts";
import { dropResponse } from "./middleware-http-exception.ts";

// `next()` is opaque. What's stored is the response that Hono has when `next()` resolves, so a response that lost to a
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
  const settled = next();
  let isAbandoned = false;

  /** Middleware that sees `c.error` may roll back, whatever the response says. */
  function isUntrustworthy({ status }: Response): boolean {
    return isAbandoned || !c.finalized || (c.error !== undefined && status < 400);
  }

  async function chooseWhatToStore(): Promise<OutcomeToStore> {
    const response = c.res;
    if (isUntrustworthy(response)) return interruptedOutcome(rules);
    // A timeout sends these too, whatever the handler has done.
    const mayBeTimeout = TIMEOUT_STATUSES.includes(response.status);
    if (allowsRerun(response, { error: c.error, mayBeTimeout }, rules)) return undefined;
    // Hono's `timeout()` throws one of these.
    if (c.error && [408, 504].includes(response.status)) return INTERRUPTED_RESPONSE;
    if (isFromOtherRoute()) return withheldResponse(response);
    const storedResponse = await readReturnedResponse(response, storageOptions, signal);
    // An upstream timeout may have fired while the body was being read.
    return isUntrustworthy(response) ? interruptedOutcome(rules) : storedResponse;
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

/** Reading `c.res` would create a response, whose headers Hono then copies over the handler's. */
function upstreamHeaders(c: Context): Headers {
  return new Headers(c.newResponse(null, 200).headers);
}
