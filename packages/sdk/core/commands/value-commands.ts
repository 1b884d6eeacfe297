import { type HoldfastError, invalid, withLock } from "../errors.ts";
import { buildKeys } from "../names.ts";
import type { Reply, Store } from "../store/store.ts";
import { garbage, list, text } from "./replies.ts";
import { acquireAndReadScript, writeAndReleaseScript } from "./scripts.generated.ts";
import { failedAcrossSlots } from "./slots.ts";
import type { AcquireArguments, AcquiredWith, ReleaseArguments, ReleasedWith, WorkScripts } from "./work.ts";

/** What a key holds. `other-type`: something that is not a string. */
export type ValueRead = { readonly value: string | null } | "other-type";

/**
 * A change of a key. `set` without `ttlMs` keeps the key's TTL. `replace` does so too, but writes nothing if the key has
 * expired since it was read: the new value would otherwise live for ever.
 */
export type ValueWrite =
  | { readonly type: "set"; readonly value: string; readonly ttlMs: number | undefined }
  | { readonly type: "replace"; readonly value: string }
  | { readonly type: "delete" };

/**
 * - `written`: the lease was held.
 * - `repeated`: the lease had been released before, as by an earlier execution of this request.
 * - `lost`: the lease has ended without a release.
 * - `forgotten`: the lease has ended, and the lock no longer remembers how.
 */
export type WriteStatus = (typeof WRITE_STATUSES)[number];

const WRITE_STATUSES = ["written", "repeated", "lost", "forgotten"] as const;

/** The commands of `update`. Both can be executed any number of times for one call. */
export interface ValueCommands {
  /** Like `acquire`. With a grant it also reads the key; otherwise `work` is `undefined`. */
  acquireAndRead(key: string, ...acquire: AcquireArguments): Promise<AcquiredWith<ValueRead | undefined>>;
  /** Changes the key and releases the lease, if that is held and has not expired. */
  writeAndRelease(
    key: string,
    write: ValueWrite,
    ...release: ReleaseArguments
  ): Promise<ReleasedWith<WriteStatus>>;
}

export function valueCommands(store: Store, namespace: string, scripts: WorkScripts): ValueCommands {
  return {
    async acquireAndRead(key, ...acquire) {
      const [{ name }] = acquire;
      const [record = ""] = buildKeys(namespace, name);
      checkValueKey(namespace, key);
      if (store.slotOf?.(key) !== store.slotOf?.(record)) throw inOtherSlot(key, name);
      try {
        const script = acquireAndReadScript;
        const { lock, work } = await scripts.acquire({ script, keys: [key], args: [] }, ...acquire);
        return { lock, work: lock !== "skipped" && lock.status === "granted" ? decodeRead(work) : undefined };
      } catch (error) {
        throw failedAcrossSlots(store, error) ? inOtherSlot(key, name) : error;
      }
    },
    async writeAndRelease(key, write, ...release) {
      const args = [write.type, "value" in write ? write.value : "", ("ttlMs" in write && write.ttlMs) || 0];
      const script = writeAndReleaseScript;
      const { wasHeld, work } = await scripts.release({ script, keys: [key], args }, ...release);
      const status = WRITE_STATUSES.find((known) => known === work);
      if (!status) throw garbage();
      return { wasHeld, work: status };
    },
  };
}

/** @throws HoldfastError `invalid-argument` for the keys that hold the locks themselves, and jobs. */
export function checkValueKey(namespace: string, key: string): void {
  if (key.startsWith(`${namespace}:{`))
    throw invalid(`keys that begin with "${namespace}:{" belong to Holdfast; choose another key.`);
}

function decodeRead(reply: Reply): ValueRead {
  const [status, value = null] = list(reply);
  if (status === "found") return { value: text(value) };
  if (status === "missing") return { value: null };
  if (status === "other-type") return status;
  throw garbage();
}

function inOtherSlot(key: string, name: string): HoldfastError {
  const error = invalid(
    `this cluster keeps the key ${JSON.stringify(key)} and the lock ${JSON.stringify(name)} in different slots, so one ` +
      'script cannot change both. Name the lock after the hash tag of the key: update("{cart:42}:items", fn, { lock: "cart:42" }).',
  );
  return withLock(error, [name]) as HoldfastError;
}
