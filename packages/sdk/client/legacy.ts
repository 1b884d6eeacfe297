// Only for services of earlier builds. They refuse a field that they do not know, so the request is repeated without it.

import { hasCode } from "../core/errors.ts";

/** Extends the leases of these rows, if necessary without `minFence`. */
export function extendAtAnyService<Row extends { readonly minFence?: number }>(
  rows: readonly Row[],
  extend: (rows: readonly Omit<Row, "minFence">[]) => Promise<number[]>,
): Promise<number[]> {
  return extend(rows).catch((error) => {
    if (!hasCode(error, "invalid-argument") || !rows.some((row) => row.minFence)) throw error;
    return extend(rows.map(({ minFence: _, ...row }) => row));
  });
}

/** Reads a page of locks with their details, if necessary without. Its locks are then inspected one by one. */
export function listAtAnyService<Page>(path: string, get: (path: string) => Promise<Page>): Promise<Page> {
  return get(`${path}&details=true`).catch((error) => {
    if (hasCode(error, "invalid-argument")) return get(path);
    throw error;
  });
}
