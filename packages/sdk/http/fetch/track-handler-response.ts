import { isResponse } from "../../runs/results/classify-response.ts";
import { cloneAndRetain } from "../../runs/results/clone-request-or-response.ts";
import { asRedirectOr404 } from "../../runs/results/thrown-redirect-or-404.ts";
import { drainBody } from "../body-streams.ts";
import { readReturnedResponse } from "../read-returned-response.ts";
import {
  interruptedOutcome,
  type OutcomeToStore,
  type ResponseStorageRules,
  shouldReleaseKey,
} from "../response-storage-rules.ts";
import { waitForBufferTimeout } from "../response-timeouts.ts";
import type { TrackedHandler } from "../run-handler-or-replay.ts";
import { withheldResponse } from "../stored-response.ts";

interface FetchHandlerCall {
  readonly result: Promise<Response>;
  readonly lostSignal: AbortSignal;
  readonly requestSignal: AbortSignal;
  /** Whether the returned or thrown value came from an inner wrapper. */
  isFromInnerWrapper(value: unknown): boolean;
}

export function trackHandler(
  { result, lostSignal, requestSignal, isFromInnerWrapper }: FetchHandlerCall,
  rules: ResponseStorageRules,
): TrackedHandler {
  const handlerResponse = result.then(responseFromReturnValue, responseFromThrownValue);
  let isAbandoned = false;

  async function chooseWhatToStore(response: Response | undefined): Promise<OutcomeToStore> {
    if (!isResponse(response)) return interruptedOutcome(rules);
    if (shouldReleaseKey(response, rules)) return undefined;
    if (await result.then(isFromInnerWrapper, isFromInnerWrapper)) return withheldResponse(response);
    const stored = await readReturnedResponse(response, rules, requestSignal);
    if (!isAbandoned || !("notKept" in stored)) return stored;
    if (response.body) await drainBody(response.body.getReader(), lostSignal);
    return interruptedOutcome(rules);
  }

  return {
    verdict: handlerResponse.then(chooseWhatToStore).catch(() => interruptedOutcome(rules)),
    responseDue: waitForBufferTimeout(handlerResponse.catch(() => {})),
    abandon() {
      isAbandoned = true;
    },
  };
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
  if (
    status &&
    isCustomClassInstance(thrownValue) &&
    Object.keys(thrownValue).sort().join() === "body,status"
  )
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
