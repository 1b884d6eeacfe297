import { invalid, withLockNames } from "../errors.ts";
import { buildLockKeys, cancellationKeys, writeReceiptKey } from "../lock-names-and-keys.ts";
import { redact } from "../store/redact-secrets.ts";
import type { Reply, RunOptions, Store } from "../store/store.ts";
import { type AttemptTerms, type Claim, encodeQueueEntry, mutex } from "./acquire-attempt-fields.ts";
import { checkKeyNamespace } from "./check-key-namespace.ts";
import { checkSetIfMissing } from "./check-set-if-missing.ts";
import { detectCrossSlot } from "./cluster-slots.ts";
import {
  type AcquireAllReply,
  decodeAcquireAll,
  decodeFlag,
  decodeInteger,
  decodeList,
  decodeString,
  malformedReplyError,
} from "./decode-replies.ts";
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
import { checkReadable, type ScriptCaller } from "./run-lock-script.ts";
import {
  beginTransactionAllScript,
  beginTransactionScript,
  commitTransactionScript,
} from "./scripts.generated.ts";
import { type BatchKind, type CommandBatch, parseBatch } from "./transaction-batch.ts";
import { checkValueKey } from "./update-value-commands.ts";
import { isIntactUtf8, NOT_UTF8_MESSAGE } from "./utf8-check.ts";

/**
 * The command at `index` failed after the earlier ones ran. `reason` is undefined if a retry finds that an earlier
 * execution failed.
 */
export interface BatchFailure {
  readonly status: "failed";
  readonly index: number;
  readonly reason: string | undefined;
}

export type BatchResult = { readonly status: "done"; readonly replies: Reply[] } | BatchFailure;

/** `replies` is only available from the request that actually ran the writes. */
export type CommitResult = { readonly status: WriteOnceStatus; readonly replies?: Reply[] } | BatchFailure;

/** Idempotent commands for `transaction`. */
export interface TransactionCommands extends RetryReporting {
  /**
   * Sends no request.
   *
   * @throws HoldfastError `invalid-argument` if a single script can't safely run the commands under these locks.
   */
  prepare(
    kind: BatchKind,
    commands: unknown,
    names: readonly string[],
    plainKeysNamespace?: string,
  ): CommandBatch;
  /** Like `acquire`, but also runs the reads if the lock is acquired. Otherwise, `work` is `undefined`. */
  begin(
    reads: CommandBatch,
    ...acquireArgs: AcquireArguments
  ): Promise<PiggybackAcquireReply<BatchResult | undefined>>;
  /** Like `begin`, for `acquireAll`. */
  beginAll(
    reads: CommandBatch,
    names: readonly string[],
    claim: Claim,
    attemptTerms: AttemptTerms,
    options: RunOptions,
  ): Promise<{ readonly lock: AcquireAllReply; readonly work: BatchResult | undefined }>;
  /** Runs the writes and releases the lease, provided it's unexpired and still holds every lock. */
  commit(
    writes: CommandBatch,
    names: readonly string[],
    ...releaseArgs: ReleaseArguments
  ): Promise<PiggybackReleaseReply<CommitResult>>;
}

export function transactionCommands(
  store: Store,
  namespace: string,
  runScript: ScriptCaller,
  piggybackRunner: PiggybackRunner,
): TransactionCommands {
  /** A cluster behind a single endpoint can't be detected until a request fails. */
  const mapCrossSlotError = <T>(names: readonly string[], replyPromise: Promise<T>) =>
    replyPromise.catch((error) => {
      throw detectCrossSlot(store, error) ? crossSlotError(names) : error;
    });

  return {
    reportsRetries: store.reportsRetries,
    prepare(kind, commands, names, plainKeysNamespace) {
      const batch = parseBatch(kind, commands);
      checkSetIfMissing(batch.commands);
      for (const key of batch.keys) checkValueKey(namespace, key);
      checkKeyNamespace(store, namespace, batch.keys, plainKeysNamespace);
      if (!store.slotOf) return batch;
      const keys = [...names.map((name) => buildLockKeys(namespace, name)[0] as string), ...batch.keys];
      if (new Set(keys.map((key) => store.slotOf?.(key))).size > 1) throw crossSlotError(names);
      return batch;
    },
    async begin(reads, ...acquireArgs) {
      const [{ name }] = acquireArgs;
      const replyPromise = piggybackRunner.acquire(
        { script: beginTransactionScript, ...reads },
        ...acquireArgs,
      );
      const { lock, work } = await mapCrossSlotError([name], replyPromise);
      const isGranted = lock !== "skipped" && lock.status === "granted";
      return { lock, work: isGranted ? decodeReads(reads, work) : undefined };
    },
    async beginAll(reads, names, claim, attemptTerms, options) {
      const args = [encodeQueueEntry(namespace, mutex(""), claim, attemptTerms), names.length, ...reads.args];
      const keys = [...reads.keys, ...cancellationKeys(namespace, names, claim.attempt)];
      const replyPromise = runScript(beginTransactionAllScript, "acquire", names, args, options, keys);
      const [lockReply, work] = decodeList(await mapCrossSlotError(names, replyPromise));
      checkReadable(names, decodeList(lockReply));
      const lock = decodeAcquireAll(decodeList(lockReply), names.length);
      return { lock, work: lock.status === "granted" ? decodeReads(reads, work) : undefined };
    },
    async commit(writes, names, { name, fence }, { attempt, owner }, options) {
      const args = [attempt, owner, fence, names.length, ...writes.args];
      const keys = [...writes.keys, writeReceiptKey(namespace, name, attempt)];
      const replyPromise = runScript(commitTransactionScript, "release", names, args, options, keys);
      const [wasHeld, status, result] = decodeList(await mapCrossSlotError(names, replyPromise));
      return {
        wasHeld: decodeFlag(wasHeld),
        work: decodeCommit(writes, decodeString(status), decodeList(result)),
      };
    },
  };
}

function decodeResult({ names, keys, args }: CommandBatch, reply: Reply | undefined): BatchResult {
  const [status, repliesOrFailedPosition, errorText] = decodeList(reply);
  if (status === "done" && decodeList(repliesOrFailedPosition).length === names.length)
    return { status, replies: [...decodeList(repliesOrFailedPosition)] };
  if (status !== "failed") throw malformedReplyError();
  const index = decodeInteger(repliesOrFailedPosition, 1, names.length) - 1;
  return { status, index, reason: redact(decodeString(errorText), [...keys, ...args]) };
}

/**
 * Like `decodeResult`, but reports a read as failed if its value was altered in transit, because the callback might
 * write the corrupted value back.
 */
function decodeReads(reads: CommandBatch, reply: Reply | undefined): BatchResult {
  const result = decodeResult(reads, reply);
  if (result.status === "failed") return result;
  const utf8CheckCounts = decodeList(decodeList(reply)[2]);
  const index = result.replies.findIndex((value, i) => !isIntactUtf8(value, utf8CheckCounts[i]));
  return index < 0 ? result : { status: "failed", index, reason: `a value ${NOT_UTF8_MESSAGE}` };
}

function decodeCommit(writes: CommandBatch, status: string, result: readonly Reply[]): CommitResult {
  if (result.length > 0) {
    const batchResult = decodeResult(writes, result);
    return batchResult.status === "done" ? { status: "written", replies: batchResult.replies } : batchResult;
  }
  const [, failedPosition] = /^failed-(\d+)$/.exec(status) ?? [];
  if (failedPosition) return { status: "failed", index: Number(failedPosition) - 1, reason: undefined };
  const knownStatus = WRITE_ONCE_STATUSES.find((candidate) => candidate === status);
  if (!knownStatus) throw malformedReplyError();
  return { status: knownStatus };
}

function crossSlotError(names: readonly string[]): unknown {
  const error = invalid(
    "the transaction's locks and keys are in different cluster slots, so one script can't use them all. " +
      'Nothing was written. Use one lock, with its name as the hash tag in every key, such as lock "shop:7" with ' +
      'keys "{shop:7}:stock" and "{shop:7}:orders".',
  );
  return withLockNames(error, names);
}
