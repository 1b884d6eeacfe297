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
    // A custom backend doesn't support `peek`, or the API key lacks read permission.
    if (hasCode(error, "refused", "unauthorized")) return undefined;
    throw error;
  }
}

async function peekResponse(once: Once, onceKey: string): Promise<StoredResponse | undefined> {
  const keyState = await once.peek<StoredResponse>(onceKey);
  return keyState.state === "remembered" && !keyState.resultDropped ? keyState.result : undefined;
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
