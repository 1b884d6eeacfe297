import type { ListOptions, Locks } from "../../packages/sdk/core/index.ts";

/** Returns all locks, grouped by page. */
export async function readAllPages<Lock>(
  readPage: (pageOptions: {
    cursor?: string;
  }) => Promise<{ locks: readonly Lock[]; cursor: string | undefined }>,
): Promise<(readonly Lock[])[]> {
  const pages: (readonly Lock[])[] = [];
  let cursor: string | undefined;
  do {
    const page = await readPage(cursor === undefined ? {} : { cursor });
    pages.push(page.locks);
    cursor = page.cursor;
  } while (cursor !== undefined);
  return pages;
}

export const listPages = (locks: Pick<Locks, "list">, options: Omit<ListOptions, "cursor"> = {}) =>
  readAllPages((pageOptions) => locks.list({ ...options, ...pageOptions }));
