import type { Fingerprints } from "./fingerprint.ts";
import type { StoredResponse } from "./stored-response.ts";

// Only for responses stored by 9f9c896a. After a rejected request, the key kept that request's fingerprint, so that
// build stored the next request's fingerprint in the response, as `request`.

type LegacyResponse = StoredResponse & { readonly request?: string };

/** Whether that build stored this response for a request matching none of these fingerprints. */
export const isLegacyMismatch = (stored: LegacyResponse | undefined, fingerprints: Fingerprints): boolean =>
  stored?.request !== undefined && !fingerprints.exact.includes(stored.request);
