import type { RequestFingerprints } from "./request-fingerprint.ts";
import type { StoredResponse } from "./stored-response.ts";

/**
 * In 9f9c896a's format, a key keeps the fingerprint of a rejected request even after another request has reused the
 * key. The second request's fingerprint is embedded in the stored response, as `request`.
 */
export function embedsOtherFingerprint(
  storedResponse: (StoredResponse & { readonly request?: string }) | undefined,
  fingerprints: RequestFingerprints,
): boolean {
  return storedResponse?.request !== undefined && !fingerprints.exact.includes(storedResponse.request);
}
