// Fallbacks for older services, which reject unknown fields.

import { hasCode } from "../core/errors.ts";

export function extendWithFallback<Row extends { readonly minFence?: number }>(
  rows: readonly Row[],
  extend: (rows: readonly Omit<Row, "minFence">[]) => Promise<number[]>,
): Promise<number[]> {
  return extend(rows).catch((error) => {
    if (!hasCode(error, "invalid-argument") || !rows.some((row) => row.minFence)) throw error;
    return extend(rows.map(({ minFence: _, ...row }) => row));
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
