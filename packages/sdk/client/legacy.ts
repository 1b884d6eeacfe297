// Fallbacks for older services, which reject unknown fields.

import { hasCode } from "../core/errors.ts";

export function extendWithFallback<LeaseToExtend extends { readonly minFence?: number }>(
  leasesToExtend: readonly LeaseToExtend[],
  extend: (leasesToExtend: readonly Omit<LeaseToExtend, "minFence">[]) => Promise<number[]>,
): Promise<number[]> {
  return extend(leasesToExtend).catch((error) => {
    if (!hasCode(error, "invalid-argument") || !leasesToExtend.some((lease) => lease.minFence)) throw error;
    return extend(leasesToExtend.map(({ minFence: _, ...lease }) => lease));
  });
}

/** If an older service rejects `details`, retries without it, and the locks are then inspected individually. */
export function listWithFallback<Page>(
  path: string,
  fetchPage: (path: string) => Promise<Page>,
): Promise<Page> {
  return fetchPage(`${path}&details=true`).catch((error) => {
    if (hasCode(error, "invalid-argument")) return fetchPage(path);
    throw error;
  });
}
