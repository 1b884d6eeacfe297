import { isResponse } from "../runs/results/classify-response.ts";
import { onceKeyOf } from "./derive-once-key.ts";
import { activeKeyClaims, type GrantedKeyClaim, reportInnerWork } from "./idempotency-key-claim.ts";
import type { RequestHead } from "./request-head-and-body.ts";
import { allowsRerunIfInterrupted, type ShouldStoreResponse } from "./response-storage-rules.ts";
import { INTERRUPTED_RESPONSE, replayResponse } from "./stored-response.ts";

// An app and its route can both be wrapped. If they share a `scope` function and a key, the outer wrapper stores and
// replays the response. Otherwise, the inner one takes over and the outer one stores nothing, because the inner scope or
// key may tell apart callers that the outer one treats as the same.

/**
 * Makes an inner wrapper defer to the outer wrapper. Used when both have the same scope and key.
 *
 * @throws Problem 409 if the outer wrapper is rerunning the request after a crash and the inner one doesn't allow
 * reruns.
 */
export async function deferToOuter(
  outerKeyClaim: GrantedKeyClaim,
  remember: ShouldStoreResponse,
  request: RequestHead,
): Promise<Response | "unguarded"> {
  outerKeyClaim.rememberFns.push(remember);
  if (!outerKeyClaim.run.interrupted || allowsRerunIfInterrupted({ remember })) return "unguarded";
  reportInnerWork(outerKeyClaim, "answer-not-kept");
  return replayResponse(INTERRUPTED_RESPONSE, request);
}

/**
 * Nested wrappers with the same idempotency key get different `once` keys. Otherwise, their keys could collide: two
 * `scope` functions may use the same string to mean different callers.
 */
export function nestedOnceKey(
  callerKeyHash: string,
  key: string,
  outerKeyClaim: GrantedKeyClaim | undefined,
): string {
  const enclosingClaims = activeKeyClaims(outerKeyClaim).filter(
    (enclosingClaim) => enclosingClaim.key === key,
  );
  return onceKeyOf(callerKeyHash, enclosingClaims.length);
}

// A handler may pass a copied or new request to an inner wrapper. The outer wrapper can't detect that from its own
// request object, so this map records which wrapper produced each response.

const responseOrigins = /* @__PURE__ */ new WeakMap<object, { wrapper: object; request: RequestHead }>();

/** Identifies a response by its body, because middleware that adds a header creates a new response with that body. */
function responseIdentity(response: unknown): object {
  // Bun drops the Content-Type of a Blob or form unless the headers are read before the body.
  return Object(isResponse(response) && response.headers ? (response.body ?? response) : response);
}

/** @param response - What the wrapper returns or throws for a keyed request. */
export function recordResponseOrigin(response: unknown, wrapper: object, request: RequestHead): void {
  responseOrigins.set(responseIdentity(response), { wrapper, request });
}

/**
 * If another wrapper produced this response for the same `Idempotency-Key`, returns whether that wrapper handled a copy
 * of this request or a request to another route.
 */
export function classifyInnerRequest(
  response: unknown,
  wrapper: object,
  request: RequestHead,
): "a copy" | "another route" | undefined {
  const responseOrigin = responseOrigins.get(responseIdentity(response));
  if (!responseOrigin || responseOrigin.wrapper === wrapper || responseOrigin.request === request)
    return undefined;
  const { headers, method, url } = responseOrigin.request;
  const key = headers.get("idempotency-key");
  if (!key || key !== request.headers.get("idempotency-key")) return undefined;
  // Compare only the end of the path, because a mounted app doesn't see the prefix it's mounted under.
  const isSameRoute =
    method === request.method && new URL(request.url).pathname.endsWith(new URL(url).pathname);
  return isSameRoute ? "a copy" : "another route";
}
