import { cloneOf } from "../../runs/results/clone.ts";
import { isResponse } from "../../runs/results/response-rule.ts";
import { asThrownSuccess } from "../../runs/results/thrown-success.ts";
import { drainBody, isStream } from "../bodies.ts";
import type { TrackedHandler } from "../handle-once.ts";
import { interruptedOutcome, type StoredOutcome, type StoreRules, shouldReleaseKey } from "../remember.ts";
import { readResponse, withheldResponse } from "../stored-response.ts";
import { afterBufferWindow } from "../time-limit.ts";

/** @param isFromInnerWrapper - Whether the returned or thrown value came from an inner wrapper. */
export function trackHandler(
  result: Promise<Response>,
  rules: StoreRules,
  lostSignal: AbortSignal,
  isFromInnerWrapper: (value: unknown) => boolean,
): TrackedHandler {
  const handlerResponse = result.then(responseForReturned, responseForThrown);
  let isAbandoned = false;

  async function chooseWhatToStore(response: Response | undefined): Promise<StoredOutcome> {
    if (!isResponse(response)) return interruptedOutcome(rules);
    if (shouldReleaseKey(response, rules)) return undefined;
    if (await result.then(isFromInnerWrapper, isFromInnerWrapper)) return withheldResponse(response);
    const { stored, unread } = await readResponse(copyUnlessStream(response), rules);
    // Cancel the clone, or it would buffer everything read from the original.
    if (unread !== response) unread.body?.cancel().catch(() => {});
    if (!isAbandoned || !("notKept" in stored)) return stored;
    if (response.body) await drainBody(response.body.getReader(), lostSignal);
    return interruptedOutcome(rules);
  }

  const markIfThrown = (stored: StoredOutcome) =>
    result.then(
      () => stored,
      (): StoredOutcome => stored && { ...stored, thrown: true },
    );

  return {
    verdict: handlerResponse
      .then(chooseWhatToStore)
      .then(markIfThrown)
      .catch(() => interruptedOutcome(rules)),
    responseDue: afterBufferWindow(handlerResponse.catch(() => {})),
    abandon() {
      isAbandoned = true;
    },
  };
}

function copyUnlessStream(response: Response): Response {
  const headers = new Headers(response.headers);
  // On a `fetch` response, these describe the upstream transfer, which `fetch` already decoded.
  if (response.url !== "") for (const name of ["transfer-encoding", "content-encoding"]) headers.delete(name);
  if (isStream({ headers })) return response;
  return new Response(cloneOf(response).body, { status: response.status, headers });
}

/**
 * Remix and React Router actions can return plain data, which is stored as JSON so that the finished work doesn't run
 * again.
 */
function responseForReturned(returned: unknown): Response | undefined {
  if (returned === undefined || isResponse(returned)) return returned;
  return responseForData(returned) ?? Response.json(returned);
}

/** React Router's `data()`. */
function responseForData(value: unknown): Response | undefined {
  const { type, data, init } = Object(value);
  return type === "DataWithResponseInit" ? Response.json(data, init ?? {}) : undefined;
}

/** Next's `unauthorized()` and `forbidden()`. */
const NEXT_HTTP_ERROR = /^NEXT_HTTP_ERROR_FALLBACK;(\d+)$/;

/** Some frameworks let a handler respond by throwing. */
function responseForThrown(thrown: unknown): Response | undefined {
  // A response with a URL came from `fetch`. A handler that throws one is reporting that its own request failed, not
  // responding.
  if (isResponse(thrown)) return thrown.url === "" ? thrown : undefined;
  const dataResponse = responseForData(thrown);
  if (dataResponse) return dataResponse;
  const { digest, status, body, getResponse, res } = Object(thrown);
  // Hono's `HTTPException`. Its `getResponse` consumes the body of `res`, which Hono still needs.
  if (thrown instanceof Error && typeof getResponse === "function")
    return isResponse(res)
      ? new Response(cloneOf(res).body, { status, headers: res.headers })
      : getResponse.call(thrown);
  // SvelteKit's `error()`. Its class doesn't extend Error and has exactly these fields.
  if (isCustomClassInstance(thrown) && Object.keys(thrown).sort().join() === "body,status")
    return Response.json(body, { status });
  const [, nextStatus] = NEXT_HTTP_ERROR.exec(digest) ?? [];
  if (nextStatus) return new Response(null, { status: Number(nextStatus) });
  const redirect = asThrownSuccess(thrown)?.stored;
  const headers = redirect?.location === undefined ? {} : { location: redirect.location };
  return redirect && new Response(null, { status: redirect.status, headers });
}

function isCustomClassInstance(value: unknown): value is object {
  return value instanceof Object && !(value instanceof Error) && value.constructor !== Object;
}
