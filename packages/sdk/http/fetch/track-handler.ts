import { cloneOf } from "../../runs/results/clone.ts";
import { isResponse } from "../../runs/results/response-rule.ts";
import { asThrownSuccess } from "../../runs/results/thrown-success.ts";
import { discardRest, isStream } from "../bodies.ts";
import type { Work } from "../handle-once.ts";
import { freesKey, type StoredOutcome, type StoreRules, storedOutcomeAfterCutOff } from "../remember.ts";
import { readResponse, withheld } from "../stored-response.ts";
import { afterCollecting } from "../time-limit.ts";

/** @param isInner - Whether the returned or thrown value came from an inner wrapper. */
export function followHandler(
  result: Promise<Response>,
  rules: StoreRules,
  lost: AbortSignal,
  isInner: (answer: unknown) => boolean,
): Work {
  const ended = result.then(responseForReturned, responseForThrown);
  let isAbandoned = false;

  async function chooseWhatToStore(response: Response | undefined): Promise<StoredOutcome> {
    if (!isResponse(response)) return storedOutcomeAfterCutOff(rules);
    if (freesKey(response, rules)) return undefined;
    if (await result.then(isInner, isInner)) return withheld(response);
    const { stored, unread } = await readResponse(copyUnlessStream(response), rules);
    // Cancel the clone, or it would buffer everything read from the original.
    if (unread !== response) unread.body?.cancel().catch(() => {});
    if (!isAbandoned || !("notKept" in stored)) return stored;
    if (response.body) await discardRest(response.body.getReader(), lost);
    return storedOutcomeAfterCutOff(rules);
  }

  const markIfThrown = (stored: StoredOutcome) =>
    result.then(
      () => stored,
      (): StoredOutcome => stored && { ...stored, thrown: true },
    );

  return {
    verdict: ended
      .then(chooseWhatToStore)
      .then(markIfThrown)
      .catch(() => storedOutcomeAfterCutOff(rules)),
    mustNotWait: afterCollecting(ended.catch(() => {})),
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
  const forData = responseForData(thrown);
  if (forData) return forData;
  const { digest, status, body, getResponse, res } = Object(thrown);
  // Hono's `HTTPException`. Its `getResponse` consumes the body of `res`, which Hono still needs.
  if (thrown instanceof Error && typeof getResponse === "function")
    return isResponse(res)
      ? new Response(cloneOf(res).body, { status, headers: res.headers })
      : getResponse.call(thrown);
  // SvelteKit's `error()`. Its class doesn't extend Error and has exactly these fields.
  if (isOfOwnClass(thrown) && Object.keys(thrown).sort().join() === "body,status")
    return Response.json(body, { status });
  const [, nextStatus] = NEXT_HTTP_ERROR.exec(digest) ?? [];
  if (nextStatus) return new Response(null, { status: Number(nextStatus) });
  const redirect = asThrownSuccess(thrown)?.stored;
  const headers = redirect?.location === undefined ? {} : { location: redirect.location };
  return redirect && new Response(null, { status: redirect.status, headers });
}

function isOfOwnClass(value: unknown): value is object {
  return value instanceof Object && !(value instanceof Error) && value.constructor !== Object;
}
