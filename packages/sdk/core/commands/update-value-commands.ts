import { type HoldfastError, invalid, withLockNames } from "../errors.ts";
import { buildLockKeys, writeReceiptKey } from "../lock-names-and-keys.ts";
import type { Reply, Store } from "../store/store.ts";
import { checkKeyNamespace } from "./check-key-namespace.ts";
import { detectCrossSlot } from "./cluster-slots.ts";
import { decodeList, decodeString, malformedReplyError } from "./decode-replies.ts";
import {
  type AcquireArguments,
  type PiggybackAcquireReply,
  type PiggybackReleaseReply,
  type PiggybackRunner,
  type ReleaseArguments,
  type RetryReporting,
  WRITE_ONCE_STATUSES,
  type WriteOnceStatus,
} from "./piggyback-scripts.ts";
import { acquireAndReadScript, writeAndReleaseScript } from "./scripts.generated.ts";
import { isIntactUtf8 } from "./utf8-check.ts";

/** A key's string value, or `null` if the key doesn't exist. */
export interface ValueSnapshot {
  readonly value: string | null;
  /** Server-computed digest used to detect changes. Absent if the store compares strings directly. */
  readonly digest?: string;
}

/** A key's contents. `other-type`: not a string. `not-text`: a string that was altered in transit. */
export type ValueRead = ValueSnapshot | "other-type" | "not-text";

/** A write that applies only if the key still matches `read`. A `set` without `ttlMs` keeps the key's TTL. */
export type ValueWrite = { readonly read: ValueSnapshot } & (
  | { readonly type: "set"; readonly value: string; readonly ttlMs: number | undefined }
  | { readonly type: "delete" }
);

/** `conflict`: the key changed after the read, so nothing was written. Retries get the same status. */
export type WriteStatus = WriteOnceStatus | "conflict";

/** Idempotent commands for `update`. */
export interface ValueCommands extends RetryReporting {
  /**
   * Sends no request. Absent if the store keeps each namespace's values apart, or isn't shared between deployments.
   *
   * @throws HoldfastError `invalid-argument` if the key belongs to another namespace.
   */
  checkKey?(key: string, plainKeysNamespace: string | undefined): void;
  /** Like `acquire`, but also reads the key if the lock is acquired. Otherwise, `work` is `undefined`. */
  acquireAndRead(
    key: string,
    ...acquireArgs: AcquireArguments
  ): Promise<PiggybackAcquireReply<ValueRead | undefined>>;
  /** If the lease is held and unexpired, releases it. Also writes the key, unless another writer changed it. */
  writeAndRelease(
    key: string,
    write: ValueWrite,
    ...releaseArgs: ReleaseArguments
  ): Promise<PiggybackReleaseReply<WriteStatus>>;
}

export function valueCommands(
  store: Store,
  namespace: string,
  piggybackRunner: PiggybackRunner,
): ValueCommands {
  return {
    reportsRetries: store.reportsRetries,
    checkKey: (key, plainKeysNamespace) => checkKeyNamespace(store, namespace, [key], plainKeysNamespace),
    async acquireAndRead(key, ...acquireArgs) {
      const [{ name }] = acquireArgs;
      const [lockRecordKey = ""] = buildLockKeys(namespace, name);
      checkValueKey(namespace, key);
      if (store.slotOf?.(key) !== store.slotOf?.(lockRecordKey)) throw crossSlotError(key, name);
      try {
        const script = acquireAndReadScript;
        const { lock, work } = await piggybackRunner.acquire(
          { script, keys: [key], args: [] },
          ...acquireArgs,
        );
        return {
          lock,
          work: lock !== "skipped" && lock.status === "granted" ? decodeValueRead(work) : undefined,
        };
      } catch (error) {
        throw detectCrossSlot(store, error) ? crossSlotError(key, name) : error;
      }
    },
    async writeAndRelease(key, write, ...releaseArgs) {
      const [value, ttlMs = 0] = write.type === "set" ? [write.value, write.ttlMs] : [""];
      const args = [write.read.digest ?? "", write.type, value, ttlMs];
      const script = writeAndReleaseScript;
      const [{ name }, { attempt }] = releaseArgs;
      const keys = [key, writeReceiptKey(namespace, name, attempt)];
      const { wasHeld, work } = await piggybackRunner.release({ script, keys, args }, ...releaseArgs);
      const status = work === "conflict" ? work : WRITE_ONCE_STATUSES.find((candidate) => candidate === work);
      if (!status) throw malformedReplyError();
      return { wasHeld, work: status };
    },
  };
}

/** @throws HoldfastError `invalid-argument` for keys reserved for locks and jobs. */
export function checkValueKey(namespace: string, key: string): void {
  if (key.startsWith(`${namespace}:{`))
    throw invalid(
      `keys that start with "${namespace}:{" belong to Holdfast; choose another key, such as "{${namespace}:cart}:items".`,
    );
}

function decodeValueRead(reply: Reply): ValueRead {
  const [status, value = null, digest = null, utf8CheckCounts] = decodeList(reply);
  if (status === "found")
    return isIntactUtf8(value, utf8CheckCounts)
      ? { value: decodeString(value), digest: decodeString(digest) }
      : "not-text";
  if (status === "missing") return { value: null };
  if (status === "other-type") return status;
  throw malformedReplyError();
}

function crossSlotError(key: string, name: string): HoldfastError {
  const error = invalid(
    `key ${JSON.stringify(key)} and lock ${JSON.stringify(name)} are in different cluster slots, so one script ` +
      'cannot change both. Set "lock" to the hash tag of the key: update("{cart:42}:items", fn, { lock: "cart:42" }).',
  );
  return withLockNames(error, [name]) as HoldfastError;
}
