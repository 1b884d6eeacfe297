import { hasCode } from "../core/errors.ts";
import type { Once } from "../once/create-once.ts";
import type { OnceCall } from "../once/options.ts";
import type { RequestFingerprints } from "./request-fingerprint.ts";
import type { StoredResponse } from "./stored-response.ts";

// A key's fingerprint can differ from a request's even though a response was stored for that request.

/**
 * Returns the response stored for this request under another fingerprint, if there is one.
 *
 * @param fingerprint - The request's canonical fingerprint, which ignores how its content type is spelled.
 */
export async function findEarlierResponse(
  once: OnceCall,
  onceKey: string,
  fingerprint: string,
): Promise<StoredResponse | undefined> {
  // The `once` option may return a custom function.
  if (!("peek" in once)) return undefined;
  try {
    const currentResponse = await peekResponse(once as Once, onceKey);
    if (currentResponse?.fingerprint === fingerprint) return currentResponse;
    // In a89e7559's format, a second request can take a key after a 400 or a 308. The first response moves here.
    return await peekResponse(once as Once, `${onceKey}:${fingerprint}`);
  } catch (error) {
    // The lock service is outdated, or the API key lacks read permission.
    if (hasCode(error, "refused", "unauthorized")) return undefined;
    throw error;
  }
}

async function peekResponse(once: Once, onceKey: string): Promise<StoredResponse | undefined> {
  const keyState = await once.peek<StoredResponse>(onceKey);
  return keyState.state === "remembered" && !keyState.resultDropped ? keyState.result : undefined;
}

/** Statuses with which a89e7559's format lets a different request take the key, if the response has a fingerprint. */
const CORRECTABLE_STATUSES = [307, 308, 400, 422];

/** Adds the canonical fingerprint, unless that would let a server that still runs ad821b55 reuse the key. */
export function withFingerprint(response: StoredResponse, fingerprint: string): StoredResponse {
  return CORRECTABLE_STATUSES.includes(response.status) ? response : { ...response, fingerprint };
}

/**
 * In 9f9c896a's format, a key keeps the fingerprint of a rejected request even after another request has reused the
 * key. The second request's fingerprint is embedded in the stored response, as `request`.
 */
export function embedsOtherFingerprint(
  storedResponse: StoredResponse & { readonly request?: string },
  fingerprints: RequestFingerprints,
): boolean {
  return storedResponse.request !== undefined && !fingerprints.exact.includes(storedResponse.request);
}
