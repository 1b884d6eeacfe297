import { hasCode } from "../errors.ts";
import { lockKeyScanPattern, parseLockName } from "../lock-names-and-keys.ts";
import type { RunOptions, Store } from "../store/store.ts";
import { decodeStrings } from "./decode-replies.ts";
import type { NamePage, NameQuery } from "./lock-commands.ts";
import { listKeysScript } from "./scripts.generated.ts";

/** Lists the names in a namespace, including any that aren't locks. */
export async function listNames(
  store: Store,
  namespace: string,
  { prefix, cursor, limit }: NameQuery,
  options: RunOptions,
): Promise<NamePage> {
  const [nextCursor = "0", ...keys] = await scanKeys(
    store,
    cursor,
    lockKeyScanPattern(namespace, prefix),
    limit,
    options,
  );
  return { names: [...new Set(keys)].map((key) => parseLockName(namespace, key)), cursor: nextCursor };
}

export async function scanKeys(
  store: Store,
  cursor: string,
  pattern: string,
  count: number,
  options: RunOptions,
): Promise<string[]> {
  // The pattern serves as the unused key, because it starts with the namespace.
  return decodeStrings(
    store.scan
      ? await store.scan(cursor, pattern, count, options)
      : await withUnusedKeys([pattern], (keys) =>
          store.run(listKeysScript, keys, [cursor, pattern, String(count)], options),
        ),
  );
}

/** Some servers reject a script without keys, but a read-only ACL rejects a script that has any. */
export async function withUnusedKeys<T>(
  keys: string[],
  runScript: (keys: string[]) => Promise<T>,
): Promise<T> {
  try {
    return await runScript(keys);
  } catch (error) {
    if (!hasCode(error, "unauthorized")) throw error;
    return runScript([]);
  }
}
