import { isResponse } from "../../runs/results/classify-response.ts";
import { cloneAndRetain } from "../../runs/results/clone-request-or-response.ts";
import { wasDecodedByFetch } from "../../runs/results/read-response.ts";
import { asRedirectOr404 } from "../../runs/results/thrown-redirect-or-404.ts";
import { drainBody, isStreamingResponse } from "../body-streams.ts";
import {
  interruptedOutcome,
  type OutcomeToStore,
  type ResponseStorageRules,
  shouldReleaseKey,
} from "../response-storage-rules.ts";
import { waitForBufferTimeout } from "../response-timeouts.ts";
import type { TrackedHandler } from "../run-handler-or-replay.ts";
import { readResponse, withheldResponse } from "../stored-response.ts";

/** @param isFromInnerWrapper - Whether the returned or thrown value came from an inner wrapper. */
export function trackHandler(
  handlerResult: Promise<Response>,
  rules: ResponseStorageRules,
  lostSignal: AbortSignal,
  isFromInnerWrapper: (value: unknown) => boolean,
): TrackedHandler {
  const handlerResponse = handlerResult.then(responseFromReturnValue, responseFromThrownValue);
  let isAbandoned = false;

  async function chooseWhatToStore(response: Response | undefined): Promise<OutcomeToStore> {
    if (!isResponse(response)) return interruptedOutcome(rules);
    if (shouldReleaseKey(response, rules)) return undefined;
    if (await handlerResult.then(isFromInnerWrapper, isFromInnerWrapper)) return withheldResponse(response);
    const { stored, unread } = await readResponse(copyUnlessStream(response), rules);
    // Cancel the clone, or it would buffer everything read from the original.
    if (unread !== response) unread.body?.cancel().catch(() => {});
    if (!isAbandoned || !("notKept" in stored)) return stored;
    if (response.body) await drainBody(response.body.getReader(), lostSignal);
    return interruptedOutcome(rules);
  }

  const markThrownResponse = (outcomeToStore: OutcomeToStore) =>
    handlerResult.then(
      () => outcomeToStore,
      (): OutcomeToStore => outcomeToStore && { ...outcomeToStore, thrown: true },
    );

  return {
    verdict: handlerResponse
      .then(chooseWhatToStore)
      .then(markThrownResponse)
      .catch(() => interruptedOutcome(rules)),
    responseDue: waitForBufferTimeout(handlerResponse.catch(() => {})),
    abandon() {
      isAbandoned = true;
    },
  };
}

function copyUnlessStream(response: Response): Response {
  const headers = new Headers(response.headers);
  // On a `fetch` response, this describes the upstream transfer.
  if (response.url !== "") headers.delete("transfer-encoding");
  if (wasDecodedByFetch(response)) headers.delete("content-encoding");
  if (isStreamingResponse({ headers })) return response;
  return new Response(cloneAndRetain(response).body, { status: response.status, headers });
}

/**
 * Remix and React Router actions can return plain data, which is stored as JSON so that the finished work doesn't run
 * again.
 */
function responseFromReturnValue(returnValue: unknown): Response | undefined {
  if (returnValue === undefined || isResponse(returnValue)) return returnValue;
  return responseForData(returnValue) ?? Response.json(returnValue);
}

/** React Router's `data()`. */
function responseForData(value: unknown): Response | undefined {
  const { type, data, init } = Object(value);
  return type === "DataWithResponseInit" ? Response.json(data, init ?? {}) : undefined;
}

/** Next's `unauthorized()` and `forbidden()`. */
const NEXT_HTTP_ERROR_PATTERN = /^NEXT_HTTP_ERROR_FALLBACK;(\d+)$/;

/** Some frameworks let a handler respond by throwing. */
function responseFromThrownValue(thrownValue: unknown): Response | undefined {
  // A response with a URL came from `fetch`. A handler that throws one is reporting that its own request failed, not
  // responding.
  if (isResponse(thrownValue)) return thrownValue.url === "" ? thrownValue : undefined;
  const dataResponse = responseForData(thrownValue);
  if (dataResponse) return dataResponse;
  const { digest, status, body, getResponse, res } = Object(thrownValue);
  // Hono's `HTTPException`. Its `getResponse` consumes the body of `res`, which Hono still needs.
  if (thrownValue instanceof Error && typeof getResponse === "function")
    return isResponse(res)
      ? new Response(cloneAndRetain(res).body, { status, headers: res.headers })
      : getResponse.call(thrownValue);
  // SvelteKit's `error()`. Its class doesn't extend Error and has exactly these fields.
  if (isCustomClassInstance(thrownValue) && Object.keys(thrownValue).sort().join() === "body,status")
    return Response.json(body, { status });
  const [, nextStatus] = NEXT_HTTP_ERROR_PATTERN.exec(digest) ?? [];
  if (nextStatus) return new Response(null, { status: Number(nextStatus) });
  const redirect = asRedirectOr404(thrownValue)?.stored;
  const headers = redirect?.location === undefined ? {} : { location: redirect.location };
  return redirect && new Response(null, { status: redirect.status, headers });
}

function isCustomClassInstance(value: unknown): value is object {
  return value instanceof Object && !(value instanceof Error) && value.constructor !== Object;
}
