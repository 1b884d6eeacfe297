import type { RequestFingerprints } from "./request-fingerprint.ts";
import type { StoredResponse } from "./stored-response.ts";

// Handles responses stored by prerelease 3. In that release, a key kept the fingerprint of a rejected request even
// after another request reused the key. The second request's fingerprint went in the stored response, as `request`.

type LegacyResponse = StoredResponse & { readonly request?: string };

export const isLegacyFingerprintMismatch = (
  storedResponse: LegacyResponse | undefined,
  fingerprints: RequestFingerprints,
): boolean => storedResponse?.request !== undefined && !fingerprints.exact.includes(storedResponse.request);
