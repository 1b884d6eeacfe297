import type { Fingerprints } from "./fingerprint.ts";
import type { StoredResponse } from "./stored-response.ts";

// Only for responses that 9f9c896a has stored. After a refused request, the key kept that request's fingerprint. So
// that build wrote the fingerprint of the next request into the response, as `request`.

type LegacyResponse = StoredResponse & { readonly request?: string };

/** Whether that build stored this response for a request that has none of these fingerprints. */
export const isLegacyMismatch = (stored: LegacyResponse | undefined, fingerprints: Fingerprints): boolean =>
  stored?.request !== undefined && !fingerprints.exact.includes(stored.request);
