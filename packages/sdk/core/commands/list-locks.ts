import {
  buildLockKeys,
  checkNamespace,
  checkPrefixAndCursor,
  lockKeyScanPattern,
  parseLockName,
} from "../lock-names-and-keys.ts";
import type { Reply, RunOptions, Store } from "../store/store.ts";
import { checkKnown, checkSignal, checkWhole } from "../validate-arguments.ts";
import { createSlotLookup, requestPerSlot } from "./cluster-slots.ts";
import {
  decodeInteger,
  decodeList,
  decodeLockKind,
  decodeMetadata,
  decodeMode,
  decodeOptionalTime,
  decodeRows,
  decodeString,
} from "./decode-replies.ts";
import { scanKeys, withUnusedKeys } from "./list-keys.ts";
import { checkStore } from "./lock-client-connection.ts";
import type { ListedLock } from "./read-lock-records.ts";
import { scriptCaller } from "./run-lock-script.ts";
import { listLocksScript } from "./scripts.generated.ts";
import { isCommandStore } from "./store-without-lua.ts";

/** Options for `listLocks`. */
export interface ListLocksOptions {
  /** Lists only names with this prefix. Default: all names. */
  readonly prefix?: string;
  /** The cursor returned by the previous page. Omit it for the first page. */
  readonly cursor?: string;
  /** Approximate number of locks to return. Range: 1 to 100. Default: 100. */
  readonly limit?: number;
  /** Aborts the request, rejecting with the signal's reason. */
  readonly signal?: AbortSignal;
}

/** A page of `listLocks` results. */
export interface ListedPage {
  readonly locks: readonly ListedLock[];
  /** The next page's cursor, or `undefined` on the last page. An empty page isn't necessarily the last. */
  readonly cursor: string | undefined;
}

/**
 * Lists locks that are in use or were used in the last minute, for dashboards. Results are paginated, unordered, and
 * exclude latches. The call is read-only: a lock whose lease has expired appears free even before its next waiter is
 * notified.
 *
 * Each page takes one request of at most 12 billed commands, plus 1 per mutex, 5 per other held lock, and 1 for each of
 * that lock's just-expired leases. It scans up to about ten times `limit` keys, and can return fewer than `limit` locks
 * or about twice as many. A lock can appear on two pages. If scripts can't scan (Upstash's "Lua Strict Key Locking"), a
 * page takes one SCAN over `limit` keys and one request for the results. On Redis Cluster, it takes one request per
 * slot.
 *
 * @throws HoldfastError `invalid-argument` if an option is invalid, or any error from the store's `run`.
 * @example
 * ```ts
 * const { locks, cursor } = await listLocks(store, "tenant-42", { prefix: "invoice:", limit: 50 });
 * ```
 */
export async function listLocks(
  store: Store,
  namespace: string,
  options: ListLocksOptions = {},
): Promise<ListedPage> {
  const {
    prefix = "",
    cursor = "0",
    limit = 100,
    signal,
  } = checkKnown(options, ["prefix", "cursor", "limit", "signal"], "listLocks option");
  checkStore("listLocks", store);
  checkNamespace(namespace);
  checkPrefixAndCursor(prefix, cursor);
  checkWhole("limit", limit, 1, 100);
  checkSignal(signal);

  const runScript = scriptCaller(store, namespace, undefined);
  const pattern = lockKeyScanPattern(namespace, prefix);
  const toNextCursor = (scanCursor: string) => (scanCursor === "0" ? undefined : scanCursor);
  if (!store.scan || store.scriptsScan) {
    try {
      const runOptions = { signal, retryWhile: () => !store.scan };
      // A cluster behind one endpoint would scan only one key's shard, so if we can fall back, declare keys in two
      // slots to make it reject the script.
      const hashTags = store.scan && !store.slotOf ? ["a", "b"] : ["a"];
      const unusedKeys = hashTags.map((hashTag) => `${namespace}:{${hashTag}}:scan`);
      const args = [cursor, pattern, limit];
      const reply = await withUnusedKeys(unusedKeys, (keys) =>
        runScript(listLocksScript, "inspect", [], args, runOptions, keys),
      );
      const page = decodePage(namespace, reply);
      return { locks: page.locks, cursor: toNextCursor(page.cursor) };
    } catch (error) {
      // Fall back to SCAN, because scripts may be restricted to their declared keys.
      if (!store.scan || signal?.aborted || (error as Error).name !== "HoldfastError") throw error;
    }
  }

  const [nextCursor = "0", ...keys] = await scanKeys(store, cursor, pattern, limit, { signal });
  // The scan may match unrelated keys, so keep only those that exactly match the key built from the parsed name.
  const names = [...new Set(keys)]
    .filter((key) => buildLockKeys(namespace, parseLockName(namespace, key))[0] === key)
    .map((key) => parseLockName(namespace, key));
  return {
    locks: await listNamedLocks(store, namespace, names, { signal }),
    cursor: toNextCursor(nextCursor),
  };
}

/** Placeholders for the cursor, pattern, and limit. The script doesn't scan when it's given locks. */
const UNUSED_SCAN_ARGS = ["0", "", 1];

export async function listNamedLocks(
  store: Store,
  namespace: string,
  names: readonly string[],
  options: RunOptions,
): Promise<ListedLock[]> {
  if (isCommandStore(store)) return store.surveyNames(store, namespace, names, options);
  const runScript = scriptCaller(store, namespace, undefined);
  const locks = await requestPerSlot(store, names, createSlotLookup(store, namespace), async (slotNames) => {
    const page = decodePage(
      namespace,
      await runScript(listLocksScript, "inspect", slotNames, UNUSED_SCAN_ARGS, options),
    );
    const locksByName = new Map(page.locks.map((lock) => [lock.name, lock]));
    return slotNames.map((name) => locksByName.get(name));
  });
  return locks.filter((lock) => lock !== undefined);
}

/** Columns returned by `list-locks.lua`. `hash` is empty if there's no holder. */
const LISTED_LOCK_COLUMNS = {
  key: decodeString,
  kind: decodeLockKind,
  capacity: decodeInteger,
  used: decodeInteger,
  holders: decodeInteger,
  waiting: decodeInteger,
  lastFence: decodeInteger,
  hash: decodeString,
  expiry: decodeInteger,
  fence: decodeInteger,
  mode: decodeString,
  metadata: decodeString,
  renewedAt: decodeOptionalTime,
};

function decodePage(namespace: string, reply: Reply): { cursor: string; locks: ListedLock[] } {
  const [cursor, now, lockRows] = decodeList(reply);
  const serverNow = decodeInteger(now);
  const locks = decodeRows(LISTED_LOCK_COLUMNS, lockRows).flatMap(
    ({ key, kind, hash, expiry, fence, mode, metadata, renewedAt, ...lock }) => {
      if (kind === "unused") return [];
      // The server may add a prefix to its keys.
      const name = parseLockName(namespace, key.slice(key.lastIndexOf(`${namespace}:{`)));
      const holder = hash !== "" && {
        hash,
        // Fencing tokens are microsecond timestamps.
        since: Math.floor(fence / 1000),
        expiresAt: expiry,
        mode: decodeMode(mode),
        metadata: decodeMetadata(metadata),
        renewedAt,
      };
      return { name, kind, ...lock, serverNow, holder: holder || undefined };
    },
  );
  return { cursor: decodeString(cursor), locks };
}
