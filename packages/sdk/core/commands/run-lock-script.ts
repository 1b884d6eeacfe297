import { HoldfastError, recaptureStack, withLockNames } from "../errors.ts";
import type { Emit, Verb } from "../events.ts";
import { buildLockKeys } from "../lock-names-and-keys.ts";
import type { Reply, RunOptions, Script, Store } from "../store/store.ts";
import { decodeInteger, decodeKind } from "./decode-replies.ts";

/**
 * Runs a script on the named locks' keys, followed by `extraKeys`. Rejects if a name belongs to another kind of lock or
 * to other data.
 */
export type ScriptCaller = (
  script: Script,
  during: Verb,
  names: readonly string[],
  args: readonly (string | number)[],
  options: RunOptions,
  extraKeys?: readonly string[],
) => Promise<Reply>;

export function scriptCaller(store: Store, namespace: string, emit: Emit): ScriptCaller {
  let hasReportedPublishDenied = false;
  return async (script, during, names, args, options, extraKeys = []) => {
    // This is a hot path, and `flatMap` is slow.
    const keys: string[] = [];
    for (const name of names) keys.push(...buildLockKeys(namespace, name));
    for (const key of extraKeys) keys.push(key);
    let reply: Reply;
    try {
      reply = await store.run(script, keys, args.map(String), withEvents(options, emit, names, during));
    } catch (error) {
      throw withLockNames(error, names, options);
    }
    if (!Array.isArray(reply)) return reply;
    checkReadable(names, reply);
    if (reply.at(-1) !== "muted") return reply;
    if (!hasReportedPublishDenied) emit?.({ type: "muted", names, during });
    hasReportedPublishDenied = true;
    return reply.slice(0, -1);
  };
}

export function withEvents(
  options: RunOptions,
  emit: Emit,
  names: readonly string[],
  during: Verb,
): RunOptions {
  if (!emit) return options;
  return {
    ...options,
    onRetry(retryInfo) {
      options.onRetry?.(retryInfo);
      emit({ type: "retried", names, during, ...retryInfo });
    },
    onNotice: (notice) => emit({ names, during, ...notice }),
  };
}

const NEWER_VERSION_TEXT = "was last written by a newer version of Holdfast";

export function newerVersionError(subject: string): HoldfastError {
  return new HoldfastError(
    "refused",
    `${subject} ${NEWER_VERSION_TEXT}, in a format this client can't read. Upgrade this client.`,
  );
}

export function isUnreadableRecord(error: unknown): boolean {
  const { code, message = "" } = (error ?? {}) as Partial<HoldfastError>;
  return code === "kind-mismatch" || (code === "refused" && message.includes(NEWER_VERSION_TEXT));
}

/** @throws HoldfastError if a lock's key holds other data or a record from a newer version. */
export function checkReadable(names: string | undefined | readonly string[], reply: readonly Reply[]): void {
  const [status] = reply;
  if (status !== "kind" && status !== "newer") return;
  // With multiple locks, the script appends the 1-based index of the offending one.
  const nameList = [names].flat();
  const name = nameList[Number(reply.at(-1)) - 1] ?? nameList[0];
  const error = status === "kind" ? kindMismatchError(name, reply) : newerVersionError(JSON.stringify(name));
  throw recaptureStack(withLockNames(error, name === undefined ? [] : [name]), {});
}

export function kindMismatchError(
  name: string | undefined,
  [, kind, capacity]: readonly Reply[],
): HoldfastError {
  const usageText = kind
    ? `as a ${decodeKind(kind)} of capacity ${decodeInteger(capacity)}`
    : "by something that is not a lock";
  return new HoldfastError(
    "kind-mismatch",
    `${JSON.stringify(name)} is in use ${usageText}; choose another name or namespace.`,
  );
}
